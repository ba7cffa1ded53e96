package dev.minidynamo.store.ports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class LatencyWindowTest {

    @Test
    void percentilesAreWithinOnePercentOfThoseOfHdrHistogram() {
        LatencyWindow window = new LatencyWindow();
        Histogram exact = new Histogram(5);
        for (long micros = 1; micros < 400_000_000; micros += 1 + micros / 50) {
            window.record(micros * 1_000);
            exact.recordValue(micros);
        }
        for (double percent : new double[] {0, 1, 50, 90, 99, 99.9, 100}) {
            double right = exact.getValueAtPercentile(percent);
            assertThat((double) window.micros(percent)).isCloseTo(right, within(right / 100));
        }
    }

    @Test
    void twoWindowsAreSeenAndAllAreCounted() {
        LatencyWindow window = new LatencyWindow();
        assertThat(window.micros(99)).isZero();
        window.record(7_000);
        window.roll();
        assertThat(window.micros(99)).isEqualTo(7);
        window.record(Long.MAX_VALUE);
        window.record(-1);
        window.roll();
        assertThat(window.micros(0)).isZero();
        assertThat(window.micros(100)).isEqualTo((1L << 32) - 1);
        window.roll();
        assertThat(window.micros(99)).isZero();
        assertThat(window.count()).isEqualTo(3);
    }
}
