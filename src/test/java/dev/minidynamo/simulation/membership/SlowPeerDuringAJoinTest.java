package dev.minidynamo.simulation.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

/** P12. A newcomer does not wait for the slow n1, because n2 and n3 suffice. */
class SlowPeerDuringAJoinTest {

    private final SimScript script =
            new SimScript(4, 1, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS, SyncMode.ALWAYS);

    private long slowReads(List<Key> keys) {
        return keys.stream()
                .filter(key -> {
                    long before = script.cluster.loop.nowMillis();
                    ReadOutcome read = script.get(1, key, 2, QuorumMode.SLOPPY);
                    assertThat(read).isInstanceOf(ReadOutcome.Value.class);
                    return script.cluster.loop.nowMillis() - before > 100;
                })
                .count();
    }

    @Test
    void aSlowPeerIsBypassed() {
        script.cluster.setListener(new SimClusterListener() {});
        Ring next = SimCluster.ring(script.cluster.spec.config(0b1111));
        List<Key> keys = IntStream.range(0, 1_000).mapToObj(SimClusterSpec::key).toList();
        keys.forEach(key -> script.put(1, key, 3, QuorumMode.SLOPPY));
        List<Key> read =
                keys.stream()
                        .filter(key -> next.preferenceList(key).isOwner(SimClusterSpec.id(0)))
                        .limit(60)
                        .toList();
        script.node(3).bootAsNewcomer();
        script.run(2_000);
        for (int other = 1; other < 4; other++) {
            script.cluster.network.links().slow(0, other, 150);
            script.cluster.network.links().slow(other, 0, 150);
        }
        script.run(5_000);
        assertThat(slowReads(read)).as("before the join").isZero();
        assertThat(script.change(1, now -> now.with(SimClusterSpec.member(3)))).isEmpty();
        script.run(10_000);
        assertThat(slowReads(read)).as("of 60 reads, ten seconds into the join").isZero();
        assertThat(script.node(3).node().catchUp().partitionsToCompare().cardinality())
                .as("partitions left to copy")
                .isZero();
    }
}
