package dev.minidynamo.store.tombstones;

import static dev.minidynamo.simulation.story.StoryTerms.days;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.antientropy.merkle.AntiEntropyOptions;
import dev.minidynamo.store.coordinator.CoordinatorOptions;
import dev.minidynamo.store.hints.HintOptions;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.BatchAdmissionCheck;
import dev.minidynamo.store.storage.wal.SyncMode;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A tombstone is reaped only when nothing it hides can return (P7)")
@Execution(ExecutionMode.CONCURRENT)
class TombstoneReaperTest {

    private static final Key KEY = key("key");
    private static final long PASSES = seconds(200);

    private final Story story = Story.ofNodes(5).asInProduction().start();
    private Cell tombstone;

    @BeforeEach
    void start() {

        tombstone = story.copies().tombstone(days(11));
    }

    private void putOnOwners(Cell cell) {
        story.copies().plantOnOwners(KEY, cell);
        story.waitFor(millis(10));
    }

    private int owner(int index) {
        return story.preferenceList(KEY).get(index);
    }

    private int nonOwner() {
        return story.preferenceList(KEY).get(3);
    }

    private boolean isGone() {
        return story.nodes().stream().allMatch(node -> story.copies().countAt(node) == 0);
    }

    private String because() {
        return story.node(owner(0)).reaper().status().partitions().getFirst().because();
    }

    @Test
    void anOldTombstoneThatAllConfirmLeavesAllOwners() {
        putOnOwners(tombstone);
        story.waitFor(PASSES);
        assertThat(isGone()).isTrue();
        assertThat(story.node(owner(0)).reaper().status().reaped()).isEqualTo(1);
    }

    @Test
    void anExpiredValueLeavesWhenItHasBeenDeadForTheGrace() {
        long expired = story.wallMillis() - days(11);
        putOnOwners(
                new Cell.Live(
                        story.copies().version(days(12)), new byte[9], "text/plain", expired));
        story.waitFor(PASSES);
        assertThat(isGone()).isTrue();
    }

    @Test
    void aYoungTombstoneStaysAndSaysUntilWhen() {
        putOnOwners(story.copies().tombstone(days(9)));
        story.waitFor(PASSES);
        assertThat(story.copies().countAt(owner(0))).isEqualTo(1);
        assertThat(because()).startsWith("too young until 2027-");
    }

    @Test
    @Tag("slow")
    void nothingIsReapedWhileANodeIsDown() {
        story.kill(nonOwner());
        story.waitFor(seconds(5));
        putOnOwners(tombstone);
        story.waitFor(PASSES);
        assertThat(story.copies().countAt(owner(0))).isEqualTo(1);
        assertThat(because()).isEqualTo("node " + id(nonOwner()) + " is down");
        story.startAndWait(nonOwner());
        story.waitFor(PASSES);
        assertThat(isGone()).isTrue();
    }

    @Test
    @Tag("slow")
    void nothingIsReapedWhileAnOlderHintMayStillBeDelivered() {
        story.pauseHints(nonOwner());
        story.node(nonOwner())
                .hints()
                .store(id(owner(2)), KEY, story.copies().value(days(12), 5), _ -> {});
        putOnOwners(tombstone);
        story.waitFor(PASSES);
        assertThat(story.copies().countAt(owner(0))).isEqualTo(1);
        assertThat(because()).contains("node " + id(nonOwner()) + " has not confirmed");
        story.resumeHints(nonOwner());
        story.waitFor(PASSES);
        assertThat(isGone()).isTrue();
    }

    @Test
    @Tag("slow")
    void nothingIsReapedWhileAnOwnerLacksTheDelete() {
        story.nodes().forEach(node -> story.node(node).antiEntropy().setEnabled(false));
        story.plant(owner(0), KEY, tombstone);
        story.plant(owner(1), KEY, tombstone);
        story.plant(owner(2), KEY, story.copies().value(days(12), 5));
        story.waitFor(PASSES);
        assertThat(story.copies().countAt(owner(0))).isEqualTo(1);
        assertThat(because()).contains("node " + id(owner(2)) + " has not confirmed");
        story.nodes().forEach(node -> story.node(node).antiEntropy().setEnabled(true));
        story.waitFor(PASSES);
        assertThat(isGone()).isTrue();
    }

    @Test
    @Tag("slow")
    void anOlderCopyOnANonOwnerDelaysTheRemovalOfATombstone() {
        putOnOwners(tombstone);
        story.plant(nonOwner(), KEY, story.copies().value(days(12), 5));
        story.waitFor(PASSES);
        assertThat(isGone()).isTrue();
    }

    @Test
    @Tag("slow")
    void aTombstoneThatComesBackAfterItsReapingIsReapedAgain() {
        putOnOwners(tombstone);
        story.waitUntil(() -> story.node(owner(0)).reaper().status().reaped() == 1, PASSES);
        story.waitFor(millis(10));
        story.plant(owner(2), KEY, tombstone);
        story.waitFor(millis(5));
        assertThat(isGone()).isFalse();
        story.waitFor(PASSES);
        assertThat(isGone()).isTrue();
        assertThat(story.node(owner(0)).reaper().status().reaped()).isEqualTo(2);
    }

    @Test
    @Tag("slow")
    void thousandsOfTombstonesLeaveInOnePass() {
        for (int i = 0; i < 2_000; i++) {
            Key key = key(i);
            Cell cell = story.copies().tombstone(days(11));
            story.copies().plantOnOwners(key, cell);
        }
        story.waitFor(PASSES);
        assertThat(isGone()).isTrue();
    }

    @Test
    void noRequestOutlivesTheMinimumAge() {
        assertThat(AntiEntropyOptions.of(true, 1_000, 2_048).minTombstoneAgeMillis())
                .isGreaterThan(
                        CoordinatorOptions.of(1).maxOperationMillis()
                                + CoordinatorOptions.MAX_TIMEOUT_MILLIS
                                + BatchAdmissionCheck.MAX_AGE_MILLIS);
    }

    @Test
    void noHintAndNoMessageOutlivesTheGrace() {
        assertThat(AntiEntropyOptions.of(true, 1_000, 2_048).graceMillis())
                .isGreaterThan(
                        HintOptions.of(true, SyncMode.ALWAYS).maxAgeMillis()
                                + BatchAdmissionCheck.MAX_AGE_MILLIS);
    }

    /**
     * Clients send a vector with their writes, so a long one is shortened before the grace ends.
     */
    @ParameterizedTest
    @CsvSource({"60, 11, 0", "60, 2, 60", "3, 11, 3"})
    @Tag("slow")
    void aLongVersionVectorIsShortenedAfterTenQuietMinutes(int entries, int minutes, int left) {
        Siblings cart = Siblings.NONE;
        for (int chain = 0; chain < entries; chain++) {
            Version stamp = story.copies().version(minutes * 60_000L);
            Version write = new Version(stamp.timestamp(), stamp.writer(), chain);
            Cell.Live value = new Cell.Live(write, new byte[9], "a/b", Cell.NEVER);
            cart = cart.including(write).adding(value);
        }
        putOnOwners(cart);
        story.waitFor(PASSES);
        assertThat(Siblings.of(story.copies().at(owner(1), KEY)).seen()).hasSize(left);
        assertThat(Siblings.of(story.copies().at(owner(1), KEY)).values()).hasSize(1);
    }
}
