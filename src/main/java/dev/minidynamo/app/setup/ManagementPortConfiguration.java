package dev.minidynamo.app.setup;

import dev.minidynamo.config.Settings;
import dev.minidynamo.dashboard.SecurityHeadersFilter;
import dev.minidynamo.dashboard.gate.ControlAccessFilter;
import dev.minidynamo.dashboard.gate.DashboardRequestGate;
import dev.minidynamo.web.ProblemException;

import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletResponse;

import org.eclipse.jetty.ee11.servlet.ServletContextHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextType;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.jetty.servlet.JettyServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.web.filter.CompositeFilter;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Guards the port that {@code management.server.port} opens at an agent or a dashboard. Spring Boot
 * serves it with a second web server, which has none of the handlers and filters of the first.
 */
@ManagementContextConfiguration(value = ManagementContextType.CHILD, proxyBeanMethods = false)
final class ManagementPortConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(ManagementPortConfiguration.class);

    private ManagementPortConfiguration() {}

    /**
     * Checks the management port, but does not require TLS of it. If only the main port has TLS,
     * {@link #guard} closes everything here but the public endpoints.
     */
    @Bean
    static PortCheck managementPortCheck() {
        return new PortCheck(
                new PortRequirements(
                        /* tls= */ false,
                        /* needsCertificate= */ false,
                        /* calledByCluster= */ false));
    }

    @Bean
    static WebServerFactoryCustomizer<JettyServletWebServerFactory> managementGate() {
        return factory ->
                factory.addServerCustomizers(server ->
                        new DashboardRequestGate(
                                        server.getDescendant(ServletContextHandler.class),
                                        /* keyProxy= */ null,
                                        List.of())
                                .install(server));
    }

    @Bean
    static ManagementAccessFilter managementAccessFilter(
            ApplicationContext management,
            PathMappedEndpoints endpoints,
            Settings settings,
            ControlAccessFilter mainGuard,
            ObjectProvider<SecurityHeadersFilter> headersAndReadOnly) {
        OpenPort port = management.getBean(PortCheck.class).port();
        OpenPort mainPort =
                Objects.requireNonNull(management.getParent()).getBean(PortCheck.class).port();
        CompositeFilter guards = new CompositeFilter();
        guards.setFilters(
                Stream.<Filter>concat(
                                Stream.ofNullable(headersAndReadOnly.getIfAvailable()),
                                Stream.of(guard(port, mainPort, settings, mainGuard)))
                        .toList());
        return new ManagementAccessFilter(endpoints, guards);
    }

    /** Returns a filter that requires of a request everything that the main port requires. */
    static Filter guard(
            OpenPort port, OpenPort mainPort, Settings settings, ControlAccessFilter mainGuard) {
        if (port.isWeakerThan(mainPort)) {
            String lacking = port.tls() ? "asks for no client certificate" : "has no TLS";
            return closed("it " + lacking + ", unlike the main port; remove management.server.ssl");
        }
        if (port.address().loopback() || settings.insecure() || mainGuard.needsSecret()) {
            return mainGuard;
        }
        // The main port needs no secret, because only this machine can reach it. But other machines
        // can reach the management port, so this port does need the secret.
        return settings.secrets().isEmpty()
                ? closed("other machines can reach it; set DYNAMO_SECRET")
                : new ControlAccessFilter(
                        ControlAccessFilter.ServerKind.LOCKED_DASHBOARD,
                        settings.secrets(),
                        Set.of());
    }

    private static Filter closed(String reasonAndAdvice) {
        String sentence =
                "The management port serves only the endpoints %s, because %s to use others."
                        .formatted(
                                String.join(", ", ManagementAccessFilter.PUBLIC_ENDPOINTS),
                                reasonAndAdvice);
        LOG.warn(sentence);
        return (_, response, _) ->
                new ProblemException(403, sentence).send((HttpServletResponse) response);
    }
}
