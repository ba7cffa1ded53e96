package dev.minidynamo.store.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DigitsTest {

    @Test
    void numbersGetLeadingZerosAndAreNeverCut() {
        assertThat(Digits.decimal(42, 10)).isEqualTo("0000000042");
        assertThat(Digits.decimal(123, 2)).isEqualTo("123");
        assertThat(Digits.hex(10, 2)).isEqualTo("0a");
        assertThat(Digits.hex(-1, 16)).isEqualTo("ffffffffffffffff");
    }
}
