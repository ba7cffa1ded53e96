package dev.minidynamo.simulation.promises.failures;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.ring.Ring;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * P10. A node that copies large values may finish no partition for a long time. It must not report
 * this as a problem.
 */
@Tag("slow")
class ASlowCopyIsNoFailureTest {

    private static final int KEYS = 60;

    private final Story story = Story.ofNodes(3).spares(1).start();

    /**
     * Writes keys that all belong to one partition. {@code ownedByN4} says whether n4 owns that
     * partition in a ring of four members.
     */
    private void write(boolean ownedByN4) {
        Ring ofFour = story.ringOf(N1, N2, N3, N4);
        int partition =
                IntStream.range(0, Ring.PARTITIONS)
                        .filter(at -> ofFour.ownedBy(id(N4)).get(at) == ownedByN4)
                        .findFirst()
                        .orElseThrow();
        IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> Key.utf8("k" + i))
                .filter(key -> Ring.partitionOf(key.token()) == partition)
                .limit(KEYS)
                .forEach(key -> story.put(N1, key, w(3, STRICT)));
        story.waitFor(seconds(1));
    }

    /** Lets nodes send two values a second, as if these were large. */
    private void slowDown(int... nodes) {
        for (int node : nodes) {
            story.node(node)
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
                                                    story.after(500, () -> onReply.accept(one));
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
            story.waitFor(seconds(1));
            story.cluster().nodes.stream()
                    .filter(node -> node.node() != null)
                    .forEach(node -> problems.addAll(node.node().problemMonitor().problems()));
        }
        assertThat(problems).isEmpty();
        assertThat(seconds).isBetween(20, 299);
    }

    @Test
    void anEmptyNodeThatCopiesSlowlyReportsNothing() {
        write(false);
        slowDown(N2, N3);
        story.restartWithEmptyDisk(N1);

        assertSlowAndWithoutProblems(() -> story.isSettled(N1, N2, N3));
    }

    /** The earlier owner hands over two values a second, while comparisons time out. */
    @Test
    void aJoiningNodeThatIsHandedItsKeysMakesProgress() {
        write(true);
        startN4WithoutComparisons();
        int[] handedOver = {0};
        story.node(N4)
                .intercept(real ->
                        (from, request, onReply) -> {
                            long delay =
                                    request instanceof Request.Write ? 500L * handedOver[0]++ : 0;
                            story.after(
                                    delay,
                                    () ->
                                            story.runAt(
                                                    N4, _ -> real.handle(from, request, onReply)));
                        });
        story.moveToMembers(N1, N2, N3, N4);
        story.waitFor(seconds(25));

        assertThat(story.node(N4).store().status().liveKeys()).isBetween(30L, KEYS - 1L);
        assertThat(story.node(N4).catchUp().pendingPartitions()).isPositive();
        assertThat(story.node(N4).status().problems()).isEmpty();
    }

    /** The earlier owner repeats its handover, because the other owners do not confirm it. */
    @Test
    void copiesThatAJoiningNodeHasAlreadyAreNoProgress() {
        write(true);
        startN4WithoutComparisons();
        for (int node : List.of(N1, N2, N3)) {
            ignoreAt(node, request -> request instanceof Request.Write);
        }
        story.moveToMembers(N1, N2, N3, N4);
        story.waitFor(seconds(40));

        assertThat(story.node(N4).store().status().liveKeys()).isEqualTo(KEYS);
        assertThat(story.node(N4).status().problems())
                .anyMatch(problem -> problem.text().contains("makes no progress"));
    }

    private void startN4WithoutComparisons() {
        story.startNewcomer(N4);
        story.waitUntil(() -> story.isUp(N4), seconds(5));
        for (int node : List.of(N1, N2, N3)) {
            ignoreAt(
                    node,
                    request ->
                            request instanceof Request.TreeHashes
                                    || request instanceof Request.LeafList);
        }
    }

    private void ignoreAt(int node, Predicate<Request> ignored) {
        story.node(node)
                .intercept(real ->
                        (from, request, onReply) -> {
                            if (!ignored.test(request)) {
                                real.handle(from, request, onReply);
                            }
                        });
    }

    /**
     * The leaving member is removed only after the other nodes have copied its data. Until then,
     * they object to the removal.
     */
    @Test
    void aChangeOfTheRingThatWaitsForASlowCopyReportsNothing() {
        story.moveToMembers(N1, N2, N3, N4);
        story.waitFor(seconds(15));
        assertThat(story.isSettled(N1, N2, N3, N4)).isTrue();
        write(true);
        slowDown(N1, N2, N3, N4);
        // Otherwise the leaving member would bring the values at once, by handing them over.
        story.nodes()
                .forEach(node ->
                        story.node(node)
                                .intercept(real ->
                                        (from, request, onReply) -> {
                                            if (request instanceof Request.Write
                                                    && from.equals(id(N4))) {
                                                onReply.accept(new Reply.Written());
                                            } else {
                                                real.handle(from, request, onReply);
                                            }
                                        }));
        story.mayBreak("I12", "the story acknowledges the handover without storing it");
        story.mayBreak("P4", "so n4 drops its copies before their owners have them");
        story.moveToMembers(N1, N2, N3);

        assertSlowAndWithoutProblems(() -> story.node(N1).ring().nodes().size() == 3);
    }
}
