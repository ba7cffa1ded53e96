package dev.minidynamo.store.storage;

import static dev.minidynamo.store.storage.StoreFixture.key;
import static dev.minidynamo.store.storage.StoreFixture.live;
import static dev.minidynamo.store.storage.StoreFixture.tombstone;
import static dev.minidynamo.store.storage.StoreFixture.version;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.storage.StoreOptions.Maintenance;
import dev.minidynamo.store.storage.index.KeyIndex;
import dev.minidynamo.teaching.simulator.SimDisk;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** P9, P11: what a store does about records it cannot read, and about a disk without space. */
@Execution(ExecutionMode.CONCURRENT)
class StoreDamageTest {

    private final StoreFixture fixture = new StoreFixture(1).open();

    private static int leafOf(String key) {
        return KeyIndex.leafOf(key(key).token());
    }

    /** Flips a bit in the middle of the value of a key in the first segment. */
    private void harm(String value) {
        byte[] bytes = fixture.disk.file("kv/0000000001.seg").bytes();
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        int at = text.indexOf(value);
        assertThat(at).isPositive();
        fixture.disk.file("kv/0000000001.seg").flipBit(at * 8L + 3);
    }

    @Test
    @DisplayName("P11: a record that fails its checksum is not served, and is fetched again")
    void aHarmedRecordIsNotServedAndTakenAgain() {
        fixture.apply("a", live(5, "precious"));
        harm("precious");
        assertThat(fixture.read("a")).isEqualTo("damaged");
        assertThat(fixture.store().damage().leaves().get(leafOf("a"))).isTrue();
        assertThat(fixture.store().queries().leaf(leafOf("a"))).isEmpty();
        assertThat(fixture.apply("a", live(4, "older")))
                .isEqualTo(new Reply.Superseded(version(5)));
        assertThat(fixture.read("a")).isEqualTo("damaged");
        assertThat(fixture.apply("a", live(5, "precious"))).isEqualTo(new Reply.Written());
        assertThat(fixture.read("a")).isEqualTo("precious");
        fixture.store().damage().markRepaired(leafOf("a"));
        assertThat(fixture.store().damage().leaves().isEmpty()).isTrue();
        assertThat(fixture.read("a")).isEqualTo("precious");
    }

    @Test
    @DisplayName("P11: a version is held in memory's eyes until its record is known to be damaged")
    void aVersionIsHeldUntilItsRecordIsKnownToBeDamaged() {
        fixture.apply("a", live(5, "precious"));
        assertThat(fixture.store().holds(key("a"), version(5))).isTrue();
        assertThat(fixture.store().holds(key("a"), version(4))).isFalse();
        assertThat(fixture.store().holds(key("b"), version(5))).isFalse();
        harm("precious");
        assertThat(fixture.read("a")).isEqualTo("damaged");
        assertThat(fixture.store().holds(key("a"), version(5))).isFalse();
    }

    @Test
    @DisplayName("P11: what nobody else has is missing once the leaf has been compared")
    void aKeyThatNoOtherNodeHasIsMissingAfterTheComparison() {
        fixture.apply("a", live(5, "precious"));
        harm("precious");
        assertThat(fixture.read("a")).isEqualTo("damaged");
        fixture.store().damage().markRepaired(leafOf("a"));
        assertThat(fixture.read("a")).isEqualTo("missing");
    }

