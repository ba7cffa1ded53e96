package dev.minidynamo.store.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;

/**
 * P11: no bytes of a peer make a decoder throw anything but that they are malformed.
 *
 * <p>{@link BatchCodecTest} drives the same decoders by seeded mutation; Jazzer drives these with
 * the profile {@code fuzz}.
 */
class ProtocolDecoderFuzzTest {

    @FuzzTest
    void requests(byte[] bytes) {
        try {
            byte[] again = BatchCodec.encode(BatchCodec.decodeRequests(bytes));
            assertThat(BatchCodec.encode(BatchCodec.decodeRequests(again))).isEqualTo(again);
        } catch (MalformedMessageException malformed) {
            assertThat(malformed).hasMessageContaining(" ");
        }
    }

    @FuzzTest
    void answers(byte[] bytes) {
        try {
            BatchAnswer answer = BatchCodec.decodeAnswer(bytes);
            byte[] again = BatchCodec.encode(answer, Integer.MAX_VALUE);
            assertThat(BatchCodec.decodeAnswer(again)).isEqualTo(answer);
        } catch (MalformedMessageException malformed) {
            assertThat(malformed).hasMessageContaining(" ");
        }
    }
}
