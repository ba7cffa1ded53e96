package dev.minidynamo.simulation.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.storage.RingFile;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

@DisplayName("Nodes fail around a change of the ring")
@Execution(ExecutionMode.CONCURRENT)
class RingFaultsTest {

    private static final long FOR_GOOD = 100_000_000;

    /** Four members and a fifth node that is to join. */
    private SimScript script =
            new SimScript(5, 1, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS, SyncMode.ALWAYS);

    private void join() {
        script.node(4).bootAsNewcomer();
        script.run(2_000);
        assertThat(script.change(1, now -> now.with(SimClusterSpec.member(4)))).isEmpty();
        assertThat(script.runUntil(() -> script.isSettled(0, 1, 2, 3, 4), 20_000)).isTrue();
    }

    /** Asks a node for a change without waiting; its answers are added to the list. */
    private List<String> beginChange(int at, Membership next) {
        List<String> answers = new ArrayList<>();
        Node asked = script.node(at).node();
        script.cluster.loop.at(
                script.cluster.loop.nowNanos(),
                script.node(at).process(),
                () -> asked.ringChanges().change(next, answers::add));
        return answers;
    }

    private Membership ring(int at) {
        return script.node(at).node().ring().members();
    }

    @Test
    @DisplayName("P13: an empty disk is filled by those who answer, though another member is down")
    void anEmptyDiskIsFilledByThoseWhoAnswer() {
        join();
        for (int key = 0; key < 4; key++) {
            assertThat(script.put(0, SimClusterSpec.key(key), 2, QuorumMode.STRICT))
                    .isInstanceOf(WriteOutcome.Written.class);
        }
        NodeId dead = SimClusterSpec.id(3);
        script.node(3).endFor(SimNode.End.KILL, FOR_GOOD);
        script.cluster.nodes.get(1).endFor(SimNode.End.KILL, 100);
        script.node(1).disk().lose();
        script.run(20_000);
        Node filled = script.node(1).node();
        BitSet pending = filled.catchUp().partitionsToCompare();
        assertThat(pending.stream())
                .isNotEmpty()
                .allMatch(p -> filled.ring().preferenceList(p).isOwner(dead));
        assertThat(script.change(0, now -> now.without(dead))).isEmpty();
        assertThat(script.runUntil(() -> script.isSettled(0, 1, 2, 4), 20_000)).isTrue();
    }

    @ParameterizedTest(name = "n{0} was to leave")
    @ValueSource(ints = {2, 3, 4})
    @DisplayName("Who was taken out as dead stays out, though it alone knows of another change")
    void aRemovalStands(int leaving) {
        beginChange(0, ring(0).leaving(SimClusterSpec.id(leaving - 1)));
        killOnceWritten(1, 20_000);
        script.run(5_000);
        assertThat(ring(1).epoch()).isZero();
        assertThat(script.change(1, now -> now.without(SimClusterSpec.id(0)))).isEmpty();
        script.run(20_000);
        assertThat(script.node(0).node().gossip().isMember()).isFalse();
        assertThat(ring(1).contains(SimClusterSpec.id(0))).isFalse();
        assertThat(script.isSettled(1, 2, 3)).isTrue();
    }

    @Test
    @DisplayName("Who was taken out as dead stays out, though it alone knows of a removal of two")
    void aRemovalStandsAgainstAnUnknownRemovalOfTwo() {
        script = new SimScript(5, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        List.of(3, 4).forEach(i -> script.node(i).endFor(SimNode.End.KILL, 5_000));
        script.run(4_000);
        beginChange(0, ring(0).without(SimClusterSpec.id(3), SimClusterSpec.id(4)));
        killOnceWritten(3, 30_000);
        assertThat(script.runUntil(() -> script.isSettled(1, 2, 3, 4), 10_000)).isTrue();
        script.node(1).endFor(SimNode.End.KILL, 100); // The next leader forgets what it agreed to.
        script.run(5_000);
        assertThat(script.change(1, now -> now.without(SimClusterSpec.id(0)))).isEmpty();
        script.run(30_000);
        assertThat(script.node(0).node().gossip().isMember()).isFalse();
        assertThat(ring(1).config().ids()).hasSize(4).doesNotContain(SimClusterSpec.id(0));
        assertThat(script.isSettled(1, 2, 3, 4)).isTrue();
    }

    @Test
    @DisplayName("While a member runs an older version, nobody joins, and the dead can be removed")
    void anOlderVersionIsUpgradedFirst() {
        script.node(4).bootAsNewcomer();
        script.run(2_000);
        script.pretendToBeOlder(SimClusterSpec.id(2));
        assertThat(script.change(1, now -> now.with(SimClusterSpec.member(4))))
                .isEqualTo("n3 runs an older version; upgrade it first");
        script.node(3).endFor(SimNode.End.KILL, FOR_GOOD);
        script.run(4_000);
        assertThat(script.change(1, now -> now.without(SimClusterSpec.id(3)))).isEmpty();
    }

    /**
     * Kills n1 as soon as the ring with this epoch is on its disk, before any other node has it.
     */
    private void killOnceWritten(long epoch, long millis) {
        SimNode leader = script.node(0);
        assertThat(
                        script.runUntil(
                                () -> {
                                    byte[] file = leader.disk().file(RingFile.NAME).bytes();
                                    return RingFile.decode(file).epoch() == epoch;
                                },
                                5_000))
                .isTrue();
        leader.endFor(SimNode.End.KILL, millis);
    }

    @Test
    @DisplayName("A change is not called done where another ring has won")
    void aChangeIsNotDoneWhereAnotherRingHasWon() {
        Membership now = ring(0);
        Membership rival =
                new Membership(now.epoch() + 2, now.config(), SimClusterSpec.id(2), false);
        script.cluster.network.links().slow(0, 3, 300);
        List<String> answers = beginChange(0, now.leaving(SimClusterSpec.id(3)));
        script.run(100);
        script.node(0)
                .node()
                .handler()
                .handle(SimClusterSpec.id(1), new Request.ShareRing(rival), reply -> {});
        assertThat(script.runUntil(() -> !answers.isEmpty(), 5_000)).isTrue();
        assertThat(answers.getFirst()).contains("another change of the ring came first");
        assertThat(ring(0)).isEqualTo(rival);
    }
}
