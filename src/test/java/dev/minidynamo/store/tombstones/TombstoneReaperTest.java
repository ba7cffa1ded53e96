package dev.minidynamo.store.tombstones;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.antientropy.ReplicaClusterFixture;
import dev.minidynamo.store.antientropy.ReplicaNode;
import dev.minidynamo.store.coordinator.CoordinatorOptions;
import dev.minidynamo.store.hints.HintOptions;
import dev.minidynamo.store.merkle.AntiEntropyOptions;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.BatchAdmissionCheck;
import dev.minidynamo.store.storage.wal.SyncMode;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A tombstone is reaped only when nothing it hides can return (P7)")
@Execution(ExecutionMode.CONCURRENT)
class TombstoneReaperTest {

    private static final Key KEY = Key.utf8("key");
    private static final long PASSES = 200_000;

    private final ReplicaClusterFixture net = new ReplicaClusterFixture(1, 5, 3, 2);
    private Cell tombstone;

    @BeforeEach
    void start() {
        net.startFresh();
        tombstone = net.tombstone(11 * ReplicaClusterFixture.DAY);
    }

    private void putOnOwners(Cell cell) {
        net.ring
                .preferenceList(KEY)
                .owners()
                .forEach(owner -> net.nodes.get(owner).put("key", cell));
        net.loop.runFor(10);
    }

    private ReplicaNode owner(int index) {
        return net.nodes.get(net.ring.preferenceList(KEY).owners().get(index));
    }

    private ReplicaNode nonOwner() {
        return net.nodes.get(net.ring.preferenceList(KEY).fallbacks().getFirst());
    }

    private boolean isGone() {
        return net.nodes.values().stream().allMatch(node -> node.size() == 0);
    }

    private String because() {
        return owner(0).reaper.status().partitions().getFirst().because();
    }

    @Test
    void anOldTombstoneThatAllConfirmLeavesAllOwners() {
        putOnOwners(tombstone);
        net.loop.runFor(PASSES);
        assertThat(isGone()).isTrue();
        assertThat(owner(0).reaper.status().reaped()).isEqualTo(1);
    }

    @Test
    void anExpiredValueLeavesWhenItHasBeenDeadForTheGrace() {
        long expired = net.now() - 11 * ReplicaClusterFixture.DAY;
        putOnOwners(
                new Cell.Live(
                        net.version(12 * ReplicaClusterFixture.DAY),
                        new byte[9],
                        "text/plain",
                        expired));
        net.loop.runFor(PASSES);
        assertThat(isGone()).isTrue();
    }

    @Test
    void aYoungTombstoneStaysAndSaysUntilWhen() {
        putOnOwners(net.tombstone(9 * ReplicaClusterFixture.DAY));
        net.loop.runFor(PASSES);
        assertThat(owner(0).size()).isEqualTo(1);
        assertThat(because()).startsWith("too young until 2026-");
    }

    @Test
    void nothingIsReapedWhileANodeIsDown() {
        nonOwner().kill();
        net.loop.runFor(5_000);
        putOnOwners(tombstone);
        net.loop.runFor(PASSES);
        assertThat(owner(0).size()).isEqualTo(1);
        assertThat(because()).isEqualTo("node " + nonOwner().id + " is down");
        nonOwner().startAndWait();
        net.loop.runFor(PASSES);
        assertThat(isGone()).isTrue();
    }

    @Test
    void nothingIsReapedWhileAnOlderHintMayStillBeDelivered() {
        nonOwner().olderHints.put(KEY, net.version(12 * ReplicaClusterFixture.DAY));
        putOnOwners(tombstone);
        net.loop.runFor(PASSES);
        assertThat(owner(0).size()).isEqualTo(1);
        assertThat(because()).contains("node " + nonOwner().id + " has not confirmed");
        nonOwner().olderHints.clear();
        net.loop.runFor(PASSES);
        assertThat(isGone()).isTrue();
    }

    @Test
    void nothingIsReapedWhileAnOwnerLacksTheDelete() {
        net.nodes.values().forEach(node -> node.antiEntropy.setEnabled(false));
        owner(0).put("key", tombstone);
        owner(1).put("key", tombstone);
        owner(2).put("key", net.live(12 * ReplicaClusterFixture.DAY, 5));
        net.loop.runFor(PASSES);
        assertThat(owner(0).size()).isEqualTo(1);
        assertThat(because()).contains("node " + owner(2).id + " has not confirmed");
        net.nodes.values().forEach(node -> node.antiEntropy.setEnabled(true));
        net.loop.runFor(PASSES);
        assertThat(isGone()).isTrue();
    }

    @Test
    void anOlderCopyOnANonOwnerDelaysTheRemovalOfATombstone() {
        putOnOwners(tombstone);
        nonOwner().put("key", net.live(12 * ReplicaClusterFixture.DAY, 5));
        net.loop.runFor(PASSES);
        assertThat(isGone()).isTrue();
    }

    @Test
    void aTombstoneThatComesBackAfterItsReapingIsReapedAgain() {
        putOnOwners(tombstone);
        assertThat(net.loop.runUntil(() -> owner(0).reaper.status().reaped() == 1, PASSES))
                .isTrue();
        net.loop.runFor(10);
        owner(2).put("key", tombstone);
        net.loop.runFor(5);
        assertThat(isGone()).isFalse();
        net.loop.runFor(PASSES);
        assertThat(isGone()).isTrue();
        assertThat(owner(0).reaper.status().reaped()).isEqualTo(2);
    }

    @Test
    void thousandsOfTombstonesLeaveInOnePass() {
        for (int i = 0; i < 2_000; i++) {
            String key = "key-" + i;
            Cell cell = net.tombstone(11 * ReplicaClusterFixture.DAY);
            net.ring
                    .preferenceList(Key.utf8(key))
                    .owners()
                    .forEach(owner -> net.nodes.get(owner).put(key, cell));
        }
        net.loop.runFor(PASSES);
        assertThat(isGone()).isTrue();
    }

    @Test
    void noRequestOutlivesTheLeastAge() {
        assertThat(AntiEntropyOptions.of(true, 1_000, 2_048).leastAgeMillis())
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
    void aLongVersionVectorIsShortenedAfterTenQuietMinutes(int entries, int minutes, int left) {
        Siblings cart = Siblings.NONE;
        for (int chain = 0; chain < entries; chain++) {
            Version stamp = net.version(minutes * 60_000L);
            Version write = new Version(stamp.timestamp(), stamp.writer(), chain);
            Cell.Live value = new Cell.Live(write, new byte[9], "a/b", Cell.NEVER);
            cart = cart.including(write).adding(value);
        }
        putOnOwners(cart);
        net.loop.runFor(PASSES);
        assertThat(Siblings.of(owner(1).cell("key")).seen()).hasSize(left);
        assertThat(Siblings.of(owner(1).cell("key")).values()).hasSize(1);
    }
}
