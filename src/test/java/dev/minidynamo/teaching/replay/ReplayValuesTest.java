package dev.minidynamo.teaching.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.replay.merge.CollectedReplayNotes;
import dev.minidynamo.teaching.replay.merge.ReplayNoteArchive;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;

/** How replays show values, and what it costs to note them. */
@Execution(ExecutionMode.CONCURRENT)
class ReplayValuesTest {

    @Test
    void aValueThatLooksLikeATombstoneOrLikeTwoValuesIsQuoted() {
        NotedCluster nodes = NotedCluster.of(3).put(1, "lunch", "deleted").put(1, "lunch", "1 + 1");
        byte[] latin = "Käse".getBytes(StandardCharsets.ISO_8859_1);
        nodes.put(1, "lunch", new ValueToWrite(latin, "text/plain; charset=iso-8859-1", 0));
        assertThat(nodes.replay(null).recording().versions())
                .noneMatch(Recording.Version::deleted)
                .extracting(Recording.Version::value)
                .containsExactly("“deleted”", "“1\u00a0+ 1”", "Käse");
        assertThat(nodes.steps(null)).contains("A client writes lunch = “deleted” through n1.");
    }

    @Test
    void theAnswerForACartHasNoValueThatHasExpired() {
        NotedCluster nodes = NotedCluster.of(3).put(1, "cart/ann", "tea");
        nodes.put(
                2,
                "cart/ann",
                new ValueToWrite("milk".getBytes(StandardCharsets.UTF_8), "", 1_000));
        assertThat(nodes.run(2_000).get(3, "cart/ann").steps(null))
                .last()
                .asString()
                .endsWith("cart/ann is tea.");
    }

    @Test
    void concurrentWritesThroughOneNodeHaveConcurrentClocksThatCountOnlyTheirKey() {
        NotedCluster nodes = NotedCluster.of(3).put(1, "cart/bob", "tea");
        nodes.put(1, "cart/ann", "milk").put(1, "cart/ann", "bread");
        assertThat(nodes.replay(null).recording().versions())
                .extracting(version -> version.value() + ": " + version.clock())
                .containsExactly("tea: n1 1", "milk: n1 1", "milk + bread: n1 1, n1′ 1");
    }

    @Test
    void theCopyOfAnOwnerThatHasNotedNothingAboutAnOldKeyIsUnknown() {
        NotedCluster nodes = NotedCluster.of(3).put(1, "lunch", "soup");
        IntStream.rangeClosed(1, 3).forEach(nodes::kill);
        nodes.archive = new ReplayNoteArchive(); // the dashboard is restarted too
        nodes.tell(2, CollectedReplayNotes.State.KILLED);
        nodes.start(1);
        nodes.start(3);
        Recording recording = nodes.run(4_000).put(1, "lunch", "pizza").replay(null).recording();
        assertThat(
                        IntStream.rangeClosed(1, 3)
                                .map(node ->
                                        ReplayTest.state(recording, 0, node).copies().getFirst()))
                .map(copy -> recording.versions().get(copy).value())
                .containsExactly("soup", "?", "soup");
    }

    @Test
    void notesDoNotReadACartThatHasNotChanged() {
        NotedCluster nodes = NotedCluster.of(3);
        long before = nodes.node(2).disk().operations();
        long idle = nodes.run(1_000).node(2).disk().operations() - before;
        nodes.put(1, "cart/ann", "milk").put(1, "cart/bob", "tea");
        before = nodes.node(2).disk().operations();
        assertThat(nodes.run(1_000).node(2).disk().operations() - before).isLessThan(idle + 10);
    }
}
