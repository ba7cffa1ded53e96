package dev.minidynamo.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.minidynamo.api.ServerHeader;
import dev.minidynamo.cli.bench.KeyValueStub;
import dev.minidynamo.client.NodeApi;
import dev.minidynamo.config.CommandException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

class CommandClientTest {

    @ParameterizedTest
    @CsvSource({
        "23011, http://localhost:23011",
        ":9001, http://localhost:9001",
        "localhost:9001, http://localhost:9001",
        "10.0.0.7:9001, http://10.0.0.7:9001",
        "node1.example, http://node1.example",
        "[::1]:9001, http://[::1]:9001",
        "https://store.example/a/, https://store.example/a",
    })
    void shortFormsOfAnAddressAreCompleted(String given, String url) {
        assertThat(CommandClient.url(given)).hasToString(url);
    }

    /**
     * If a number such as 99999 were accepted as a host, it would be read as an IP address
     * somewhere on the network.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "99999",
                "http://23011",
                "23011:9001",
                "10.1:9001",
                "0x7f000001",
                "localhost.9001",
                "localhost:99999",
                "ftp://localhost",
                "http://user@localhost:9001",
                "http://localhost:9001?a=b",
                "",
                "a b",
            })
    void anIncompleteAddressIsRefused(String given) {
        assertThatThrownBy(() -> CommandClient.url(given))
                .isInstanceOf(CommandException.class)
                .hasMessageContaining("must be an address such as");
    }

    @Test
    void theNextRequestBeginsAtTheNodeThatHasAnswered() throws IOException {
        try (KeyValueStub dashboard = new KeyValueStub(_ -> 404);
                KeyValueStub node = new KeyValueStub(_ -> 200)) {
            dashboard.answerWithHeader(ServerHeader.NAME, ServerHeader.DASHBOARD);
            List<String> urls = List.of(dashboard.uri().toString(), node.uri().toString());
            CommandClient client = new CommandClient(urls, Duration.ofSeconds(30), null);

            client.askNode(NodeApi::health);
            client.askNode(NodeApi::health);

            assertThat(dashboard.requests()).isOne();
            assertThat(node.requests()).isEqualTo(2);
        }
    }
}
