package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.catchup.FolderHistoryCheck;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.FolderCopy;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeOptions;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** P1. One node gets a folder from a copy of the cluster that has run by itself. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class ForkedFolderTest {

    private static final Key DELETED = SimClusterSpec.key(0);
    private static final List<Key> LATER =
            IntStream.range(100, 120).mapToObj(SimClusterSpec::key).toList();

    /** What the other nodes do while the folder of n1 is replaced. */
    enum Others {
        RUN,
        RESTART,
        ARE_OFF_FOR_LONG,
        ONE_IS_DOWN
    }

    static List<Arguments> cases() {
        List<Arguments> all = new ArrayList<>();
        for (int nodes : new int[] {3, 4, 5}) {
            for (Others others : Others.values()) {
                for (boolean whole : new boolean[] {false, true}) {
                    all.add(Arguments.of(nodes, others, whole));
                }
            }
        }
        return all;
    }

    @ParameterizedTest
    @EnumSource
    void twoOtherNodesLoseNothing(Others others) {
        theOtherNodesLoseNothing(3, others, false);
    }

    @ParameterizedTest(name = "{0} nodes, the others {1}, whole folders: {2}")
    @MethodSource("cases")
    @Tag("thorough")
    void theOtherNodesLoseNothing(int nodes, Others others, boolean whole) {
        SimScript real = new SimScript(nodes, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        List<String> reasonsToEnd = new ArrayList<>();
        real.cluster.setListener(
                new SimClusterListener() {
                    @Override
                    public void givesUp(SimNode node, String why) {
                        reasonsToEnd.add(node.id + ": " + why);
                    }
                });
        put(real, DELETED);
        real.run(1_000);
        List<FolderCopy> backup =
                real.cluster.nodes.stream()
                        .map(node -> whole ? FolderCopy.whole(node) : FolderCopy.byTheManual(node))
                        .toList();
        real.delete(0, DELETED, 3);
        LATER.forEach(key -> put(real, key));
        real.run(2 * SimNodeOptions.GRACE_MILLIS);

        SimScript fork = SimScript.notStarted(nodes, 3, 2, 2);
        fork.cluster.setListener(new SimClusterListener() {});
        fork.cluster.loop.runFor(real.cluster.loop.nowMillis());
        fork.cluster.nodes.forEach(node -> backup.get(node.index).replace(node));
        fork.cluster.nodes.forEach(SimNode::boot);
        fork.run(10_000);
        fork.delete(0, SimClusterSpec.key(1), 3);
        fork.run(2 * SimNodeOptions.GRACE_MILLIS);
        real.run(15_000 + 2 * SimNodeOptions.GRACE_MILLIS);

        long off = others == Others.ARE_OFF_FOR_LONG ? 2 * SimNodeOptions.GRACE_MILLIS : 200;
        real.node(0).endFor(SimNode.End.KILL, off);
        FolderCopy.whole(fork.node(0)).replace(real.node(0));
        switch (others) {
            case RUN -> {}
            case ONE_IS_DOWN -> real.node(2).endFor(SimNode.End.KILL, 15_000);
            case RESTART, ARE_OFF_FOR_LONG ->
                    IntStream.range(1, nodes)
                            .forEach(i -> real.node(i).endFor(SimNode.End.KILL, off));
        }
        real.run(off + 40_000);
        for (int i = 1; i < nodes; i++) {
            assertThat(real.node(i).node().antiEntropy().status().buriedAsReaped()).isZero();
        }
        assertThat(reasonsToEnd)
                .isNotEmpty()
                .allMatch(why -> why.startsWith("n1: " + FolderHistoryCheck.REFUSED));
        assertThat(real.node(1).node().status().problems().getFirst().text())
                .startsWith("This node refuses the data folder of n1")
                .contains("move it away", "make a copy", "node.json and kv/horizon");
        // A node that was off for longer than the grace needs all other owners to catch up.
        if (others == Others.RUN || others == Others.RESTART) {
            assertThat(LATER).allMatch(key -> exists(real, key, 2));
        }

        // The operator follows the advice.
        real.node(0).endFor(SimNode.End.KILL, 200);
        real.node(0).disk().lose();
        real.run(30_000);
        assertThat(real.isSettled(IntStream.range(0, nodes).toArray())).isTrue();
        assertThat(LATER).allMatch(key -> exists(real, key, 3));
        assertThat(exists(real, DELETED, 3)).isFalse();
        assertThat(real.node(1).node().status().problems()).isEmpty();
    }

    @Test
    void nodesWithoutAValueGiveTheForkNoMajority() {
        SimScript real = new SimScript(5, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        real.cluster.setListener(new SimClusterListener() {});
        List<Integer> owners = real.order(0).subList(0, 3);
        Key only = SimClusterSpec.key(0);
        SimScript fork = SimScript.notStarted(5, 3, 2, 2);
        fork.cluster.setListener(new SimClusterListener() {});
        fork.cluster.loop.runFor(real.cluster.loop.nowMillis());
        fork.cluster.nodes.forEach(node -> FolderCopy.whole(real.node(node.index)).replace(node));
        put(real, only);
        fork.cluster.nodes.forEach(SimNode::boot);
        fork.run(6_000);
        fork.delete(0, SimClusterSpec.key(1), 3);
        fork.run(2 * SimNodeOptions.GRACE_MILLIS);
        real.run(3 * SimNodeOptions.GRACE_MILLIS);

        int odd = owners.getFirst();
        real.node(odd).endFor(SimNode.End.KILL, 200);
        FolderCopy.whole(fork.node(odd)).replace(real.node(odd));
        real.run(20_000);

        assertThat(real.get(owners.getLast(), only, 2, QuorumMode.STRICT))
                .isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    void theNewerNodeBesideTwoSnapshotsIsRefusedUntilTheOperatorMarksThemAsBackups() {
        SimScript script = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        script.cluster.setListener(new SimClusterListener() {});
        put(script, DELETED);
        script.run(1_000);
        List<FolderCopy> snapshots = script.cluster.nodes.stream().map(FolderCopy::whole).toList();
        script.delete(0, DELETED, 3);
        LATER.forEach(key -> put(script, key));
        script.run(2 * SimNodeOptions.GRACE_MILLIS);
        List<SimNode> restored = script.cluster.nodes.subList(1, 3);
        script.cluster.nodes.forEach(node -> node.endFor(SimNode.End.KILL, 200));
        restored.forEach(node -> snapshots.get(node.index).replace(node));
        script.run(10_000);
        assertThat(script.node(1).node().status().problems().getFirst().text())
                .startsWith("This node refuses the data folder of n1");

        for (SimNode node : restored) {
            node.endFor(SimNode.End.KILL, 200);
            List.of("node.json", "kv/horizon").forEach(node.disk()::remove);
        }
        script.run(30_000);

        assertThat(LATER).allMatch(key -> exists(script, key, 3));
        assertThat(exists(script, DELETED, 3)).isFalse();
    }

    private static void put(SimScript script, Key key) {
        assertThat(script.put(0, key, 3, QuorumMode.STRICT))
                .isInstanceOf(WriteOutcome.Written.class);
    }

    private static boolean exists(SimScript script, Key key, int r) {
        ReadOutcome read = script.get(1, key, r, QuorumMode.STRICT);
        assertThat(read).isNotInstanceOf(ReadOutcome.Unavailable.class);
        return read instanceof ReadOutcome.Value;
    }
}
