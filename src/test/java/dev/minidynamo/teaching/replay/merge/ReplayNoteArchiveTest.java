package dev.minidynamo.teaching.replay.merge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.teaching.replay.capture.Note;
import dev.minidynamo.teaching.replay.capture.ReplayNotePage;
import dev.minidynamo.teaching.replay.capture.ReplayNotePage.Entry;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

class ReplayNoteArchiveTest {

    private static final NodeId N1 = new NodeId("n1");
    private static final Key LUNCH = Key.utf8("lunch");
    private static final CollectedReplayNotes.Reading READING =
            new CollectedReplayNotes.Reading(1, 2, 3);

    private final ReplayNoteArchive archive = new ReplayNoteArchive();

    private static Entry holds(long sequence, long micros) {
        return new Entry(sequence, micros, new Note.Holds(LUNCH, null, List.of()));
    }

    private static Entry asked(long sequence, long micros) {
        return new Entry(
                sequence, micros, new Note.Asked(1, LUNCH, Note.Operation.READ, "", false));
    }

    @Test
    void aRestartedNodeBeginsAnewAndItsEarlierNotesRemain() {
        archive.add(N1, new ReplayNotePage(7, 10, List.of(asked(1, 1), asked(2, 2))), READING);
        archive.add(N1, new ReplayNotePage(7, 10, List.of(asked(2, 2), asked(3, 3))), READING);
        assertThat(archive.mark(N1)).isEqualTo(new ReplayNoteArchive.Mark(7, 3));
        archive.add(N1, new ReplayNotePage(8, 10, List.of(asked(1, 4))), READING);
        assertThat(archive.mark(N1)).isEqualTo(new ReplayNoteArchive.Mark(8, 1));
        assertThat(archive.collected().processes())
                .extracting(notes -> notes.entries().size())
                .containsExactly(3, 1);
    }

    @Test
    void theStateAtTheBeginningOfTheKeptTimeRemainsKnownAfterALaterChange() {
        List<Entry> entries = List.of(holds(1, 10), holds(2, 20), holds(3, 60), holds(4, 70));
        assertThat(ReplayNoteArchive.trimmed(entries, 50))
                .extracting(Entry::sequence)
                .containsExactly(2L, 3L, 4L);
    }

    @Test
    void thePastHasTheNotesOfThreeMinutes() {
        for (long second = 1; second <= 600; second++) {
            long now = second * 1_000_000;
            ReplayNotePage page = new ReplayNotePage(7, now, List.of(asked(second, now)));
            archive.add(N1, page, new CollectedReplayNotes.Reading(now, now, now));
        }
        assertThat(archive.collected().processes().getFirst().entries())
                .hasSize(181)
                .endsWith(asked(600, 600_000_000));
    }

    @Test
    void theOldCopiesOfOnlySoManyKeysRemain() {
        List<Entry> entries = new ArrayList<>();
        entries.add(new Entry(1, 1, new Note.Links(List.of())));
        for (int i = 2; i < 5_000; i++) {
            Key key = Key.utf8("key" + i);
            entries.add(new Entry(i, i, new Note.Holds(key, null, List.of())));
        }
        assertThat(ReplayNoteArchive.trimmed(entries, 10_000))
                .hasSize(1 + ReplayNoteArchive.MAX_OLD_COPIES)
                .startsWith(entries.getFirst())
                .endsWith(entries.getLast());
    }

    @Test
    void oldNotesGoExceptTheLastOneAboutEachState() {
        List<Entry> entries = List.of(holds(1, 10), holds(2, 20), asked(3, 30), asked(4, 90));
        assertThat(ReplayNoteArchive.trimmed(entries, 50))
                .extracting(Entry::sequence)
                .containsExactly(2L, 4L);
    }
}
