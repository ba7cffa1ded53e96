package dev.minidynamo.simulation.promises.lists;

import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.RequestFate;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StoryRange;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Request;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

/** P16. A delete is on its way from a hint, through a former owner, to the owners. */
class ExportsFollowAMovingDeleteTest {

    private static final Key MILK = key("milk");
    private static final OperationOptions COMPLETE = r(2).withComplete(true);

    private final Story story = Story.ofNodes(5).withoutAntiEntropy().start();
    private final List<Integer> order = story.preferenceList(MILK);
    private final int coordinator = order.getFirst();
    private final int fallback = order.get(3);
    private final int formerOwner = order.get(4);
    private Cell tombstone;

    @BeforeEach
    void writeAndPrepareTheDelete() {
        story.put(coordinator, MILK, "1 l", w(3));
        story.waitFor(millis(100));
        tombstone = story.copies().tombstone(0);
        story.mayBreak("I2", "the tombstone is planted");
        story.mayBreak("P16", "no client has asked for this delete");
        story.mayBreak("P15", "no client has asked for this delete");
        story.waitFor(millis(100));
    }

    /**
     * Drops all copies that a former owner hands over, and delays the requests of one kind to the
     * fallback.
     */
    private void delay(Class<? extends Request> kind) {
        story.decideFates((to, request) -> {
            if (request instanceof Request.Write copy
                    && copy.cause() == Request.Cause.ANTI_ENTROPY) {
                return RequestFate.LOST;
            }
            return to == fallback && kind.isInstance(request)
                    ? RequestFate.queuedFor(millis(600))
                    : RequestFate.SENT;
        });
    }

    /** The hint is delivered after the former owner has answered, and before the fallback does. */
    private void moveTheHintSoon() {
        story.pauseHints(fallback);
        story.runAt(
                fallback, node -> node.hints().store(id(formerOwner), MILK, tombstone, _ -> {}));
        story.waitFor(seconds(0.5));
        story.after(millis(50), () -> story.resumeHints(fallback));
    }

    @Test
    void aListFindsItAtTheFormerOwner() {
        delay(Request.ListInTransit.class);
        story.plant(formerOwner, MILK, tombstone);
        story.waitFor(millis(100));

        assertThat(story.list(coordinator, StoryRange.ALL, 100, COMPLETE).entries()).isEmpty();
    }

    @Test
    void aListFindsItWhileItMoves() {
        delay(Request.ListInTransit.class);
        moveTheHintSoon();

        assertThat(story.list(coordinator, StoryRange.ALL, 100, COMPLETE).entries()).isEmpty();
    }

    @Test
    void aReadFindsItWhileItMoves() {
        delay(Request.Read.class);
        moveTheHintSoon();

        assertThat(story.get(coordinator, MILK, COMPLETE)).isMissing();
    }
}
