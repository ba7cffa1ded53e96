package dev.minidynamo.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;

class NodeClientTest {

    @ParameterizedTest
    @CsvSource({"1, 3", "9, 3", "60, 20"})
    void aCommandMayConnectForAThirdOfItsTimeoutAndAtLeastThreeSeconds(int timeout, int seconds) {
        assertThat(NodeClient.ofCommand(null, Duration.ofSeconds(timeout)).connectTimeout())
                .hasSeconds(seconds);
    }
}
