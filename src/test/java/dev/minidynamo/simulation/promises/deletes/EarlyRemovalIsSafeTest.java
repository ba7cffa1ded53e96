package dev.minidynamo.simulation.promises.deletes;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.SLOPPY;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.RequestFate;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.antientropy.merkle.AntiEntropyOptions;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.storage.StoreOptions;
import dev.minidynamo.store.storage.StoreStatus;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.function.UnaryOperator;

/** Nodes with the times of production: a grace of ten days, and a minimum age of four minutes. */
@DisplayName("Dead entries that cost much are removed early, and stay deleted (P7, P9)")
@Execution(ExecutionMode.CONCURRENT)
class EarlyRemovalIsSafeTest {

    private static final Key KEY = key(0);
    private static final AntiEntropyOptions PRODUCTION = AntiEntropyOptions.of(false, 1_000, 2_048);
    private static final OperationOptions LONGEST = OperationOptions.of(1, SLOPPY, minutes(1));
    private static final RequestFate QUEUED = RequestFate.queuedFor(seconds(59));

    private Story story;
    private List<Integer> order;
    private long minTombstoneAgeMillis = PRODUCTION.minTombstoneAgeMillis();
    private UnaryOperator<StoreOptions> space = store -> store.withMinFreeDiskBytes(Long.MAX_VALUE);

    private void start(int nodes) {
        story =
                Story.ofNodes(nodes)
                        .withoutAntiEntropy()
                        .productionTimes()
                        .stores(space)
                        .antiEntropy(times ->
                                times.withTombstoneAges(minTombstoneAgeMillis, times.graceMillis()))
                        .start();
        order = story.preferenceList(KEY);
    }

    private boolean allAreEmpty() {
        return story.nodes().stream()
                .allMatch(node -> story.node(node).store().queries().isEmpty());
    }

    private WriteOutcome put(String key, int bytes, long ttlMillis) {
        ValueToWrite value = new ValueToWrite(new byte[bytes], "a/b", ttlMillis);
        return story.tryPut(N1, Key.utf8(key), value, w(2));
    }

    private void delete(Key key) {
        Siblings context =
                story.get(N1, key, r(3)) instanceof ReadOutcome.Several cart
                        ? cart.held().context()
                        : null;
        story.clientOf(N1).delete(key, w(3).withContext(context));
        story.waitFor(millis(10));
    }

    /** Writes keys until one is refused, and returns their number. */
    private int fill(String prefix, int bytes, long ttlMillis) {
        int keys = 0;
        while (put(prefix + keys, bytes, ttlMillis) instanceof WriteOutcome.Written) {
            assertThat(++keys).isLessThan(5_000);
        }
        return keys;
    }

    private void assertThatRefusalAndHealthSay(String text) {
        story.waitFor(seconds(2));
        assertThat(put("one more", 1, 0).replicas())
                .anyMatch(answer -> answer.detail().contains(text));
        assertThat(story.node(N1).status().problems())
                .anyMatch(problem -> problem.text().contains(text));
    }

    // ---- there is room again

    @ParameterizedTest
    @CsvSource({"session/, true", "session/, false", "cart/, true", "cart/, false"})
    @Tag("slow")
    void aFullMemoryHasRoomWithinFiveMinutes(String prefix, boolean expire) {
        space = store -> store.withIndexBytes(5_000);
        start(3);
        int keys = fill(prefix, 1, expire ? 1_000 : 0);
        for (int i = 0; i < keys && !expire; i++) {
            delete(Key.utf8(prefix + i));
        }
        story.waitFor(minutes(3));
        StoreStatus full = story.node(N2).store().status();
        assertThat(expire ? full.expired() : full.tombstones()).isEqualTo(keys);
        assertThatRefusalAndHealthSay("so wait about five minutes");

        story.waitFor(minutes(2) - seconds(5));

        assertThat(story.node(N2).store().status().deadIndexBytes()).isZero();
        assertThat(fill("next/", 1, 0)).isGreaterThan(keys * 3 / 4);
        assertThatRefusalAndHealthSay(
                "full; delete keys, or increase the setting heap (-Xmx if you start the node with"
                        + " --id)");
    }

    @Test
    void noRemovalIsEarlyBeforeEachMemberHasBeenHeard() {
        start(3);
        story.put(N1, KEY, w(3));
        delete(KEY);
        story.waitFor(seconds(15));
        assertThat(story.node(N1).reaper().status().early()).isTrue();

        story.kill(N3);
        story.restart(N1);
        story.waitFor(seconds(15));

        assertThat(story.node(N1).reaper().status().early()).isFalse();
    }

    @Test
    @Tag("slow")
    void aMemberThatIsDownStopsTheRemovalAndIsNamed() {
        space = store -> store.withIndexBytes(5_000);
        start(3);
        int keys = fill("session/", 1, seconds(1));
        story.killFor(N3, minutes(5) + seconds(10));
        story.waitFor(minutes(5));
        assertThatRefusalAndHealthSay("cannot be removed while node n3 is down");

        assertThat(
                        story.node(N1).reaper().status().reaped()
                                + story.node(N2).reaper().status().reaped())
                .isZero();

        story.waitFor(minutes(2));
        assertThat(fill("next/", 1, 0)).isGreaterThan(keys * 3 / 4);
    }

