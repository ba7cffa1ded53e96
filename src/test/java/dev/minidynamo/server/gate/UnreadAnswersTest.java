package dev.minidynamo.server.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.server.TestNode;
import dev.minidynamo.server.http.RawHttp;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.web.ApiOptions;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Clients that ask for long values and do not read them (P12). */
@Tag("slow")
class UnreadAnswersTest {

    private static final int VALUE_BYTES = 1 << 20;
    private static final ApiOptions.Timeouts TIMES = ApiOptions.Timeouts.DEFAULT;

    private final TestNode node =
            TestNode.alone(
                    new ApiOptions(
                            new ApiOptions.Limits(VALUE_BYTES, 512, 4 * VALUE_BYTES, 1_000),
                            TIMES,
                            QuorumMode.SLOPPY,
                            TestNode.OPEN));
    private final List<RawHttp.Kept> held = new ArrayList<>();

    @AfterEach
    void stop() throws IOException {
        for (RawHttp.Kept client : held) {
            client.close();
        }
        node.close();
        assertThat(node.bugs).isEmpty();
    }

    private RawHttp.Answer send(String method, String key, int bytes) throws IOException {
        return RawHttp.send(node.port(), method, "/kv/" + key, "", new byte[bytes]);
    }

    /**
     * Sends so many requests on one connection that the answers do not fit into the buffers of the
     * operating system.
     */
    private void askAndDoNotRead() throws IOException {
        RawHttp.Kept client = new RawHttp.Kept(node.port());
        held.add(client);
        client.send("GET /kv/long HTTP/1.1\r\nHost: localhost\r\n\r\n".repeat(40));
    }

    @Test
    void takeNoMoreMemoryThanThereIsForThemAndAreClosed() throws IOException {
        send("PUT", "long", VALUE_BYTES);
        send("PUT", "short", 1_000);
        for (int i = 0; i < 8; i++) {
            askAndDoNotRead();
        }

        await().until(() -> send("GET", "long", 0).status() == 503);
        assertThat(send("GET", "long", 0).header("Retry-After")).isEqualTo("1");
        assertThat(send("GET", "short", 0).status()).isEqualTo(200);

        await().pollInterval(Duration.ofMillis(500))
                .until(() -> {
                    node.advance(Duration.ofMillis(TIMES.bodyMillis()));
                    return send("GET", "long", 0).status() == 200;
                });
    }
}
