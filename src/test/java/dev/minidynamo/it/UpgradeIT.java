package dev.minidynamo.it;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Nodes of the released version are replaced by today's one by one, while clients write. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the released version is built by a shell")
@Tag("thorough")
@Tag("upgrade")
class UpgradeIT {

    private static final int CLIENTS = 4;
    private static final long REST_NANOS = 20_000_000;
    private static final int WRITTEN_BEFORE = 500;
    private static final int WRITTEN_BETWEEN = 200;
    private static final int MISSED = 20;
    private static final String HINTS = "dynamo_hints";

    private volatile String away = "";
    private volatile boolean over;

    @Test
    void aClusterIsUpgradedNodeByNodeAndLosesNothing() throws Exception {
        ClusterPlan plan = RealCluster.of(3).withoutSiblings().jar(ReleasedJar.FIRST.get());
        try (RealCluster cluster = plan.flags("--mode=strict").start()) {
            KeysWrittenOnce keys = new KeysWrittenOnce(cluster);
            Set<String> failed = new ConcurrentSkipListSet<>();
            AtomicInteger next = new AtomicInteger();
            CompletableFuture<Void> load =
                    CompletableFuture.runAsync(
                            () -> write(keys, next, failed), Thread::startVirtualThread);
            awaitMore(cluster, keys, WRITTEN_BEFORE);
            for (String node : cluster.ids()) {
                away = node;
                cluster.upgrade(node);
                away = "";
                awaitMore(cluster, keys, WRITTEN_BETWEEN);
            }
            over = true;
            load.join();
            assertThat(failed).as("refused by nodes that ran").isEmpty();
            keys.areAllThere();

            cluster.ids().forEach(cluster::kill);
            cluster.ids().forEach(cluster::restart);
            keys.areAllThere();
        }
    }

    @Test
    void cartsHintsAndAChangedRingOutliveAnUpgrade() throws Exception {
        try (RealCluster cluster = RealCluster.of(3).jar(ReleasedJar.SECOND.get()).start()) {
            cluster.join("n4");
            cluster.put("n1", "cart/ann", "milk");
            cluster.put("n2", "cart/ann", "bread");
            cluster.kill("n4");
            for (int key = 0; key < MISSED; key++) {
                assertThat(cluster.put("n1", "missed-" + key, "v")).isEqualTo(204);
            }
            cluster.upgradeAtNextStart();
            for (String node : List.of("n1", "n2", "n3")) {
                cluster.restart(node);
                assertThat(cart(cluster, node)).contains("milk", "bread");
            }
            cluster.restart("n4");
            cluster.await("all hints have arrived", () -> cluster.metric(HINTS) == 0);
            for (int key = 0; key < MISSED; key++) {
                assertThat(cluster.get("n4", "missed-" + key)).isEqualTo("v");
            }
            assertThat(cart(cluster, "n4")).contains("milk", "bread");
        }
    }

    private static String cart(RealCluster cluster, String node) {
        return cluster.send("GET", cluster.url(node) + "/kv/cart/ann", null).body();
    }

    private static void awaitMore(RealCluster cluster, KeysWrittenOnce keys, int more) {
        int enough = keys.acknowledged() + more;
        cluster.await(more + " more writes", () -> keys.acknowledged() >= enough);
    }

    /** Writes until the end; only a node that is being replaced may fail to take a write. */
    private void write(KeysWrittenOnce keys, AtomicInteger next, Set<String> failed) {
        try {
            Clients.inParallel(
                    CLIENTS,
                    () -> {
                        while (!over) {
                            int key = next.getAndIncrement();
                            String node = keys.nodeOf(key);
                            int status = keys.put(node, key);
                            if (status != 204 && !node.equals(away)) {
                                failed.add(node + " answered " + status + " for key-" + key);
                            }
                            LockSupport.parkNanos(REST_NANOS);
                        }
                    });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
