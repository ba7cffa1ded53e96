package dev.minidynamo.simulation.promises.conditions;

import static dev.minidynamo.simulation.promises.conditions.ContendedKey.SEAT;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;
import static dev.minidynamo.store.extensions.conditions.WriteCondition.PRESENT;
import static dev.minidynamo.store.extensions.conditions.WriteCondition.matching;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.simulation.story.RequestFate;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.conditions.WriteCondition;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;

@DisplayName("P18: nodes take turns for a key only while its writers have rivals")
class OnlyRivalsTakeTurnsTest {

    private static final OperationOptions USUAL = OperationOptions.of(2, STRICT, seconds(2));

    private final Story story = Story.ofNodes(3).start();
    private final int keeper = story.preferenceList(SEAT).get(0);
    private final int second = story.preferenceList(SEAT).get(1);
    private final int third = story.preferenceList(SEAT).get(2);
    private final Version free = story.put(second, SEAT, "free", w(3, STRICT)).version();
    private int values;

    private PendingAnswer<WriteOutcome> begin(int node, WriteCondition condition) {
        return story.clientOf(node).writeIf(SEAT, text("value " + values++), condition, USUAL);
    }

    private WriteOutcome write(int node, WriteCondition condition) {
        return story.waitForAnswer(begin(node, condition), seconds(3));
    }

    private List<Request> recordMessagesAboutTurns() {
        List<Request> messages = new ArrayList<>();
        story.decideFates((_, request) -> {
            if (request instanceof Request.Turn) {
                messages.add(request);
            }
            return RequestFate.SENT;
        });
        return messages;
    }

    private static Request.Turn newsOfARival(Key key) {
        return new Request.GrantTurn(key, Request.Turn.NO_TICKET);
    }

    private void tellSecond(Request.Turn message) {
        story.runAt(
                second,
                node -> node.extensions().conditions().handle(SimClusterSpec.id(third), message));
    }

    @Test
    void aClientThatChangesItsNodeForEachWriteIsNotItsOwnRival() {
        List<Request> messages = recordMessagesAboutTurns();

        for (int i = 0; i < 9; i++) {
            assertThat(write(i % 3, PRESENT)).isWritten();
        }

        assertThat(messages).isEmpty();
    }

    @Test
    void aTagThatTheSameNodeHasJustOutdatedIsNoSignOfARival() {
        List<Request> messages = recordMessagesAboutTurns();

        assertThat(write(second, matching(free))).isWritten();
        assertThat(write(second, matching(free))).hasFailedItsCondition();

        assertThat(messages).isEmpty();
    }

    @Test
    void aWriterThatWaitsForTheBallotOfAnotherNodeAnnouncesItsRival() {
        story.nodes().forEach(node -> story.disk(node).setSyncMillis(30));
        PendingAnswer<WriteOutcome> first = begin(keeper, PRESENT);
        story.waitFor(45);
        List<Request> messages = recordMessagesAboutTurns();

        begin(second, PRESENT);

        assertThat(story.waitForAnswer(first, seconds(1))).isWritten();
        assertThat(messages).contains(newsOfARival(SEAT));
    }

    @Test
    void theTurnsEndAlthoughTheLastWriterKeepsWriting() {
        tellSecond(newsOfARival(SEAT));
        List<Request> messages = recordMessagesAboutTurns();
        for (int i = 0; i < 5; i++) {
            write(second, PRESENT);
            story.waitFor(500);
        }
        assertThat(messages).isNotEmpty();
        messages.clear();

        assertThat(write(second, PRESENT)).isWritten();

        assertThat(messages).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"4095, true", "4096, false"})
    void aNodeForgetsTheOldestOfTooManyKeysWithRivals(int laterKeys, boolean takesTurns) {
        tellSecond(newsOfARival(SEAT));
        for (int i = 0; i < laterKeys; i++) {
            tellSecond(newsOfARival(key("key " + i)));
        }
        List<Request> messages = recordMessagesAboutTurns();

        assertThat(write(second, PRESENT)).isWritten();

        assertThat(messages.stream().anyMatch(Request.AskTurn.class::isInstance))
                .isEqualTo(takesTurns);
    }
}