    @Test
    @DisplayName(
            "P11: while a lost record may be the newest, an older one is not served in its place")
    void anOlderRecordIsNotServedInPlaceOfALostOne() {
        fixture.apply("a", live(1, "old value"));
        fixture.apply("b", live(1, "untouched"));
        fixture.apply("a", live(2, "new value"));
        fixture.apply("c", live(3, "after it"));
        fixture.killProcess();
        harm("new value");
        fixture.open();
        assertThat(fixture.read("a")).isEqualTo("damaged");
        assertThat(fixture.read("nothing")).isEqualTo("damaged");
        assertThat(fixture.read("c")).isEqualTo("after it");
        fixture.apply("a", live(1, "late hint"));
        assertThat(fixture.read("a")).isEqualTo("damaged");
        assertThat(fixture.store().damage().leaves().cardinality()).isEqualTo(KeyIndex.LEAVES);

        fixture.apply("a", live(2, "new value"));
        for (int leaf = 0; leaf < KeyIndex.LEAVES; leaf++) {
            fixture.store().damage().markRepaired(leaf);
        }
        assertThat(fixture.read("a")).isEqualTo("new value");
        assertThat(fixture.read("nothing")).isEqualTo("missing");
        fixture.loop.runFor(3000);
        fixture.losePower();
        fixture.open();
        assertThat(fixture.read("a")).isEqualTo("new value");
        assertThat(fixture.store().damage().leaves().isEmpty()).isTrue();
    }

    @Test
    @DisplayName("P11: doubt about leaves outlives a restart")
    void doubtOutlivesARestart() {
        fixture.apply("a", live(1, "old value"));
        fixture.apply("b", live(2, "lost value"));
        fixture.apply("c", live(3, "after it"));
        fixture.killProcess();
        harm("lost value");
        fixture.open();
        assertThat(fixture.read("b")).isEqualTo("damaged");
        fixture.loop.runFor(3000);
        fixture.losePower();
        fixture.open();
        assertThat(fixture.read("b")).isEqualTo("damaged");
        assertThat(fixture.read("a")).isEqualTo("damaged");
        assertThat(fixture.read("c")).isEqualTo("after it");
    }

    @Test
    @DisplayName("P11: compaction neither copies a harmed record nor drops it without a word")
    void compactionMeetsAHarmedRecord() {
        fixture.apply("a", live(5, "precious"));
        fixture.fill(100, 10);
        harm("precious");
        fixture.compact();
        assertThat(fixture.read("a")).isEqualTo("damaged");
        assertThat(fixture.read("k50")).isEqualTo("value of k50");
        fixture.losePower();
        fixture.open();
        assertThat(fixture.read("a")).isIn("damaged", "missing");
    }

    @Test
    @DisplayName("P9: a full disk refuses writes, takes deletes, answers reads and recovers")
    void aFullDiskRefusesWritesAndTakesDeletes() {
        fixture.loop.runFor(2000);
        fixture.apply("a", live(1, "kept"));
        fixture.disk.setCapacityBytes(fixture.disk.usedBytes() + 200);
        Reply last = new Reply.Written();
        for (int i = 0; i < 500 && last instanceof Reply.Written; i++) {
            last = fixture.apply("x" + i, live(i, "a value of some length"));
        }
        assertThat(last).matches(r -> r.isRefusal(Reason.DISK_FULL));
        assertThat(fixture.read("a")).isEqualTo("kept");
        assertThat(fixture.apply("a", tombstone(9))).isEqualTo(new Reply.Written());
        assertThat(fixture.read("a")).isEqualTo("deleted");
        assertThat(fixture.apply("b", live(1, "x"))).matches(r -> r.isRefusal(Reason.DISK_FULL));
        fixture.disk.setCapacityBytes(Long.MAX_VALUE);
        fixture.loop.runFor(3000);
        assertThat(fixture.apply("b", live(1, "x"))).isEqualTo(new Reply.Written());
        fixture.losePower();
        fixture.open();
        assertThat(List.of(fixture.read("a"), fixture.read("b"))).containsExactly("deleted", "x");
        assertThat(fixture.fatal).isEmpty();
    }

