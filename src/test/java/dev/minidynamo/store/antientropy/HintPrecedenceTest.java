package dev.minidynamo.store.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.hints.HintManager;
import dev.minidynamo.store.hints.HintOptions;
import dev.minidynamo.store.merkle.AntiEntropyOptions;
import dev.minidynamo.store.storage.StoreOptions;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeFactory;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;

@DisplayName("Anti-entropy gives way to hints, but not for ever (P4)")
class HintPrecedenceTest {

    private static final int KEYS = 3_000;

    @Test
    void endlessHintsDelayEachComparisonByTheLongestWait() {
        HintPrecedence hints = new HintPrecedence();
        List<Long> rounds = new ArrayList<>();
        for (long now = 1; now < 300_000; now++) {
            hints.onHintStored(now);
            if (now % 1_000 == 0 && hints.admitRound(now)) {
                rounds.add(now);
                hints.onCompared();
            }
        }
        assertThat(rounds).containsExactly(121_000L, 242_000L);
    }

    @ParameterizedTest
    @ValueSource(ints = {HintPrecedence.MIN_HINTS - 1, HintPrecedence.MIN_HINTS})
    @Tag("slow")
    void manyHintsEndAComparisonThatIsUnderWay(int hints) {
        ReplicaClusterFixture net = ReplicaClusterFixture.filled(2, 2, 1, 0);
        net.node(1).antiEntropy.setEnabled(false);
        for (int i = 0; i < 2_000; i++) {
            net.node(1).put("key-" + i, net.live(60_000, 20));
        }
        assertThat(net.loop.runUntil(() -> net.node(2).size() > 0, 10_000)).isTrue();

        for (int i = 0; i < hints; i++) {
            net.node(2).antiEntropy.onHintStored();
        }

        assertThat(net.converges(2_000)).isEqualTo(hints < HintPrecedence.MIN_HINTS);
        assertThat(net.converges(10_000)).isTrue();
    }

    /** The links are slow, so that a comparison begins before many hints have arrived. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void aMissedWriteTravelsOnceEvenIfTheHintsStop(boolean stop) {
        SimScript script =
                SimScript.of(
                        3,
                        (given, ports) ->
                                new SimNodeFactory.Production(
                                        new NodeOptions(
                                                given.self(),
                                                given.cluster(),
                                                given.store()
                                                        .withMaintenance(
                                                                StoreOptions.defaults(
                                                                                "sim", given.self())
                                                                        .maintenance()),
                                                HintOptions.of(true, SyncMode.ALWAYS),
                                                AntiEntropyOptions.of(true, 1_000, 20_000),
                                                given.coordinator()),
                                        ports));
        script.node(1).endFor(SimNode.End.KILL, 30_000);
        script.run(5_000);
        for (int i = 0; i < KEYS; i++) {
            script.put(0, SimClusterSpec.key(i), 2, QuorumMode.SLOPPY);
        }
        script.cluster.network.links().slow(0, 1, 300);
        script.cluster.network.links().slow(2, 1, 50);
        HintManager hints = script.node(0).node().hints();
        assertThat(script.runUntil(() -> hints.status().count() < KEYS / 2, 60_000)).isTrue();
        hints.setPaused(stop);

        Node returned = script.node(1).node();
        assertThat(script.runUntil(() -> returned.store().liveKeys() == KEYS, 60_000)).isTrue();
        long delivered = hints.status().targets().getFirst().delivered();
        long stillToCome = stop ? 0 : hints.status().count();
        assertThat(delivered + stillToCome + returned.antiEntropy().status().totalPulled())
                .isLessThan(KEYS * 11 / 10);
    }
}
