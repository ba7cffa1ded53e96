package dev.minidynamo.client.bulk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.WireMock;
import com.github.tomakehurst.wiremock.core.WireMockConfiguration;
import com.github.tomakehurst.wiremock.http.Fault;
import com.github.tomakehurst.wiremock.stubbing.Scenario;

import dev.minidynamo.api.JsonLineReader;
import dev.minidynamo.api.JsonLineWriter;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.Server;
import dev.minidynamo.server.TestNode;
import dev.minidynamo.server.http.RawHttp;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Import, export and deletion at one node, behind a proxy that can fail. */
class ManyKeysTest {

    private static TestNode node;
    private static WireMockServer proxy;

    @BeforeAll
    static void start() {
        node = TestNode.withCarts();
        proxy =
                new WireMockServer(
                        WireMockConfiguration.options()
                                .bindAddress("127.0.0.1")
                                .dynamicPort()
                                .http2PlainDisabled(true));
        proxy.start();
    }

    @AfterAll
    static void stop() {
        proxy.stop();
        node.close();
    }

    @BeforeEach
    void reset() throws IOException {
        node.replica.override = request -> null;
        node.replica.cells.clear();
        proxy.resetAll();
        proxy.stubFor(
                WireMock.any(WireMock.anyUrl())
                        .atPriority(10)
                        .willReturn(
                                WireMock.aResponse()
                                        .proxiedFrom("http://127.0.0.1:" + node.port())));
        // WireMock does not pass on the answer to OPTIONS.
        String description = RawHttp.send(node.port(), "OPTIONS", "/kv", "", new byte[0]).text();
        proxy.stubFor(WireMock.options(WireMock.anyUrl()).willReturn(WireMock.okJson(description)));
    }

    private static KeyClient client(int maxAttempts) {
        List<Server> servers = List.of(new Server("n1", "127.0.0.1:" + proxy.port()));
        return new KeyClient(
                NodeClient.ofCommand(null, Duration.ofSeconds(20)),
                () -> servers,
                Duration.ofSeconds(20),
                maxAttempts);
    }

