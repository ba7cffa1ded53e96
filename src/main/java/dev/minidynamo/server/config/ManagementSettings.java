package dev.minidynamo.server.config;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The properties {@code management.*} that the user has set. A node has only a part of Spring
 * Boot's Actuator, so it does not obey all of them.
 */
public final class ManagementSettings {

    private static final Pattern MANAGEMENT = Pattern.compile("(?i)management[._]");

    /** A part of Spring's name for the source of the program's own defaults. */
    private static final String DEFAULTS = "class path resource [application.properties]";

    /** The beginnings of the names that a node obeys, after {@code management}. */
    private static final List<String> SUPPORTED =
            List.of(
                    "defaults.metrics.export",
                    "endpoint",
                    "health.livenessstate",
                    "health.ping",
                    "health.readinessstate",
                    "info",
                    "metrics.enable",
                    "metrics.system",
                    "metrics.tags",
                    "metrics.use-global-registry",
                    "prometheus.metrics.export.enabled");

    /** The exceptions from {@link #SUPPORTED}, besides the {@link #MISSING_ENDPOINTS}. */
    private static final List<String> UNSUPPORTED =
            List.of(
                    "endpoints.jackson",
                    "endpoints.jmx",
                    "endpoints.web.cors",
                    "info.build",
                    "info.git.mode",
                    "metrics.enable.http");

    private static final List<String> MISSING_ENDPOINTS =
            List.of("auditevents", "caches", "heapdump", "httpexchanges", "shutdown", "startup");

    /** The components of health that only nodes have, or only dashboards. */
    private static final Pattern COMPONENT_OF_ONE_KIND =
            Pattern.compile(
                    "\\b(quorum|storage|hints|clock|nodesFile|problems|cluster|diskSpace|ssl)\\b");

    private static final Set<String> COMMON_COMPONENTS =
            Set.of("*", "ping", "livenessState", "readinessState");

    private static final Set<String> NODE_COMPONENTS =
            Set.of("quorum", "storage", "hints", "clock", "nodesFile", "problems");

    private static final Pattern GROUP_MEMBERS =
            Pattern.compile("managementendpointhealthgroup.*(in|ex)clude.*");

    private ManagementSettings() {}

    /**
     * Lets a health group name a component of another kind of process. A dashboard and its nodes
     * share their settings, and Spring Boot would end each process that lacks the component.
     */
    public static void allowComponentsOfOtherProcesses(ConfigurableEnvironment environment) {
        boolean named =
                given(environment).stream()
                        .filter(name -> GROUP_MEMBERS.matcher(normalise(name)).matches())
                        .anyMatch(name ->
                                COMPONENT_OF_ONE_KIND
                                        .matcher(environment.getProperty(name, ""))
                                        .find());
        if (named) {
            environment
                    .getPropertySources()
                    .addLast(
                            new MapPropertySource(
                                    "health groups",
                                    Map.of(
                                            "management.endpoint.health.validate-group-membership",
                                            false)));
        }
    }

    /**
     * Keeps a probe whose group names only components of other processes, for which Spring Boot
     * would answer 404. A dashboard gets its usual probe. Any other process adds its liveness,
     * which changes no result.
     */
    public static void keepProbes(ConfigurableEnvironment environment, boolean dashboard) {
        Map<String, Object> groups = new TreeMap<>();
        for (String probe : List.of("liveness", "readiness")) {
            String name = "management.endpoint.health.group." + probe + ".include";
            Set<String> named =
                    Binder.get(environment)
                            .bind(name, Bindable.setOf(String.class))
                            .orElseGet(Set::of);
            if (!named.isEmpty()
                    && named.stream().allMatch(COMPONENT_OF_ONE_KIND.asMatchPredicate())) {
                boolean usual = dashboard && NODE_COMPONENTS.containsAll(named);
                groups.put(
                        name,
                        String.join(",", named) + "," + (usual ? probe : "liveness") + "State");
            }
        }
        environment.getPropertySources().addFirst(new MapPropertySource("probes", groups));
    }

    /**
     * Returns a warning for each component of a health group that no process of this program has.
     */
    public static List<String> unknownComponents(ConfigurableEnvironment environment) {
        return given(environment).stream()
                .filter(name -> GROUP_MEMBERS.matcher(normalise(name)).matches())
                .flatMap(name -> Stream.of(environment.getProperty(name, "").split(",", -1)))
                .map(String::strip)
                .filter(name ->
                        !name.isEmpty()
                                && !COMMON_COMPONENTS.contains(name)
                                && !COMPONENT_OF_ONE_KIND.matcher(name).matches())
                .distinct()
                .map(name ->
                        "A health group names the component "
                                + name
                                + ", which Mini Dynamo does not have.")
                .toList();
    }

    /** Whether the user has set a property that a node obeys. */
    public static boolean areCustomised(ConfigurableEnvironment environment) {
        return given(environment).stream().anyMatch(ManagementSettings::isSupported);
    }

    /** Returns the properties and the exposed endpoints that a node does not support. */
    public static List<String> unsupported(ConfigurableEnvironment environment) {
        List<String> names = new ArrayList<>(given(environment));
        names.removeIf(ManagementSettings::isSupported);
        exposedEndpoints(environment).stream()
                .filter(MISSING_ENDPOINTS::contains)
                .forEach(endpoint -> names.add("the endpoint " + endpoint));
        return names;
    }

    public static Set<String> exposedEndpoints(Environment environment) {
        return Binder.get(environment)
                .bind("management.endpoints.web.exposure.include", Bindable.setOf(String.class))
                .orElseGet(Set::of);
    }

    /** Returns the names as the user has spelled them. */
    private static Set<String> given(ConfigurableEnvironment environment) {
        Set<String> names = new TreeSet<>();
        for (PropertySource<?> source : environment.getPropertySources()) {
            if (source instanceof EnumerablePropertySource<?> enumerable
                    && !source.getName().contains(DEFAULTS)) {
                names.addAll(List.of(enumerable.getPropertyNames()));
            }
        }
        names.removeIf(name -> !MANAGEMENT.matcher(name).lookingAt());
        return names;
    }

    private static boolean isSupported(String name) {
        return SUPPORTED.stream().anyMatch(prefix -> begins(name, prefix))
                && UNSUPPORTED.stream().noneMatch(prefix -> begins(name, prefix))
                && MISSING_ENDPOINTS.stream().noneMatch(id -> begins(name, "endpoint." + id));
    }

    private static boolean begins(String name, String prefix) {
        return normalise(name).startsWith(normalise("management." + prefix));
    }

    /** Returns a name without the differences between a property and its variable. */
    private static String normalise(String name) {
        return name.replaceAll("[-_.\\[]", "").toLowerCase(Locale.ROOT);
    }
}
