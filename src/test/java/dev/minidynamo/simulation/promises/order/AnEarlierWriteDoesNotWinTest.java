package dev.minidynamo.simulation.promises.order;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.SLOPPY;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StoryClient;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.batches.BatchLine;
import dev.minidynamo.store.extensions.batches.BatchListener;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.SimBulkClient;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * P6. An earlier write must not win against later writes. The earlier write either waits at the
 * paused n1 until its client gives up, or is still under way.
 */
@Execution(ExecutionMode.CONCURRENT)
class AnEarlierWriteDoesNotWinTest {

    private static final Key KEY = key(0);
    private static final ValueToWrite ABANDONED = text("abandoned");

    /**
     * The timeout of a write. It outlasts the pauses, so that only the deadline can end a write.
     */
    private static final long TIMEOUT_MILLIS = 30_000;

    private final Story story = Story.ofNodes(3).start();

    enum Write {
        PUT,
        DELETE,
        BATCH;

        void send(StoryClient client, OperationOptions options) {
            switch (this) {
                case PUT -> client.put(KEY, ABANDONED, options);
                case DELETE -> client.delete(KEY, options);
                case BATCH ->
                        client.batch(
                                List.of(new BatchLine.Store(KEY, ABANDONED, options)),
                                new BatchListener() {});
            }
        }
    }

    private OperationOptions withDeadline(QuorumMode mode) {
        long now = story.node(N1).coordinator().versionMillis();
        return OperationOptions.of(2, mode, TIMEOUT_MILLIS)
                .withDeadline(now + SimBulkClient.DEADLINE_MILLIS);
    }

    /**
     * Waits until the client has given up its write, writes a later value through n2, and resumes
     * n1. Returns whether a read then finds the later value.
     */
    private boolean laterWriteWins() {
        story.waitFor(SimBulkClient.GIVE_UP_MILLIS);
        story.put(N2, KEY, "later", w(2));
        story.resume(N1);
        story.waitFor(seconds(5));
        return story.get(N3, KEY, r(3)) instanceof ReadOutcome.Value found
                && new String(found.cell().value(), StandardCharsets.UTF_8).equals("later");
    }

    private void sendToPausedNode(Write write, OperationOptions options) {
        story.pauseFor(N1, TIMEOUT_MILLIS);
        write.send(story.clientOf(N1), options);
    }

    @ParameterizedTest
    @EnumSource
    void aWriteThatHasWaitedAtAPausedNodeDoesNotWin(Write write) {
        sendToPausedNode(write, withDeadline(SLOPPY));
        assertThat(laterWriteWins()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aWriteWhoseNodeIsPausedBetweenItsArrivalAndItsVersionDoesNotWin(Write write) {
        OperationOptions options = withDeadline(STRICT);
        story.delayMessages(N2, N1, millis(100));
        story.delayMessages(N3, N1, millis(100));
        write.send(story.clientOf(N1), options);
        story.waitFor(millis(50));
        story.pauseFor(N1, TIMEOUT_MILLIS);
        assertThat(laterWriteWins()).isTrue();
    }

    @Test
    void withoutADeadlineItWins() {
        sendToPausedNode(Write.PUT, OperationOptions.of(2, SLOPPY, TIMEOUT_MILLIS));
        assertThat(laterWriteWins()).isFalse();
    }

    /**
     * The earlier write reaches n1 just before its deadline, so it gets the highest version that it
     * can get. n1 is cut off, so n2 does not see it. The later write through n2 must still win,
     * although n2's clock is behind.
     */
    @ParameterizedTest
    @ValueSource(longs = {500, 600})
    void theClockOfTheNextNodeMayBeBehind(long behindMillis) {
        story.moveClock(N2, -behindMillis);
        OperationOptions options = withDeadline(SLOPPY);
        story.after(
                SimBulkClient.DEADLINE_MILLIS - 1,
                () -> {
                    story.cut(N1, N2);
                    story.cut(N1, N3);
                    Write.PUT.send(story.clientOf(N1), options);
                });
        story.after(SimBulkClient.GIVE_UP_MILLIS + 1_000, story::healNetwork);
        assertThat(laterWriteWins()).isTrue();
    }

    @Test
    @DisplayName("P6: a value that was read, and then deleted, does not come back")
    void aWriteThatOthersHaveSeenStaysBehindWhatCameAfterIt() {
        Key key = key(0);
        story.delayMessages(N3, N2, millis(300));
        PendingAnswer<WriteOutcome> put = story.clientOf(N3).put(key, bytes(20), w(3, STRICT));
        story.waitFor(millis(100));
        assertThat(story.get(N1, key, r(2, STRICT))).isFound();
        story.delete(N1, key, w(3));
        assertThat(put.answer()).isNull();
        story.waitFor(seconds(1));
        assertThat(put.answer()).isWritten();
        for (int node = 0; node < 3; node++) {
            assertThat(story.get(node, key, r(2, STRICT))).isMissing();
        }
    }
}
