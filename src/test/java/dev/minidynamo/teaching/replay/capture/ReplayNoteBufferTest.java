package dev.minidynamo.teaching.replay.capture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.ports.Clock;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.IntStream;

@Execution(ExecutionMode.CONCURRENT)
class ReplayNoteBufferTest {

    private long nanos;
    private final ReplayNoteBuffer buffer =
            new ReplayNoteBuffer(
                    new Clock() {
                        @Override
                        public long wallMillis() {
                            return 1_000_000;
                        }

                        @Override
                        public long monotonicNanos() {
                            return nanos;
                        }
                    },
                    7);

    private void note(Key key) {
        if (buffer.isNoted(key)) {
            buffer.add(new Note.Asked(buffer.newCall(), key, Note.Operation.READ, "", false));
        }
    }

    private static List<Key> keys(int count) {
        return IntStream.range(0, count).mapToObj(i -> Key.utf8("key-" + i)).toList();
    }

    @Test
    void theReaderGetsOnlyWhatItDoesNotKnow() {
        keys(5).forEach(this::note);
        assertThat(buffer.page(7, 3).entries()).extracting("sequence").containsExactly(4L, 5L);
        assertThat(buffer.page(6, 3).entries()).hasSize(5);
    }

    @Test
    void aBusyNodeNotesFewerKeysAndSaysSoAndLaterNotesAllAgain() {
        List<Key> keys = keys(20_000);
        keys.forEach(this::note);
        long noted = keys.stream().filter(buffer::isNoted).count();
        assertThat(noted).isBetween(10L, 500L);
        assertThat(buffer.page(7, 0).entries().size()).isLessThan(ReplayNoteBuffer.MAX_NOTES);
        nanos = 1_100_000_000L;
        buffer.sampleMoreKeys();
        nanos = 2_200_000_000L;
        buffer.sampleMoreKeys();
        assertThat(keys).allMatch(buffer::isNoted);
        assertThat(buffer.page(7, 0).entries().getLast().note()).isEqualTo(new Note.Thinned(0));
    }

    @ParameterizedTest
    @ValueSource(ints = {520, 600, 800, 1_100, 5_000})
    void underAnEvenLoadANodeKeepsToTheKeysThatItHasChosen(int notesASecond) {
        List<Key> keys = keys(20 * notesASecond);
        for (Key key : keys) {
            nanos += 1_000_000_000L / notesASecond;
            note(key);
            buffer.sampleMoreKeys();
        }
        List<Integer> choices =
                buffer.page(7, 0).entries().stream()
                        .map(ReplayNotePage.Entry::note)
                        .filter(Note.Thinned.class::isInstance)
                        .map(note -> ((Note.Thinned) note).zeroBits())
                        .toList();
        assertThat(choices).isSorted().doesNotHaveDuplicates();
        assertThat(keys.stream().filter(buffer::isNoted).count() / 20)
                .isBetween(ReplayNoteBuffer.SAMPLE / 4L, (long) ReplayNoteBuffer.SAMPLE);
    }

    @Test
    void aFewRequestsForOneKeyOfTheSampleDoNotKeepTheOtherKeysOut() {
        List<Key> keys = keys(20_000);
        keys.forEach(this::note);
        Key sampled = keys.stream().filter(buffer::isNoted).findFirst().orElseThrow();
        for (int i = 0; i < 50; i++) {
            nanos += 200_000_000L;
            note(sampled);
            buffer.sampleMoreKeys();
        }
        assertThat(keys).allMatch(buffer::isNoted);
    }

    @Test
    void aBusyNodeNotesHiddenKeysTogetherWithTheirKey() {
        List<Key> keys = keys(2_000);
        keys.forEach(this::note);

        assertThat(keys)
                .anyMatch(key -> !buffer.isNoted(key))
                .allMatch(key -> buffer.isNoted(key) == buffer.isNoted(HiddenKey.BALLOT.of(key)));
    }

    @Test
    void theBufferIsBounded() {
        for (int second = 1; second <= 30; second++) {
            keys(ReplayNoteBuffer.BUSY).forEach(this::note);
            nanos += 1_100_000_000L;
            buffer.sampleMoreKeys();
        }
        assertThat(buffer.page(7, 0).entries()).hasSize(ReplayNoteBuffer.MAX_NOTES);
    }
}
