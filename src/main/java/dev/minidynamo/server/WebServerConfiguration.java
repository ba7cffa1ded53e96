package dev.minidynamo.server;

import dev.minidynamo.server.gate.NodeRequestGate;
import dev.minidynamo.server.http.LocalNodeRingView;
import dev.minidynamo.server.http.ShutdownDrain;
import dev.minidynamo.server.kv.KeyService;
import dev.minidynamo.server.kv.Rejections;
import dev.minidynamo.server.loop.ConnectionLimiter;
import dev.minidynamo.server.loop.EventLoopConnector;
import dev.minidynamo.server.runtime.EventLoop;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.web.ApiOptions;
import dev.minidynamo.web.ProblemErrorHandler;
import dev.minidynamo.web.gate.ActuatorPaths;
import dev.minidynamo.web.gate.HttpErrorCounter;

import io.micrometer.observation.ObservationRegistry;

import jakarta.servlet.Filter;

import org.eclipse.jetty.ee11.webapp.AbstractConfiguration;
import org.eclipse.jetty.ee11.webapp.WebAppContext;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.jetty.servlet.JettyServletWebServerFactory;
import org.springframework.boot.servlet.autoconfigure.MultipartProperties;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.web.filter.RequestContextFilter;
import org.springframework.web.filter.ServerHttpObservationFilter;

/**
 * Configures the web server of a node, Jetty, with the hooks of the package {@code loop}.
 *
 * <p>A node has Spring Boot's autoconfiguration, but none of its filters, because they would slow
 * down each request for a key. The metric {@code http.server.requests} is therefore off by default.
 *
 * <p>No thread is virtual. A virtual thread that waits to load a class from the jar keeps its
 * carrier thread (JEP 491). If all carriers are kept in this way, the owner of the jar's lock never
 * runs again. So each request that blocks takes a platform thread. A read with {@code wait} does
 * not block, and takes none.
 */
@Configuration(proxyBeanMethods = false)
@Import(HttpErrorCounter.class)
class WebServerConfiguration {

    @Bean
    ConnectionLimiter connectionLimiter(Scheduler loop, Clock clock, ApiOptions options) {
        int maxConnections =
                Math.min(options.limits().maxConnections(), ApiOptions.Limits.maxByOpenFiles());
        ConnectionLimiter connectionLimiter =
                new ConnectionLimiter(clock, maxConnections, options.timeouts());
        loop.every(
                ConnectionLimiter.CHECK_INTERVAL_MILLIS, connectionLimiter::closeIdleConnections);
        return connectionLimiter;
    }

    @Bean
    NodeRequestGate requestGate(
            ApiOptions options,
            LocalNodeRingView ringView,
            KeyService keyService,
            Rejections rejections,
            Environment environment,
            MultipartProperties multipart) {
        return new NodeRequestGate(
                options,
                ringView,
                keyService,
                rejections,
                ActuatorPaths.of(environment),
                multipart.getMaxRequestSize().toBytes());
    }

    /**
     * Switches off a filter of Spring Boot that would slow down each request for a key. The servlet
     * provides the current request to controllers by itself.
     */
    @Bean
    FilterRegistrationBean<RequestContextFilter> noRequestContextFilter() {
        return disabled(new RequestContextFilter());
    }

    /**
     * Switches off Spring's filter that measures each request, unless the metric {@code
     * http.server.requests} is enabled.
     */
    @Bean
    @ConditionalOnBooleanProperty(
            name = "management.metrics.enable.http.server.requests",
            havingValue = false)
    FilterRegistrationBean<ServerHttpObservationFilter> noObservationFilter() {
        return disabled(new ServerHttpObservationFilter(ObservationRegistry.NOOP));
    }

    private static <T extends Filter> FilterRegistrationBean<T> disabled(T filter) {
        FilterRegistrationBean<T> registration = new FilterRegistrationBean<>(filter);
        registration.setEnabled(false);
        return registration;
    }

    @Bean
    WebServerFactoryCustomizer<JettyServletWebServerFactory> jettyCustomizer(
            EventLoop loop,
            ConnectionLimiter connectionLimiter,
            ShutdownDrain drain,
            NodeRequestGate gate) {
        return factory -> {
            factory.setContextPath(""); // clients expect a node at the root path
            factory.setThreadPool(EventLoopConnector.threadPool(loop));
            factory.addConfigurations(
                    new AbstractConfiguration(new AbstractConfiguration.Builder()) {
                        @Override
                        public void configure(WebAppContext context) {
                            context.setErrorHandler(new ProblemErrorHandler());
                        }
                    });
            factory.addServerCustomizers(server -> {
                gate.install(server);
                drain.setHttpConfiguration(
                        EventLoopConnector.install(server, loop, connectionLimiter));
            });
        };
    }
}
