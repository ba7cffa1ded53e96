package dev.minidynamo.store.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.protocol.Reply.KeyCell;
import dev.minidynamo.store.storage.index.IndexSnapshotFormat;
import dev.minidynamo.store.storage.index.KeyIndex;
import dev.minidynamo.store.storage.records.CellRecord;
import dev.minidynamo.store.storage.state.ClockFileContent;
import dev.minidynamo.store.storage.state.CompletePartitionsFile;
import dev.minidynamo.store.storage.state.NodeIdentityFile;
import dev.minidynamo.store.storage.wal.ChecksummedFile.DamagedException;
import dev.minidynamo.store.storage.wal.LogPosition;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimRandom;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * P11: no bytes make a decoder of the store throw, loop or believe them.
 *
 * <p>Each target is driven here by seeded mutation of what the store writes, and by Jazzer with the
 * profile {@code fuzz}.
 */
class StoreDecoderFuzzTest {

    @FuzzTest
    void aCell(byte[] bytes) {
        cell(bytes);
    }

    @FuzzTest
    void aSnapshot(byte[] bytes) throws IOException {
        snapshot(bytes);
    }

    @FuzzTest
    void bucketsOfASnapshot(byte[] bytes) {
        buckets(bytes);
    }

    @FuzzTest
    void smallFiles(byte[] bytes) {
        small(bytes);
    }

    /** Decodes a cell; what decodes is the same after another round. */
    private static boolean cell(byte[] bytes) {
        KeyCell decoded = decode(bytes);
        if (decoded != null) {
            byte[] again = CellRecord.encode(decoded.key(), decoded.cell());
            assertThat(decode(again)).isEqualTo(decoded);
        }
        return decoded != null;
    }

    private static KeyCell decode(byte[] bytes) {
        List<CellRecord> records = new CellRecord.Format() {}.readKnown(ByteBuffer.wrap(bytes));
        return records.isEmpty() || records.getFirst().removed()
                ? null
                : new KeyCell(records.getFirst().key(), records.getFirst().cell());
    }

    private static boolean snapshot(byte[] bytes) throws IOException {
        SimDisk disk = new SimDisk(new SimRandom(1));
        disk.put("snapshot", bytes);
        try {
            IndexSnapshotFormat.load(disk, "snapshot", new KeyIndex());
            return true;
        } catch (DamagedException damaged) {
            return false;
        }
    }

    private static void buckets(byte[] bytes) {
        KeyIndex index = new KeyIndex();
        try {
            IndexSnapshotFormat.readBuckets(bytes, index);
            IndexSnapshotFormat.readTail(bytes, index);
        } catch (DamagedException damaged) {
            assertThat(damaged).hasMessageContaining(" ");
        }
    }

    private static void small(byte[] bytes) {
        DamagedLeafTracker map = DamagedLeafTracker.decode(bytes);
        if (map != null) {
            assertThat(DamagedLeafTracker.decode(map.encode())).isNotNull();
        }
        BitSet complete = CompletePartitionsFile.decode(bytes);
        if (complete != null) {
            assertThat(CompletePartitionsFile.decode(complete.toByteArray())).isEqualTo(complete);
        }
        ClockFileContent clock = ClockFileContent.decode(bytes);
        if (clock != null) {
            assertThat(ClockFileContent.decode(clock.encode())).isEqualTo(clock);
        }
        String text = new String(bytes, StandardCharsets.UTF_8);
        NodeIdentityFile identity = NodeIdentityFile.decode(text);
        if (identity != null) {
            assertThat(NodeIdentityFile.decode(identity.encode())).isEqualTo(identity);
        }
    }

    private static byte[] mutated(byte[] original, SimRandom random) {
        byte[] bytes = Arrays.copyOf(original, random.nextInt(original.length + 8));
        for (int i = random.nextInt(4); i > 0 && bytes.length > 0; i--) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
        }
        return bytes;
    }

    @Test
    @Tag("slow")
    void mutatedBytesAreDecodedOrRefused() throws IOException {
        SimRandom random = new SimRandom(12);
        Cell live = new Cell.Live(StoreFixture.version(9), new byte[30], "text/plain", 77);
        byte[] cell = CellRecord.encode(StoreFixture.key("some key"), live);
        byte[] clock = new ClockFileContent(1, 2, true, false, new LogPosition(3, 4, 5)).encode();
        byte[] node = NodeIdentityFile.of("a", "n1", 5).encode().getBytes(StandardCharsets.UTF_8);
        assertThat(cell(cell)).isTrue();
        for (int i = 0; i < 50_000; i++) {
            cell(mutated(cell, random));
            small(mutated(clock, random));
            small(mutated(node, random));
        }
    }

    @Test
    @Tag("slow")
    void aMutatedSnapshotIsRefused() throws IOException {
        StoreFixture fixture = new StoreFixture(1).open();
        fixture.fill(20, 1);
        fixture.snapshot();
        byte[] whole = fixture.disk.file("kv/snapshot").bytes();
        assertThat(snapshot(whole)).isTrue();
        SimRandom random = new SimRandom(13);
        for (int i = 0; i < 2000; i++) {
            byte[] bytes = mutated(whole, random);
            assertThat(snapshot(bytes)).isEqualTo(Arrays.equals(bytes, whole));
            buckets(bytes.length > 60 ? Arrays.copyOfRange(bytes, 46, bytes.length) : bytes);
        }
    }
}
