package dev.minidynamo.server;

import dev.minidynamo.server.http.EventLoopCaller;
import dev.minidynamo.server.http.LocalNodeRingView;
import dev.minidynamo.server.http.ResponseJson;
import dev.minidynamo.server.kv.KeyArgumentResolver;
import dev.minidynamo.server.kv.KeyPathHandlerMapping;
import dev.minidynamo.server.loop.AsyncResponseHandler;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.web.ApiOptions;

import jakarta.servlet.http.HttpServletRequest;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.servlet.autoconfigure.MultipartProperties;
import org.springframework.boot.webmvc.autoconfigure.WebMvcRegistrations;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.converter.HttpMessageConverters;
import org.springframework.http.converter.StringHttpMessageConverter;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.util.StringUtils;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.HandlerMethodReturnValueHandler;
import org.springframework.web.multipart.MultipartResolver;
import org.springframework.web.multipart.support.StandardServletMultipartResolver;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** Configures Spring MVC for the controllers of a node. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(MultipartProperties.class)
class ApiConfiguration implements WebMvcConfigurer {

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
        converters
                .withStringConverter(new StringHttpMessageConverter(StandardCharsets.UTF_8))
                .withJsonConverter(new JacksonJsonHttpMessageConverter(ResponseJson.MAPPER));
    }

    @Bean
    EventLoopCaller eventLoopCaller() {
        return new EventLoopCaller(loop, options.timeouts().bodyMillis());
    }

    /**
     * Recognises a multipart request by the raw text of its {@code Content-Type} header. Spring's
     * own resolver parses that header, which fails if the header names an unknown charset.
     */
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

    @Bean
    static WebMvcRegistrations keysFirst() {
        return new WebMvcRegistrations() {
            @Override
            public RequestMappingHandlerMapping getRequestMappingHandlerMapping() {
                return new KeyPathHandlerMapping();
            }
        };
    }
}