    private static String lines(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> "{\"key\":\"%s%05d\",\"value\":\"%d\"}\n".formatted(prefix, i, i))
                .collect(Collectors.joining());
    }

    private static KeyImport.Counts store(String lines, boolean onlyMissing, int maxAttempts)
            throws IOException {
        InputStream file = new ByteArrayInputStream(lines.getBytes(StandardCharsets.UTF_8));
        return new KeyImport(client(maxAttempts), KeyQuery.NONE, onlyMissing, _ -> {})
                .run(JsonLineReader.ofExport(file));
    }

    private static KeyImport.Counts store(String lines) throws IOException {
        return store(lines, false, 1);
    }

    @Test
    void aFormerCartIsRefusedBeforeItIsOverwritten() throws IOException {
        String formerCart =
                "{\"key\":\"list/ann\",\"values\":[{\"value\":\"a\"},{\"value\":\"b\"}]}\n";

        assertThatThrownBy(() -> store(lines("before", 1) + formerCart + lines("after", 1)))
                .hasMessageStartingWith("stopped at line 2: this cluster would keep only one")
                .hasMessageEndingWith("Stored before it: 1. Stored after it: 0.");
        assertThat(node.replica.cells).hasSize(1);

        store("{\"key\":\"list/ann\",\"value\":\"kept\"}\n");
        assertThat(store(formerCart, /* onlyMissing= */ true, 1).alreadyThere()).isOne();
    }

    private static String export() throws IOException {
        List<KeyLine> lines = new ArrayList<>();
        new KeyExport(client(1), KeyQuery.NONE).run(new byte[0], lines::add);
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        JsonLineWriter writer = JsonLineWriter.ofExport(file);
        for (KeyLine line : lines) {
            writer.write(line);
        }
        return file.toString(StandardCharsets.US_ASCII);
    }

    private static List<String> methods() {
        return proxy.getAllServeEvents().reversed().stream()
                .map(event -> event.getRequest().getMethod().getName())
                .toList();
    }

    private static void refuseWritesOf(String key, Reply.Reason reason) {
        node.replica.override =
                request ->
                        request instanceof Request.Write write && write.key().equals(Key.utf8(key))
                                ? new Reply.Refused(reason, "planted")
                                : null;
    }

    @Test
    void manyKeysNeedFewRequestsAlsoIfTheyAreCartsOrExist() throws IOException {
        String lines = lines("a", 2_100) + lines("cart/", 100);
        assertThat(store(lines).stored()).isEqualTo(2_200);
        assertThat(methods()).startsWith("OPTIONS", "POST").containsOnly("OPTIONS", "POST");
        assertThat(store(lines + lines("d", 1), true, 1))
                .isEqualTo(new KeyImport.Counts(1, 0, 2_200, 0));
        assertThat(export()).isEqualTo(lines + lines("d", 1));
        assertThat(methods()).hasSizeLessThan(20);
    }

    @Test
    void aRepeatedKeyIsTreatedAsIfTheEntriesCameOneByOne() throws IOException {
        String twice = lines("cart/", 1) + lines("cart/", 1).replace("\"0\"", "\"last\"");
        store(twice);
        assertThat(export()).isEqualTo("{\"key\":\"cart/00000\",\"value\":\"last\"}\n");
        assertThat(store(twice.replace("cart/", "a"), true, 1))
                .isEqualTo(new KeyImport.Counts(1, 0, 0, 1));
    }

    @Test
    void everyArrayOfTheInputIsStored() throws IOException {
        assertThat(
                        store(
                                        "[%s][] [%s]%s"
                                                .formatted(
                                                        lines("a", 1),
                                                        lines("b", 1),
                                                        lines("c", 1)))
                                .stored())
                .isEqualTo(3);
        assertThatThrownBy(() -> store("[" + lines("a", 1))).hasMessageContaining("end-of-input");
    }

    @Test
    void aFailureNamesItsEntryAndWhatIsStored() {
        refuseWritesOf("a00002", Reply.Reason.DISK_FULL);
        assertThatThrownBy(() -> store("\n" + lines("a", 10)))
                .hasMessageStartingWith(
                        "stopped at line 4: n1 answered 507: The write needs 1 node (W=1)")
                .hasMessageContaining("n1 has no room")
                .hasMessageNotContaining("..")
                .hasMessageEndingWith(
                        "That is entry 3, with the key a00002, which may still be stored. Stored"
                                + " before it: 2. Stored after it: 7.");
        assertThat(node.replica.cells).hasSize(9);
    }

    @Test
    void theEntriesBeforeOneThatTheNodeRefusesAreStored() {
        String tooLarge = "{\"key\":\"b\",\"value\":\"%s\"}\n".formatted("x".repeat((1 << 20) + 1));
        assertThatThrownBy(() -> store(lines("a", 3) + tooLarge + lines("c", 3)))
                .hasMessageStartingWith("stopped at line 4: n1 answered 413")
                .hasMessageEndingWith("Stored before it: 3. Stored after it: 0.");
        assertThat(node.replica.cells).hasSize(3);
    }

    @Test
    void onlyTheLinesThatHaveFailedAreRepeated() throws IOException {
        AtomicInteger writes = new AtomicInteger();
        node.replica.override =
                request ->
                        request instanceof Request.Write write
                                        && write.hintFor() == null
                                        && writes.incrementAndGet() == 2
                                ? new Reply.Refused(Reply.Reason.OVERLOADED, "planted")
                                : null;
        assertThat(store(lines("a", 5)).stored()).isEqualTo(5);
        assertThat(writes).hasValue(6);
    }

    @Test
    @Tag("slow")
    void anImportOutlastsALostAnswerAndKeepsTheExactExpiry() throws IOException {
        proxy.stubFor(
                WireMock.post("/kv")
                        .inScenario("node dies")
                        .whenScenarioStateIs(Scenario.STARTED)
                        .willReturn(WireMock.status(502))
                        .willSetStateTo("dying"));
        proxy.stubFor(
                WireMock.post("/kv")
                        .inScenario("node dies")
                        .whenScenarioStateIs("dying")
                        .willReturn(WireMock.aResponse().withFault(Fault.EMPTY_RESPONSE))
                        .willSetStateTo("back"));
        String line =
                "{\"key\":\"a\",\"value\":\"1\",\"expiresAtMillis\":%d}\n"
                        .formatted(System.currentTimeMillis() + 600_123);
        assertThat(store(line, false, 3).stored()).isEqualTo(1);
        assertThat(export()).isEqualTo(line);
    }

    @Test
    void aRefusalGivesItsRealReason() {
        proxy.stubFor(
                WireMock.any(WireMock.anyUrl())
                        .willReturn(WireMock.jsonResponse("{\"detail\":\"no token\"}", 401)));
        assertThatThrownBy(() -> store(lines("a", 1), true, 1))
                .hasMessageContaining("n1 answered 401: no token");
    }

    @Test
    void aDeletionKeepsWhatWasWrittenAfterItsCount() throws IOException {
        store(lines("cart/old/", 3) + lines("cart/older", 1));
        byte[] prefix = "cart/old/".getBytes(StandardCharsets.UTF_8);
        KeyDeletion deletion = new KeyDeletion(client(1), KeyQuery.NONE);
        KeyDeletion.Count count = deletion.count(prefix, _ -> {});
        node.advance(Duration.ofMillis(10));
        store(lines("cart/old/new", 1));
        assertThat(count.keys()).isEqualTo(3);
        assertThat(deletion.delete(prefix, count.selection(), _ -> {}))
                .isEqualTo(new KeyDeletion.Result(3, 1));
        assertThat(export()).isEqualTo(lines("cart/old/new", 1) + lines("cart/older", 1));
    }
}
