package dev.minidynamo.cli.servers;

import dev.minidynamo.cli.setup.SpringApplicationSetup;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;

import java.util.Map;

/** Prepares a {@link NodeApplication} that a Spring Boot test starts instead of the command. */
public final class NodeTestSetup {

    private static final String PORT = "server.port";

    private NodeTestSetup() {}

    /**
     * Runs the setup of the command, but keeps {@code server.port=0}, with which a test asks for
     * any free port. The command refuses this value, because no other node would know the port.
     */
    public static void initialize(ConfigurableApplicationContext context) {
        SpringApplicationSetup setup = NodeApplication::prepare;
        if (!"0".equals(context.getEnvironment().getProperty(PORT))) {
            setup.initialize(context);
            return;
        }
        MutablePropertySources sources = context.getEnvironment().getPropertySources();
        sources.addFirst(new MapPropertySource("randomPort", Map.of(PORT, "")));
        setup.initialize(context);
        sources.addFirst(new MapPropertySource("randomPort", Map.of(PORT, 0)));
    }
}
