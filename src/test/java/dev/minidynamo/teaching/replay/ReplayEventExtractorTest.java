package dev.minidynamo.teaching.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Request.Cause;
import dev.minidynamo.teaching.replay.ReplayEvent.DeliveryPath;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.merge.MergedReplayNotes;
import dev.minidynamo.teaching.replay.merge.MergedReplayNotes.TimedNote;
import dev.minidynamo.teaching.replay.merge.RecordedRequestAndReply;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** How a node gets a value that it has missed. */
class ReplayEventExtractorTest {

    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final Key LUNCH = Key.utf8("lunch");
    private static final Cell SOUP = cell(1, "soup");
    private static final Cell PIZZA = cell(2, "pizza");
    private static final Cell FISH = cell(3, "fish");

    private static Cell cell(long timestamp, String value) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        return new Cell.Live(new Version(timestamp, N1, 0), bytes, "", Cell.NEVER);
    }

    private static ReplayEvent delivery(DeliveryPath way, boolean needless, String held) {
        return new ReplayEvent.Delivery(
                way, "n1", "n2", "lunch = pizza", needless, "lunch = " + held);
    }

    private static List<ReplayChapter> story(MergedReplayNotes history) {
        return ReplayEventExtractor.of(history, List.of(), new NodeCopyHistory(history));
    }

    static List<Arguments> writes() {
        return List.of(
                Arguments.of(
                        Cause.HINT, SOUP, List.of(delivery(DeliveryPath.HINT, false, "pizza"))),
                Arguments.of(
                        Cause.HINT,
                        PIZZA, // anti-entropy was faster
                        List.of(delivery(DeliveryPath.HINT, true, "pizza"))),
                Arguments.of(Cause.HINT, FISH, List.of(delivery(DeliveryPath.HINT, true, "fish"))),
                Arguments.of(
                        Cause.READ_REPAIR,
                        null,
                        List.of(delivery(DeliveryPath.READ_REPAIR, false, "pizza"))),
                Arguments.of(Cause.READ_REPAIR, PIZZA, List.of()),
                Arguments.of(
                        Cause.ANTI_ENTROPY,
                        SOUP,
                        List.of(delivery(DeliveryPath.HANDOVER, false, "pizza"))),
                Arguments.of(Cause.CLIENT, SOUP, List.of()));
    }

    @ParameterizedTest
    @MethodSource("writes")
    void aWriteIsAStepIfItBringsWhatTheNodeHasMissed(
            Cause cause, @Nullable Cell before, List<ReplayEvent> expected) {
        Request write = new Request.Write(LUNCH, PIZZA, cause, null);
        RecordedRequestAndReply exchange =
                new RecordedRequestAndReply(
                        N1, N2, LUNCH, write, 100, 110, new Reply.Written(), 120, 130);
        TimedNote held = new TimedNote(50, N2, 0, new Note.Holds(LUNCH, before, List.of()));
        MergedReplayNotes history =
                new MergedReplayNotes(List.of(exchange), List.of(held), List.of(), List.of());
        assertThat(story(history))
                .extracting(ReplayChapter::event)
                .containsExactlyElementsOf(expected);
    }

    @Test
    void onlyTheFirstOfSeveralDeliveriesSaysThatTheNodeNowHasTheValue() {
        // The hint of n3 is sent last but arrives first, while n2 is still storing the copy of n1.
        List<RecordedRequestAndReply> hints = List.of(hint(N1, 200, 900), hint(N3, 300, 400));
        List<TimedNote> notes =
                List.of(
                        new TimedNote(50, N2, 0, new Note.Holds(LUNCH, SOUP, List.of())),
                        new TimedNote(100, N1, 1, new Note.Copied(LUNCH, N2, PIZZA)),
                        new TimedNote(390, N2, 0, new Note.Holds(LUNCH, SOUP, List.of())),
                        new TimedNote(405, N2, 0, new Note.Holds(LUNCH, PIZZA, List.of())));
        assertThat(story(new MergedReplayNotes(hints, notes, List.of(), List.of())))
                .extracting(chapter -> ReplayNarrator.of(chapter.event()))
                .containsExactly(
                        "n2 compares its copies with those of n1, and gets lunch = pizza. This is"
                                + " called anti-entropy.",
                        "n3 delivers its hint to n2, which already has lunch = pizza.",
                        "n1 delivers its hint to n2, which already has lunch = pizza.");
    }

    @Test
    void aWriteThatReachesAPausedNodeLateExplainsWhyItsHintIsNotNeeded() {
        Request write = new Request.Write(LUNCH, PIZZA, Cause.CLIENT, null);
        RecordedRequestAndReply late =
                new RecordedRequestAndReply(
                        N1,
                        N2,
                        LUNCH,
                        write,
                        100,
                        6_000_000,
                        new Reply.Written(),
                        6_000_100,
                        2_000_000);
        List<RecordedRequestAndReply> both = List.of(late, hint(N1, 6_100_000, 6_100_100));
        List<TimedNote> notes =
                List.of(new TimedNote(6_000_100, N2, 0, new Note.Holds(LUNCH, PIZZA, List.of())));
        assertThat(story(new MergedReplayNotes(both, notes, List.of(), List.of())))
                .extracting(chapter -> ReplayNarrator.of(chapter.event()))
                .containsExactly(
                        "The message of n1 reaches n2 late. Now it has lunch = pizza.",
                        "n1 delivers its hint to n2, which already has lunch = pizza.");
    }

    private static RecordedRequestAndReply hint(NodeId from, long sent, long received) {
        Request write = new Request.Write(LUNCH, PIZZA, Cause.HINT, null);
        Reply stored = new Reply.Written();
        return new RecordedRequestAndReply(
                from, N2, LUNCH, write, sent, received, stored, received + 10, received + 20);
    }

    @Test
    void aHintThatIsThereAtTheFirstLookIsNotOlderThanItsWrite() {
        Request write = new Request.Write(LUNCH, PIZZA, Cause.CLIENT, null);
        RecordedRequestAndReply exchange =
                new RecordedRequestAndReply(
                        N1, N2, LUNCH, write, 100, 110, new Reply.Written(), 120, 130);
        Note.Hint old = new Note.Hint(N2, SOUP.version(), null);
        Note.Hint late = new Note.Hint(N3, PIZZA.version(), null);
        Note.Holds first = new Note.Holds(LUNCH, PIZZA, List.of(old, late));
        List<TimedNote> notes = List.of(new TimedNote(150, N1, 0, first));
        MergedReplayNotes history =
                new MergedReplayNotes(List.of(exchange), notes, List.of(), List.of());
        assertThat(new NodeCopyHistory(history).earlierHints(first)).containsExactly(old);
        assertThat(new NodeCopyHistory(history).at(N1, LUNCH, 149)).isNull();
        assertThat(story(history))
                .extracting(ReplayChapter::event)
                .containsExactly(new ReplayEvent.HintKept("n1", "n3", "lunch = pizza", false));
    }

    static List<Arguments> faults() {
        Note.Fault cut = new Note.Fault(N2, true, 0, 0);
        Note.Fault slow = new Note.Fault(N2, false, 200, 0);
        return List.of(
                Arguments.of(List.of(cut), "The network is split: n1 cannot reach n2."),
                Arguments.of(List.of(slow), "The link between n1 and n2 is slow by 200 ms."));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void aFaultThatBothEndsOfALinkReportIsOneStep(List<Note.Fault> faults, String sentence) {
        List<Note.Fault> same =
                faults.stream()
                        .map(fault -> new Note.Fault(N1, fault.cut(), fault.delayMillis(), 0))
                        .toList();
        List<TimedNote> notes =
                Stream.of(
                                new TimedNote(100, N1, 0, new Note.Links(faults)),
                                new TimedNote(50_000, N2, 1, new Note.Links(same)),
                                new TimedNote(9_000_000, N1, 0, new Note.Links(List.of())),
                                new TimedNote(9_040_000, N2, 1, new Note.Links(List.of())))
                        .toList();
        assertThat(ReplayLinkChangeFinder.chapters(ReplayLinkChangeFinder.of(notes, List.of())))
                .extracting(chapter -> ReplayNarrator.of(chapter.event()))
                .containsExactly(sentence, "All links work again.");
    }
}
