package dev.minidynamo.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.server.http.RawHttp;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Tests of one node that is asked over raw sockets. */
public abstract class AbstractOneNodeTest {

    public static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.alone(TestNode.OPTIONS);
    }

    @AfterAll
    static void stop() {
        node.close();
        assertThat(node.bugs).isEmpty();
    }

    public static RawHttp.Answer send(String method, String target, String headers, byte[] body)
            throws IOException {
        return RawHttp.send(node.port(), method, target, headers, body);
    }

    public static RawHttp.Answer get(String target) throws IOException {
        return send("GET", target, "", new byte[0]);
    }

    public static RawHttp.Answer put(String target, String value) throws IOException {
        return send("PUT", target, "", value.getBytes(StandardCharsets.UTF_8));
    }
}
