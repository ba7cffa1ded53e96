package dev.minidynamo.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.system.support.RealCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** P9: real nodes count their dead entries, and tell each other when these take much space. */
class EarlyRemovalIT {

    private static final int VALUES = 70;

    @Test
    void aNodeRemovesItsTombstoneEarlyWhenAnotherOneHasManyExpiredValues() {
        try (RealCluster cluster = RealCluster.hosted(2).quorum(1, 1, 1).start()) {
            long anHourAgo = Version.timestampOf(System.currentTimeMillis() - 3_600_000);
            String tombstone =
                    "{\"key\":\"%s\",\"tombstone\":true,\"ts\":%d}"
                            .formatted(keysOf("n1", 1).getFirst(), anHourAgo);
            cluster.send(
                    "POST",
                    cluster.url("n1") + "/internal/put",
                    tombstone,
                    "Content-Type",
                    "application/json");
            assertThat(persist(cluster, "n1", "tombstones")).isOne();
            assertThat(cluster.json("n1", "/debug/tombstones").get("early").asBoolean()).isFalse();

            for (String key : keysOf("n2", VALUES)) {
                String url = cluster.url("n2") + "/kv/" + key + "?ttl=1&mode=strict&timeout=20000";
                assertThat(cluster.send("PUT", url, "v".repeat(1_000_000)).statusCode())
                        .isEqualTo(204);
            }

            cluster.await(
                    "the tombstone is gone",
                    Duration.ofMinutes(2),
                    () -> persist(cluster, "n1", "tombstones") == 0);
            cluster.await(
                    "the metrics count the values, which are too young to go",
                    () ->
                            cluster.send("GET", cluster.url("n2") + "/actuator/prometheus", null)
                                    .body()
                                    .lines()
                                    .anyMatch(line ->
                                            line.matches(
                                                    "dynamo_keys.*\"expired\".* "
                                                            + VALUES
                                                            + "\\.0")));
            assertThat(persist(cluster, "n2", "expired")).isEqualTo(VALUES);
            assertThat(persist(cluster, "n2", "dead_entries_log_bytes"))
                    .isGreaterThan(VALUES * 1_000_000L);
        }
    }

    private static long persist(RealCluster cluster, String node, String field) {
        return cluster.json(node, "/debug/persist").get(field).asLong();
    }

    private static List<String> keysOf(String owner, int count) {
        List<ClusterConfig.Member> members =
                List.of(SimClusterSpec.member(0), SimClusterSpec.member(1));
        Ring ring = new Ring(new ClusterConfig("test", members, 64, 1, 1, 1));
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> "key" + i)
                .filter(key -> ring.isOwner(new NodeId(owner), Key.utf8(key)))
                .limit(count)
                .toList();
    }
}
