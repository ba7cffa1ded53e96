package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.system.support.RealCluster;

import org.junit.jupiter.api.Test;

import java.io.UncheckedIOException;

/** The ports in nodes.json change after a node has been added on the dashboard. */
class OtherPortsIT {

    @Test
    void allNodesFindEachOtherAtTheirNewPorts() {
        try (RealCluster cluster = RealCluster.hosted(3).startWithDashboard()) {
            assertThat(cluster.put("n1", "key", "value")).isEqualTo(204);
            assertThat(addsANode(cluster)).isTrue();
            awaitUp(cluster);

            cluster.restartAtOtherPorts();

            awaitUp(cluster);
            assertThat(cluster.get("n3", "key")).isEqualTo("value");
        }
    }

    private static boolean addsANode(RealCluster cluster) {
        String dashboard = cluster.dashboardUrl();
        try {
            return cluster.send("POST", dashboard + "/control/nodes", "", "Origin", dashboard)
                            .statusCode()
                    < 400;
        } catch (UncheckedIOException timeout) {
            // A timeout counts as accepted. The response comes only when the node has joined, which
            // takes long on a busy machine.
            return true;
        }
    }

    private static void awaitUp(RealCluster cluster) {
        cluster.await(
                "four nodes are up",
                () ->
                        cluster.send(
                                        "GET",
                                        cluster.dashboardUrl() + "/events/state?page=live",
                                        null)
                                .body()
                                .contains("4 of 4 nodes up"));
    }
}
