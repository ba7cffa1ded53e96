package dev.minidynamo.store.hints;

import static dev.minidynamo.store.hints.HintFixture.N2;
import static dev.minidynamo.store.hints.HintFixture.N3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.hints.HintManager.Loss;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.store.storage.wal.SyncMode;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** What hints take of memory and disk: bounded space, which comes back, and few syncs. */
@DisplayName("Hints take bounded space (P9, P10)")
@Execution(ExecutionMode.CONCURRENT)
class HintSpaceTest {

    @Test
    void whatComesOnTopOfTheLimitIsDroppedCountedAndReported() {
        HintFixture world = new HintFixture(1);
        world.options = new HintOptions(3_000, 200_000, 3 * 3_600_000L, SyncMode.ALWAYS, 4 << 20);
        world.start();
        int kept = 0;
        for (int i = 0; i < 100; i++) {
            Reply result = world.store(N2, "key" + i, world.cell("v".repeat(50)));
            kept += result instanceof Reply.Written ? 1 : 0;
        }
        assertThat(kept).isBetween(20, 40);
        HintStatus.Target status = world.status(N2);
        assertThat(status.count()).isEqualTo(kept);
        assertThat(status.overflowed()).isEqualTo(100 - kept);
        assertThat(status.bytes()).isLessThanOrEqualTo(3_000);
        assertThat(world.lost(Loss.OVERFLOWED)).isEqualTo(100 - kept);
        // A newer version of a key that is held takes the place of the older one.
        assertThat(world.store(N2, "key0", world.cell("w".repeat(50)))).matches(Reply::isStored);
        assertThat(world.store(N3, "key0", world.cell("w"))).matches(Reply::isStored);
    }

    @Test
    void theNumberOfHintsIsBoundedToo() {
        HintFixture world = new HintFixture(1);
        HintOptions usual = HintOptions.of(true, SyncMode.ALWAYS);
        world.options =
                new HintOptions(
                        usual.maxBytesPerTarget(),
                        10,
                        usual.maxAgeMillis(),
                        usual.sync(),
                        usual.segmentBytes());
        world.start();
        world.storeMany(N2, 0, 10);
        assertThat(world.store(N2, "key10", world.cell("v")))
                .matches(r -> r.isRefusal(Reason.OVERLOADED));
        world.storeMany(N2, 0, 10);
        assertThat(world.status(N2).overflowed()).isEqualTo(1);
        world.target(N2).alive = true;
        assertThat(world.drained(5_000)).isTrue();
        assertThat(world.store(N2, "key10", world.cell("v"))).matches(Reply::isStored);
    }

    @Test
    void aFullMemoryTakesHintsOfKeysThatAreHeldButNotOfNewOnes() {
        HintFixture world = new HintFixture(1);
        world.start();
        world.storeMany(N2, 0, 100);
        world.kill();
        world.memoryBytes = 15_000; // about what a hundred hints take
        world.start();
        Cell cell = world.cell("v");
        world.own.held.put(Key.utf8("held"), cell);
        assertThat(world.store(N2, "key0", cell)).matches(Reply::isStored);
        assertThat(world.store(N2, "new", cell)).matches(r -> r.isRefusal(Reason.OVERLOADED));
        assertThat(world.store(N2, "held", cell)).matches(Reply::isStored);
    }

    @Test
    @DisplayName("P9: a log that a crash left unmade on a full disk keeps no node from starting")
    void anUnmadeLogKeepsNoNodeFromStarting() throws IOException {
        HintFixture world = new HintFixture(1);
        world.disk.createDirectories("hints/n2");
        world.disk.put("hints/n2/0000000001.seg", new byte[0]);
        world.disk.setFaults((operation, path, ordinal) ->
                operation == SimDisk.Operation.RENAME
                        ? new DiskFullException("no space left")
                        : null);
        world.start();
        assertThat(world.refusedToStart).isNull();
        assertThat(world.store(N2, "key", world.cell("v")))
                .matches(r -> r.isRefusal(Reason.DISK_FULL));
        world.disk.setFaults(SimDisk.NONE);
        assertThat(world.store(N2, "key", world.cell("v"))).matches(Reply::isStored);
    }

    @Test
    @DisplayName("P9: a full disk keeps no hint, loses none, and takes hints again later")
    void aFullDiskKeepsNoHintAndLosesNone() {
        HintFixture world = HintFixture.started();
        Cell first = world.cell("1");
        world.store(N2, "k", first);
        world.disk.setCapacityBytes(world.disk.usedBytes());
        int full = 0;
        Cell[] last = {first};
        for (int i = 0; i < 400; i++) {
            Cell cell = world.cell("x".repeat(10_000));
            Reply result = world.store(N2, "k", cell);
            if (result.isRefusal(Reason.DISK_FULL)) {
                full++;
            } else {
                last[0] = cell;
            }
        }
        assertThat(full).isPositive();
        assertThat(world.hints().find(Key.utf8("k"))).isEqualTo(last[0]);
        world.disk.setCapacityBytes(world.disk.usedBytes());
        assertThat(world.store(N3, "k", first)).matches(r -> r.isRefusal(Reason.DISK_FULL));
        world.losePower();
        assertThat(world.start()).isTrue();
        assertThat(world.hints().find(Key.utf8("k"))).isEqualTo(last[0]);
        world.disk.setCapacityBytes(Long.MAX_VALUE);
        world.loop.runFor(3_000);
        assertThat(world.store(N2, "k", world.cell("y"))).matches(Reply::isStored);
        assertThat(world.store(N3, "k", world.cell("y"))).matches(Reply::isStored);
        assertThat(world.fatal).isEmpty();
    }

