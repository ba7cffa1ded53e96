package dev.minidynamo.store.hints;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;

import dev.minidynamo.store.storage.records.HintRecord;
import dev.minidynamo.teaching.simulator.SimRandom;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * P11: no bytes make the decoder of hint records throw, or loop.
 *
 * <p>Driven here by seeded mutation of what version 1 wrote, and by Jazzer with the profile {@code
 * fuzz}.
 */
class HintDecoderFuzzTest {

    private static final byte[] DELIVERED =
            HexFormat.of()
                    .parseHex(
                            "020000000200036361740102030405060708000000090"
                                    + "26e3100036361740102030405060708000000090"
                                    + "26e31");

    private final HintRecord record = new HintRecord();

    @FuzzTest
    void aRecord(byte[] bytes) {
        cells(bytes);
    }

    private int cells(byte[] bytes) {
        return record.readKnown(ByteBuffer.wrap(bytes)).size();
    }

    @Test
    void mutatedBytesAreReadOrRefused() {
        assertThat(cells(DELIVERED)).isEqualTo(2);
        SimRandom random = new SimRandom(11);
        for (int i = 0; i < 50_000; i++) {
            byte[] bytes = Arrays.copyOf(DELIVERED, 1 + random.nextInt(DELIVERED.length + 8));
            for (int flips = random.nextInt(4); flips > 0; flips--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
            }
            assertThat(cells(bytes)).isLessThanOrEqualTo(2);
        }
    }
}
