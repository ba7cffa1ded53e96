package dev.minidynamo.simulation.promises.deletes;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.cart;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.storage.state.ClusterIdFile;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.IntStream;

@DisplayName("P1, P7: folders that are from before a removal of tombstones")
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class RestoresDropOnlyDeletedValuesTest {

    private static final List<Key> KEPT = keys(100, 160);

    private Story story;
    private int deletes;

    /**
     * Starts a cluster and writes the values that must be kept. Then keeps deleting other keys, so
     * that each pass of the reaper removes some tombstones.
     */
    private void start(int nodes) {
        story = Story.ofNodes(nodes).withJoin().start();
        KEPT.forEach(key -> put(N1, key));
        deleteFor(20);
    }

    private void deleteFor(int seconds) {
        for (int i = 0; i < seconds; i++) {
            story.delete(N1, key(1_000 + deletes++), w(2));
            story.waitFor(seconds(1));
        }
    }

    private void put(int at, Key key) {
        story.put(at, key, w(2));
    }

    private void snapshotNowAndRestoreAt(int node, long restoredAtMillis) {
        story.snapshotNowAndRestoreAfter(node, restoredAtMillis - story.now());
    }

    private void runTo(long millis) {
        story.waitFor(millis - story.now());
    }

    private void settles() {
        story.waitFor(seconds(3));
        story.waitUntil(story::isSettled, minutes(1));
        story.waitFor(seconds(5));
    }

    private boolean exists(Key key) {
        ReadOutcome read = story.get(N1, key, r(3, STRICT));
        assertThat(read).isNotInstanceOf(ReadOutcome.Unavailable.class);
        return read instanceof ReadOutcome.Value;
    }

    private void keepsAll() {
        settles();
        assertThat(KEPT.stream().filter(this::exists).count()).isEqualTo(KEPT.size());
    }

    @ParameterizedTest(name = "{0} of 6 nodes, copied {1} s apart, with the horizon: {2}")
    @CsvSource({"6,0,true", "6,4,true", "6,4,false", "3,0,true", "4,4,true", "5,4,false"})
    void restoringManyNodesKeepsTheirData(int restored, int apart, boolean withHorizon) {
        start(6);
        long at = story.now() + seconds(40);
        for (int i = 0; i < restored; i++) {
            snapshotNowAndRestoreAt(i, at);
            deleteFor(apart);
        }
        runTo(at + millis(50));
        for (int i = 0; i < restored && !withHorizon; i++) {
            removeHorizon(i);
        }
        keepsAll();
    }

    @Test
    @DisplayName("An old snapshot with a horizon does not displace newer backups without one")
    void backupsOfDifferentKindsKeepTheirData() {
        start(4);
        long at = story.now() + seconds(50);
        snapshotNowAndRestoreAt(N1, at);
        List<Key> later = keys(200, 240);
        later.forEach(key -> put(N1, key));
        deleteFor(5);
        List.of(N2, N3).forEach(i -> snapshotNowAndRestoreAt(i, at));
        runTo(at + millis(50));
        List.of(N2, N3).forEach(this::removeHorizon);
        keepsAll();
        assertThat(later.stream().filter(this::exists).count()).isEqualTo(later.size());
    }

    private void removeHorizon(int node) {
        if (story.disk(node).paths().contains("kv/horizon")) {
            story.disk(node).remove("kv/horizon");
        }
    }

    @ParameterizedTest(name = "{0} nodes, the backup starts {1} ms later")
    @CsvSource({"3,0", "3,15000", "4,0", "4,15000"})
    void oneBackupBesideTwoEmptyDisksKeepsItsData(int nodes, long later) {
        start(nodes);
        long at = story.now() + seconds(20);
        snapshotNowAndRestoreAt(N1, at);
        runTo(at + millis(50));
        story.killFor(N1, millis(200) + later);
        for (int i = 1; i <= 2; i++) {
            story.restartWithEmptyDisk(i);
        }
        story.waitFor(later);
        keepsAll();
    }

    @Test
    void aRemovedValueOfACartStaysRemovedAlthoughTheCartIsWrittenAgain() {
        start(3);
        Key cart = cart("ann");
        WriteOutcome milk = story.tryPut(N2, cart, "milk", w(2));
        assertThat(milk).isWritten();
        story.waitFor(seconds(1));
        snapshotNowAndRestoreAt(N1, story.now() + seconds(30));
        Siblings read = read(cart).held().context();
        story.clientOf(N2).delete(cart, w(3).withContext(read));
        story.waitFor(seconds(25));
        assertThat(story.versionAt(N2, cart)).isNull();
        story.put(N2, cart, "bread", w(2));
        story.waitFor(seconds(5));
        keepsAll();
        assertThat(read(cart).alive()).hasSize(1);
    }

    private ReadOutcome.Several read(Key cart) {
        return (ReadOutcome.Several) story.get(N2, cart, r(3));
    }

    @Test
    void anAbsentNodeDropsNothingNotEvenTheOnlyCopy() {
        start(3);
        Key key = key(0);
        story.cut(N2, N1);
        story.cut(N2, N3);
        story.waitFor(seconds(3));
        story.put(N2, key, w(1));
        story.node(N2).hints().dropAll(id(N1));
        story.node(N2).hints().dropAll(id(N3));
        story.waitFor(seconds(1));
        story.killFor(N2, seconds(30));
        story.reconnect(N2, N1);
        story.reconnect(N2, N3);
        deleteFor(31);
        keepsAll();
        assertThat(exists(key)).isTrue();
        assertThat(story.node(N2).antiEntropy().status().buriedAsReaped()).isZero();
    }

    @ParameterizedTest(name = "{0} of 3 owners")
    @ValueSource(ints = {1, 2})
    void restoredOwnersBringNothingBack(int restored) {
        start(3);
        Key key = key(0);
        put(N1, key);
        story.waitFor(seconds(1));
        long at = story.now() + seconds(30);
        IntStream.range(0, restored).forEach(i -> snapshotNowAndRestoreAt(i, at));
        story.delete(N1, key, w(3));
        runTo(at);
        keepsAll();
        assertThat(exists(key)).isFalse();
    }

    @ParameterizedTest(name = "after {0} dropped values")
    @ValueSource(ints = {1, 20, 61})
    void aPowerLossWhileOutdatedCellsAreDroppedLosesAndResurrectsNothing(int dropped) {
        start(3);
        Key key = key(0);
        put(N1, key);
        story.waitFor(seconds(1));
        long at = story.now() + seconds(30);
        snapshotNowAndRestoreAt(N1, at);
        story.delete(N1, key, w(3));
        runTo(at + millis(50));
        story.waitUntil(
                () ->
                        story.isUp(N1)
                                && story.node(N1).antiEntropy().status().buriedAsReaped()
                                        >= dropped,
                seconds(5));
        story.cutPowerFor(N1, millis(100));
        keepsAll();
        assertThat(KEPT).allMatch(one -> story.versionAt(N1, one) != null);
        assertThat(exists(key)).isFalse();
    }

    @Test
    @DisplayName("A tombstone is removed later than a younger one, and the backup lies between")
    void theHorizonIsNotTheAgeOfTheTombstone() {
        start(4);
        Key key = key(0);
        List<Integer> order = story.preferenceList(key);
        int fallback = order.get(3);
        story.killFor(order.get(2), seconds(5));
        story.pauseHints(fallback);
        story.waitFor(seconds(3));
        put(order.getFirst(), key);
        story.waitFor(seconds(4));
        story.delete(order.getFirst(), key, w(3));
        deleteFor(2);
        story.waitFor(seconds(20));
        assertThat(story.versionAt(order.getFirst(), key)).isNotNull();
        snapshotNowAndRestoreAt(fallback, story.now() + seconds(8));
        story.resumeHints(fallback);
        story.waitFor(seconds(7.9));
        assertThat(story.versionAt(order.getFirst(), key)).isNull();
        keepsAll();
        assertThat(exists(key)).isFalse();
    }

    @Test
    @DisplayName("A write that only hints hold is delivered although it is older than the horizon")
    void anOldHintIsStillDelivered() {
        start(5);
        Key key = key(0);
        List<Integer> owners = story.preferenceList(key).subList(0, 3);
        List<Integer> fallbacks = story.preferenceList(key).subList(3, 5);
        fallbacks.forEach(story::pauseHints);
        story.cut(owners, fallbacks);
        story.waitFor(seconds(3));
        put(fallbacks.getFirst(), key);
        story.waitFor(seconds(1.5));
        story.reconnect(owners, fallbacks);
        deleteFor(25);
        assertThat(owners).allMatch(i -> story.versionAt(i, key) == null);
        fallbacks.forEach(story::resumeHints);
        keepsAll();
        assertThat(exists(key)).isTrue();
    }

    /** Restarts a node with a folder as an older release has left it. */
    private void upgrade(int node) {
        story.killFor(node, millis(100));
        removeHorizon(node);
    }

    @Test
    @DisplayName(
            "After an upgrade, a backup from before the removals of the older release brings"
                    + " nothing back")
    void theFirstHorizonCoversEarlierRemovals() {
        story = Story.ofNodes(3).start();
        KEPT.forEach(key -> put(N1, key));
        Key key = key(0);
        put(N1, key);
        story.waitFor(seconds(1));
        long at = story.now() + seconds(40);
        snapshotNowAndRestoreAt(N1, at);
        story.delete(N1, key, w(3));
        story.waitFor(seconds(25));
        assertThat(story.versionAt(N2, key)).isNull();

        List.of(N1, N2, N3).forEach(this::upgrade);
        runTo(at + millis(50));
        removeHorizon(N1);

        keepsAll();
        assertThat(exists(key)).isFalse();
    }

    @Test
    @DisplayName("A backup that is put into a new, empty cluster keeps its old values")
    void aNewClusterDoesNotTakeABackupForOutdated() {
        start(3);
        long at = story.now() + seconds(20);
        snapshotNowAndRestoreAt(N1, at);
        story.nodes()
                .forEach(node -> {
                    story.restartWithEmptyDisk(node);
                });
        runTo(at + millis(50));
        removeHorizon(N1);
        // With an id, it would be refused.
        List.of(ClusterIdFile.NAME, "kv/origin").forEach(story.disk(N1)::remove);

        keepsAll();
    }
}
