package dev.minidynamo.simulation.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import java.util.stream.IntStream;

/** One order of events in which a join went wrong; {@link JoinsTest} draws many. */
@DisplayName("P5: a replica acknowledges no write that it accepted on the ring before")
class StrictReadsDuringAJoinTest {

    private final SimScript script =
            new SimScript(4, 1, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS, SyncMode.ALWAYS);

    /** Returns a key of which n4 takes over the copy of n3. */
    static Key keyThatMoves(SimScript script) {
        Ring next = SimCluster.ring(script.cluster.spec.config(0b1111));
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(SimClusterSpec::key)
                .filter(key -> !next.preferenceList(key).isOwner(SimClusterSpec.id(2)))
                .findFirst()
                .orElseThrow();
    }

    private boolean hasNewRing(int node) {
        return script.node(node).node().ring().members().epoch() == 1;
    }

    @Test
    @DisplayName("The second of two strict reads finds a write that ended between them")
    void aStrictReadFindsAWriteThatBeganOnTheRingBefore() {
        script.cluster.setListener(new SimClusterListener() {});
        Key key = keyThatMoves(script);
        script.put(0, key, 2, QuorumMode.STRICT);
        script.node(3).bootAsNewcomer();
        script.run(2_000);
        script.cluster.network.links().slow(0, 1, 300);
        script.node(2).disk().setSyncMillis(60);
        Node leader = script.node(0).node();
        script.cluster.loop.at(
                script.cluster.loop.nowNanos(),
                script.node(0).process(),
                () ->
                        leader.ringChanges()
                                .change(
                                        leader.ring().members().with(SimClusterSpec.member(3)),
                                        _ -> {}));
        assertThat(script.runUntil(() -> hasNewRing(0), 5_000)).isTrue();
        script.run(1);
        WriteOutcome[] put = script.beginPut(1, key, 2, QuorumMode.STRICT, new byte[2]);
        assertThat(script.runUntil(() -> hasNewRing(2), 2_000)).isTrue();
        script.get(0, key, 2, QuorumMode.STRICT);
        assertThat(script.runUntil(() -> put[0] != null, 3_000)).isTrue();
        ReadOutcome read = script.get(0, key, 2, QuorumMode.STRICT);
        assertThat(((ReadOutcome.Value) read).cell().version())
                .isEqualTo(((WriteOutcome.Written) put[0]).version());
    }
}
