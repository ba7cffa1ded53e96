package dev.minidynamo.app.environment;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lets a dashboard and its nodes share the settings of health groups. */
public final class HealthGroups {

    /** The components of health that a process may lack while another one has them. */
    private static final Pattern COMPONENT_OF_ONE_KIND =
            Pattern.compile(
                    "\\b(quorum|storage|hints|clock|nodesFile|problems|cluster|diskSpace|ssl)\\b");

    private static final Set<String> COMMON_COMPONENTS =
            Set.of("*", "ping", "livenessState", "readinessState");

    private static final Set<String> NODE_COMPONENTS =
            Set.of("quorum", "storage", "hints", "clock", "nodesFile", "problems");

    private static final Pattern GROUP_MEMBERS =
            Pattern.compile("managementendpointhealthgroup.*(in|ex)clude.*");

    private HealthGroups() {}

    /**
     * Lets a health group name a component of another kind of process. A dashboard and its nodes
     * share their settings, and Spring Boot would end each process that lacks the component.
     */
    public static void allowComponentsOfOtherProcesses(ConfigurableEnvironment environment) {
        boolean named =
                memberLists(environment)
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
        return memberLists(environment)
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

    /** Returns the names of the properties that list members, as the user has spelled them. */
    private static Stream<String> memberLists(ConfigurableEnvironment environment) {
        Set<String> names = new TreeSet<>();
        for (PropertySource<?> source : environment.getPropertySources()) {
            if (source instanceof EnumerablePropertySource<?> enumerable) {
                names.addAll(List.of(enumerable.getPropertyNames()));
            }
        }
        return names.stream()
                .filter(name -> GROUP_MEMBERS.matcher(PropertyGroup.normalise(name)).matches());
    }
}
