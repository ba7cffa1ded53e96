package dev.minidynamo.store.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NumberPaddingTest {

    @Test
    void numbersGetLeadingZerosAndAreNeverCut() {
        assertThat(NumberPadding.decimal(42, 10)).isEqualTo("0000000042");
        assertThat(NumberPadding.decimal(123, 2)).isEqualTo("123");
        assertThat(NumberPadding.hex(10, 2)).isEqualTo("0a");
        assertThat(NumberPadding.hex(-1, 16)).isEqualTo("ffffffffffffffff");
    }
}