    @Test
    void aTombstoneStaysUntilAnyMemberNeedsTheSpace() {
        space = store -> store.withMinFreeDiskBytes(1 << 20);
        start(3);
        story.delete(N1, KEY, w(3));
        story.waitFor(minutes(5));
        assertThat(story.node(N1).store().status().tombstones()).isOne();

        story.disk(order.getLast()).setCapacityBytes(1 << 20);

        story.waitUntil(this::allAreEmpty, minutes(1));
    }

    /**
     * With the small values, the records of all removals need several times as much space as the
     * disk has in reserve.
     */
    @ParameterizedTest
    @ValueSource(ints = {60, 1_000})
    @Tag("slow")
    void aDiskThatIsFullOfExpiredValuesHasRoomAgain(int valueBytes) {
        space =
                store ->
                        store.withLog(store.log().withSegments(32 << 10, 512).withReserve(32 << 10))
                                .withMinFreeDiskBytes(64 << 10)
                                .withMaintenance(
                                        new StoreOptions.Maintenance(
                                                Long.MAX_VALUE, Long.MAX_VALUE, 128 << 10, 5_000));
        start(3);
        story.nodes().forEach(node -> story.disk(node).setCapacityBytes(300 << 10));
        int keys = fill("session/", valueBytes, seconds(1));
        story.waitFor(seconds(2));
        assertThatRefusalAndHealthSay("of the data, so wait about five minutes");

        story.waitFor(minutes(10));

        assertThat(fill("next/", valueBytes, 0)).isGreaterThan(keys / 2);
    }

    @Test
    @Tag("slow")
    void aNodeWhoseClockIsBehindDoesNotTakeItsFolderForABackup() {
        start(3);
        story.moveClock(N3, -minutes(60));
        story.waitFor(seconds(10));
        story.delete(N1, KEY, w(3));
        story.waitUntil(this::allAreEmpty, minutes(5));
        story.waitFor(seconds(1));

        story.killFor(N3, millis(100));
        story.waitFor(seconds(2));

        assertThat(story.node(N3).store().status().start().notes())
                .noneMatch(note -> note.contains("is a copy"));
    }

    // ---- deleted values stay deleted

    private static boolean writesValue(Request request, Request.Cause cause) {
        return request instanceof Request.Write write
                && write.cause() == cause
                && write.cell().hasValue();
    }

    /**
     * Deletes a key while a put of it is still under way. If {@code lateHint} is false, the put's
     * message to the last owner is late. Otherwise, that message and the hint to the first fallback
     * are lost, and the hint to the second fallback is late.
     */
    private void deleteDuringAWrite(boolean lateHint) {
        start(5);
        int late = order.get(lateHint ? 4 : 2);
        story.decideFates((to, request) -> {
            if (!writesValue(request, Request.Cause.CLIENT) || to.equals(order.get(1))) {
                return RequestFate.SENT;
            }
            return to == late ? QUEUED : RequestFate.LOST;
        });
        ValueToWrite value = new ValueToWrite(new byte[1], "a/b", 0);
        story.clientOf(order.getFirst()).put(KEY, value, LONGEST);
        story.waitFor(millis(100));
        story.delete(order.getFirst(), KEY, w(3));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void aLateWriteOrHintMeetsTheTombstone(boolean lateHint) {
        deleteDuringAWrite(lateHint);
        story.waitFor(minutes(5));
        assertThat(allAreEmpty()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"false, 20000", "true, 80000"})
    @Tag("slow")
    void withAMinimumAgeThatIsTooShortTheValueComesBack(boolean lateHint, long plantedMillis) {
        minTombstoneAgeMillis = plantedMillis;
        deleteDuringAWrite(lateHint);
        story.mayBreak("I5", "the tombstone is removed while the write is still under way");
        story.waitFor(minutes(3));
        assertThat(story.get(N1, KEY, r(3, STRICT))).isFound();
    }

    @Test
    @Tag("slow")
    void aLateReadRepairMeetsTheTombstoneWhateverItsAge() {
        minTombstoneAgeMillis = 10_000;
        start(3);
        story.pauseHints(N1);
        story.decideFates((to, request) ->
                to == N3 && request instanceof Request.Write ? RequestFate.LOST : RequestFate.SENT);
        story.put(N1, KEY, w(2));
        story.waitFor(seconds(2));
        story.decideFates((_, request) ->
                writesValue(request, Request.Cause.READ_REPAIR) ? QUEUED : RequestFate.SENT);
        story.clientOf(N2).get(KEY, LONGEST);
        story.waitFor(millis(100));
        assertThat(story.node(N2).coordinator().status().repairs()).isOne();

        story.delete(N1, KEY, w(3));
        story.resumeHints(N1);
        story.waitFor(minutes(2));

        assertThat(allAreEmpty()).isTrue();
    }

    @Test
    @Tag("slow")
    void anOldTombstoneThatHasJustReachedItsLastOwnerWaitsForARead() {
        start(3);
        story.put(N1, KEY, w(3));
        story.pauseHints(N1);
        story.decideFates((to, request) ->
                to == N3 && request instanceof Request.Write ? RequestFate.LOST : RequestFate.SENT);
        story.delete(N1, KEY, w(2));
        story.waitFor(minutes(5));
        assertThat(story.node(N3).store().queries().liveKeys()).isOne();

        story.decideFates(
                (_, request) -> request instanceof Request.Read ? QUEUED : RequestFate.SENT);
        story.clientOf(N3).get(KEY, LONGEST);
        story.waitFor(millis(100));
        story.resumeHints(N1);
        story.waitFor(minutes(2));

        assertThat(allAreEmpty()).isTrue();
    }
}
