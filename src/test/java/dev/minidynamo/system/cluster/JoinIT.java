package dev.minidynamo.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.system.support.RealCluster;

import org.junit.jupiter.api.Test;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests that a node can join and leave a running cluster. */
class JoinIT {

    private static final int KEYS = 40;

    @Test
    void aNodeJoinsByItselfOutlivesItsRestartAndLeaves() {
        try (RealCluster cluster =
                RealCluster.hosted(3).environment("DYNAMO_SECRET", "hush").start()) {
            for (int i = 0; i < KEYS; i++) {
                assertThat(cluster.put("n1", "key-" + i, "value-" + i)).isEqualTo(204);
            }
            // No node can join while a member is down.
            cluster.kill("n3");
            cluster.beginToJoin("n4");
            cluster.await("n4 waits", () -> cluster.log("n4").contains("n4 is waiting to join"));
            String readiness = cluster.url("n4") + "/actuator/health/readiness";
            assertThat(cluster.send("GET", readiness, null).statusCode()).isEqualTo(503);
            cluster.restart("n3");

            assertThat(ring(cluster).at("/nodes/3/ownership").asDouble()).isBetween(0.15, 0.35);
            allAreThere(cluster, "n4");

            // n4 must restart even without n1, the node that its --join names.
            cluster.kill("n1");
            cluster.restart("n4");
            allAreThere(cluster, "n4");

            cluster.restart("n1");

            String members = cluster.url("n2") + "/admin/ring/nodes/";
            assertThat(cluster.send("DELETE", members + "n3,n4?dead=true", null).body())
                    .contains("n3 and n4 cannot go: each key has 3 replicas");
            assertThat(cluster.send("DELETE", members + "n2?dead=true&dry-run=true", null).body())
                    .contains("n2 still answers");
            cluster.send("DELETE", members + "n4", null);
            assertThat(cluster.process("n4").exitStatus()).isZero();
            assertThat(cluster.log("n4")).contains("has left the ring");
            cluster.awaitSettled();
            assertThat(ring(cluster).path("settled").asBoolean()).isTrue();
            assertThat(ring(cluster).path("nodes")).hasSize(3);
            allAreThere(cluster, "n1");
        }
    }

    private static JsonNode ring(RealCluster cluster) {
        String url = cluster.url("n2") + "/admin/ring";
        return JsonMapper.shared().readTree(cluster.send("GET", url, null).body());
    }

    private static void allAreThere(RealCluster cluster, String node) {
        for (int i = 0; i < KEYS; i++) {
            assertThat(cluster.get(node, "key-" + i)).isEqualTo("value-" + i);
        }
    }
}
