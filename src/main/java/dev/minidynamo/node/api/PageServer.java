package dev.minidynamo.node.api;

import dev.minidynamo.node.gate.PageGate;

import org.eclipse.jetty.ee11.servlet.ServletContextHandler;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.LowResourceMonitor;
import org.eclipse.jetty.server.Server;
import org.springframework.boot.jetty.servlet.JettyServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;

/**
 * Configures the web server of a dashboard or agent. It puts a {@link PageGate} before the
 * servlets, and closes idle connections when there are too many.
 */
public final class PageServer implements WebServerFactoryCustomizer<JettyServletWebServerFactory> {

    private static final int REST_MILLIS = 1_000;

    @Override
    public void customize(JettyServletWebServerFactory factory) {
        factory.addServerCustomizers(PageServer::prepare);
    }

    private static void prepare(Server server) {
        new PageGate(server.getDescendant(ServletContextHandler.class)).guard(server);
        LowResourceMonitor monitor = new LowResourceMonitor(server);
        monitor.addLowResourceCheck(new Clients(server, Connections.most()));
        monitor.setLowResourcesIdleTimeout(REST_MILLIS);
        monitor.setMaxLowResourcesTime(
                REST_MILLIS); // applies the short timeout to later clients too
        server.addBean(monitor);
    }

    /** Triggers the short idle timeout if there are more than {@code most} connections. */
    private record Clients(Server server, int most) implements LowResourceMonitor.LowResourceCheck {

        @Override
        public boolean isLowOnResources() {
            int connections = 0;
            for (Connector connector : server.getConnectors()) {
                connections += connector.getConnectedEndPoints().size();
            }
            return connections > most;
        }

        @Override
        public String getReason() {
            return "more than "
                    + most
                    + " clients are connected, half of the limit of open files (ulimit -n); idle"
                    + " clients are disconnected";
        }
    }
}