    @Test
    @DisplayName("dead bytes stay at or below half of the log while keys are overwritten for long")
    void deadBytesStayBelowHalf() {
        fixture.killProcess();
        fixture.options =
                fixture.options
                        .withLog(fixture.options.log().withSegments(2048, 512))
                        .withMaintenance(new Maintenance(16 << 10, Long.MAX_VALUE, 8192, 5));
        fixture.open();
        double most = 0;
        for (long round = 0; round < 100; round++) {
            fixture.fill(400, round * 400);
            fixture.loop.runFor(20);
            if (round > 10) {
                most = Math.max(most, fixture.deadShare());
            }
        }
        assertThat(most).isLessThanOrEqualTo(0.5);
        assertThat(fixture.store().status().compaction().segments()).isGreaterThan(100);
        assertThat(fixture.store().status().snapshot().atMillis()).isPositive();
        fixture.losePower();
        fixture.open();
        assertThat(fixture.read("k99")).isEqualTo("value of k99");
        assertThat(fixture.store().queries().liveKeys()).isEqualTo(400);
    }

    @Test
    @DisplayName("P7, P9: a tombstone that waits for the reserve covers what comes meanwhile")
    void aTombstoneThatWaitsForTheReserveStillCovers() {
        fixture.apply("k", live(1, "old"));
        fixture.loop.runFor(3000);
        fixture.disk.setCapacityBytes(fixture.disk.usedBytes());
        List<Reply> delete = new ArrayList<>();
        List<Reply> put = new ArrayList<>();
        List<Reply> olderDelete = new ArrayList<>();
        fixture.store().apply(key("k"), tombstone(10), delete::add);
        fixture.store().apply(key("k"), live(11, "x".repeat(3000)), put::add);
        fixture.loop.runUntil(() -> !put.isEmpty(), StoreFixture.MINUTE);
        assertThat(put.getFirst()).matches(r -> r.isRefusal(Reason.DISK_FULL));
        fixture.store().apply(key("k"), tombstone(5), olderDelete::add);
        fixture.loop.runUntil(
                () -> !delete.isEmpty() && !olderDelete.isEmpty(), StoreFixture.MINUTE);
        assertThat(fixture.store().version(key("k"))).isEqualTo(version(10));
        fixture.disk.setCapacityBytes(Long.MAX_VALUE);
        fixture.loop.runFor(5000);
        assertThat(fixture.apply("k", live(7, "late")))
                .isEqualTo(new Reply.Superseded(version(10)));
        fixture.compact();
        fixture.losePower();
        fixture.open();
        assertThat(fixture.read("k")).isEqualTo("deleted");
    }

    @Test
    @DisplayName("P9: the reserve serves deletes after a restart on a full disk too")
    void theReserveServesDeletesAfterARestart() {
        fixture.fill(60, 1);
        fixture.loop.runFor(3000);
        assertThat(fixture.disk.paths()).contains("kv/reserve");
        fixture.killProcess();
        fixture.disk.setCapacityBytes(fixture.disk.usedBytes());
        fixture.open();
        fixture.loop.runFor(3000);
        for (int i = 0; i < 60; i++) {
            assertThat(fixture.apply("k" + i, tombstone(1000 + i))).isEqualTo(new Reply.Written());
        }
        assertThat(fixture.compact()).startsWith("Compacted");
    }

    @Test
    @DisplayName("P9: a snapshot does not take the space of the reserve")
    void aSnapshotDoesNotTakeTheSpaceOfTheReserve() {
        fixture.fill(60, 1);
        fixture.loop.runFor(3000);
        fixture.disk.setCapacityBytes(fixture.disk.usedBytes());
        for (int i = 0; i < 60; i++) {
            fixture.apply("k" + i, tombstone(1000 + i));
        }
        assertThat(fixture.disk.paths()).doesNotContain("kv/reserve");

        assertThat(fixture.snapshot()).isEqualTo("The snapshot failed: the disk is full");
        assertThat(fixture.disk.paths()).doesNotContain("kv/snapshot", "kv/snapshot.tmp");

        fixture.disk.setCapacityBytes(Long.MAX_VALUE);
        fixture.loop.runFor(3000);
        assertThat(fixture.snapshot()).matches("Wrote a snapshot of \\d+ bytes\\.");
    }

