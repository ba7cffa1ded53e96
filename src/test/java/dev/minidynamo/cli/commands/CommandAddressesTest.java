package dev.minidynamo.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;

import dev.minidynamo.cli.bench.KeyValueStub;
import dev.minidynamo.cli.servers.CommandLineFixture;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/** Commands that get another address than the one at which nodes reach each other. */
@Tag("slow")
class CommandAddressesTest extends CommandLineFixture {

    /** A node that answers every request, in a ring whose addresses lead nowhere from here. */
    private static KeyValueStub node(String id, boolean n3Answers) throws IOException {
        KeyValueStub stub = new KeyValueStub(_ -> 200);
        stub.answerWith(
                """
                {"self": "%s", "node": "%<s", "synchronised": true, "peers": {"peers": []},
                 "notReadyBecause": "", "standing": "USUAL", "problems": [], "nodesFileDifference": "",
                 "hints": {"count": 7, "targets": []}, "antiEntropy": {}, "store": {"log": {}},
                 "nodes": [{"id": "n1", "address": "127.0.0.1:1", "answers": true},
                           {"id": "n2", "address": "127.0.0.1:2", "answers": true},
                           {"id": "n3", "address": "127.0.0.1:3", "answers": %s}]}
                """
                        .formatted(id, n3Answers));
        return stub;
    }

    private List<String> table() {
        return out.toString().lines().skip(1).map(line -> line.replaceAll(" +", " ")).toList();
    }

    @Test
    void statusAsksNodesAtTheGivenAddressesAndTheRestThroughThem() throws IOException {
        try (KeyValueStub n1 = node("n1", true);
                KeyValueStub n2 = node("n2", true)) {
            assertThat(run("status", "--url=" + n2.uri() + "," + n1.uri())).isZero();

            assertThat(table())
                    .startsWith(
                            "n1 " + n1.uri() + " up 7 0 0 unknown",
                            "n2 " + n2.uri() + " up 7 0 0 unknown",
                            "n3 http://127.0.0.1:3 up - - - -")
                    .last()
                    .asString()
                    .startsWith("Only other nodes reach n3.");
        }
    }

    @Test
    void aReadThatGets503GoesOnAtTheNextAddressButAWriteDoesNot() throws IOException {
        try (KeyValueStub cutOff = new KeyValueStub(_ -> 503);
                KeyValueStub other = new KeyValueStub(_ -> 0)) {
            String urls = "--url=" + cutOff.uri() + "," + other.uri();
            other.values().put("/kv?key=lamp", new byte[] {'1'});

            assertThat(run("put", urls, "lamp", "2")).isEqualTo(1);
            assertThat(other.requests()).isZero();
            assertThat(run("get", "--json", urls, "lamp")).isZero();
            assertThat(out.toString()).contains(other.uri().toString());
        }
    }

    @Test
    void aReadReportsThe503IfTheOtherAddressDoesNotAnswer() throws IOException {
        try (KeyValueStub cutOff = new KeyValueStub(_ -> 503)) {
            assertThat(run("get", "--url=" + cutOff.uri() + ",127.0.0.1:1", "lamp")).isEqualTo(1);
        }
        assertThat(err.toString()).contains("answered 503");
    }

    @Test
    void aNodeThatAnswersNobodyIsNotCalledUp() throws IOException {
        try (KeyValueStub n1 = node("n1", false)) {
            assertThat(run("status", "--url=" + n1.uri())).isEqualTo(1);
        }
        assertThat(table()).contains("n3 http://127.0.0.1:3 no answer - - - -");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "status",
                "nodes",
                "nodes remove n2",
                "nodes remove n2 --dry-run",
                "nodes add n4 --addr=127.0.0.1:1"
            })
    void aCommandForNodesSaysThatADashboardIsNone(String command) throws IOException {
        HttpServer dashboard = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        dashboard.createContext(
                "/",
                exchange -> {
                    exchange.getResponseHeaders().set("Dynamo-Server", "dashboard");
                    exchange.sendResponseHeaders(
                            exchange.getRequestMethod().equals("GET") ? 404 : 403, -1);
                    exchange.close();
                });
        dashboard.start();
        String url = "http://127.0.0.1:" + dashboard.getAddress().getPort();
        try {
            assertThat(run((command + " --url=" + url).split(" "))).isEqualTo(3);
        } finally {
            dashboard.stop(0);
        }
        assertOneSentence(
                "no node answered: "
                        + url
                        + " (this is a dashboard; the command needs the address of a node, such as"
                        + " localhost:9001).");
    }

    @ParameterizedTest
    @ValueSource(strings = {"scenario handoff --url=", "nodes add --dashboard="})
    void aCommandForTheDashboardSaysThatANodeIsNone(String command) throws IOException {
        try (KeyValueStub node = new KeyValueStub(_ -> 404)) {
            assertThat(run((command + node.uri()).split(" "))).isEqualTo(3);
        }
        assertThat(err.toString()).hasLineCount(1).contains("this is no dashboard");
    }
}
