package dev.minidynamo.store.storage;

import static dev.minidynamo.store.storage.StoreFixture.key;
import static dev.minidynamo.store.storage.StoreFixture.live;
import static dev.minidynamo.store.storage.StoreFixture.tombstone;
import static dev.minidynamo.store.storage.StoreFixture.version;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimDisk;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Which cells a store keeps, through power losses, snapshots and compaction. */
@Execution(ExecutionMode.CONCURRENT)
class WalStoreTest {

    private final StoreFixture fixture = new StoreFixture(1).open();

    @Test
    @DisplayName("P1: an applied cell is there after a power loss, with all its parts")
    void anAppliedCellSurvivesAPowerLoss() {
        Cell cell = new Cell.Live(version(5), new byte[] {0, -1, 7}, "text/plain", 1L << 41);
        assertThat(fixture.apply("a", cell)).isEqualTo(new Reply.Written());
        fixture.losePower();
        fixture.open();
        assertThat(fixture.store().read(key("a"))).isEqualTo(new Reply.Found(cell));
        assertThat(fixture.store().version(key("a"))).isEqualTo(version(5));
    }

    @Test
    @DisplayName("P6: the higher version wins whatever the order of arrival")
    void theHigherVersionWins() {
        fixture.apply("a", live(5, "five"));
        assertThat(fixture.apply("a", live(4, "four"))).isEqualTo(new Reply.Superseded(version(5)));
        assertThat(fixture.apply("a", live(6, "six"))).isEqualTo(new Reply.Written());
        fixture.losePower();
        assertThat(fixture.open().read("a")).isEqualTo("six");
    }

    @Test
    @DisplayName("P6: at a full tie the tombstone, then the larger bytes win")
    void aFullTieIsSettledByTheContents() {
        fixture.apply("a", live(5, "abc"));
        assertThat(fixture.apply("a", live(5, "abb"))).isEqualTo(new Reply.Superseded(version(5)));
        assertThat(fixture.apply("a", live(5, "abc"))).isEqualTo(new Reply.Written());
        assertThat(fixture.apply("a", live(5, "abd"))).isEqualTo(new Reply.Written());
        assertThat(fixture.read("a")).isEqualTo("abd");
        assertThat(fixture.apply("a", tombstone(5))).isEqualTo(new Reply.Written());
        fixture.losePower();
        assertThat(fixture.open().read("a")).isEqualTo("deleted");
    }

    @Test
    void aWriteIsSupersededOnlyOnceTheNewerQueuedCellIsDurable() {
        List<Reply> results = new ArrayList<>();
        fixture.store().apply(key("a"), live(5, "five"), results::add);
        fixture.store().apply(key("a"), live(4, "four"), results::add);
        fixture.store().apply(key("a"), live(5, "five"), results::add);
        fixture.store().apply(key("a"), live(6, "six"), results::add);
        assertThat(results).isEmpty();
        assertThat(fixture.read("a")).isEqualTo("missing");
        fixture.loop.runUntil(() -> results.size() == 4, StoreFixture.MINUTE);
        assertThat(results)
                .containsExactly(
                        new Reply.Written(),
                        new Reply.Written(),
                        new Reply.Superseded(version(5)),
                        new Reply.Written());
        assertThat(fixture.read("a")).isEqualTo("six");
    }

    @Test
    void anEntryIsGivenUpOnlyAtExactlyItsVersion() {
        fixture.apply("a", tombstone(5));
        assertThat(fixture.giveUp("a", version(4))).isFalse();
        assertThat(fixture.giveUp("a", version(5))).isTrue();
        assertThat(fixture.giveUp("a", version(5))).isFalse();
        assertThat(fixture.read("a")).isEqualTo("missing");
    }

    @Test
    @DisplayName("P7: what a reaped tombstone covered stays gone through compaction and restart")
    void aReapedTombstoneTakesWhatItCoveredWithIt() {
        fixture.apply("a", live(1, "covered"));
        fixture.fill(200, 100);
        fixture.apply("a", tombstone(2));
        fixture.fill(200, 1000);
        fixture.giveUp("a", version(2));
        for (int round = 0; round < 4; round++) {
            fixture.compact();
            fixture.losePower();
            fixture.open();
            assertThat(fixture.read("a")).isIn("missing", "deleted");
        }
        assertThat(fixture.read("k7")).isEqualTo("value of k7");
    }

    @Test
    @DisplayName("P7: what was reaped is not there again after a restart, snapshot or not")
    void whatWasReapedStaysReaped() {
        for (boolean snapshot : new boolean[] {false, true}) {
            fixture.apply("a", live(1, "covered"));
            fixture.apply("a", tombstone(2));
            if (snapshot) {
                fixture.snapshot();
            }
            fixture.giveUp("a", version(2));
            fixture.loop.runFor(1_000);
            fixture.losePower();
            fixture.open();
            assertThat(fixture.read("a")).isEqualTo("missing");
        }
    }