    @Test
    @DisplayName("P10: after a failed sync no hint is acknowledged any more")
    void afterAFailedSyncNothingIsAcknowledged() {
        HintFixture world = HintFixture.started();
        world.store(N2, "a", world.cell("1"));
        world.disk.setFaults((operation, path, ordinal) ->
                operation == SimDisk.Operation.SYNC ? new IOException("the device is gone") : null);
        assertThat(world.store(N2, "b", world.cell("2"))).isNull();
        assertThat(world.store(N2, "c", world.cell("3"))).isNull();
        assertThat(world.fatal).hasSize(1);
    }

    @Test
    @DisplayName(
            "P9: hints that filled the disk go once they are delivered, and their space is free")
    void hintsThatFilledTheDiskLeaveIt() {
        HintFixture world = HintFixture.started();
        long before = world.disk.usedBytes();
        world.disk.setCapacityBytes(before + 12_000_000);
        int kept = 0;
        while (world.store(N2, "k" + kept, world.cell("x".repeat(10_000)))
                instanceof Reply.Written) {
            kept++;
        }
        assertThat(kept).isGreaterThan(1_000);
        world.target(N2).alive = true;
        assertThat(world.drained(60_000)).isTrue();
        assertThat(world.target(N2).held).hasSize(kept);
        world.loop.runFor(3_000);
        assertThat(world.disk.usedBytes()).isLessThan(before + 100_000);
        assertThat(world.store(N2, "k", world.cell("v"))).matches(Reply::isStored);
    }

    @Test
    void theSpaceOfDeliveredHintsComesBack() {
        HintFixture world = new HintFixture(1);
        world.options = HintFixture.inSegments(16_384);
        world.start();
        world.storeMany(N2, 0, 5_000);
        assertThat(world.status(N2).segments()).isGreaterThan(10);
        world.target(N2).alive = true;
        assertThat(world.drained(10_000)).isTrue();
        world.loop.runFor(2_000);
        assertThat(world.status(N2).segments()).isEqualTo(1);
        assertThat(world.disk.usedBytes()).isLessThan(20_000);
    }

    @Test
    @DisplayName("P12: hints that wait for a log to be opened are bounded")
    void whatWaitsForALogToBeOpenedIsBounded() {
        HintFixture world = HintFixture.started();
        List<Reply> atOnce = new ArrayList<>();
        world.loop.at(
                world.loop.nowNanos(),
                world.life,
                () -> {
                    for (int i = 0; i < 64; i++) {
                        Cell cell = world.cell("x".repeat(1 << 20));
                        world.hints().store(N2, Key.utf8("key" + i), cell, atOnce::add);
                    }
                });
        world.loop.runUntil(() -> !atOnce.isEmpty(), 10);
        assertThat(atOnce).hasSize(48).allMatch(r -> r.isRefusal(Reason.OVERLOADED));
        assertThat(world.lost(Loss.OVERFLOWED)).isEqualTo(48);
        assertThat(world.loop.runUntil(() -> atOnce.size() == 64, 10_000)).isTrue();
    }

    @Test
    void aLongOutageWithManyWritesOfTheSameKeysTakesBoundedSpace() {
        HintFixture world = new HintFixture(1);
        world.options = HintFixture.inSegments(16_384);
        world.start();
        for (int round = 0; round < 60; round++) {
            world.storeMany(N2, 0, 200);
            world.loop.runFor(300);
        }
        HintStatus.Target status = world.status(N2);
        assertThat(status.count()).isEqualTo(200);
        assertThat(status.logBytes()).isLessThan(4 * 16_384 + 2 * 200 * 80);
        world.losePower();
        world.start();
        assertThat(world.hints().status().count()).isEqualTo(200);
        world.target(N2).alive = true;
        assertThat(world.drained(5_000)).isTrue();
        assertThat(world.target(N2).held).hasSize(200);
    }

    @Test
    void aColdSegmentIsRewrittenAndItsHintsStay() {
        HintFixture world = new HintFixture(1);
        world.options = HintFixture.inSegments(16_384);
        world.start();
        world.storeMany(N2, 0, 20);
        for (int round = 0; round < 60; round++) {
            world.storeMany(N2, 20, 220);
            world.loop.runFor(300);
        }
        assertThat(world.status(N2).segments()).isLessThanOrEqualTo(6);
        assertThat(world.status(N2).count()).isEqualTo(220);
        world.losePower();
        world.start();
        world.target(N2).alive = true;
        assertThat(world.drained(5_000)).isTrue();
        assertThat(world.target(N2).held).hasSize(220);
    }

    @Test
    void manyHintsShareASync() {
        HintFixture world = HintFixture.started();
        world.disk.setSyncMillis(1);
        world.storeMany(N2, 0, 1);
        long before = world.syncs;
        int[] stored = {0};
        for (int i = 0; i < 4_000; i++) {
            String key = "k" + i;
            Cell cell = world.cell("v");
            world.loop.at(
                    world.loop.nowNanos() + i * 250_000L,
                    world.life,
                    () -> world.hints().store(N2, Key.utf8(key), cell, result -> stored[0]++));
        }
        assertThat(world.loop.runUntil(() -> stored[0] == 4_000, 5_000)).isTrue();
        // Four come during a sync of a millisecond.
        assertThat(world.syncs - before).isBetween(600L, 1_010L);
    }
}
