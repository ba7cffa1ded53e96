package dev.minidynamo.server.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LoggedStateTest {

    private static final long HOUR_MILLIS = 3_600_000;

    private final LoggedState state = new LoggedState();

    @Test
    void theEndOfAStateIsNotLoggedIfItsBeginningWasNot() {
        for (int outage = 0; state.update(true, 0); outage++) {
            assertThat(state.update(false, 0)).as("the end of outage %d", outage).isTrue();
        }

        state.outdateLine(0);

        assertThat(state.update(false, HOUR_MILLIS)).isFalse();
    }
}
