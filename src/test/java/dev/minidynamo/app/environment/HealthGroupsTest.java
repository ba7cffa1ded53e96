package dev.minidynamo.app.environment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.config.CommandLineFlags;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.mock.env.MockEnvironment;

import java.util.List;
import java.util.Map;

class HealthGroupsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "management.endpoint.health.group.readiness.include | readinessState,cluster |"
                        + " false",
                "MANAGEMENT_ENDPOINT_HEALTH_GROUP_DISK_EXCLUDE | storage | false",
                "management.endpoint.health.group.disk.include[1] | diskSpace | false",
                "management.endpoint.health.group.readiness.include | readinesState | true",
                "management.metrics.tags.kind | cluster | true"
            })
    void groupsAreCheckedUnlessTheyNameAComponentOfOneKindOfProcess(
            String name, String value, boolean checked) {
        MockEnvironment environment = new MockEnvironment().withProperty(name, value);
        assertThat(HealthGroups.validation(environment).containsValue(false)).isEqualTo(!checked);
    }

    @Test
    void theUserCanStillAskForTheCheck() {
        String check = "management.endpoint.health.validate-group-membership";
        MockEnvironment environment =
                new MockEnvironment()
                        .withProperty("management.endpoint.health.group.own.include", "quorum")
                        .withProperty(check, "true");
        CommandLineFlags none = new CommandLineFlags(Map.of(), List.of());
        EnvironmentSteps.beforeBeans(environment, none, /* wholeCluster= */ false, _ -> {});
        assertThat(environment.getProperty(check)).isEqualTo("true");
    }

    @ParameterizedTest
    @CsvSource({
        "quorum, true, 'quorum,readinessState'",
        "cluster, false, 'cluster,livenessState'",
        "readinessState, true, readinessState"
    })
    void aProbeKeepsAComponentInEachProcess(String given, boolean dashboard, String used) {
        String name = "management.endpoint.health.group.readiness.include";
        MockEnvironment environment = new MockEnvironment().withProperty(name, given);
        assertThat(HealthGroups.probes(environment, !dashboard).getOrDefault(name, given))
                .isEqualTo(used);
    }

    @Test
    void aGroupThatIsAddedToTheJarsOwnPropertiesCountsToo() {
        MockEnvironment environment = new MockEnvironment();
        environment
                .getPropertySources()
                .addLast(
                        new MapPropertySource(
                                "class path resource [application.properties]",
                                Map.of("management.endpoint.health.group.own.include", "quorum")));
        assertThat(HealthGroups.validation(environment)).containsValue(false);
    }

    @Test
    void aMisspelledComponentIsNamed() {
        MockEnvironment environment =
                new MockEnvironment()
                        .withProperty(
                                "management.endpoint.health.group.own.include",
                                "quorum, storag,ping");
        assertThat(HealthGroups.unknownComponents(environment))
                .singleElement()
                .asString()
                .contains("component storag,");
    }
}
