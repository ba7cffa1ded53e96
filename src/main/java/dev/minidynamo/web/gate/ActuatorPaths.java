package dev.minidynamo.web.gate;

import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The paths to which Spring Boot's properties have moved Actuator and its public endpoints.
 *
 * @param base empty if the endpoints are at the root
 * @param probes the paths of liveness and readiness
 */
public record ActuatorPaths(String base, String health, String info, Set<String> probes) {

    private static final String HEALTH = "management.endpoint.health.";
    private static final String MAIN_PORT = "server:";

    /** Spring Boot's additional path for each probe. */
    private static final Map<String, String> SHORT_PATHS =
            Map.of("liveness", "/livez", "readiness", "/readyz");

    public static ActuatorPaths of(Environment environment) {
        Binder binder = Binder.get(environment);
        WebEndpointProperties web =
                binder.bindOrCreate("management.endpoints.web", WebEndpointProperties.class);
        boolean shortPaths =
                binder.bind(HEALTH + "probes.add-additional-paths", Boolean.class)
                        .orElseGet(() -> false);
        String health = path(web, "health");
        Set<String> probes = new HashSet<>();
        SHORT_PATHS.forEach((probe, shortPath) -> {
            probes.add(health + "/" + probe);
            String additional =
                    environment.getProperty(
                            HEALTH + "group." + probe + ".additional-path",
                            shortPaths ? MAIN_PORT + shortPath : "");
            if (additional.startsWith(MAIN_PORT)) {
                probes.add(withSlash(additional.substring(MAIN_PORT.length())));
            }
        });
        return new ActuatorPaths(web.getBasePath(), health, path(web, "info"), Set.copyOf(probes));
    }

    private static String path(WebEndpointProperties web, String endpoint) {
        return web.getBasePath() + withSlash(web.getPathMapping().getOrDefault(endpoint, endpoint));
    }

    /** Returns a path that begins with a slash and does not end with one, or an empty text. */
    private static String withSlash(String path) {
        return ("/" + path).replaceFirst("^/+", "/").replaceFirst("/$", "");
    }

    public boolean isPublic(String path) {
        return path.equals(health) || path.equals(info) || probes.contains(path);
    }
}
