package dev.minidynamo.simulation.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

@DisplayName("P5: nodes.json changes from r=2, w=2 to r=1, w=3")
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class OtherQuorumsTest {

    private static final Key KEY = SimClusterSpec.key(0);
    private static final List<Integer> ALL = List.of(0, 1, 2);

    private final SimScript script = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);

    private Version put() {
        WriteOutcome put = script.put(0, KEY, 2, QuorumMode.STRICT);
        assertThat(put).isInstanceOf(WriteOutcome.Written.class);
        return ((WriteOutcome.Written) put).version();
    }

    @Test
    @DisplayName("A strict read of one replica finds what two have stored before")
    void aStrictReadFindsWhatWasWrittenBefore() {
        put();
        script.run(1_000);
        script.node(2).endFor(SimNode.End.KILL, 12_500);
        script.run(3_000);
        Version last = put();
        script.run(8_500); // Hints for n3 are too old now.
        script.restart(ALL, ALL, 3, 1, 3);
        int found = 0;
        for (int i = 0; i < 2_000; i++) {
            script.run(10);
            if (script.node(2).node() != null
                    && script.get(2, KEY, 1, QuorumMode.STRICT) instanceof ReadOutcome.Value value
                    && value.rounds().strict()) {
                assertThat(value.cell().version()).isEqualTo(last);
                found++;
            }
        }
        assertThat(found).isPositive();
    }

    @Test
    @DisplayName("A node that has the new file before the others reads as they do")
    void aNodeWithTheNewFileReadsAsTheOthersDo() {
        put();
        script.restart(List.of(2), ALL, 3, 1, 3);
        script.run(8_000);
        script.cluster.network.links().slow(0, 2, 20);
        Version last = put();
        assertThat(script.get(2, KEY, 1, QuorumMode.STRICT).rounds().strict()).isFalse();
        ReadOutcome read = script.get(2, KEY, 2, QuorumMode.STRICT);
        assertThat(((ReadOutcome.Value) read).cell().version()).isEqualTo(last);
    }

    @Test
    @DisplayName("Sloppy requests follow the file at once, even if the other members are lost")
    void sloppyRequestsFollowTheFileAtOnce() {
        List.of(1, 2).forEach(lost -> script.node(lost).endFor(SimNode.End.KILL, 100_000));
        script.giveOtherQuorums(0, 1, 1);
        script.node(0).endFor(SimNode.End.KILL, 100);
        script.run(5_000);

        Node last = script.node(0).node();
        assertThat(last.gossip().sloppyConfig())
                .extracting(ClusterConfig::r, ClusterConfig::w)
                .containsExactly(1, 1);
        assertThat(last.ring().members().config())
                .extracting(ClusterConfig::r, ClusterConfig::w)
                .containsExactly(2, 2);
        assertThat(last.status().events())
                .anyMatch(event -> event.text().contains("only sloppy requests use"));
    }

    @Test
    @DisplayName(
            "A member that joined without a file follows the quorums on which the others agree")
    void aMemberWithoutAFileFollowsTheOthers() {
        SimScript four =
                new SimScript(4, 1, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS, SyncMode.ALWAYS);
        four.node(3).bootAsNewcomer();
        four.run(2_000);
        assertThat(four.change(0, now -> now.with(SimClusterSpec.member(3)))).isEmpty();

        four.restart(ALL, ALL, 3, 1, 3);

        Node joined = four.node(3).node();
        assertThat(four.runUntil(() -> joined.ring().members().config().w() == 3, 30_000)).isTrue();
        assertThat(joined.gossip().sloppyConfig().w()).isEqualTo(3);
    }

    /** Whether all nodes have agreed on a ring with this {@code r} and {@code w}. */
    private boolean allHave(int r, int w) {
        return script.cluster.nodes.stream()
                .map(SimNode::node)
                .allMatch(node ->
                        node != null
                                && node.ring().members().epoch() >= 0
                                && node.ring().members().config().r() == r
                                && node.ring().members().config().w() == w);
    }

    @Test
    @DisplayName("Empty nodes that start with different files agree on one r and w")
    void emptyNodesAgreeOnOneRAndW() {
        script.giveOtherQuorums(2, 1, 3);
        for (SimNode node : script.cluster.nodes) {
            node.endFor(SimNode.End.KILL, 1_000);
            node.disk().lose();
        }
        script.run(4_000);
        assertThat(script.runUntil(() -> allHave(2, 2), 30_000)).isTrue();
        script.run(10_000);
        assertThat(allHave(2, 2)).isTrue();
        Version last = put();
        ReadOutcome read = script.get(2, KEY, 2, QuorumMode.STRICT);
        assertThat(((ReadOutcome.Value) read).cell().version()).isEqualTo(last);
        assertThat(script.get(2, KEY, 1, QuorumMode.STRICT).rounds().strict()).isFalse();
    }

    @ParameterizedTest(name = "n{0}")
    @CsvSource({"1, 1, 3", "3, 2, 2"})
    @DisplayName(
            "A node whose folder does not say which r and w were agreed comes to have those of all")
    void aNodeWithoutEarlierRingsHasTheSameRAndW(int node, int r, int w) {
        script.restart(List.of(node - 1), ALL, 3, 1, 3);
        script.node(node - 1).disk().remove("earlier");
        script.node(node - 1).disk().remove("kv/horizon");
        script.run(1_000);
        assertThat(script.runUntil(() -> allHave(r, w), 30_000)).isTrue();
    }

    @Test
    @DisplayName("P5: a node that has lost one file keeps the agreed r and w from its start on")
    void aLostFileChangesNoQuorum() {
        script.restart(List.of(0), ALL, 3, 1, 3);
        script.node(0).disk().remove("earlier");
        assertThat(script.runUntil(() -> script.node(0).node() != null, 1_000)).isTrue();
        assertThat(allHave(2, 2)).isTrue();
    }
}
