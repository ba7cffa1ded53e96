package dev.minidynamo.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;

import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.api.OtherLoopback;
import dev.minidynamo.cli.bench.KeyValueStub;
import dev.minidynamo.server.replication.HttpConnection;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;

class NodeClientTest {

    @ParameterizedTest
    @CsvSource({"1, 3", "9, 3", "60, 20"})
    void aCommandMayConnectForAThirdOfItsTimeoutAndAtLeastThreeSeconds(int timeout, int seconds) {
        assertThat(NodeClient.ofCommand(null, Duration.ofSeconds(timeout)).connectTimeout())
                .hasSeconds(seconds);
    }

    @Test
    void aServerIsFoundAtTheLoopbackAddressThatJavaDoesNotTry() throws IOException {
        InetAddress other = InetAddress.getByName(OtherLoopback.of("localhost"));
        assertThat(other).isNotEqualTo(InetAddress.getByName("localhost"));
        assumeTrue(canListenOn(other), "this system lacks " + other);
        HttpServer server = HttpServer.create(new InetSocketAddress(other, 0), 0);
        server.createContext("/", exchange -> exchange.sendResponseHeaders(204, -1));
        server.start();
        int port = server.getAddress().getPort();
        NodeClient client = NodeClient.ofCommand(null, Duration.ofSeconds(10));
        try {
            assertThat(client.isHealthy("localhost:" + port)).isTrue();
            assertThat(client.isHealthy("localhost:" + port)).as("the second time").isTrue();
            HttpConnection.connect("localhost", port, null).close();
        } finally {
            server.stop(0);
        }
        assertThat(client.isHealthy("localhost:" + port)).isFalse();
    }

    @Test
    void aTimeoutAndARefusedConnectionAreToldApart() throws IOException {
        NodeClient client = NodeClient.ofCommand(null, Duration.ofSeconds(10));
        Server node;
        try (ServerSocket paused = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            node = new Server("n1", "127.0.0.1:" + paused.getLocalPort());
            assertThat(client.at(node, Duration.ofMillis(50)).status().problem())
                    .isEqualTo("n1 did not answer in time.");
        }
        assertThat(client.at(node, Duration.ofSeconds(10)).status().problem())
                .isEqualTo("n1 did not answer (connection refused).");
    }

    private static boolean canListenOn(InetAddress address) {
        try (ServerSocket _ = new ServerSocket(0, 1, address)) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    void thePlaceholderOfAnAddressIsNeitherLookedUpNorNamed() {
        NodeClient client = NodeClient.ofCommand(null, Duration.ofSeconds(10));

        assertThatIOException()
                .isThrownBy(() ->
                        client.send(
                                "GET",
                                "http://c.invalid:1",
                                "/",
                                null,
                                Map.of(),
                                Duration.ofSeconds(1)))
                .withMessage("its address is not known");
    }

    @Test
    void valuesAreAskedForWithTheApiTokenAndAllElseWithTheSecret() throws IOException {
        try (KeyValueStub values = new KeyValueStub(_ -> 204);
                KeyValueStub rest = new KeyValueStub(_ -> 204)) {
            NodeClient client = new NodeClient("secret", "token", null);
            Duration timeout = Duration.ofSeconds(30);
            NodeApi first = client.at(new Server("n1", values.uri().toString()), timeout);
            NodeApi second = client.at(new Server("n2", rest.uri().toString()), timeout);

            first.read("k", KeyQuery.NONE);
            first.copies(new LocalCopiesReport.Query(List.of()));
            first.hints("n2", "0");
            first.notes(0, 0);
            second.status();
            second.members();
            second.clearLinkFaults();

            assertThat(values.credentials()).containsExactly("Bearer token");
            assertThat(rest.credentials()).containsExactly("Bearer secret");
        }
    }
}
