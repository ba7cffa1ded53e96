package dev.minidynamo.store.storage.wal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;

/** P11: how a log opens if its manifest is not what it wrote. */
class DamagedManifestTest {

    private static final String MANIFEST = "kv/manifest";
    private static final String SEGMENT = "kv/0000000001.seg";
    private static final List<String> RECORDS = LogFixture.texts("record", 3);

    private final LogFixture fixture = new LogFixture(1).open();

    @BeforeEach
    void writeAndStop() {
        fixture.appendAll(RECORDS);
        fixture.killProcess();
    }

    @Test
    void aLogOfALaterFormatIsRefusedAndLeftAlone() {
        byte[] later = ChecksummedFile.encode(SegmentManifest.MAGIC, 99, new byte[0]);
        fixture.disk.put(MANIFEST, later);

        assertThat(fixture.open().refused).hasMessageContaining("has format version 99");
        assertThat(fixture.disk.file(MANIFEST).bytes()).isEqualTo(later);
    }

    @Test
    void aManifestWithoutSegmentsIsBuiltAgain() {
        fixture.disk.put(MANIFEST, ChecksummedFile.encode(SegmentManifest.MAGIC, 1, new byte[16]));

        assertThat(fixture.open().replayed).isEqualTo(RECORDS);
        assertThat(fixture.recovery().notes()).anyMatch(note -> note.contains("do not fit"));
    }

    @Test
    void aSegmentWithoutHeaderAndManifestIsKeptInTheQuarantine() {
        byte[] segment = fixture.disk.file(SEGMENT).bytes();
        Arrays.fill(segment, 0, SegmentHeader.BYTES, (byte) 0x5a);
        fixture.disk.put(SEGMENT, segment);
        fixture.disk.put(MANIFEST, new byte[1]);

        assertThat(fixture.open().replayed).isEmpty();
        assertThat(fixture.recovery().damage()).isNotEmpty();
        assertThat(fixture.disk.paths())
                .filteredOn(path -> path.endsWith("kv-1.damaged"))
                .singleElement()
                .satisfies(path -> assertThat(fixture.disk.file(path).bytes()).isEqualTo(segment));
        assertThat(fixture.appendAll(List.of("next"))).containsExactly("next");
    }

    @Test
    void aLogThatEndsBeforeItsSnapshotIsReplayedWholeAndCountsAsDamaged() {
        fixture.open(new LogPosition(7, SegmentHeader.BYTES, 100), LogPosition.START);

        assertThat(fixture.replayed).isEqualTo(RECORDS);
        assertThat(fixture.recovery().damage()).isNotEmpty();
    }
}
