package dev.minidynamo.app.environment;

import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The properties of Spring Boot that would change the API of a node. Clients and other nodes rely
 * on this API, and a node gets the settings that were meant for its dashboard, so it ignores them.
 */
public final class ApiProperties {

    private static final PropertyGroup REMOVED =
            PropertyGroup.startingWith(
                    // A second port would be the same for all nodes.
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
                    "spring.web.resources.add-mappings");

    /** These stay visible to added beans, but do not reach the node's own responses and threads. */
    private static final PropertyGroup WITHOUT_EFFECT =
            PropertyGroup.startingWith(
                    "server.jetty.max-connections",
                    "server.jetty.threads",
                    "server.servlet.context-path",
                    "spring.jackson",
                    "spring.threads.virtual",
                    "spring.thymeleaf");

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
        REMOVED.removeFrom(environment);
        environment.getPropertySources().addLast(new MapPropertySource("node", DEFAULTS));
    }

    /** Returns the names of those that the user has set. Must run before {@link #applyTo}. */
    public static List<String> ignoredIn(ConfigurableEnvironment environment) {
        return Stream.of(REMOVED, WITHOUT_EFFECT)
                .flatMap(group -> group.givenIn(environment).stream())
                .toList();
    }
}
