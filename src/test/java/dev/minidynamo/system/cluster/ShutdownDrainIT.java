package dev.minidynamo.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.system.support.RealCluster;

import org.junit.jupiter.api.Test;

import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.time.Duration;

/** A node that is asked to stop reports that it is not ready, and still serves requests. */
class ShutdownDrainIT {

    /**
     * The duration of the drain. It is longer than the time for which a supervisor waits for a node
     * to stop if no drain is configured.
     */
    private static final Duration DRAIN = Duration.ofSeconds(9);

    @Test
    void aNodeServesRequestsForItsWholeDrainAndItsSupervisorWaits() {
        try (RealCluster cluster =
                RealCluster.of(1)
                        .flags("--drain=" + DRAIN.toSeconds() + "s")
                        .startWithDashboard()) {
            ProcessHandle node = cluster.processOf("n1").orElseThrow();
            assertThat(cluster.put("n1", "key", "value")).isEqualTo(204);

            long began = System.nanoTime();
            node.parent().orElseThrow().destroy();

            String readiness = cluster.url("n1") + "/actuator/health/readiness";
            cluster.await(
                    "n1 is not ready",
                    () -> cluster.send("GET", readiness, null).statusCode() == 503);
            HttpResponse<String> read = cluster.send("GET", cluster.url("n1") + "/kv/key", null);
            assertThat(read.body()).isEqualTo("value");
            assertThat(read.headers().firstValue("Connection")).hasValue("close");

            // Writes must succeed until the drain is over. A slow machine can only delay the first
            // failure, so it cannot break this check.
            cluster.await("a write fails", () -> !takesAWrite(cluster));
            assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(DRAIN);
            cluster.await("n1 has ended", () -> !node.isAlive());
        }
    }

    private static boolean takesAWrite(RealCluster cluster) {
        try {
            return cluster.put("n1", "key", "newer") == 204;
        } catch (UncheckedIOException noAnswer) {
            return false;
        }
    }
}
