package dev.minidynamo.dashboard.gate;

import dev.minidynamo.config.EagerBeans;
import dev.minidynamo.config.Settings;
import dev.minidynamo.web.ApiOptions;
import dev.minidynamo.web.gate.HttpErrorCounter;

import org.eclipse.jetty.ee11.servlet.ServletContextHandler;
import org.eclipse.jetty.proxy.ProxyHandler;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.LowResourceMonitor;
import org.eclipse.jetty.server.Server;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.jetty.servlet.JettyServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.annotation.Import;
import org.springframework.web.ErrorResponse;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;

/**
 * Configures the web server of a dashboard or agent. It puts a {@link DashboardRequestGate} before
 * the servlets, and closes idle connections when there are too many.
 */
@Import({BadFormFilter.class, EagerBeans.class, HttpErrorCounter.class})
public final class DashboardServerConfiguration
        implements WebServerFactoryCustomizer<JettyServletWebServerFactory>, WebMvcConfigurer {

    /** The idle timeout while there are too many connections; active clients stay below it. */
    private static final int SHORT_IDLE_TIMEOUT_MILLIS = 1_000;

    private final ObjectProvider<ProxyHandler> keyProxy;
    private final List<String> origins;

    /**
     * Creates the configuration.
     *
     * @param keyProxy the handler for {@code /kv}; only a dashboard has one
     */
    DashboardServerConfiguration(ObjectProvider<ProxyHandler> keyProxy, Settings settings) {
        this.keyProxy = keyProxy;
        this.origins = settings.origins();
    }

    @Override
    public void customize(JettyServletWebServerFactory factory) {
        factory.addServerCustomizers(this::prepare);
    }

    /** Gives each problem document the field {@code instance}: the path of its request. */
    @Override
    public void addErrorResponseInterceptors(List<ErrorResponse.Interceptor> interceptors) {
        interceptors.add((problem, _) -> {
            var current =
                    (ServletRequestAttributes) RequestContextHolder.currentRequestAttributes();
            try {
                problem.setInstance(new URI(current.getRequest().getRequestURI()));
            } catch (URISyntaxException e) {
                // Jetty accepts some paths that are no URI. The field is optional.
            }
        });
    }

    private void prepare(Server server) {
        ServletContextHandler servlets = server.getDescendant(ServletContextHandler.class);
        new DashboardRequestGate(servlets, keyProxy.getIfAvailable(), origins).install(server);
        LowResourceMonitor monitor = new LowResourceMonitor(server);
        monitor.addLowResourceCheck(
                new TooManyConnections(server, ApiOptions.Limits.maxByOpenFiles()));
        monitor.setLowResourcesIdleTimeout(SHORT_IDLE_TIMEOUT_MILLIS);
        monitor.setMaxLowResourcesTime(
                SHORT_IDLE_TIMEOUT_MILLIS); // applies the short timeout to later clients too
        server.addBean(monitor);
    }

    /**
     * Triggers the short idle timeout if there are more than {@code maxConnections} connections.
     */
    private static final class TooManyConnections implements LowResourceMonitor.LowResourceCheck {

        private final Server server;
        private final int maxConnections;

        TooManyConnections(Server server, int maxConnections) {
            this.server = server;
            this.maxConnections = maxConnections;
        }

        @Override
        public boolean isLowOnResources() {
            int connections = 0;
            for (Connector connector : server.getConnectors()) {
                connections += connector.getConnectedEndPoints().size();
            }
            return connections > maxConnections;
        }

        @Override
        public String getReason() {
            return "more than "
                    + maxConnections
                    + " clients are connected, half of the limit of open files (ulimit -n); idle"
                    + " clients are disconnected";
        }
    }
}
