package dev.minidynamo.node.api;

import dev.minidynamo.client.Json;
import dev.minidynamo.core.antientropy.AntiEntropyStatus;
import dev.minidynamo.core.coordinator.CoordinatorStatus;
import dev.minidynamo.model.ports.Scheduler;
import dev.minidynamo.node.keys.Admission;
import dev.minidynamo.node.keys.AnswerSender;
import dev.minidynamo.node.keys.Answers;
import dev.minidynamo.node.keys.ApiOptions;
import dev.minidynamo.node.keys.KeyArguments;
import dev.minidynamo.node.keys.KeyController;
import dev.minidynamo.node.keys.NodeContext;
import dev.minidynamo.node.keys.Operations;

import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.converter.StringHttpMessageConverter;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.mvc.method.annotation.HttpEntityMethodProcessor;
import org.springframework.web.servlet.mvc.method.annotation.HttpHeadersReturnValueHandler;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;
import org.springframework.web.servlet.mvc.method.annotation.RequestResponseBodyMethodProcessor;

import tools.jackson.databind.annotation.JsonAppend;
import tools.jackson.databind.cfg.ContextAttributes;
import tools.jackson.databind.json.JsonMapper;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Configures Spring MVC for the controllers of a node. */
@Configuration(proxyBeanMethods = false)
@Import({
    WebServerConfiguration.class,
    KeyController.class,
    Operations.class,
    Admission.class,
    Answers.class,
    Entrance.class,
    Farewell.class,
    BlockingControllers.class
})
class ApiConfiguration {

    /**
     * The JSON mapper for answers. It adds the fields {@code lastPushed} and {@code restamped},
     * which are always 0 now, for clients that expect them.
     */
    private static final JsonMapper ANSWERS =
            Json.MAPPER
                    .rebuild()
                    .addMixIn(AntiEntropyStatus.class, Pushed.class)
                    .addMixIn(CoordinatorStatus.class, Restamped.class)
                    .defaultAttributes(
                            ContextAttributes.getEmpty()
                                    .withSharedAttributes(Map.of("lastPushed", 0, "restamped", 0)))
                    .build();

    @JsonAppend(attrs = @JsonAppend.Attr("lastPushed"))
    private interface Pushed {}

    @JsonAppend(attrs = @JsonAppend.Attr("restamped"))
    private interface Restamped {}

    @Bean
    OnLoop onLoop(Scheduler loop, ApiOptions options) {
        return new OnLoop(loop, options.times().bodyMillis());
    }

    /** Creates the servlet of the controllers, without Spring's support for pages and forms. */
    @Bean
    DispatcherServlet dispatcherServlet() {
        DispatcherServlet servlet = new DispatcherServlet();
        servlet.setPublishEvents(false); // nothing listens, and each event costs time
        return servlet;
    }

    @Bean
    ServletRegistrationBean<DispatcherServlet> controllers(DispatcherServlet dispatcher) {
        ServletRegistrationBean<DispatcherServlet> bean =
                new ServletRegistrationBean<>(dispatcher, "/");
        bean.setLoadOnStartup(1);
        return bean;
    }

    /**
     * Maps {@code /kv} and {@code /internal/batch} before all other routes. Spring matches a path
     * pattern against every route of a mapping, so a small mapping is faster.
     */
    @Bean
    RequestMappingHandlerMapping frequentRoutes() {
        RequestMappingHandlerMapping routes =
                new RequestMappingHandlerMapping() {
                    @Override
                    protected boolean isHandler(Class<?> type) {
                        return type == KeyController.class || type == BatchController.class;
                    }
                };
        routes.setOrder(0);
        return routes;
    }

    @Bean
    RequestMappingHandlerMapping allRoutes() {
        return new RequestMappingHandlerMapping();
    }

    @Bean
    RequestMappingHandlerAdapter handlerAdapter(
            NodeContext node, ApiOptions options, Admission admission) {
        List<HttpMessageConverter<?>> converters =
                List.of(
                        new StringHttpMessageConverter(StandardCharsets.UTF_8),
                        new JacksonJsonHttpMessageConverter(ANSWERS));
        RequestMappingHandlerAdapter adapter = new RequestMappingHandlerAdapter();
        adapter.setMessageConverters(converters);
        adapter.setCustomArgumentResolvers(List.of(new KeyArguments(node, options, admission)));
        adapter.setReturnValueHandlers(
                List.of(
                        new AnswerSender(admission, node),
                        new HttpHeadersReturnValueHandler(),
                        new HttpEntityMethodProcessor(converters),
                        new RequestResponseBodyMethodProcessor(converters)));
        return adapter;
    }
}
