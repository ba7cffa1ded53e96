package dev.minidynamo.store.protocol;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import org.junit.jupiter.api.Test;

import java.util.Arrays;

class WireReaderTest {

    @Test
    void aNumberWithoutAnEndIsRefused() {
        byte[] endless = new byte[11];
        Arrays.fill(endless, (byte) 0x80);
        assertThatExceptionOfType(MalformedMessageException.class)
                .isThrownBy(() -> WireReader.read(endless, WireReader::signedVarint))
                .withMessageContaining("more than 64 bits");
    }

    @Test
    void aListThatIsLongerThanAllowedIsRefused() {
        byte[] three = {0, 0, 0, 3, 1, 1, 1};
        assertThatExceptionOfType(MalformedMessageException.class)
                .isThrownBy(() -> WireReader.read(three, in -> in.list(2, in::flag)))
                .withMessageContaining("at most 2 items");
    }
}
