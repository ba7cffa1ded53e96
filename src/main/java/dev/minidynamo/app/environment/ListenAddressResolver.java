package dev.minidynamo.app.environment;

import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.HostPort;
import dev.minidynamo.config.Settings;
import dev.minidynamo.config.TlsSettings;
import dev.minidynamo.store.model.ClusterConfig;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The address at which the web server of a Spring application listens. */
public final class ListenAddressResolver {

    private static final String HOST = "server.address";
    private static final String PORT = "server.port";
    private static final String LOOPBACK = "127.0.0.1";

    private ListenAddressResolver() {}

    /**
     * Returns the address that the user has chosen: with {@code --listen}, or with Spring Boot's
     * {@code server.port} and {@code server.address}. Returns null if neither is set.
     */
    public static @Nullable HostPort given(Settings settings, Environment environment) {
        HostPort listen = settings.listen();
        String port = environment.getProperty(PORT, "");
        return listen != null || port.isBlank()
                ? listen
                : parse(environment.getProperty(HOST, LOOPBACK), port);
    }

    /**
     * Removes SERVER_PORT and MANAGEMENT_SERVER_PORT if their value is not a port number, and
     * returns a warning for each. Kubernetes sets {@code SERVER_PORT=tcp://…} if there is a service
     * with the name "server".
     */
    static List<String> ignoreForeignPorts(ConfigurableEnvironment environment) {
        List<String> warnings = new ArrayList<>();
        String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        if (environment.getPropertySources().get(name) instanceof MapPropertySource source) {
            Map<String, Object> variables = new HashMap<>(source.getSource());
            for (String variable : List.of("SERVER_PORT", "MANAGEMENT_SERVER_PORT")) {
                String value = String.valueOf(variables.getOrDefault(variable, "")).strip();
                // For management, Spring Boot takes -1 as no port, and 0 as any free port.
                if (!value.isEmpty() && !isPort(value, variable.equals("SERVER_PORT") ? 1 : -1)) {
                    variables.remove(variable);
                    warnings.add(
                            variable + " is \"" + value + "\", which is no port; it is ignored.");
                }
            }
            if (!warnings.isEmpty()) {
                environment
                        .getPropertySources()
                        .replace(name, new SystemEnvironmentPropertySource(name, variables));
            }
        }
        return warnings;
    }

    private static boolean isPort(String text, int min) {
        return text.matches("-?\\d{1,5}")
                && Integer.parseInt(text) >= min
                && Integer.parseInt(text) <= HostPort.MAX_PORT;
    }

    /**
     * Returns a warning if Spring Boot's properties have moved a node away from the address at
     * which the other nodes call it. A variable such as SERVER_PORT is often meant for another
     * program.
     */
    public static Optional<String> movedWarning(
            Settings settings, HostPort listen, ClusterConfig.Member node) {
        HostPort called = HostPort.parse(node.address());
        boolean sameHost =
                listen.host().equals(called.host())
                        || listen.host().equals("0.0.0.0")
                        || (listen.loopback() && called.loopback());
        if (settings.listen() != null
                || settings.addr() != null
                || (sameHost && listen.port() == called.port())) {
            return Optional.empty();
        }
        return Optional.of(
                "%s listens at %s, because %s is set, but the other nodes call it at %s."
                        .formatted(
                                node.id(),
                                listen,
                                listen.port() == called.port()
                                        ? "server.address or SERVER_ADDRESS"
                                        : "server.port or SERVER_PORT",
                                called));
    }

    /**
     * Returns the address to listen at. If the user has chosen no host or no port, it comes from
     * {@code defaultAddress}.
     */
    public static HostPort orUsual(
            Settings settings, Environment environment, HostPort defaultAddress) {
        HostPort given = given(settings, environment);
        String host = environment.getProperty(HOST, defaultAddress.host());
        HostPort address =
                given == null ? parse(host, String.valueOf(defaultAddress.port())) : given;
        boolean guarded = settings.secret() != null || settings.insecure();
        if (settings.listen() == null
                && environment.containsProperty(HOST)
                && !guarded
                && !address.loopback()) {
            throw new CommandException(
                    "server.address is \"%s\", which other machines can reach; set DYNAMO_SECRET, use 127.0.0.1, or use --insecure."
                            .formatted(host));
        }
        return address;
    }

    private static HostPort parse(String host, String port) {
        try {
            return HostPort.parse(host + ":" + port);
        } catch (IllegalArgumentException e) {
            throw CommandException.invalidValue("server.port", port, "a port from 1 to 65535");
        }
    }

    /** Makes the web server of this application listen at {@code address}. */
    public static void set(
            GenericApplicationContext application, HostPort address, TlsSettings tls) {
        ConfigurableEnvironment environment = application.getEnvironment();
        Map<String, Object> properties = tls.serverProperties();
        properties.put(HOST, address.host());
        properties.put(PORT, address.port());
        EnvironmentSteps.override(environment, "listen", properties);
        ManagementPortType management = ManagementPortType.get(environment);
        if (management == ManagementPortType.SAME) {
            requireNoManagementServer(environment);
        } else if (management == ManagementPortType.DIFFERENT) {
            // Without an address, Spring Boot would open this port to the whole network.
            EnvironmentSteps.addDefaults(
                    environment, "management", Map.of("management.server.address", LOOPBACK));
        }
    }

    /**
     * Refuses the properties that need a management port. Spring Boot would print a stack trace.
     */
    private static void requireNoManagementServer(Environment environment) {
        String address = "management.server.address";
        String ssl = "management.server.ssl.enabled";
        boolean hasAddress = environment.containsProperty(address);
        if (hasAddress || Binder.get(environment).bind(ssl, Boolean.class).orElseGet(() -> false)) {
            throw new CommandException(
                    (hasAddress ? address : ssl)
                            + " needs a separate port; set management.server.port, or remove it.");
        }
    }

    /** Returns the address at which the web server of this application listens. */
    public static HostPort of(Environment environment) {
        return HostPort.parse(
                environment.getRequiredProperty(HOST)
                        + ":"
                        + environment.getRequiredProperty(PORT));
    }
}
