package dev.minidynamo.store.storage.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.storage.StoreFixture;
import dev.minidynamo.store.storage.records.CellRecord;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.stream.IntStream;

@Execution(ExecutionMode.CONCURRENT)
class WriterIdTableTest {

    private static final NodeId N1 = new NodeId("n1");

    private static void put(KeyIndex index, int key, int incarnation) {
        Version version = new Version(1_000L + incarnation, N1, incarnation);
        index.put(CellRecord.of(Key.utf8("k" + key), new Cell.Tombstone(version)), 1, 100);
    }

    private static Version version(KeyIndex index, int key) {
        return index.version(index.find(Key.utf8("k" + key)));
    }

    @Test
    void anIndexKeepsTheVersionsOfMoreThan65536Writers() {
        KeyIndex index = new KeyIndex();
        IntStream.range(0, 70_000).forEach(i -> put(index, i, i));
        index.markDamaged(index.find(Key.utf8("k69998")));
        assertThat(IntStream.range(0, 70_000)).allMatch(i -> version(index, i).incarnation() == i);
        assertThat(index.find(Key.utf8("k69999")).tombstone()).isTrue();
        assertThat(index.find(Key.utf8("k69999")).siblings()).isFalse();
    }

    @Test
    void aSnapshotWithMoreThan65536WritersIsRead() throws Exception {
        KeyIndex index = new KeyIndex();
        IntStream.range(0, 70_000).forEach(i -> put(index, i % 1_000, i));
        KeyIndex read = new KeyIndex();
        for (int leaf = index.nextLeaf(0);
                leaf < KeyIndex.LEAVES;
                leaf = index.nextLeaf(leaf + 1)) {
            ByteBuffer block = ByteBuffer.allocate(index.bucket(leaf).writtenBytes());
            index.bucket(leaf).write(leaf, block);
            IndexSnapshotFormat.readBuckets(block.array(), read);
        }
        IndexSnapshotFormat.readTail(IndexSnapshotFormat.tail(index, index.size()), read);
        put(read, 1_000, 70_000);
        assertThat(read.writers.all()).hasSize(70_000);
        assertThat(IntStream.rangeClosed(0, 1_000))
                .allMatch(i -> version(read, i).incarnation() == 69_000 + i);
    }

    @Test
    void aRunningStoreReusesTheNumbersOfReplacedWrites() {
        StoreFixture fixture = new StoreFixture(1).open();
        KeyIndex index = fixture.index();
        fixture.apply("k0", StoreFixture.live(1, "v"));
        for (int i = 1; i < 3 * WriterIdTable.MIN_REUSE_AT; i++) {
            index.writers.numberOf(N1, -i);
            if (i % 1_000 == 0) {
                fixture.loop.runFor(fixture.options.maintenance().everyMillis());
            }
        }
        assertThat(index.writers.all().size()).isLessThan(WriterIdTable.MIN_REUSE_AT + 2_000);
        assertThat(version(index, 0)).isEqualTo(StoreFixture.version(1));
    }

    @Test
    void aFullTableReplacesWritersThatNoEntryHas() {
        WriterIdTable table = new WriterIdTable();
        IntStream.range(0, WriterIdTable.MAX_WRITERS).forEach(i -> table.numberOf(N1, i));
        BitSet used = new BitSet();
        used.set(0, WriterIdTable.MAX_WRITERS - 2);
        table.reuseAllBut(used);
        assertThat(table.numberOf(N1, WriterIdTable.MAX_WRITERS - 2))
                .isEqualTo(WriterIdTable.MAX_WRITERS - 2);
        assertThat(table.numberOf(N1, -1)).isEqualTo(WriterIdTable.MAX_WRITERS - 1);
        assertThat(table.version(WriterIdTable.MAX_WRITERS - 1, 7))
                .isEqualTo(new Version(7, N1, -1));
    }
}
