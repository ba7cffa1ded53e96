package dev.minidynamo.simulation.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import java.util.List;

@DisplayName("Nodes restart with another nodes.json")
class OtherNodesFileTest {

    private static final Key KEY = SimClusterSpec.key(0);

    private final SimScript script =
            new SimScript(4, 1, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS, SyncMode.ALWAYS);

    private static final int KEYS = 400;

    /** Old nodes go on with new ones; every key stays where a strict read finds it. */
    private static int mostMissing(SimScript script, long members) {
        for (int key = 0; key < KEYS; key++) {
            assertThat(script.put(key % 3, SimClusterSpec.key(key), 3, QuorumMode.STRICT))
                    .isInstanceOf(WriteOutcome.Written.class);
        }
        script.run(3_000);
        script.cluster.restartWith(new PlanStep.NewRing(0, members, 0));
        int most = 0;
        int found = 0;
        for (int i = 0; i < 100 && found < KEYS; i++) {
            script.run(100);
            int missing = 0;
            found = 0;
            for (int key = 0; key < KEYS; key++) {
                if (script.node(key % 3).node() != null) {
                    ReadOutcome read =
                            script.get(key % 3, SimClusterSpec.key(key), 2, QuorumMode.STRICT);
                    missing += read instanceof ReadOutcome.NotFound ? 1 : 0;
                    found += read instanceof ReadOutcome.Value ? 1 : 0;
                }
            }
            most = Math.max(most, missing);
        }
        assertThat(found).isEqualTo(KEYS);
        return most;
    }

    @Test
    @DisplayName("P5: three nodes become seven, and no key is missing meanwhile")
    void moreNodesHideNoKey() {
        SimScript seven =
                new SimScript(7, 4, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS, SyncMode.ALWAYS);
        seven.cluster.setListener(new SimClusterListener() {});
        assertThat(mostMissing(seven, 0b1111111)).isZero();
    }

    private ClusterConfig config(int node) {
        return script.node(node).node().ring().members().config();
    }

    private boolean isStrict(int at, int r) {
        return script.get(at, KEY, r, QuorumMode.STRICT).rounds().strict();
    }

    private boolean isEverywhere(int r, int w) {
        return script.cluster.nodes.stream()
                .limit(3)
                .map(SimNode::node)
                .allMatch(node ->
                        node != null
                                && node.ring().members().config().r() == r
                                && node.ring().members().config().w() == w);
    }

    @Test
    @DisplayName("r and w hold once every node has the file")
    void rAndWHoldOnceEveryNodeHasTheFile() {
        script.restart(List.of(0, 1), List.of(0, 1, 2), 3, 1, 3);
        script.run(6_000);
        assertThat(isEverywhere(2, 2)).isTrue();
        script.restart(List.of(2), List.of(0, 1, 2), 3, 1, 3);
        assertThat(script.runUntil(() -> isEverywhere(1, 3), 20_000)).isTrue();
        assertThat(script.runUntil(() -> script.isSettled(0, 1, 2), 20_000)).isTrue();
        assertThat(script.put(0, KEY, 3, QuorumMode.STRICT).rounds().strict()).isTrue();
        assertThat(isStrict(1, 1)).isTrue();
        assertThat(script.put(0, KEY, 2, QuorumMode.STRICT).rounds().strict()).isFalse();
    }

    @Test
    @DisplayName("r and w stay those of the cluster when a node joins")
    void rAndWStayWhenANodeJoins() {
        script.restart(List.of(0), List.of(0, 1, 2), 3, 1, 3);
        script.run(6_000);
        script.node(3).bootAsNewcomer();
        script.run(2_000);
        assertThat(script.change(1, now -> now.with(SimClusterSpec.member(3)))).isEmpty();
        assertThat(config(0).nodes()).hasSize(4);
        assertThat(config(0).w()).isEqualTo(2);
        assertThat(config(3).w()).isEqualTo(2);
    }

    @Test
    @DisplayName("Another n holds with its r and w once every node has the file")
    void anotherNHoldsOnceEveryNodeHasTheFile() {
        List<Integer> all = List.of(0, 1, 2);
        script.restart(List.of(0), all, 2, 1, 2);
        script.run(6_000);
        assertThat(config(0).n()).isEqualTo(3);
        assertThat(isStrict(0, 1)).isFalse();
        assertThat(isStrict(0, 2)).isTrue();
        script.restart(List.of(1, 2), all, 2, 1, 2);
        assertThat(script.runUntil(() -> config(0).n() == 2, 20_000)).isTrue();
        assertThat(config(0).r()).isEqualTo(1);
        assertThat(isStrict(0, 1)).isTrue();
        // n3 may hold what the two owners of the key have yet to get.
        assertThat(script.runUntil(this::takesStrictWrites, 20_000)).isTrue();
    }

    private boolean takesStrictWrites() {
        return script.put(0, KEY, 2, QuorumMode.STRICT) instanceof WriteOutcome.Written;
    }
}
