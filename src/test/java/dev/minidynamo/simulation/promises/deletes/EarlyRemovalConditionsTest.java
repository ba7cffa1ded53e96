package dev.minidynamo.simulation.promises.deletes;

import static dev.minidynamo.simulation.story.StoryTerms.GRACE;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.cart;
import static dev.minidynamo.simulation.story.StoryTerms.days;
import static dev.minidynamo.simulation.story.StoryTerms.expiring;
import static dev.minidynamo.simulation.story.StoryTerms.hours;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.RequestFate;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.hints.HintOptions;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.store.tombstones.SpaceAdvice;
import dev.minidynamo.teaching.simulator.FolderCopy;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/**
 * One story for each condition of an early removal. Only the first owner of the key needs space.
 */
@DisplayName("P7, P9: an early removal waits for older values, and for nothing else")
@Execution(ExecutionMode.CONCURRENT)
class EarlyRemovalConditionsTest {

    private static final Key KEY = key(0);
    private static final long MIN_TOMBSTONE_AGE = GRACE;

    /** By this time, every node that holds the tombstone has had its turn to remove it. */
    private static final long ALL_TURNS = MIN_TOMBSTONE_AGE + seconds(16);

    private Story story;
    private int first;
    private int second;
    private int third;

    private void start(int nodes) {
        story =
                Story.ofNodes(nodes)
                        .withoutAntiEntropy()
                        .antiEntropy(given -> given.withTombstoneAges(MIN_TOMBSTONE_AGE, days(10)))
                        .hints(_ ->
                                new HintOptions(1 << 20, 1_000, hours(3), SyncMode.ALWAYS, 1 << 10))
                        .stores((node, store) ->
                                store.withLog(
                                                store.log()
                                                        .withSegments(8 << 10, 0)
                                                        .withReserve(24 << 10))
                                        .withMinFreeDiskBytes(node == first ? Long.MAX_VALUE : 0))
                        .notStarted();
        first = story.preferenceList(KEY).get(0);
        second = story.preferenceList(KEY).get(1);
        third = story.preferenceList(KEY).get(2);
        story.startAll();
        story.waitFor(seconds(6));
    }

    private boolean isGone(Key key) {
        return story.nodes().stream()
                .allMatch(node ->
                        !story.holds(node, key) && story.node(node).hints().heldFor(key).isEmpty());
    }

    private void loseWritesTo(int node) {
        story.decideFates((to, request) ->
                to == node && request instanceof Request.Write
                        ? RequestFate.LOST
                        : RequestFate.SENT);
    }

    private void putSession(Key key) {
        story.put(second, key, expiring(bytes(600), seconds(1)), w(2));
    }

    private Cell.Live valueOfNow() {
        return new Cell.Live(
                new Version(Version.timestampOf(story.wallMillis() - 1), id(third), 1),
                new byte[1],
                "a/b",
                Cell.NEVER);
    }

    private void assertThatTheDeadEntryStays(Key key) {
        story.waitFor(ALL_TURNS);
        assertThat(story.holds(second, key)).isTrue();
    }

    // ---- what does not hold it up

    @ParameterizedTest
    @ValueSource(strings = {"key-0", "cart/ann"})
    void aFullOwnerNeedsNeitherTheEntryNorItsHint(String name) {
        start(4);
        story.fillDisk(first);
        putSession(key(name));

        story.waitFor(MIN_TOMBSTONE_AGE);
        assertThat(isGone(key(name))).isFalse();
        story.waitUntil(() -> isGone(key(name)), ALL_TURNS);
    }

    @Test
    void aDiskWhoseReserveAnotherProgramHasTakenStillConsentsAndDoesNotAdviseToWait() {
        start(3);
        putSession(KEY);
        story.waitFor(seconds(1));
        story.disk(first).setCapacityBytes(0);
        story.delete(second, key(1), w(2));
        story.waitFor(seconds(3));
        assertThat(SpaceAdvice.of(story.node(first).store(), story.node(first).reaper()).forDisk())
                .isEqualTo(
                        "; delete keys, or free at least 1 MiB on the disk or in your disk quota");

        story.waitUntil(() -> isGone(KEY), ALL_TURNS);
    }

    @Test
    void anExpiredValueReplacesAnOlderOneOnAFullDisk() {
        start(3);
        story.put(second, KEY, w(3));
        story.fillDisk(first);
        putSession(KEY);

        story.waitUntil(() -> isGone(KEY), ALL_TURNS);
    }

