package dev.minidynamo.dashboard.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Figures, durations and counts in words. */
class WordsTest {

    @Test
    void figuresReadAsPeopleWriteThem() {
        assertThat(Words.bytes(12_400_000)).isEqualTo("11.8 MiB");
        assertThat(Words.micros(1_810)).isEqualTo("1.8 ms");
        assertThat(Words.duration(3_599_999)).isEqualTo("59 min");
        assertThat(Words.signedMillis(-3)).isEqualTo("−3 ms");
        assertThat(Words.count(1, "hint")).isEqualTo("1 hint");
    }
}
