package dev.minidynamo.store.storage.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.store.storage.StoreFixture;
import dev.minidynamo.store.storage.wal.ChecksummedFile;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.BitSet;
import java.util.List;

/** The small files of a data folder, if they cannot be read or written. */
class StateFilesTest {

    private final StoreFixture fixture = new StoreFixture(1);

    @Test
    void theFifthFailureInARowEndsTheNode() {
        StateFileFailures failures = new StateFileFailures(fixture.ports());
        for (int round = 0; round < 2; round++) {
            failures.onWritten();
            for (int i = 0; i < 4; i++) {
                failures.onFailure(new IOException("Input/output error"));
                failures.onFailure(new DiskFullException("No space left on device"));
            }
        }
        assertThat(fixture.fatal).isEmpty();

        failures.onFailure(new IOException("Input/output error"));
        assertThat(fixture.fatal)
                .containsExactly(
                        "A file in the data folder cannot be written (Input/output error).");
    }

    @Test
    void aRingFileWithARightChecksumAndWrongContentsCountsAsMissing() {
        fixture.disk.put(RingFile.NAME, ChecksummedFile.encode(0x4d445247, 1, new byte[3]));
        assertThat(new RingFile(fixture.disk).read()).isNull();
    }

    @Test
    void aDamagedFileOfEarlierRingsCountsAsEmpty() throws IOException {
        EarlierRingsFile file = new EarlierRingsFile(fixture.disk);
        BitSet lost = BitSet.valueOf(new long[] {5});
        file.write(new EarlierRingsFile.Contents(lost, List.of()));
        assertThat(file.read().lost()).isEqualTo(lost);

        fixture.disk.file("earlier").flipBit(100);
        assertThat(file.read()).isEqualTo(new EarlierRingsFile.Contents(new BitSet(), List.of()));
    }
}
