package dev.minidynamo.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.system.support.RealCluster;

import org.junit.jupiter.api.Test;

import java.net.http.HttpResponse;

/** A node that is asked to stop reports that it is not ready, and still serves requests. */
class ShutdownDrainIT {

    @Test
    void aNodeThatStopsServesRequestsForAWhile() {
        try (RealCluster cluster = RealCluster.of(1).quorum(1, 1, 1).flags("--drain=5s").start()) {
            assertThat(cluster.put("n1", "key", "value")).isEqualTo(204);

            cluster.process("n1").handle().destroy();

            String readiness = cluster.url("n1") + "/actuator/health/readiness";
            cluster.await(
                    "n1 is not ready",
                    () -> cluster.send("GET", readiness, null).statusCode() == 503);
            HttpResponse<String> read = cluster.send("GET", cluster.url("n1") + "/kv/key", null);
            assertThat(read.body()).isEqualTo("value");
            assertThat(read.headers().firstValue("Connection")).hasValue("close");
            assertThat(cluster.put("n1", "key", "newer")).isEqualTo(204);
            assertThat(cluster.process("n1").exitStatus()).isEqualTo(143);
        }
    }

    /** The drain is longer than the time that a node has to stop without one. */
    @Test
    void aSupervisorWaitsForTheWholeDrain() {
        try (RealCluster cluster = RealCluster.of(1).flags("--drain=9s").startWithDashboard()) {
            ProcessHandle node = cluster.processOf("n1").orElseThrow();

            long began = System.nanoTime();
            node.parent().orElseThrow().destroy();

            cluster.await(
                    "n1 has served for most of its drain",
                    () -> {
                        assertThat(cluster.put("n1", "key", "value")).isEqualTo(204);
                        return System.nanoTime() - began > 8_300_000_000L;
                    });
            cluster.await("n1 has ended", () -> !node.isAlive());
        }
    }
}
