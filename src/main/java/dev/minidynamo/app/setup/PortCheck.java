package dev.minidynamo.app.setup;

import dev.minidynamo.config.CommandException;
import dev.minidynamo.dashboard.gate.ControlAccessFilter;
import dev.minidynamo.dashboard.gate.DashboardRequestGate;
import dev.minidynamo.server.gate.NodeRequestGate;

import org.eclipse.jetty.ee11.servlet.FilterHolder;
import org.eclipse.jetty.ee11.servlet.ServletHandler;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.NetworkConnector;
import org.eclipse.jetty.server.Server;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.jetty.servlet.JettyServletWebServerFactory;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerSslBundle;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.NestedExceptionUtils;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Ends the start if a web server is not what the settings promise: each port must have a guard, and
 * meet the {@link PortRequirements}. The check runs before the server opens its ports.
 *
 * <p>It looks at the finished Jetty server instead of the properties, because no list of the
 * properties that can change a server would stay complete.
 *
 * <p>Many properties of Spring Boot can switch TLS off or open another port. The cost of checking
 * the server is that a conflict is reported only after the beans have been created.
 */
public final class PortCheck implements BeanPostProcessor, SmartInitializingSingleton {

    private final PortRequirements requirements;
    private final List<OpenPort> ports = new ArrayList<>();

    /** The server that is checked; null in a test with MockMvc, which has no server. */
    private @Nullable Server server;

    PortCheck(PortRequirements requirements) {
        this.requirements = requirements;
    }

    /** Adds the check to an application whose beans have not been created yet. */
    public static void addTo(GenericApplicationContext application, PortRequirements requirements) {
        application.registerBean("portCheck", PortCheck.class, () -> new PortCheck(requirements));
    }

    /** Returns the port that Spring Boot has configured; known before the filters are created. */
    public OpenPort port() {
        return ports.getFirst();
    }

    /** Runs after all customizers of the factory, so that it sees the server as they left it. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof JettyServletWebServerFactory factory) {
            // With the setting tls, TlsSettings has already checked the key.
            if (!requirements.tls()) {
                requireUsableKey(factory);
            }
            factory.addServerCustomizers(this::record);
        }
        return bean;
    }

    private static void requireUsableKey(JettyServletWebServerFactory factory) {
        Ssl ssl = factory.getSsl();
        try {
            if (ssl != null && ssl.isEnabled()) {
                var _ = WebServerSslBundle.get(ssl, factory.getSslBundles()).createSslContext();
            }
        } catch (RuntimeException e) {
            throw new CommandException(
                    "server.ssl or management.server.ssl cannot be used for port %d: %s."
                            .formatted(
                                    factory.getPort(),
                                    NestedExceptionUtils.getMostSpecificCause(e).getMessage()));
        }
    }

    /**
     * Records the server and its ports. This cannot be done later, because Spring Boot removes the
     * connectors from the server until it opens them.
     */
    void record(Server configured) {
        server = configured;
        for (Connector connector : configured.getConnectors()) {
            if (connector instanceof NetworkConnector network) {
                ports.add(OpenPort.of(network));
            }
        }
    }

    @Override
    public void afterSingletonsInstantiated() {
        if (server != null && !isGuarded(server)) {
            throw new CommandException(
                    "port %d would accept requests without checking the secret or the host; remove the property or bean that replaces its handlers or filters."
                            .formatted(port().address().port()));
        }
        ports.forEach(requirements::check);
    }

    /**
     * Whether the server checks access. The gate of a node does so itself, while the gate of a
     * dashboard needs a filter for it.
     */
    private static boolean isGuarded(Server server) {
        return server.getDescendant(NodeRequestGate.class) != null
                || (server.getDescendant(DashboardRequestGate.class) != null
                        && Stream.of(server.getDescendant(ServletHandler.class).getFilters())
                                .anyMatch(PortCheck::checksAccess));
    }

    private static boolean checksAccess(FilterHolder filter) {
        return filter.getHeldClass() == ControlAccessFilter.class
                || filter.getHeldClass() == ManagementAccessFilter.class;
    }
}
