package dev.minidynamo.teaching.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.Exclusion;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport.Round;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.recording.RecordedClientResult;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.capture.ReplayNotePage;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

@Execution(ExecutionMode.CONCURRENT)
class ReplayNotesJsonTest {

    private static final Key KEY = Key.of(new byte[] {'a', (byte) 0xff});
    private static final NodeId N2 = new NodeId("n2");
    private static final Version VERSION = new Version(5, N2, 7);
    private static final Cell.Live LIVE = new Cell.Live(VERSION, new byte[] {1}, "", 0);
    private static final Siblings SIBLINGS =
            new Siblings(Siblings.NOTHING, List.of(VERSION), List.of(LIVE));

    static List<Note> notes() {
        ClusterConfig config =
                new ClusterConfig(
                        "demo",
                        List.of(new ClusterConfig.Member(N2, "localhost:9001", "", null)),
                        16,
                        1,
                        1,
                        1,
                        List.of("cart:"));
        ReplicaAnswer answer =
                new ReplicaAnswer(
                        N2,
                        N2,
                        ReplicaAnswer.Kind.REFUSED,
                        VERSION,
                        List.of(VERSION),
                        false,
                        Exclusion.of(Exclusion.Reason.CATCHING_UP).withHintAt(N2),
                        1,
                        Reply.Refused.CATCHING_UP,
                        "");
        Round round = new Round(2, List.of(answer));
        ReplicaAnswersReport report =
                new ReplicaAnswersReport(
                        true,
                        round,
                        round,
                        List.of(new ReplicaAnswersReport.Step(HiddenKey.BALLOT, true, round)),
                        0);
        return List.of(
                new Note.Asked(1, KEY, Note.Operation.WRITE, "x", false),
                new Note.Told(1, KEY, RecordedClientResult.SILENCE),
                new Note.Told(
                        1,
                        KEY,
                        RecordedClientResult.of(
                                new WriteOutcome.Rejected(
                                        DecidingCause.Plain.OVERLOADED, 1, 2, report),
                                N2)),
                new Note.Sent(2, KEY, N2, new Request.Write(KEY, LIVE, Request.Cause.HINT, N2)),
                new Note.Received(2, KEY, N2, new Request.Read(KEY, VERSION, true)),
                new Note.Heard(2, KEY, new Reply.Failed(Reply.Failure.TIMEOUT, "late")),
                new Note.Replied(2, KEY, new Reply.Found(SIBLINGS)),
                new Note.Copied(KEY, N2, new Cell.Tombstone(VERSION)),
                new Note.Holds(KEY, null, List.of(new Note.Hint(N2, VERSION, SIBLINGS))),
                new Note.Believes(N2, "down"),
                new Note.Links(List.of(new Note.Fault(N2, true, 0, 0))),
                new Note.Uses(Membership.of(config)),
                new Note.Thinned(3));
    }

    @Test
    void unknownFieldsOfNewerNodesAreIgnored() {
        Note holds = new Note.Holds(KEY, null, List.of(new Note.Hint(N2, VERSION, null)));
        ReplayNotePage page =
                new ReplayNotePage(1, 2, List.of(new ReplayNotePage.Entry(3, 4, holds)));
        String json =
                new String(ReplayNotesJson.write(page), StandardCharsets.UTF_8)
                        .replace("\"siblings\":null", "\"later\":1");
        assertThat(json).contains("later");
        assertThat(ReplayNotesJson.read(json.getBytes(StandardCharsets.UTF_8))).isEqualTo(page);
    }

    @ParameterizedTest
    @MethodSource("notes")
    void aNoteIsReadAsItWasWritten(Note note) {
        ReplayNotePage page =
                new ReplayNotePage(1, 2, List.of(new ReplayNotePage.Entry(3, 4, note)));
        assertThat(ReplayNotesJson.read(ReplayNotesJson.write(page))).isEqualTo(page);
    }

    @Test
    void manyLargeNotesArriveInPagesOfLimitedSize() {
        List<Cell.Live> values =
                LongStream.rangeClosed(1, 100)
                        .mapToObj(i -> new Cell.Live(new Version(i, N2, 7), new byte[60], "", 0))
                        .toList();
        Siblings cart =
                new Siblings(
                        Siblings.NOTHING, values.stream().map(Cell.Live::version).toList(), values);
        List<ReplayNotePage.Entry> all =
                LongStream.rangeClosed(1, 200)
                        .mapToObj(
                                i -> new ReplayNotePage.Entry(i, i, new Note.Copied(KEY, N2, cart)))
                        .toList();
        int oneNote = ReplayNotesJson.write(new ReplayNotePage(1, 2, all.subList(199, 200))).length;

        List<ReplayNotePage.Entry> read = new ArrayList<>();
        int pages = 0;
        byte[] json;
        do {
            json = ReplayNotesJson.write(new ReplayNotePage(1, 2, all.subList(read.size(), 200)));
            assertThat(json.length).isLessThan(ReplayNotesJson.FULL_BYTES + oneNote);
            read.addAll(ReplayNotesJson.read(json).entries());
            pages++;
        } while (json.length >= ReplayNotesJson.FULL_BYTES);

        assertThat(pages).isGreaterThan(2);
        assertThat(read).isEqualTo(all);
    }
}