    @Test
    void aRestoredNodeNeedsNoRoomForItsExpiredValues() {
        start(3);
        putSession(KEY);
        story.waitFor(seconds(1));
        FolderCopy backup = story.backUp(third);
        story.waitUntil(() -> isGone(KEY), ALL_TURNS);

        story.restore(third, backup);
        story.disk(third).setCapacityBytes(story.disk(third).usedBytes() + 4_000);

        story.waitUntil(story::isSettled, seconds(10));
        assertThat(isGone(KEY)).isTrue();
    }

    private void delete(int coordinator, Key key) {
        Siblings context =
                story.get(coordinator, key, r(2)) instanceof ReadOutcome.Several cart
                        ? cart.held().context()
                        : null;
        story.delete(
                coordinator,
                key,
                OperationOptions.of(2, QuorumMode.SLOPPY, seconds(1)).withContext(context));
    }

    private void deleteWhileAHintHasTheValue(Key key) {
        start(3);
        loseWritesTo(first);
        story.pauseHints(second);
        story.put(second, key, w(2));
        story.waitFor(seconds(2));
        delete(third, key);
    }

    @ParameterizedTest
    @ValueSource(strings = {"key-0", "cart/ann"})
    void anOlderHintThatIsNeverDeliveredGoesWithTheTombstone(String name) {
        deleteWhileAHintHasTheValue(key(name));

        story.waitUntil(() -> isGone(key(name)), ALL_TURNS);
    }

    // ---- what holds it up

    @ParameterizedTest
    @ValueSource(strings = {"key-0", "cart/ann"})
    void anOlderHintKeepsTheTombstoneUntilItIsReplaced(String name) {
        Key key = key(name);
        start(4);
        List<Integer> order = story.preferenceList(key);
        int fallback = order.getLast();
        story.pauseHints(fallback);
        loseWritesTo(order.get(2));
        story.put(order.getFirst(), key, w(3));
        story.waitFor(seconds(2));
        story.decideFates((_, _) -> RequestFate.SENT);
        delete(order.getFirst(), key);
        story.decideFates((_, request) ->
                request instanceof Request.Read ? RequestFate.LOST : RequestFate.SENT);

        story.waitFor(ALL_TURNS);
        assertThat(story.holds(order.getFirst(), key)).isTrue();

        story.decideFates((_, _) -> RequestFate.SENT);
        story.waitUntil(() -> isGone(key), ALL_TURNS);
    }

    @Test
    void anOlderCopyKeepsTheTombstoneAndIsNamed() {
        start(3);
        story.put(second, KEY, w(3));
        loseWritesTo(third);
        story.delete(second, KEY, w(2));

        assertThatTheDeadEntryStays(KEY);
        assertThat(
                        SpaceAdvice.of(story.node(second).store(), story.node(second).reaper())
                                .forMemory())
                .contains("cannot be removed while node " + id(third) + " has not confirmed");
    }

    @Test
    void aLiveValueOfACartKeepsItsTombstone() {
        Key cart = cart("ann");
        start(3);
        story.put(second, cart, w(3));
        loseWritesTo(third);
        delete(second, cart);

        assertThatTheDeadEntryStays(cart);
    }

    /** All copies have the same version, but one has another value, which expires later. */
    @Test
    void aCartWaitsForTheMinimumAgeOfEachCopy() {
        Key cart = cart("ann");
        start(3);
        List<Integer> owners = story.preferenceList(cart);
        int last = owners.getLast();
        long lifetime = MIN_TOMBSTONE_AGE - seconds(2);
        story.decideFates((_, request) ->
                request instanceof Request.Write write && write.cell().valueBytes() > 1
                        ? RequestFate.LOST
                        : RequestFate.SENT);
        story.put(last, cart, expiring(text("milk"), lifetime), w(1));
        story.put(owners.getFirst(), cart, expiring(text("t"), seconds(1)), w(3));

        story.waitFor(lifetime + MIN_TOMBSTONE_AGE - seconds(2));
        assertThat(owners).allMatch(owner -> story.holds(owner, cart));
        story.waitUntil(() -> isGone(cart), ALL_TURNS);
    }

    @Test
    void aLateCopyOnAnOwnerThatHasJustConsentedKeepsTheTombstone() {
        start(3);
        Cell.Live late = valueOfNow();
        loseWritesTo(third);
        story.delete(second, KEY, w(2));
        story.waitUntil(() -> story.node(third).horizon().own().consented() > 0, ALL_TURNS);

        story.plant(third, KEY, late);

        assertThatTheDeadEntryStays(KEY);
    }

