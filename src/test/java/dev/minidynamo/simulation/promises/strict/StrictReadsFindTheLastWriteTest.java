package dev.minidynamo.simulation.promises.strict;

import static dev.minidynamo.simulation.story.StoryTerms.GRACE;
import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.nodesFile;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;

/** P5. Strict reads do not go back in time, whatever happens to the owners of their key. */
@Execution(ExecutionMode.CONCURRENT)
class StrictReadsFindTheLastWriteTest {

    @Test
    @DisplayName("P5: strict reads with different r never go backwards")
    void strictReadsOfDifferentRNeverGoBackwards() {
        Story story = Story.ofNodes(3).r(1).w(3).withoutAntiEntropy().start();
        Key key = key(0);
        story.nodes().forEach(story::pauseHints);
        story.cut(N1, N2);
        story.cut(N1, N3);
        assertThat(story.tryPut(N1, key, w(3, STRICT))).isIndeterminate();
        story.reconnect(N1, N2);
        story.cut(N2, N3);
        story.waitFor(seconds(3));
        ReadOutcome first = story.get(N2, key, r(2, STRICT));
        ReadOutcome second = story.get(N3, key, r(1, STRICT));
        assertThat(first instanceof ReadOutcome.Value && second instanceof ReadOutcome.NotFound)
                .isFalse();
    }

    /**
     * Returns a story in which the first and the last of three owners have stored a write. The
     * first owner is then removed from the ring, and the last owner is down for {@code millisAway}.
     */
    private static Story writeOfWhichOneHolderIsLeft(long millisAway) {
        Story story = Story.ofNodes(4).start();
        List<Integer> order = story.preferenceList(key(0));
        List.of(0, 2, 3).forEach(i -> story.cut(order.get(1), order.get(i)));
        story.waitFor(seconds(3));
        story.put(order.getFirst(), key(0), w(2, STRICT));
        story.waitFor(millis(100));
        story.kill(order.getFirst());
        story.killFor(order.get(2), millisAway);
        List.of(2, 3).forEach(i -> story.reconnect(order.get(1), order.get(i)));
        story.restartWith(order.subList(1, 4), nodesFile(order.subList(1, 4)));
        return story;
    }

    @Test
    @DisplayName("P5: a read after a change of the ring finds what a former owner acknowledged")
    void aNewOwnerDoesNotAnswerForWhatItHasYetToFetch() {
        Story story = writeOfWhichOneHolderIsLeft(seconds(8));
        List<Integer> left = story.preferenceList(key(0)).subList(1, 4);
        boolean found = false;
        for (int i = 0; i < 100; i++) {
            story.waitFor(millis(150));
            int at = left.get(i % 3);
            if (story.isUp(at)) {
                ReadOutcome outcome = story.get(at, key(0), r(2, STRICT));
                assertThat(outcome).isNotInstanceOf(ReadOutcome.NotFound.class);
                found = outcome instanceof ReadOutcome.Value;
            }
        }
        assertThat(found).isTrue();
    }

    @ParameterizedTest(name = "N={0}, R={1}, W={2}, written before: {3}")
    @CsvSource({"3, 2, 2, true", "3, 1, 3, true", "3, 2, 2, false", "3, 1, 3, false"})
    @DisplayName("P5: while some nodes have another nodes.json, all answer what was written last")
    void aNodeWithTheOldFileReturnsTheLatestWrite(int n, int r, int w, boolean written) {
        Story story = Story.ofNodes(4).n(n).r(r).w(w).start();
        List<Integer> order = story.preferenceList(key(0));
        int joins = order.getFirst();
        int stays = order.get(n); // owns the key only as long as the first node is not there
        List<Integer> before = order.subList(1, 4);
        story.killFor(joins, seconds(3));
        story.loseDisk(joins);
        story.restartWith(before, nodesFile(before).n(n).r(r).w(w));
        story.waitFor(seconds(2.9));
        if (written) {
            story.put(stays, key(0), w(w, STRICT));
        }
        List<Integer> restarted = new ArrayList<>(order);
        restarted.remove((Integer) stays);
        story.restartWith(restarted, nodesFile(order).n(n).r(r).w(w));
        WriteOutcome last = null;
        for (int i = 0; i < 50 && !(last instanceof WriteOutcome.Written); i++) {
            story.waitFor(millis(200));
            if (story.isUp(order.get(1))) {
                last = story.tryPut(order.get(1), key(0), w(w, STRICT));
            }
        }
        assertThat(last).isWritten();
        Version version = ((WriteOutcome.Written) last).version();
        assertThat(story.get(stays, key(0), r(r, STRICT)))
                .isInstanceOfSatisfying(
                        ReadOutcome.Value.class,
                        value -> assertThat(value.cell().version()).isEqualTo(version));
    }

    @Test
    @DisplayName("P1: a new owner is no witness against what the last holder of a write has")
    void aNewOwnerIsNoWitnessAgainstTheLastHolder() {
        Story story = writeOfWhichOneHolderIsLeft(GRACE + seconds(3));
        story.waitFor(GRACE + seconds(15));
        for (int i : story.preferenceList(key(0)).subList(1, 4)) {
            assertThat(story.node(i).antiEntropy().status().partitionsToSynchronise()).isZero();
            assertThat(story.get(i, key(0), r(2, STRICT))).isFound();
        }
    }

    /**
     * n1 starts from a snapshot, and reaches only n3. Since n3 was cut off, it does not know that
     * n1 had newer data. n1 must wait for n2, which does not answer.
     */
    @Test
    void anOldBackupDoesNotCount() {
        Story story = Story.ofNodes(3).start();
        Key key = key(0);
        story.waitFor(seconds(1));
        story.snapshotNowAndRestoreAfter(N1, seconds(5));
        story.waitFor(millis(100));
        story.cut(N3, N1);
        story.cut(N3, N2);
        story.put(N1, key, w(2, STRICT));
        story.waitFor(seconds(4.5));
        story.cut(N1, N2);
        story.waitFor(millis(500)); // n1 is down now
        story.reconnect(N1, N3);
        story.waitFor(seconds(6));

        assertThat(story.get(N1, key, r(2, STRICT))).isNotInstanceOf(ReadOutcome.NotFound.class);
    }
}
