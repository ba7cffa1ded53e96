package dev.minidynamo.server.config;

import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The properties of Spring Boot that would change the API of a node. Clients and other nodes rely
 * on this API, and a node gets the settings that were meant for its dashboard, so it ignores them.
 */
public final class ApiProperties {

    /** The beginnings of the ignored names. */
    private static final List<String> IGNORED =
            Stream.of(
                            // A second port would have no gate, and be the same for all nodes.
                            "management.server",
                            // These move routes, or change which requests they take.
                            "spring.mvc.apiversion",
                            "spring.mvc.dispatch",
                            "spring.mvc.pathmatch",
                            "spring.mvc.servlet",
                            // These read a value as a form.
                            "spring.mvc.formcontent",
                            "spring.mvc.hiddenmethod",
                            // These change the content type or the errors.
                            "spring.mvc.contentnegotiation",
                            "spring.mvc.problemdetails",
                            "spring.servlet.encoding.enabled",
                            // The static files in the jar are those of the dashboard.
                            "spring.web.resources.add-mappings")
                    .map(ApiProperties::normalise)
                    .toList();

    /** Where a node differs from the defaults of Spring Boot. */
    private static final Map<String, Object> DEFAULTS =
            Map.of(
                    "spring.mvc.formcontent.filter.enabled", false,
                    "spring.servlet.encoding.enabled", false,
                    "spring.web.resources.add-mappings", false,
                    // Otherwise the first request would start the servlet, on the event loop.
                    "spring.mvc.servlet.load-on-startup", 1,
                    // An event for each request costs time.
                    "spring.mvc.publish-request-handled-events", false);

    private ApiProperties() {}

    /** Removes the ignored properties and adds the defaults. Must run before autoconfiguration. */
    public static void applyTo(ConfigurableEnvironment environment) {
        MutablePropertySources sources = environment.getPropertySources();
        for (PropertySource<?> source : sources) {
            if (source instanceof EnumerablePropertySource<?> listed
                    && Stream.of(listed.getPropertyNames()).anyMatch(ApiProperties::isIgnored)) {
                sources.replace(source.getName(), withoutIgnored(listed));
            }
        }
        sources.addLast(new MapPropertySource("node", DEFAULTS));
    }

    /** Returns a copy, because no value of a property means that it is not set. */
    private static PropertySource<?> withoutIgnored(EnumerablePropertySource<?> source) {
        Map<String, Object> kept = new LinkedHashMap<>();
        if (source instanceof MapPropertySource map) {
            kept.putAll(map.getSource()); // with the file and line of each value
        } else {
            for (String name : source.getPropertyNames()) {
                kept.computeIfAbsent(name, source::getProperty);
            }
        }
        kept.keySet().removeIf(ApiProperties::isIgnored);
        return source instanceof SystemEnvironmentPropertySource
                ? new SystemEnvironmentPropertySource(source.getName(), kept)
                : new OriginTrackedMapPropertySource(source.getName(), kept);
    }

    private static boolean isIgnored(String name) {
        return IGNORED.stream().anyMatch(normalise(name)::startsWith);
    }

    /** Returns a name without the differences between a property and its variable. */
    public static String normalise(String name) {
        return name.replaceAll("[-_.\\[]", "").toLowerCase(Locale.ROOT);
    }
}
