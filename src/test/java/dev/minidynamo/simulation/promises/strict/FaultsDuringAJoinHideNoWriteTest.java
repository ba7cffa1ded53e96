package dev.minidynamo.simulation.promises.strict;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.joining;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StoryTerms;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.state.RingFile;
import dev.minidynamo.teaching.simulator.SimDisk;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/** P5, P7, P9, P13. Disks and links fail while n4 takes the place of n3. */
@Execution(ExecutionMode.CONCURRENT)
class FaultsDuringAJoinHideNoWriteTest {

    private final Story story = Story.ofNodes(3).spares(1).start();
    private final Key key = keyThatMoves(story);

    /** Returns a key for which n4 replaces n3 as an owner when it joins. */
    private static Key keyThatMoves(Story story) {
        Ring next = story.ringOf(N1, N2, N3, N4);
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(StoryTerms::key)
                .filter(key -> !next.preferenceList(key).isOwner(id(N3)))
                .findFirst()
                .orElseThrow();
    }

    private boolean hasNewRing(int node) {
        return story.node(node).ring().members().epoch() == 1;
    }

    /** A replica must not acknowledge a write that it accepted on the previous ring. */
    @Test
    @DisplayName("The second of two strict reads finds a write that ended between them")
    void aStrictReadFindsAWriteThatBeganOnTheRingBefore() {

        story.put(N1, key, w(2, STRICT));
        story.startNewcomer(N4);
        story.waitFor(seconds(2));
        story.delayMessages(N1, N2, millis(300));
        story.disk(N3).setSyncMillis(millis(60));
        story.beginRingChange(N1, joining(N4));
        story.waitUntil(() -> hasNewRing(N1), seconds(5));
        story.waitFor(millis(1));
        PendingAnswer<WriteOutcome> put = story.clientOf(N2).put(key, bytes(2), w(2, STRICT));
        story.waitUntil(() -> hasNewRing(N3), seconds(2));
        story.get(N1, key, r(2, STRICT));
        story.waitUntil(put::hasArrived, seconds(3));
        ReadOutcome read = story.get(N1, key, r(2, STRICT));
        assertThat(((ReadOutcome.Value) read).cell().version())
                .isEqualTo(((WriteOutcome.Written) put.answer()).version());
    }

    private String strictRead(int at, Key key) {
        ReadOutcome read = story.get(at, key, r(2, STRICT));
        return read instanceof ReadOutcome.Value value
                ? new String(value.cell().value(), StandardCharsets.UTF_8)
                : read.getClass().getSimpleName();
    }

    private void join() {
        story.changeRing(N1, joining(N4));
    }

    /** n2 and n3 acknowledge "new"; the message to n1 is lost. Then n4 takes the place of n3. */
    private void writeThatN1MissesThenJoin() {
        story.cut(N1, N3);
        PendingAnswer<WriteOutcome> put = story.clientOf(N3).put(key, text("new"), w(2, STRICT));
        story.waitUntil(put::hasArrived, seconds(1));
        assertThat(put.answer()).isWritten();
        story.reconnect(N1, N3);
        join();
    }

    @Test
    @Tag("slow")
    void anOwnerThatLostItsDiskIsNoCompleteCopy() {
        story.put(N1, key, "old", w(2));
        story.startNewcomer(N4);
        story.waitFor(seconds(2));
        writeThatN1MissesThenJoin();
        story.cut(N3, N4); // so n3 does not hand over, and n4 cannot copy from it
        // n3 is killed before it has stored a hint for n1.
        story.killFor(N3, millis(100));
        story.killFor(N2, millis(100));
        story.loseDisk(N2);
        story.waitFor(seconds(10));
        String during = strictRead(N1, key);
        story.reconnect(N3, N4);
        story.waitFor(seconds(15));
        assertThat(strictRead(N1, key)).as("after n3 is back").isEqualTo("new");
        assertThat(during).as("while n3 and n4 are cut").isIn("new", "Unavailable");
    }

