package dev.minidynamo.store.storage.wal;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;

import dev.minidynamo.store.ports.DiskFile;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimRandom;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * P11: no bytes make a decoder of the log throw, loop or believe them.
 *
 * <p>Each target is driven here by seeded mutation of what the log writes, and by Jazzer with the
 * profile {@code fuzz}.
 */
class LogDecoderFuzzTest {

    private static final SegmentHeader HEADER = new SegmentHeader(7, 1, 0);

    @FuzzTest
    void aSegment(byte[] bytes) throws IOException {
        scan(bytes);
    }

    @FuzzTest
    void aManifest(byte[] bytes) {
        manifest(bytes);
    }

    @FuzzTest
    void aSegmentHeader(byte[] bytes) {
        header(bytes);
    }

    /** Scans bytes as the records of a segment; every record believed has a true checksum. */
    private static int scan(byte[] bytes) throws IOException {
        SimDisk disk = new SimDisk(new SimRandom(1));
        disk.put("segment", bytes);
        int[] count = {0};
        try (DiskFile file = disk.open("segment")) {
            LogPosition from = new LogPosition(1, 0, 0);
            SegmentScanner scanner =
                    new SegmentScanner(
                            HEADER,
                            file,
                            (position, frameBytes, payload) -> {
                                assertThat(payload.remaining()).isBetween(1, frameBytes);
                                count[0]++;
                            },
                            List.of());
            SegmentScanner.Result result = scanner.scan(from, LogPosition.START, null);
            assertThat(result.end().offset()).isBetween(0L, (long) bytes.length);
        }
        return count[0];
    }

    private static void manifest(byte[] bytes) {
        SegmentManifest manifest = SegmentManifest.decode(bytes);
        if (manifest != null) {
            assertThat(SegmentManifest.decode(manifest.encode())).isEqualTo(manifest);
        }
        ChecksummedFile.Contents contents = ChecksummedFile.decode(SegmentManifest.MAGIC, bytes);
        if (contents != null) {
            assertThat(checked(contents.version(), contents.body())).isEqualTo(bytes);
        }
    }

    private static byte[] checked(int version, byte[] body) {
        return ChecksummedFile.encode(SegmentManifest.MAGIC, version, body);
    }

    private static void header(byte[] bytes) {
        SegmentHeader header = SegmentHeader.decode(bytes);
        if (header != null) {
            assertThat(header.encode()).isEqualTo(bytes);
        }
    }

    private static byte[] records(int count) {
        ByteBuffer out = ByteBuffer.allocate(4096);
        RecordFrame frame = new RecordFrame(HEADER);
        for (int i = 0; i < count; i++) {
            frame.encode(out, out.position(), i, Math.max(0, i - 2), new byte[20 + i]);
        }
        return Arrays.copyOf(out.array(), out.position());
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
    void mutatedBytesAreNeverAccepted() throws IOException {
        SimRandom random = new SimRandom(11);
        byte[] segment = records(12);
        assertThat(scan(segment)).isEqualTo(12);
        SegmentManifest whole =
                new SegmentManifest(
                        9,
                        List.of(
                                new SegmentManifest.Segment(1, 0, 99),
                                new SegmentManifest.Segment(2, 5, SegmentManifest.GROWING)),
                        List.of(new SegmentManifest.Gap(1, 50, 60, 4)));
        assertThat(SegmentManifest.decode(whole.encode())).isEqualTo(whole);
        for (int i = 0; i < 20_000; i++) {
            assertThat(scan(mutated(segment, random))).isLessThanOrEqualTo(12);
            manifest(mutated(whole.encode(), random));
            manifest(mutated(checked(1, whole.encode()), random));
            header(mutated(HEADER.encode(), random));
        }
        assertThat(Objects.requireNonNull(SegmentHeader.decode(HEADER.encode()))).isEqualTo(HEADER);
    }
}
