package dev.minidynamo.server.loop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.server.AbstractOneNodeTest;
import dev.minidynamo.server.http.RawHttp;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.Random;

/** Connections for which the event loop waits. */
class EventLoopConnectorTest extends AbstractOneNodeTest {

    private static final String GET = "GET %s HTTP/1.1\r\nHost: localhost\r\n\r\n";
    private static final int REQUESTS = 20;

    @Test
    void requestsThatComeBeforeAnAnswerAreAnsweredInTheirOrder() throws IOException {
        for (int i = 0; i < REQUESTS; i++) {
            put("/kv/p" + i, "value " + i);
        }
        try (RawHttp.Kept client = new RawHttp.Kept(node.port())) {
            for (int i = 0; i < REQUESTS; i++) {
                client.send(GET.formatted("/kv/p" + i));
            }
            for (int i = 0; i < REQUESTS; i++) {
                assertThat(client.answer().text()).isEqualTo("value " + i);
            }
        }
    }

    @Test
    void aClientThatDoesNotReadHoldsUpNobodyAndGetsEverythingLater() throws IOException {
        byte[] value = new byte[1 << 20];
        new Random(1).nextBytes(value);
        send("PUT", "/kv/long", "", value);
        try (RawHttp.Kept slow = new RawHttp.Kept(node.port())) {
            slow.send(GET.formatted("/kv/long").repeat(REQUESTS));
            for (int i = 0; i < REQUESTS; i++) {
                assertThat(get("/kv/long").body()).isEqualTo(value);
            }
            for (int i = 0; i < REQUESTS; i++) {
                assertThat(slow.answer().body()).isEqualTo(value);
            }
        }
    }
}
