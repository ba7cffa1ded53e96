package dev.minidynamo.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.system.support.KeyFile;
import dev.minidynamo.system.support.RealCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** Import and export on real nodes that die and join. {@code -Dmany.keys} sets another size. */
class ManyKeysIT {

    private static final int KEYS = Integer.getInteger("many.keys", 30_000);

    @TempDir Path folder;

    @Test
    void anImportOutlastsADeadNodeAndAnExportDuringAJoinEqualsItsFile() throws Exception {
        KeyFile file = KeyFile.write(folder, KEYS);
        try (RealCluster cluster = RealCluster.hosted(3).start()) {
            Process command = file.beginImport(cluster.url("n2") + "," + cluster.url("n1"));
            cluster.await("the import has begun", () -> cluster.get("n1", KeyFile.key(0)) != null);
            cluster.kill("n2");
            assertThat(command.isAlive()).isTrue();
            cluster.awaitDown("n1", "n2");
            assertThat(batch(cluster, "?mode=strict&w=2")).isEqualTo(200);
            assertThat(batch(cluster, "?w=3")).isEqualTo(503);
            cluster.restart("n2");
            KeyFile.finish(command);
            file.exportFrom(cluster.url("n2"));

            cluster.beginToJoin("n4");
            cluster.await(
                    "the ring has four members",
                    () -> cluster.json("n1", "/debug/ring").toString().contains("n4"));
            file.exportFrom(cluster.url("n1"));
            assertThat(cluster.send("GET", cluster.url("n1") + "/actuator/prometheus", null).body())
                    .containsPattern(
                            "dynamo_operations_total.*operation=.list.,outcome=.answered.* [1-9]");
        }
    }

    @Test
    void aFormOfAnotherSiteCannotSendABatchThroughTheDashboard() {
        try (RealCluster cluster = RealCluster.hosted(1).startWithDashboard()) {
            String url = cluster.dashboardUrl() + "/kv";
            String line = "{\"key\":\"a\",\"value\":\"1\"}";
            cluster.await(
                    "the dashboard passes requests on",
                    () -> cluster.send("GET", url, null).statusCode() == 200);
            assertThat(
                            cluster.send("POST", url, line, "Origin", "http://other.example")
                                    .statusCode())
                    .isEqualTo(403);
            assertThat(cluster.get("n1", "a")).isNull();
            assertThat(
                            cluster.send("POST", url, line, "Origin", cluster.dashboardUrl())
                                    .statusCode())
                    .isEqualTo(200);
        }
    }

    private static int batch(RealCluster cluster, String query) {
        String lines = "{\"key\":\"a\",\"value\":\"1\"}\n{\"key\":\"a\",\"get\":true}";
        return cluster.send("POST", cluster.url("n1") + "/kv" + query, lines).statusCode();
    }
}
