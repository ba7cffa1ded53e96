package dev.minidynamo.simulation.promises.strict;

import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.SiblingLimits;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.replica.LargeReadLimit;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.store.replica.Replica;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import java.util.List;

@DisplayName("A node holds a hint for a key")
class AHintIsNoOwnersCopyTest {

    private final Story story = Story.ofNodes(4).start();

    /** Asks the fallback, which holds a hint for the last owner. */
    private Reply read(ReadEligibility may) {
        Key key = key(0);
        List<Integer> order = story.preferenceList(key);
        story.killFor(order.get(2), minutes(1));
        story.waitFor(seconds(3));
        story.put(order.getFirst(), key, w(2));
        story.waitFor(seconds(1));
        Node real = story.node(order.get(3));
        Replica replica =
                new Replica(
                        real.store(),
                        real.horizon(),
                        real.hints(),
                        real.catchUp()::readEligibility,
                        _ -> may,
                        real.timestampGuard(),
                        SiblingLimits.DEFAULT,
                        new LargeReadLimit(real.environment().scheduler(), Long.MAX_VALUE));
        Reply[] reply = {null};
        replica.read(new Request.Read(key, null, true), r -> reply[0] = r);
        story.waitUntil(() -> reply[0] != null, seconds(1));
        return reply[0];
    }

    @Test
    @DisplayName("As a new owner it does not answer from the hint, which would count as its copy")
    void aNewOwnerDoesNotAnswerFromAHint() {
        assertThat(read(ReadEligibility.NOT_COMPARED))
                .isInstanceOfSatisfying(
                        Reply.Refused.class,
                        refusal ->
                                assertThat(refusal.reason())
                                        .isEqualTo(Reply.Reason.NOT_SYNCHRONISED));
    }

    @Test
    @DisplayName("As a fallback it answers from the hint, even if it has yet to catch up")
    void aFallbackAnswersFromAHint() {
        assertThat(read(ReadEligibility.BLANK)).isInstanceOf(Reply.Found.class);
    }
}
