package dev.minidynamo.server;

import com.fasterxml.jackson.annotation.JsonInclude;

import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.server.http.ApiOptions;
import dev.minidynamo.server.http.AsyncResponseHandler;
import dev.minidynamo.server.http.EventLoopCaller;
import dev.minidynamo.server.http.LocalNodeRingView;
import dev.minidynamo.server.kv.KeyArgumentResolver;
import dev.minidynamo.server.kv.KeyPathHandlerMapping;
import dev.minidynamo.store.antientropy.AntiEntropyStatus;
import dev.minidynamo.store.coordinator.CoordinatorStatus;
import dev.minidynamo.store.ports.Scheduler;

import jakarta.servlet.http.HttpServletRequest;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.servlet.autoconfigure.MultipartProperties;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.converter.HttpMessageConverters;
import org.springframework.http.converter.StringHttpMessageConverter;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.util.StringUtils;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.HandlerMethodReturnValueHandler;
import org.springframework.web.multipart.MultipartResolver;
import org.springframework.web.multipart.support.StandardServletMultipartResolver;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.config.annotation.DelegatingWebMvcConfiguration;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

import tools.jackson.databind.annotation.JsonAppend;
import tools.jackson.databind.cfg.ContextAttributes;
import tools.jackson.databind.json.JsonMapper;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * Configures Spring MVC for the controllers of a node, and applies each {@link WebMvcConfigurer}.
 */
@Configuration(proxyBeanMethods = false)
@Import(ApiConfiguration.Mvc.class)
@EnableConfigurationProperties(MultipartProperties.class)
class ApiConfiguration implements WebMvcConfigurer {

    /**
     * The JSON mapper for answers. It adds the fields {@code lastPushed} and {@code restamped},
     * which are always 0 now, for clients that expect them.
     */
    private static final JsonMapper RESPONSE_MAPPER =
            JsonMapping.MAPPER
                    .rebuild()
                    .addMixIn(AntiEntropyStatus.class, WithLastPushed.class)
                    .addMixIn(CoordinatorStatus.class, WithRestamped.class)
                    .defaultAttributes(
                            ContextAttributes.getEmpty()
                                    .withSharedAttributes(Map.of("lastPushed", 0, "restamped", 0)))
                    .build();

    private static final JsonMapper ACTUATOR_MAPPER =
            JsonMapper.builder()
                    .changeDefaultPropertyInclusion(
                            inclusion -> inclusion.withValueInclusion(JsonInclude.Include.NON_NULL))
                    .build();

    @JsonAppend(attrs = @JsonAppend.Attr("lastPushed"))
    private interface WithLastPushed {}

    @JsonAppend(attrs = @JsonAppend.Attr("restamped"))
    private interface WithRestamped {}

    private final Scheduler loop;
    private final LocalNodeRingView ringView;
    private final ApiOptions options;

    ApiConfiguration(Scheduler loop, LocalNodeRingView ringView, ApiOptions options) {
        this.loop = loop;
        this.ringView = ringView;
        this.options = options;
    }

    @Override
    public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
        resolvers.add(new KeyArgumentResolver(ringView, options));
    }

    @Override
    public void addReturnValueHandlers(List<HandlerMethodReturnValueHandler> handlers) {
        handlers.add(new AsyncResponseHandler(loop));
    }

    @Override
    public void extendHandlerExceptionResolvers(List<HandlerExceptionResolver> resolvers) {
        ProblemHandler.addTo(resolvers);
    }

    @Override
    public void configureMessageConverters(HttpMessageConverters.ServerBuilder converters) {
        JacksonJsonHttpMessageConverter json = new JacksonJsonHttpMessageConverter(RESPONSE_MAPPER);
        json.registerMappersForType(
                OperationResponseBody.class,
                mappers ->
                        json.getSupportedMediaTypes()
                                .forEach(type -> mappers.put(type, ACTUATOR_MAPPER)));
        converters
                .withStringConverter(new StringHttpMessageConverter(StandardCharsets.UTF_8))
                .withJsonConverter(json);
    }

    @Bean
    EventLoopCaller eventLoopCaller() {
        return new EventLoopCaller(loop, options.timeouts().bodyMillis());
    }

    @Bean
    DispatcherServlet dispatcherServlet() {
        DispatcherServlet servlet = new DispatcherServlet();
        servlet.setPublishEvents(false); // each event costs time
        return servlet;
    }

    @Bean
    ServletRegistrationBean<DispatcherServlet> servletRegistration(
            DispatcherServlet servlet, MultipartProperties multipart) {
        ServletRegistrationBean<DispatcherServlet> registration =
                new ServletRegistrationBean<>(servlet, "/");
        registration.setLoadOnStartup(1);
        if (multipart.isEnabled()) {
            registration.setMultipartConfig(multipart.createMultipartConfig());
        }
        return registration;
    }

    /** Spring's resolver asks for the parsed content type, which fails for an unknown charset. */
    @Bean
    MultipartResolver multipartResolver(MultipartProperties multipart) {
        StandardServletMultipartResolver resolver =
                new StandardServletMultipartResolver() {
                    @Override
                    public boolean isMultipart(HttpServletRequest request) {
                        String type = request.getHeader("Content-Type");
                        return multipart.isEnabled()
                                && StringUtils.startsWithIgnoreCase(type, "multipart/");
                    }
                };
        resolver.setResolveLazily(multipart.isResolveLazily());
        return resolver;
    }

    /** What {@code @EnableWebMvc} imports, with a faster search for the methods of keys. */
    static class Mvc extends DelegatingWebMvcConfiguration {

        @Override
        protected RequestMappingHandlerMapping createRequestMappingHandlerMapping() {
            return new KeyPathHandlerMapping();
        }
    }
}
