package dev.minidynamo.teaching.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.teaching.recording.MessageLabel;
import dev.minidynamo.teaching.replay.ReplayEvent.Change;
import dev.minidynamo.teaching.replay.ReplayEvent.DeliveryPath;
import dev.minidynamo.teaching.replay.ReplayEvent.Link;
import dev.minidynamo.teaching.replay.ReplayEvent.Storage;
import dev.minidynamo.teaching.replay.capture.Note.Operation;
import dev.minidynamo.teaching.replay.merge.CollectedReplayNotes.State;

import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;

@Execution(ExecutionMode.CONCURRENT)
class ReplayNarratorTest {

    private static final MessageLabel DONE =
            new MessageLabel(MessageLabel.YES, "done", "it is written");
    private static final MessageLabel NO =
            new MessageLabel(MessageLabel.NO, "no", "too few replicas answer");
    private static final MessageLabel FOUND =
            new MessageLabel(MessageLabel.YES, "pizza", "lunch is pizza");

    private static Arguments says(ReplayEvent event, String sentence) {
        return Arguments.of(event, sentence);
    }

    private static ReplayEvent network(List<List<String>> sides, Link... links) {
        return new ReplayEvent.Network(sides, List.of(links));
    }

    private static ReplayEvent hint(String what, boolean needless, String held) {
        return new ReplayEvent.Delivery(DeliveryPath.HINT, "n1", "n2", what, needless, held);
    }

    static List<Arguments> sentences() {
        return List.of(
                says(
                        new ReplayEvent.Request(
                                "n1",
                                Operation.WRITE,
                                "lunch = pizza",
                                false,
                                DONE,
                                new Storage(List.of("n1", "n3"), List.of(), List.of()),
                                false),
                        "A client writes lunch = pizza through n1. This is stored on n1 and n3."),
                says(
                        new ReplayEvent.Request(
                                "n1", Operation.DELETE, "lunch", false, NO, Storage.NOWHERE, false),
                        "A client deletes lunch through n1. n1 answers: too few replicas answer."),
                says(
                        new ReplayEvent.Request(
                                "n1",
                                Operation.READ,
                                "lunch",
                                false,
                                FOUND,
                                Storage.NOWHERE,
                                false),
                        "A client reads lunch through n1. n1 answers: lunch is pizza."),
                says(
                        new ReplayEvent.Request(
                                "n1", Operation.READ, "lunch", false, null, Storage.NOWHERE, false),
                        "A client reads lunch through n1. No answer has been noted."),
                says(
                        hint("lunch = pizza", false, "lunch = pizza"),
                        "n1 delivers its hint to n2, which now has lunch = pizza."),
                says(
                        hint("lunch = pizza", true, "lunch = pizza"),
                        "n1 delivers its hint to n2, which already has lunch = pizza."),
                says(
                        hint("lunch = soup", true, "lunch = pizza"),
                        "n1 delivers its hint to n2: lunch = soup. But n2 already has a newer value"
                                + " and keeps it: lunch = pizza."),
                says(new ReplayEvent.ProcessChange("n4", State.STARTING, null), "n4 starts."),
                says(new ReplayEvent.ProcessChange("n4", State.UP, null), "n4 is up."),
                says(
                        new ReplayEvent.ProcessChange("n2", State.STARTING, State.KILLED),
                        "n2 starts again."),
                says(
                        new ReplayEvent.ProcessChange("n2", State.UP, State.KILLED),
                        "n2 is up again."),
                says(new ReplayEvent.ProcessChange("n2", State.UP, State.PAUSED), "n2 is resumed."),
                says(
                        new ReplayEvent.Suspicion("n1", List.of("n2", "n3")),
                        "n1 gets no answer from n2 and n3 and considers them down."),
                says(
                        network(List.of(List.of("n1"), List.of("n2", "n3"))),
                        "The network is split: n1 cannot reach n2 and n3."),
                says(
                        network(List.of(List.of("n1"), List.of("n2"), List.of("n3"))),
                        "The network is split: it has the parts n1; n2; n3."),
                says(
                        network(List.of(), new Link("n1", "n2", true, 0, 0)),
                        "The link between n1 and n2 is cut."),
                says(
                        network(List.of(), new Link("n1", "n2", false, 200, 30)),
                        "The link between n1 and n2 is slow by 200 ms and loses 30 % of its"
                                + " messages."),
                says(
                        network(
                                List.of(List.of("n1"), List.of("n2", "n3")),
                                new Link("n1", "n2", true, 0, 0),
                                new Link("n2", "n3", false, 200, 0)),
                        "The network is split: n1 cannot reach n2 and n3. The link between n2 and"
                                + " n3 is slow by 200 ms."),
                says(network(List.of()), "All links work again."),
                says(new ReplayEvent.Ring("n4", Change.JOINS), "n4 joins the ring."));
    }

    @ParameterizedTest
    @MethodSource("sentences")
    void eachStepIsDescribedInPlainSentences(ReplayEvent event, String sentence) {
        assertThat(ReplayNarrator.of(event)).isEqualTo(sentence);
    }
}
