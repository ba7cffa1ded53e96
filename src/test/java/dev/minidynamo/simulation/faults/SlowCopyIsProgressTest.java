package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * P10. A node that copies large values finishes no partition for a long time, but has no problem.
 */
@Tag("slow")
class SlowCopyIsProgressTest {

    private static final int KEYS = 60;

    private final SimScript script =
            new SimScript(4, 1, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS, SyncMode.ALWAYS);

    SlowCopyIsProgressTest() {
        FolderStories.listen(script);
    }

    /** Writes keys of one partition, whose owners with four members are as asked. */
    private void write(boolean ownedByN4) {
        Ring ofFour = new Ring(script.cluster.spec.config(0b1111));
        int partition =
                IntStream.range(0, Ring.PARTITIONS)
                        .filter(at -> ofFour.ownedBy(script.node(3).id).get(at) == ownedByN4)
                        .findFirst()
                        .orElseThrow();
        IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> Key.utf8("k" + i))
                .filter(key -> Ring.partitionOf(key.token()) == partition)
                .limit(KEYS)
                .forEach(key -> script.put(0, key, 3, QuorumMode.STRICT));
        script.run(1_000);
    }

    /** Lets nodes send two values a second, as if these were large. */
    private void slowDown(int... nodes) {
        for (int node : nodes) {
            script.node(node)
                    .node()
                    .intercept(real ->
                            (from, request, onReply) ->
                                    real.handle(
                                            from,
                                            request,
                                            reply -> {
                                                if (request instanceof Request.Fetch
                                                        && reply instanceof Reply.Cells(var cells)
                                                        && !cells.isEmpty()) {
                                                    Reply one =
                                                            new Reply.Cells(cells.subList(0, 1));
                                                    script.cluster.after(
                                                            500, () -> onReply.accept(one));
                                                } else {
                                                    onReply.accept(reply);
                                                }
                                            }));
        }
    }

    private void assertSlowAndWithoutProblems(BooleanSupplier done) {
        List<NodeProblem> problems = new ArrayList<>();
        int seconds = 0;
        for (; seconds < 300 && !done.getAsBoolean(); seconds++) {
            script.run(1_000);
            script.cluster.nodes.stream()
                    .filter(node -> node.node() != null)
                    .forEach(node -> problems.addAll(node.node().problemMonitor().problems()));
        }
        assertThat(problems).isEmpty();
        assertThat(seconds).isBetween(20, 299);
    }

    @Test
    void anEmptyNodeThatCopiesSlowlyReportsNothing() {
        write(false);
        slowDown(1, 2);
        script.node(0).endFor(SimNode.End.KILL, 200);
        script.node(0).disk().lose();

        assertSlowAndWithoutProblems(() -> script.isSettled(0, 1, 2));
    }

    /** The leaving member is removed once the others have copied, and they object until then. */
    @Test
    void aChangeOfTheRingThatWaitsForASlowCopyReportsNothing() {
        script.cluster.operator.setDesiredMembers(0b1111);
        script.run(15_000);
        assertThat(script.isSettled(0, 1, 2, 3)).isTrue();
        write(true);
        slowDown(0, 1, 2, 3);
        // Otherwise the leaving member would bring the values at once, by handing them over.
        script.cluster.nodes.forEach(node ->
                node.node()
                        .intercept(real ->
                                (from, request, onReply) -> {
                                    if (request instanceof Request.Write
                                            && from.equals(script.node(3).id)) {
                                        onReply.accept(new Reply.Written());
                                    } else {
                                        real.handle(from, request, onReply);
                                    }
                                }));
        script.cluster.operator.setDesiredMembers(0b0111);

        assertSlowAndWithoutProblems(() -> script.node(0).node().ring().nodes().size() == 3);
    }
}
