package dev.minidynamo.simulation.promises.deletes;

import static dev.minidynamo.simulation.story.StoryTerms.GRACE;
import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.N5;
import static dev.minidynamo.simulation.story.StoryTerms.N6;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.joining;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StoryTerms;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNodeOptions;
import dev.minidynamo.teaching.simulator.SimNodeTools;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.IntStream;

/** P7. An old value is under way while its tombstone is removed. */
@Execution(ExecutionMode.CONCURRENT)
class LateMessagesBringNoValueBackTest {

    /**
     * An owner is down for longer than the grace. A fallback has an old value for it. The first
     * delivery of this hint is late, but within the allowed age of messages; the second one
     * succeeds. The tombstone is removed at once, and then the first delivery arrives.
     */
    @ParameterizedTest(name = "the owner is down for {0} ms")
    @ValueSource(ints = {25_000, 26_000, 27_000})
    void aHintThatArrivesAfterTheRemovalBringsNothingBack(int downMillis) {
        Story story = Story.ofNodes(4).start();
        Key key = key(0);
        List<Integer> order = story.preferenceList(key);
        int first = order.get(0);
        int target = order.get(2);
        int fallback = order.get(3);
        boolean[] delayed = {false};
        story.onRequest((from, to, request) -> {
            if (!delayed[0]
                    && from == fallback
                    && request instanceof Request.Write write
                    && write.cause() == Request.Cause.HINT) {
                delayed[0] = true;
                long late = SimNodeOptions.MESSAGE_AGE_MILLIS - 100;
                story.delayNextMessage(fallback, target, late);
            }
        });
        story.killFor(target, downMillis);
        story.waitFor(seconds(3));
        story.put(first, key, w(2));
        PendingAnswer<WriteOutcome> deleted = story.clientOf(first).delete(key, w(2, STRICT));
        story.waitFor(downMillis + seconds(20));

        assertThat(deleted.answer()).isWritten();
        assertThat(delayed[0]).isTrue();
        assertThat(story.get(first, key, r(2, STRICT))).isMissing();
    }

    /**
     * A hint is delivered while the reaper asks all nodes to confirm a removal. The hint's target
     * no longer owns the key, and confirms before the hint arrives. The fallback confirms after it
     * has delivered the hint.
     */
    @ParameterizedTest(name = "the target is down for {0} ms")
    @ValueSource(ints = {4_000, 5_000, 6_000})
    void aHintThatMovesDuringTheRemovalBringsNothingBack(int downMillis) {
        Story story = Story.ofNodes(5).spares(1).rareAntiEntropy().start();
        Ring before = story.ringOf(N1, N2, N3, N4, N5);
        Ring after = story.ringOf(N1, N2, N3, N4, N5, N6);
        Key key =
                IntStream.range(0, 1_000)
                        .mapToObj(StoryTerms::key)
                        .filter(one -> SimClusterSpec.order(after, one).indexOf(5) < 3)
                        .filter(one -> !SimClusterSpec.order(before, one).subList(2, 4).contains(0))
                        .findFirst()
                        .orElseThrow();
        List<Integer> order = SimClusterSpec.order(before, key);
        int target = order.get(2);
        int fallback = order.get(3);
        int first = SimClusterSpec.order(after, key).getFirst();

        story.killFor(target, downMillis);
        story.waitFor(seconds(3));
        story.put(order.getFirst(), key, w(2));
        story.cut(fallback, target);
        story.startNewcomer(N6);
        story.waitFor(seconds(8));
        story.changeRing(N1, joining(N6));
        story.waitFor(seconds(5));
        story.delete(first, key, w(3));
        story.waitFor(GRACE + seconds(5));

        // The hint is held back until the reaper's next pass begins, as if it waited behind many
        // other hints.
        story.pauseHints(fallback);
        story.reconnect(fallback, target);
        story.waitFor(seconds(2));
        boolean[] asked = {false};
        story.onRequest((from, to, request) -> {
            if (!asked[0] && to == fallback && request instanceof Request.ConfirmTombstones) {
                asked[0] = true;
                story.delayNextMessage(first, fallback, millis(700));
            }
        });
        story.waitUntil(() -> asked[0], seconds(10));
        story.waitFor(millis(5));
        story.resumeHints(fallback);
        story.waitFor(seconds(20));

        assertThat(story.get(first, key, r(2, STRICT))).isMissing();
    }

    @ParameterizedTest(name = "by the machine''s sleep: {0}")
    @ValueSource(booleans = {false, true})
    @DisplayName("P7: a coordinator that was suspended for longer than the grace revives nothing")
    void aCoordinatorThatWasPausedForLongerThanTheGraceBringsNothingBack(boolean asleep) {
        Story story = Story.ofNodes(5).start();
        Key key = key(0);
        List<Integer> order = story.preferenceList(key);
        int leader = order.get(0);
        int missing = order.get(1);
        int fallback = order.get(3);
        int coordinator = order.get(4);
        story.cutOneWay(coordinator, missing);
        story.waitFor(millis(50));
        story.clientOf(coordinator).put(key, bytes(20), w(2));
        story.waitFor(millis(20));
        if (asleep) {
            SimNodeTools.sleep(story.machine(coordinator), GRACE + seconds(3));
        } else {
            story.pauseFor(coordinator, GRACE + seconds(3));
        }
        story.waitFor(millis(100));
        story.delete(leader, key, w(2));
        story.waitFor(GRACE + millis(500));
        story.delayMessages(coordinator, fallback, seconds(3.8));
        story.reconnect(coordinator, missing);
        assertThat(story.happens(() -> isLiveAt(story, order.subList(0, 3), key), seconds(12)))
                .isFalse();
        assertThat(story.node(leader).reaper().status().reaped()).isPositive();
    }

    private static boolean isLiveAt(Story story, List<Integer> nodes, Key key) {
        return nodes.stream()
                .map(i -> story.node(i).store().entry(key))
                .anyMatch(meta -> meta != null && !meta.tombstone());
    }
}
