package dev.minidynamo.server.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.server.AbstractOneNodeTest;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Writes that wait in their sockets while the node stands still, as it does during a pause. */
@Tag("slow")
class AbandonedWriteTest extends AbstractOneNodeTest {

    private static final long STALL_MILLIS = 700;

    @Test
    void afterAStallOnlyTheWritesWhoseClientsStillWaitAreStored() throws Exception {
        CompletableFuture<Void> stalled = new CompletableFuture<>();
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        node.loop.execute(() -> {
            node.loop.after(0, () -> {}); // A real node always has a timer that is due soon.
            stalled.complete(null);
            resumed.join();
        });
        stalled.join();
        // The write of "first" fills Jetty's buffer, so the next request is still in the socket.
        try (Socket left = sent(request("left", "old", "close"));
                Socket deleting =
                        sent(
                                "DELETE /kv/waiting HTTP/1.1\r\n"
                                        + "Host: localhost\r\n"
                                        + "Connection: close\r\n\r\n");
                Socket waiting = sent(request("waiting", "new", "close"));
                Socket pipelining =
                        sent(exactly(8192, "first") + request("second", "new", "close"))) {
            left.shutdownOutput(); // For the node, this is the same as a close.
            deleting.shutdownOutput();
            resumed.completeOnTimeout(null, STALL_MILLIS, TimeUnit.MILLISECONDS);

            assertThat(answers(left)).startsWith("HTTP/1.1 503").contains("rejected");
            assertThat(answers(deleting)).startsWith("HTTP/1.1 503").contains("rejected");
            assertThat(answers(waiting)).startsWith("HTTP/1.1 204");
            assertThat(answers(pipelining).lines().filter(line -> line.startsWith("HTTP/1.1 204")))
                    .hasSize(2);
        } finally {
            resumed.complete(null);
        }
        assertThat(get("/kv/left").status()).isEqualTo(404);
        assertThat(get("/kv/second").text()).isEqualTo("new");
    }

    /** Returns a write of this many bytes. */
    private static String exactly(int bytes, String key) {
        int head = request(key, "x".repeat(1000), "keep-alive").length() - 1000;
        return request(key, "x".repeat(bytes - head), "keep-alive");
    }

    private static String request(String key, String value, String connection) {
        return "PUT /kv/%s HTTP/1.1\r\nHost: localhost\r\nConnection: %s\r\nContent-Length: %d\r\n\r\n%s"
                .formatted(key, connection, value.length(), value);
    }

    private static Socket sent(String requests) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.port());
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write(requests.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static String answers(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }
}
