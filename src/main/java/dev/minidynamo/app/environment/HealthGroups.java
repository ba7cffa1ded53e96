package dev.minidynamo.app.environment;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lets a dashboard and its nodes share the settings of health groups, although they have different
 * health components. For example, only a node has "quorum", and only a dashboard has "cluster".
 */
final class HealthGroups {

    /** The health components that some processes have and others lack. */
    private static final Pattern COMPONENT_OF_ONE_KIND =
            Pattern.compile(
                    "\\b(quorum|storage|hints|clock|nodesFile|problems|cluster|diskSpace|ssl)\\b");

    private static final Set<String> COMMON_COMPONENTS =
            Set.of("*", "ping", "livenessState", "readinessState");

    private static final Set<String> NODE_COMPONENTS =
            Set.of("quorum", "storage", "hints", "clock", "nodesFile", "problems");

    /** The properties that list the components of a group. */
    private static final PropertyGroup MEMBER_LISTS =
            PropertyGroup.matching(
                    Pattern.compile("managementendpointhealthgroup.*(in|ex)clude.*"));

    private HealthGroups() {}

    /**
     * Returns the property that switches off Spring Boot's validation of the groups, if a group
     * names a component that some processes lack. The validation would end these processes.
     */
    static Map<String, Object> validation(ConfigurableEnvironment environment) {
        return memberLists(environment).anyMatch(COMPONENT_OF_ONE_KIND.asPredicate())
                ? Map.of("management.endpoint.health.validate-group-membership", false)
                : Map.of();
    }

    /**
     * Returns properties that add one component to a probe (liveness or readiness), if this process
     * might have none of the components that the probe names. Spring Boot would answer 404 for such
     * a probe.
     *
     * <p>The added component is livenessState. It is up while the process runs, so the user's
     * components still decide the result. There is one exception: if this process is not a node,
     * and the readiness probe names only components of nodes, readinessState is added.
     */
    static Map<String, Object> probes(ConfigurableEnvironment environment, boolean node) {
        Map<String, Object> groups = new TreeMap<>();
        for (String probe : List.of("liveness", "readiness")) {
            String name = "management.endpoint.health.group." + probe + ".include";
            Set<String> named =
                    Binder.get(environment)
                            .bind(name, Bindable.setOf(String.class))
                            .orElseGet(Set::of);
            if (!named.isEmpty()
                    && named.stream().allMatch(COMPONENT_OF_ONE_KIND.asMatchPredicate())) {
                boolean usual = !node && NODE_COMPONENTS.containsAll(named);
                groups.put(
                        name,
                        String.join(",", named) + "," + (usual ? probe : "liveness") + "State");
            }
        }
        return groups;
    }

    /**
     * Returns a warning for each component of a health group that no process of this program has.
     */
    static List<String> unknownComponents(ConfigurableEnvironment environment) {
        return memberLists(environment)
                .flatMap(list -> Stream.of(list.split(",", -1)))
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

    private static Stream<String> memberLists(ConfigurableEnvironment environment) {
        return MEMBER_LISTS.namesIn(environment.getPropertySources().stream()).stream()
                .map(name -> environment.getProperty(name, ""));
    }
}
