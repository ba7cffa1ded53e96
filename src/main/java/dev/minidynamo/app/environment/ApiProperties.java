package dev.minidynamo.app.environment;

import org.springframework.core.env.ConfigurableEnvironment;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The properties of Spring Boot that a node ignores, because they would change its API. Clients and
 * other nodes rely on that API, and a node also inherits properties that were meant for its
 * dashboard.
 */
public final class ApiProperties {

    private static final PropertyGroup REMOVED =
            PropertyGroup.startingWith(
                    // All nodes would try to open the same management port.
                    "management.server",
                    // These move routes, or change which requests they take.
                    "spring.mvc.apiversion",
                    "spring.mvc.dispatch",
                    "spring.mvc.pathmatch",
                    "spring.mvc.servlet",
                    // These would parse the value of a PUT as a form.
                    "spring.mvc.formcontent",
                    "spring.mvc.hiddenmethod",
                    // These change the content type or the errors.
                    "spring.mvc.contentnegotiation",
                    "spring.mvc.problemdetails",
                    "spring.servlet.encoding.enabled",
                    // The static files in the jar are those of the dashboard.
                    "spring.web.resources.add-mappings");

    /** A node does not use these properties. They are not removed, so added beans can use them. */
    private static final PropertyGroup WITHOUT_EFFECT =
            PropertyGroup.startingWith(
                    "server.jetty.max-connections",
                    "server.jetty.threads",
                    "server.servlet.context-path",
                    "spring.jackson",
                    "spring.threads.virtual",
                    "spring.thymeleaf");

    /** The defaults of a node that differ from those of Spring Boot. */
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

    /** Removes the properties that would change the API, and adds the defaults of a node. */
    public static void applyTo(ConfigurableEnvironment environment) {
        REMOVED.removeFrom(environment);
        EnvironmentSteps.addDefaults(environment, "node", DEFAULTS);
    }

    /** Returns the names of the ignored properties that the user has set. */
    static List<String> ignoredIn(ConfigurableEnvironment environment) {
        return Stream.of(REMOVED, WITHOUT_EFFECT)
                .flatMap(group -> group.givenIn(environment).stream())
                .toList();
    }
}