    @Test
    void anOwnerWithAnUnreadableRecordNeedsTheTombstone() {
        start(3);
        story.put(second, KEY, w(3));
        story.decideFates((to, request) ->
                request instanceof Request.Fetch
                                || (to == third && request instanceof Request.Write)
                        ? RequestFate.LOST
                        : RequestFate.SENT);
        story.delete(second, KEY, w(2));
        story.damageDisk(third, disk -> disk.file("kv/0000000001.seg").makeSectorUnreadable(0));
        story.runAt(third, node -> node.store().read(KEY));
        story.waitUntil(() -> !story.holds(third, KEY), seconds(2));

        assertThatTheDeadEntryStays(KEY);
    }

    @Test
    void aHintThatIsUnderWayKeepsTheTombstoneAfterItWasReplaced() {
        start(3);
        story.pauseHints(second);
        loseWritesTo(first);
        story.put(second, KEY, w(2));
        story.waitFor(seconds(2));
        story.decideFates((_, request) ->
                request instanceof Request.Write write && write.cell().hasValue()
                        ? RequestFate.queuedFor(2 * ALL_TURNS)
                        : RequestFate.SENT);
        story.delete(third, KEY, w(3));
        story.resumeHints(second);

        assertThatTheDeadEntryStays(KEY);
    }

    @Test
    void aNodeThatHasNotCaughtUpAnswersWithNoHintBeyondTheMinimumAge() {
        start(3);
        loseWritesTo(third);
        story.put(second, KEY, w(2));
        story.waitFor(MIN_TOMBSTONE_AGE + seconds(1));
        assertThat(story.node(second).hints().find(KEY)).isNotNull();

        story.cut(List.of(second), List.of(first, third));
        story.restart(second);
        story.waitFor(seconds(1));

        assertThat(story.node(second).hints().find(KEY)).isNull();
    }

    // ---- clocks and backups

    @Test
    void aClockThatIsAheadMakesNoTombstoneOld() {
        start(3);
        story.delete(second, KEY, w(3));
        story.moveClock(first, hours(1));

        story.waitFor(MIN_TOMBSTONE_AGE - seconds(1));

        assertThat(story.holds(second, KEY)).isTrue();
    }

    @Test
    void theTombstoneOfAClockThatIsBehindOutlastsALateWrite() {
        start(3);
        story.moveClock(second, -minutes(5));
        story.waitFor(MIN_TOMBSTONE_AGE + seconds(5));
        story.decideFates((to, request) ->
                to == third && request instanceof Request.Write write && write.cell().hasValue()
                        ? RequestFate.queuedFor(seconds(4))
                        : RequestFate.SENT);
        story.put(second, KEY, OperationOptions.of(2, QuorumMode.SLOPPY, seconds(5)));
        story.delete(second, KEY, w(3));

        story.waitFor(seconds(5));

        assertThat(story.get(first, KEY, r(3, QuorumMode.STRICT))).isMissing();
    }

    private void writeWhileAllClocksAreAhead() {
        story.moveAllClocks(hours(1));
        story.waitFor(seconds(5));
        story.put(second, key("lasting"), w(3));
        story.nodes().forEach(story::correctClock);
        story.waitFor(seconds(5));
    }

    @Test
    void aNodeThatIsKilledJustAfterARemovalOfFutureVersionsKeepsItsValues() {
        start(3);
        writeWhileAllClocksAreAhead();
        putSession(KEY);
        story.waitFor(seconds(1));
        story.waitUntil(() -> !story.holds(third, KEY), ALL_TURNS);

        story.restart(third);
        story.waitFor(seconds(5));

        assertThat(story.node(third).store().status().start().notes())
                .noneMatch(note -> note.contains("is a copy"));
        assertThat(story.node(third).store().status().setAside().values()).isZero();
    }

    @Test
    void nobodyIsAdvisedToWaitForTombstonesFromTheFuture() {
        start(3);
        writeWhileAllClocksAreAhead();
        story.delete(second, KEY, w(3));

        assertThat(
                        SpaceAdvice.of(story.node(first).store(), story.node(first).reaper())
                                .forMemory())
                .endsWith("because the clocks were ahead");
    }

    @Test
    void anOlderBackupAfterARestoreOfAllNodesBringsNoValueBack() {
        start(3);
        story.put(second, key("lasting"), w(3));
        story.put(second, KEY, w(3));
        FolderCopy monday = story.backUp(third);
        story.delete(second, KEY, w(3));
        story.waitUntil(() -> isGone(KEY), ALL_TURNS);
        story.waitFor(seconds(2));
        List<FolderCopy> tuesday = story.nodes().stream().map(story::backUp).toList();
        story.nodes().forEach(node -> story.restore(node, tuesday.get(node)));
        story.waitFor(seconds(20));

        story.restore(third, monday);

        assertThat(story.happens(() -> story.hasCaughtUp(third), seconds(20))).isFalse();
        assertThat(story.get(first, KEY, r(2, QuorumMode.STRICT))).isMissing();
    }
}
