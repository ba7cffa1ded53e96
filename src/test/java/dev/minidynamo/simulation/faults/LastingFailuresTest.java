package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.FaultInjector;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** P10. A failure that lasts is reported once and until it is over, or it ends the node. */
@Tag("slow")
class LastingFailuresTest {

    private final SimScript script =
            new SimScript(4, 1, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS, SyncMode.ALWAYS);
    private final SimNode n1 = script.node(0);
    private final List<String> reasonsToEnd = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private boolean refusing;

    @BeforeEach
    void listen() {
        script.cluster.setListener(
                new SimClusterListener() {
                    @Override
                    public void givesUp(SimNode node, String why) {
                        reasonsToEnd.add(why);
                    }

                    @Override
                    public void ready(SimNode node) {
                        listenTo(node);
                    }
                });
        listenTo(n1);
    }

    private void listenTo(SimNode node) {
        if (node == n1) {
            node.node().problemMonitor().listen(problem -> log.add(problem.subject()), _ -> {});
        }
    }

    private void reportsUntil(String subject, Runnable repair) {
        script.run(25_000);
        assertThat(n1.node().status().problems())
                .extracting(NodeProblem::subject)
                .contains(subject);
        assertThat(log).containsOnlyOnce(subject);

        repair.run();
        assertThat(script.runUntil(() -> n1.node().status().problems().isEmpty(), 15_000)).isTrue();
        assertThat(reasonsToEnd).isEmpty();
    }

    private void write(int keys) {
        for (int key = 0; key < keys; key++) {
            script.beginPut(0, SimClusterSpec.key(key), 2, QuorumMode.SLOPPY, new byte[500]);
            script.run(50);
        }
    }

    private void failWritesOf(String file) {
        n1.disk().setFaults((_, path, _) -> path.startsWith(file) ? new IOException(path) : null);
    }

    private void refuseAt(int node, Class<? extends Request> kind) {
        refusing = true;
        script.node(node)
                .node()
                .intercept(real ->
                        (from, request, onReply) -> {
                            if (refusing && kind.isInstance(request)) {
                                onReply.accept(new Reply.Refused(Reply.Reason.OVERLOADED, "no"));
                            } else {
                                real.handle(from, request, onReply);
                            }
                        });
    }

    private void join() {
        script.node(3).bootAsNewcomer();
        script.run(2_000);
    }

    @Test
    void aNodeWhoseFolderIsDeletedEndsAndGetsItsDataAgain() {
        write(1);
        new FaultInjector(script.cluster)
                .inject(new PlanStep.Fault(0, FaultKind.FOLDER_DELETED, 0, 0, 0, 0));
        script.run(12_000);

        assertThat(reasonsToEnd).singleElement().asString().contains("cannot be written", "clock");
        assertThat(n1.node().store().version(SimClusterSpec.key(0))).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ring", "earlier", "kv/complete"})
    void aSmallFileThatCannotBeWrittenEndsTheNode(String file) {
        join();
        failWritesOf(file);
        script.cluster.operator.setDesiredMembers(0b1111);

        assertThat(script.runUntil(() -> !reasonsToEnd.isEmpty(), 20_000)).isTrue();
        assertThat(reasonsToEnd.getFirst()).contains(file);
    }

    @Test
    void shortFailuresAreNeitherReportedNorFatal() {
        for (int i = 0; i < 3; i++) {
            failWritesOf("clock");
            script.run(2_500);
            n1.disk().setFaults(SimDisk.NONE);
            script.run(2_000);
        }

        assertThat(reasonsToEnd).isEmpty();
        assertThat(log).isEmpty();
    }

    @Test
    void aPeerThatIsDownIsNoProblemOfThisNode() {
        script.node(1).endFor(SimNode.End.KILL, 30_000);
        write(5);
        script.run(40_000);

        assertThat(log).isEmpty();
    }

    @Test
    void aFullDiskIsReported() {
        n1.disk().setCapacityBytes(n1.disk().usedBytes());
        write(10);
        reportsUntil("disk space", () -> n1.disk().setCapacityBytes(Long.MAX_VALUE));
    }

    @Test
    void aDiskThatHangsIsReported() {
        n1.disk().setSyncMillis(11_000);
        reportsUntil(NodeProblem.DISK_HANGS, () -> n1.disk().setSyncMillis(0));
    }

    @Test
    void aSnapshotThatKeepsFailingIsReported() {
        failWritesOf("kv/snapshot");
        write(20);
        reportsUntil("snapshot", () -> n1.disk().setFaults(SimDisk.NONE));
    }

    @Test
    void aClockThatIsAheadIsReported() {
        n1.clock.jump(60_000);
        reportsUntil("clock", n1.clock::correct);
    }

    @Test
    void aMissingQuorumIsReported() {
        List.of(1, 2).forEach(peer -> script.cut(0, peer));
        reportsUntil("quorum", script.cluster.network.links()::heal);
    }

    @Test
    void aCatchUpThatIsStuckIsReported() {
        script.cut(0, 2);
        n1.endFor(SimNode.End.KILL, 200);
        n1.disk().lose();
        reportsUntil("catching up", script.cluster.network.links()::heal);
    }

    @Test
    void hintsThatARunningPeerRefusesAreReported() {
        refuseAt(1, Request.Write.class);
        for (int i = 0; i < 20; i++) { // Hints expire after a few seconds in the simulator.
            write(1);
            script.run(1_000);
        }
        assertThat(log).containsOnlyOnce("hints for n2");

        refusing = false;
        assertThat(script.runUntil(() -> n1.node().status().problems().isEmpty(), 15_000)).isTrue();
    }

    @Test
    void comparisonsThatARunningPeerRefusesAreReported() {
        refuseAt(1, Request.TreeHashes.class);
        reportsUntil("anti-entropy with n2", () -> refusing = false);
    }

    @Test
    void copiesThatANewOwnerRefusesAreReported() {
        write(20);
        join();
        refuseAt(3, Request.Write.class);
        script.cluster.operator.setDesiredMembers(0b1111);
        reportsUntil("handover", () -> refusing = false);
    }
}