    /**
     * n2 and n3 acknowledge a write. The one with the index {@code restored} is then restored from
     * an older snapshot, and the other one is partly cut off.
     */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    @Tag("slow")
    void anOwnerThatWasRestoredIsNoCompleteCopy(int restored) {
        story.put(N1, key, "old", w(2));
        story.startNewcomer(N4);
        story.waitFor(seconds(2));
        story.snapshotNowAndRestoreAfter(restored, millis(200));
        story.slowLink(N1, N4, millis(10)); // the copy takes some time
        story.waitFor(millis(100));
        writeThatN1MissesThenJoin();
        int other = 3 - restored;
        story.cut(other, N4);
        if (restored == 1) {
            // n3 is killed before it has stored a hint for n1.
            story.killFor(N3, millis(100));
        } else {
            story.cut(N1, N2);
        }
        story.waitFor(seconds(20));
        String during = strictRead(N1, key);
        story.healNetwork();
        story.waitFor(seconds(15));
        assertThat(strictRead(N1, key)).as("after the heal").isEqualTo("new");
        assertThat(during).isIn("new", "Unavailable");
    }

    @Test
    @Tag("slow")
    void anOldBackupBringsNoDeletedValueBack() {
        story.put(N1, key, "deleted", w(2));
        story.waitFor(seconds(1));
        story.snapshotNowAndRestoreAfter(N2, seconds(50));
        story.waitFor(seconds(1));
        story.delete(N1, key, w(3));
        story.waitFor(seconds(40));
        assertThat(List.of(N1, N2, N3)).allMatch(i -> story.versionAt(i, key) == null);
        story.startNewcomer(N4);
        story.waitFor(seconds(2));
        story.slowLink(N3, N4, millis(50)); // the copy takes some time
        join();
        story.waitFor(seconds(10)); // the backup is restored
        story.waitUntil(() -> story.isSettled(N1, N2, N3, N4), minutes(1));
        assertThat(strictRead(N1, key)).isEqualTo("NotFound");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    @Tag("slow")
    void oneSlowLinkDelaysNoRead(int coordinator) {
        story.put(N1, key, "v", w(2));
        story.startNewcomer(N4);
        story.waitFor(seconds(2));
        story.slowLink(N3, N4, millis(250));
        join();
        story.waitFor(seconds(3));
        long before = story.now();
        assertThat(strictRead(coordinator, key)).isEqualTo("v");
        assertThat(story.now() - before).as("millis of a read").isLessThan(50);
    }

    /** n4 loses its disk long after its join, and first meets n3, which has missed the join. */
    @Test
    @Tag("slow")
    void anEmptyNodeDoesNotTrustARingFromBeforeItsJoin() {
        story.put(N1, key, "old", w(2));
        story.startNewcomer(N4);
        story.waitFor(seconds(2));
        story.beginRingChange(N1, joining(N4));
        story.waitUntil(
                () -> RingFile.decode(story.disk(N1).file("ring").bytes()).epoch() == 1,
                seconds(5));
        List.of(N1, N2, N4).forEach(i -> story.cut(N3, i));
        story.waitFor(seconds(8));
        story.cut(N1, N2);
        story.cut(N1, N4);
        PendingAnswer<WriteOutcome> put = story.clientOf(N2).put(key, text("new"), w(2, STRICT));
        story.waitUntil(put::hasArrived, seconds(1));
        assertThat(put.answer()).isWritten();
        story.killFor(N2, seconds(100));
        story.killFor(N4, millis(100));
        story.loseDisk(N4);
        story.reconnect(N3, N4);
        story.waitFor(seconds(3));
        story.healNetwork();
        story.waitFor(seconds(8));
        assertThat(strictRead(N1, key)).isIn("new", "Unavailable");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    @Tag("slow")
    void aFullDiskGivesUpItsReserveForTheNewRing(int full) {
        story.put(N1, key, "v", w(2));
        SimDisk disk = story.disk(full);
        // The usual reserve of a simulated node is too small to hold a ring.
        disk.put("kv/reserve", new byte[256 << 10]);
        disk.setCapacityBytes(disk.usedBytes());
        story.startNewcomer(N4);
        story.waitFor(seconds(2));
        story.changeRing(N2, joining(N4));
        story.waitUntil(() -> story.isSettled(N1, N2, N3, N4), seconds(30));
        assertThat(strictRead(full, key)).isEqualTo("v");
    }
}