    @Test
    @DisplayName("P10: after a failed sync nothing is acknowledged, and fatal is called once")
    void afterAFailedSyncNothingIsAcknowledged() {
        fixture.apply("a", live(1, "kept"));
        fixture.disk.setFaults((operation, path, ordinal) ->
                operation == SimDisk.Operation.SYNC && path.endsWith(".seg")
                        ? new IOException("EIO")
                        : null);
        assertThat(fixture.apply("b", live(1, "x"))).isNull();
        fixture.disk.setFaults(SimDisk.NONE);
        assertThat(fixture.apply("c", live(1, "x"))).isNull();
        assertThat(fixture.fatal).hasSize(1);
        fixture.losePower();
        assertThat(fixture.open().read("a")).isEqualTo("kept");
    }

    @Test
    void versionsOfManyWritersAreKeptApart() {
        for (int i = 0; i < 40; i++) {
            Version version = new Version(9, new NodeId("node-" + i), i);
            fixture.apply("key" + i, new Cell.Tombstone(version));
        }
        fixture.snapshot();
        fixture.losePower();
        fixture.open();
        for (int i = 0; i < 40; i++) {
            assertThat(fixture.store().version(key("key" + i)))
                    .isEqualTo(new Version(9, new NodeId("node-" + i), i));
        }
    }

    @Test
    void theIndexIsWrittenDownAfterItsIntervalIfAnythingWasWritten() {
        fixture.losePower();
        fixture.options = fixture.options.withSnapshotEvery(60_000);
        fixture.open();
        fixture.apply("a", live(1, "x"));
        fixture.loop.runFor(61_000);
        long first = fixture.store().status().snapshot().atMillis();
        assertThat(first).isPositive();
        fixture.loop.runFor(58_000);
        assertThat(fixture.store().status().snapshot().atMillis()).isEqualTo(first);
        fixture.apply("b", live(1, "x"));
        fixture.loop.runFor(3_000);
        assertThat(fixture.store().status().snapshot().atMillis()).isGreaterThan(first);
    }

    @Test
    void compactionTakesASegmentInManyParts() {
        int keys = 30_000;
        fixture.losePower();
        fixture.options =
                fixture.options.withLog(fixture.options.log().withSegments(8 << 20, 64 << 10));
        fixture.open();
        fixture.fill(keys, 0);
        fixture.fill(keys / 4, keys);
        List<String> told = new ArrayList<>();
        fixture.store().upkeep().compact(told::add);
        while (told.isEmpty()) {
            fixture.loop.runFor(1);
            fixture.apply("k" + keys / 2, live(2L * keys + fixture.loop.nowMillis(), "new"));
        }

        StoreStatus.Compaction done = fixture.store().status().compaction();
        assertThat(done.segments()).isEqualTo(1);
        assertThat(done.movedBytes()).isGreaterThan(1 << 20);
        fixture.losePower();
        fixture.open();
        assertThat(fixture.store().queries().liveKeys()).isEqualTo(keys);
        for (int i = 0; i < keys; i++) {
            assertThat(fixture.read("k" + i)).isEqualTo(i == keys / 2 ? "new" : "value of k" + i);
        }
    }

    @Test
    @DisplayName("P1: with interval(T) too, compaction deletes nothing before its copy is synced")
    void compactionSyncsItsCopiesWhateverTheSyncMode() {
        for (long seed = 1; seed <= 20; seed++) {
            StoreFixture own = new StoreFixture(seed);
            own.options =
                    own.options.withLog(own.options.log().withSync(new SyncMode.Interval(1000)));
            own.open();
            own.fill(100, 1);
            own.loop.runFor(60_000);
            assertThat(own.compact()).startsWith("Compacted");
            own.losePower();
            own.open();
            for (int i = 0; i < 100; i++) {
                assertThat(own.read("k" + i)).isEqualTo("value of k" + i);
            }
        }
    }

    /** What is refused leaves what it came after on its way, however many are refused at once. */
    @Test
    void anOlderCellDoesNotPassOneThatWaitsAfterNewerOnesWereRefused() {
        StoreFixture fixture = new StoreFixture(6);
        fixture.options = fixture.options.withLog(fixture.options.log().withMaxQueueBytes(200));
        WalStore store = fixture.open().store();
        fixture.disk.setSyncMillis(1_000);
        List<Reply> results = new ArrayList<>();
        store.apply(key("other"), live(1, "is being written"), results::add);
        fixture.loop.runFor(100);
        String value = "a value that fills the queue".repeat(5);
        for (int counter = 10; counter <= 30; counter += 10) {
            store.apply(key("a"), live(counter, value), results::add);
        }
        fixture.loop.runFor(1);
        assertThat(results).hasSize(2).allMatch(r -> r.isRefusal(Reason.OVERLOADED));
        assertThat(fixture.apply("a", tombstone(5))).isInstanceOf(Reply.Superseded.class);
        fixture.loop.runFor(10_000);
        assertThat(fixture.read("a")).isEqualTo(value);
    }
}
