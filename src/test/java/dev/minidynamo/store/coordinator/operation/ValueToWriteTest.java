package dev.minidynamo.store.coordinator.operation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;

import org.junit.jupiter.api.Test;

class ValueToWriteTest {

    private static final Version AT_5_SECONDS =
            new Version(Version.timestampOf(5_000) + 3, new NodeId("n1"), 1);

    @Test
    void theExpiryCountsFromNowAndNotFromATimestampThatIsAhead() {
        assertThat(value(1_500).cell(AT_5_SECONDS, 3_000).expiresAtMillis()).isEqualTo(4_500);
    }

    @Test
    void aValueWithoutATimeToLiveDoesNotExpire() {
        assertThat(value(0).cell(AT_5_SECONDS, 3_000).expiresAtMillis()).isEqualTo(Cell.NEVER);
    }

    @Test
    void aGivenExpiryIsKeptUnlessItHasPassed() {
        ValueToWrite value = new ValueToWrite(new byte[0], "a/b", 0, 4_321);

        assertThat(value.cell(AT_5_SECONDS, 3_000).expiresAtMillis()).isEqualTo(4_321);
        assertThat(value.cell(AT_5_SECONDS, 9_000).expiresAtMillis()).isEqualTo(9_001);
    }

    private static ValueToWrite value(long ttlMillis) {
        return new ValueToWrite(new byte[0], Cell.DEFAULT_CONTENT_TYPE, ttlMillis);
    }
}
