package dev.minidynamo.client.bulk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.api.JsonLineReader;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.api.KeySource;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.Server;
import dev.minidynamo.client.ServerAnswer;
import dev.minidynamo.server.TestNode;
import dev.minidynamo.server.http.RawHttp;
import dev.minidynamo.store.coordinator.CoordinatorOptions;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What the client does if a proxy stands between it and a node, and writes get no answer. */
class UnansweredWritesTest {

    private static final long DRIFT = CoordinatorOptions.MAX_DRIFT_MILLIS;

    private TestNode node;
    private UnreliableProxy proxy;

    @BeforeEach
    void start() throws IOException {
        node = TestNode.withCarts();
        proxy = new UnreliableProxy(node.port());
    }

    @AfterEach
    void stop() {
        proxy.close();
        node.close();
    }

    private KeyClient client(Server... servers) {
        return new KeyClient(
                NodeClient.ofCommand(null), () -> List.of(servers), Duration.ofSeconds(20), 5);
    }

    private Server direct() {
        return new Server("n1", "127.0.0.1:" + node.port());
    }

    private static ServerAnswer put(KeyClient client, String value) {
        return client.send(
                KeyLine.put(new byte[] {'a'}, value.getBytes(StandardCharsets.UTF_8), "text/plain"),
                KeyQuery.NONE);
    }

    private static long store(KeyClient client, int keys, String value) throws IOException {
        String lines =
                IntStream.range(0, keys)
                        .mapToObj(i -> "{\"key\":\"k%d\",\"value\":\"%s\"}\n".formatted(i, value))
                        .collect(Collectors.joining());
        InputStream file = new ByteArrayInputStream(lines.getBytes(StandardCharsets.UTF_8));
        return new KeyImport(client, KeyQuery.NONE, false, _ -> {})
                .run(JsonLineReader.ofExport(file))
                .stored();
    }

    private String valueOf(String key) throws IOException {
        return RawHttp.send(node.port(), "GET", "/kv/" + key, "", new byte[0]).text();
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(ints = {-1, 502, 503, 504})
    void aWriteIsRepeatedOnlyWhenItsFirstAttemptCanNoLongerWin(int status) throws IOException {
        proxy.instead = _ -> status;
        KeyClient client = client(proxy.server(), direct());
        assertThat(put(client, "old").server()).isEqualTo(direct());
        UnreliableProxy.Write first = proxy.writes.getFirst();
        assertThat(System.currentTimeMillis()).isGreaterThanOrEqualTo(first.deadline() + DRIFT);
        put(client, "new");
        assertThat(proxy.deliver(first).text()).contains("rejected");
        assertThat(valueOf("a")).isEqualTo("new");
        assertThat(client.warning()).isEmpty();
    }

    @Tag("slow")
    @Test
    void aBatchIsRepeatedOnlyWhenItsFirstAttemptCanNoLongerWin() throws IOException {
        proxy.instead = _ -> proxy.writes.size() == 1 ? 504 : 0;
        KeyClient client = client(proxy.server());
        assertThat(store(client, 8, "old")).isEqualTo(8);
        assertThat(proxy.writes.get(1).arrivedMillis())
                .isGreaterThanOrEqualTo(proxy.writes.getFirst().deadline() + DRIFT);
        store(client, 8, "new");
        assertThat(proxy.deliver(proxy.writes.getFirst()).status()).isEqualTo(503);
        assertThat(valueOf("k0")).isEqualTo("new");
    }

    @Test
    void theDeadlineFollowsTheClusterAlsoIfItsTimeJumps() throws IOException {
        node.setClockForward(Duration.ofHours(1));
        KeyClient client = client(proxy.server());
        assertThat(put(client, "1").ok()).isTrue();
        assertThat(proxy.writes).hasSize(1);
        node.setClockForward(Duration.ofHours(1));
        assertThat(put(client, "2").ok()).isTrue();
        assertThat(proxy.writes).hasSize(3);
        assertThat(valueOf("a")).isEqualTo("2");
    }

    @Test
    void aWriteThatAnOlderNodeMayStillCarryOutIsNamed() {
        proxy.older = true;
        proxy.instead = _ -> -1;
        KeyClient client = client(proxy.server(), direct());
        assertThat(put(client, "1").ok()).isTrue();
        assertThat(client.warning())
                .startsWith("proxy did not answer a write, and runs an older release");
    }

    @Test
    void batchesShrinkToWhatAProxyAccepts() throws IOException {
        proxy.instead = write -> write.body().length > 20_000 ? 413 : 0;
        assertThat(store(client(proxy.server()), 100, "я".repeat(300))).isEqualTo(100);
        assertThat(proxy.writes)
                .allMatch(write -> write.method().equals("POST"))
                .hasSizeLessThan(25);
        assertThat(node.replica.cells).hasSize(100);
    }

    @Test
    void aValueThatFitsOnlyWithoutItsLineIsSentAlone() throws IOException {
        proxy.instead = write -> write.body().length > 1_000 ? 413 : 0;
        assertThat(store(client(proxy.server()), 3, "я".repeat(300))).isEqualTo(3);
        assertThatThrownBy(() -> store(client(proxy.server()), 3, "я".repeat(600)))
                .hasMessageContainingAll("stopped at line 1", "413");
    }

    /** The line carries 8 KB a second, so the whole file would take four seconds. */
    @Tag("slow")
    @Test
    void anImportOverASlowLineSendsLessAtATime() throws IOException {
        proxy.instead =
                write -> {
                    LockSupport.parkNanos(write.body().length * 125_000L);
                    return 0;
                };
        assertThat(store(client(proxy.server()), 32, "x".repeat(1_000))).isEqualTo(32);
        assertThat(proxy.writes.get(1).body().length)
                .isLessThan(proxy.writes.getFirst().body().length / 2);
    }

    @Test
    void linesAreStoredWhileTheInputIsStillOpen() throws Exception {
        PipedOutputStream producer = new PipedOutputStream();
        KeySource pipe = JsonLineReader.ofExport(new PipedInputStream(producer));
        FutureTask<KeyImport.Counts> running =
                new FutureTask<>(() ->
                        new KeyImport(client(direct()), KeyQuery.NONE, false, _ -> {}).run(pipe));
        new Thread(running).start();
        producer.write(
                "{\"key\":\"a\",\"value\":\"1\"}\n{\"key\":\"b\",\"values\":[]}\n"
                        .getBytes(StandardCharsets.UTF_8));
        producer.flush();
        await().until(() -> valueOf("a").equals("1"));
        producer.close();
        assertThat(running.get()).isEqualTo(new KeyImport.Counts(1, 1, 0, 0));
    }
}
