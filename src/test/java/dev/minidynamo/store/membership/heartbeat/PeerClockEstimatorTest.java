package dev.minidynamo.store.membership.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.coordinator.CoordinatorOptions;
import dev.minidynamo.store.ports.Clock;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerClockEstimatorTest {

    /** Both clocks are equal. The peer answers at once, but this node reads the answer late. */
    @ParameterizedTest
    @CsvSource({"10, true", "980, true", "1000, false", "1276, false"})
    void aSlowHeartbeatIsNotTakenForAnOffsetThatRefusesWrites(long roundTripMillis, boolean known) {
        PeerClockEstimator peer = new PeerClockEstimator();
        long now = roundTripMillis * Clock.NANOS_PER_MILLI;

        peer.add(0, now, 0);

        assertThat(peer.known(now, Long.MAX_VALUE)).isEqualTo(known);
        if (known) {
            assertThat(roundTripMillis - peer.wallMillisAt(now))
                    .isLessThan(CoordinatorOptions.MAX_DRIFT_MILLIS);
        }
    }
}
