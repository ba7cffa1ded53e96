package dev.minidynamo.dashboard;

import static dev.minidynamo.api.NodeCondition.DOWN;
import static dev.minidynamo.api.NodeCondition.STARTING;
import static dev.minidynamo.api.NodeCondition.UP;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

import java.util.stream.Stream;

class DashboardHealthTest extends AbstractDashboardTest {

    @Test
    void theHealthHasAComponentForTheCluster() {
        await().untilAsserted(() ->
                assertThat(body(get("/actuator/health")))
                        .contains("\"cluster\":{", "\"up\":[\"n1\",\"n2\",\"n3\"]"));
    }

    @ParameterizedTest
    @CsvSource({
        "UP UP UP, UP, []",
        "DOWN UP UP, UP, [n1]",
        "UP DOWN PAUSED, DOWN, '[n2, n3]'",
        "DOWN DOWN DOWN, DOWN, '[n1, n2, n3]'",
        "UP DISK_FULL DISK_FULL, DOWN, []",
        "UP UP DOWN DOWN DOWN, DOWN, '[n3, n4, n5]'"
    })
    void theClusterIsDownIfSomeKeyCannotBeServed(String conditions, String status, String down) {
        NodeCondition[] nodes =
                Stream.of(conditions.split(" "))
                        .map(NodeCondition::valueOf)
                        .toArray(NodeCondition[]::new);

        Health health = DashboardHealthIndicators.cluster(SampleSnapshots.snapshot(nodes));

        assertThat(health.getStatus().getCode()).isEqualTo(status);
        assertThat(health.getDetails().get("down")).hasToString(down);
    }

    @Test
    void aDashboardIsReadyFromWhenItServesKeysUntilItStops() {
        ApplicationAvailabilityBean application = new ApplicationAvailabilityBean();
        application.onApplicationEvent(
                new AvailabilityChangeEvent<>(this, ReadinessState.ACCEPTING_TRAFFIC));
        var readiness = new DashboardHealthIndicators.Readiness(application);

        readiness.observe(SampleSnapshots.snapshot(UP, STARTING, STARTING));
        assertThat(readiness.health().getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
        readiness.observe(SampleSnapshots.snapshot(UP, UP, STARTING));
        readiness.observe(SampleSnapshots.snapshot(DOWN, DOWN, DOWN));
        assertThat(readiness.health().getStatus()).isEqualTo(Status.UP);
        application.onApplicationEvent(
                new AvailabilityChangeEvent<>(this, ReadinessState.REFUSING_TRAFFIC));
        assertThat(readiness.health().getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
    }
}