    @Test
    @DisplayName("P11: what a lost segment held stays in doubt until it has been fetched again")
    void theKeysOfALostSegmentStayUnreliableOverTwoStarts() {
        fixture.fill(300, 1);
        fixture.snapshot();
        fixture.killProcess();
        fixture.disk.remove("kv/0000000001.seg");
        for (int start = 0; start < 2; start++) {
            fixture.open();
            assertThat(fixture.read("k0")).isEqualTo("damaged");
            fixture.loop.runFor(10_000);
            fixture.killProcess();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100})
    @DisplayName("P11: what was written since the snapshot stays in doubt if its segment is gone")
    void writesSinceTheSnapshotStayUnreliable(int bytesLeft) {
        String segment = "kv/0000000001.seg";
        fixture.fill(20, 10);
        fixture.snapshot();
        fixture.apply("since", live(5, "precious"));
        fixture.killProcess();
        byte[] left = Arrays.copyOf(fixture.disk.file(segment).bytes(), bytesLeft);
        fixture.disk.remove(segment);
        if (bytesLeft > 0) {
            fixture.disk.put(segment, left);
        }
        fixture.open();
        assertThat(fixture.read("since")).isEqualTo("damaged");
    }

    @Test
    @DisplayName("P9, P11: compaction goes on past records that cannot be read")
    void anUnreadableRecordDoesNotStopCompaction() {
        fixture.fill(300, 1);
        fixture.disk.setFaults((operation, path, ordinal) ->
                operation == SimDisk.Operation.READ && path.equals("kv/0000000001.seg")
                        ? new IOException("Input/output error")
                        : null);
        assertThat(fixture.compact()).startsWith("Compacted");
        assertThat(fixture.store().damage().leaves().cardinality()).isPositive();
    }

    @Test
    @DisplayName("P11: a sector that cannot be read keeps no node from starting, in whatever file")
    void aSectorThatCannotBeReadKeepsNoNodeFromStarting() {
        fixture.apply("a", live(5, "precious"));
        fixture.store().upkeep().snapshot(done -> {});
        fixture.store().files().clock().setSynchronised(true, () -> {});
        fixture.loop.runFor(3_000);
        // The marker is never read, and has another name after each start.
        List<String> paths =
                fixture.disk.paths().stream()
                        .filter(path -> !path.startsWith("kv/marker."))
                        .toList();
        assertThat(paths).contains("kv/0000000001.seg", "kv/manifest", "kv/snapshot", "node.json");
        for (String path : paths) {
            fixture.killProcess();
            fixture.disk.file(path).makeSectorUnreadable(0);
            fixture.open();
            assertThat(fixture.refused).as(path).isNull();
            assertThat(fixture.read("a")).as(path).isIn("precious", "damaged");
            repair("a", live(5, "precious"));
            fixture.read("a"); // Only now is a record that nothing has read yet met.
            repair("a", live(5, "precious"));
            assertThat(fixture.read("a")).as(path).isEqualTo("precious");
            fixture.loop.runFor(3_000);
        }
    }

    /** What anti-entropy does: takes what the others have, then trusts all leaves again. */
    private void repair(String key, Cell cell) {
        fixture.apply(key, cell);
        for (int leaf = 0; leaf < KeyIndex.LEAVES; leaf++) {
            fixture.store().damage().markRepaired(leaf);
        }
    }

    @Test
    @DisplayName("P11: records at the end that cannot be read are not taken for unused space")
    void anUnreadableEndIsNotUnusedSpace() {
        fixture.apply("a", live(5, "old value"));
        fixture.apply("a", live(6, "new value"));
        fixture.killProcess();
        String segment = "kv/0000000001.seg";
        String text = new String(fixture.disk.file(segment).bytes(), StandardCharsets.ISO_8859_1);
        fixture.disk.file(segment).makeSectorUnreadable(text.indexOf("new value"));
        fixture.open();
        assertThat(fixture.refused).isNull();
        assertThat(fixture.read("a")).isEqualTo("damaged");
        repair("a", live(6, "new value"));
        fixture.loop.runFor(3_000);
        fixture.killProcess();
        fixture.open();
        assertThat(fixture.read("a")).isEqualTo("new value");
    }
}
