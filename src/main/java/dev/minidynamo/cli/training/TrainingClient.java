package dev.minidynamo.cli.training;

import dev.minidynamo.server.replication.HttpConnection;
import dev.minidynamo.server.replication.HttpConnection.Response;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * One client of the {@link CacheTraining}. It repeats a request after a 503, because the training
 * may get little processor time. Any unexpected error ends the training.
 */
final class TrainingClient implements AutoCloseable {

    private static final int WRITES_PER_ROUND = 30;
    private static final int BATCH_LINES = 30;
    private static final Duration RETRY_DELAY = Duration.ofMillis(200);
    private static final String VALUE = "v".repeat(100);

    private final String host;
    private final String name;
    private final HttpConnection connection;

    /**
     * @param name the prefix of this client's keys
     */
    TrainingClient(int port, String name) throws IOException {
        this.host = CacheTraining.HOST + ":" + port;
        this.name = name;
        this.connection = HttpConnection.connect(CacheTraining.HOST, port, /* tls= */ null);
    }

    void run(int rounds) throws IOException {
        for (int round = 0; round < rounds; round++) {
            String prefix = name + "-" + round + "-";
            writeAndRead("/kv/" + prefix);
            writeWithConditions("/kv/" + prefix + "lock");
            importAndExport(prefix);
        }
        send("PUT /kv/cart/" + name, "", VALUE);
        visit(
                "/kv/cart/" + name + "?explain=true",
                "/actuator/health/readiness",
                "/actuator/prometheus");
    }

    /** Clients also share keys, so that replicas get some writes in the wrong order. */
    private void writeAndRead(String path) throws IOException {
        for (int i = 0; i < WRITES_PER_ROUND / 2; i++) {
            send("PUT " + path + i, "Content-Type: application/octet-stream\r\n", VALUE);
            send("PUT /kv/shared" + i, "", VALUE);
            visit(i % 2 == 0 ? path + i : "/kv/shared" + i);
        }
        send("DELETE " + path + 0, "", "");
        visit(path + 0);
    }

    private void writeWithConditions(String path) throws IOException {
        String tag = send("PUT " + path, "If-None-Match: *\r\n", VALUE).headers().get("ETag");
        if (tag != null) {
            send("PUT " + path, "If-Match: " + tag + "\r\n", VALUE);
        }
    }

    private void importAndExport(String prefix) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < BATCH_LINES; i++) {
            lines.append("{\"key\":\"" + prefix + "line" + i + "\",\"value\":\"" + VALUE + "\"}\n");
        }
        send("POST /kv", "", lines.toString());
        visit("/kv?values=true&complete=true&prefix=" + prefix);
    }

    void visit(String... paths) throws IOException {
        for (String path : paths) {
            send("GET " + path, "Accept: */*\r\n", "");
        }
    }

    private Response send(String request, String headers, String body) throws IOException {
        String length = body.isEmpty() ? "" : "Content-Length: " + body.length() + "\r\n";
        String head = request + " HTTP/1.1\r\nHost: " + host + "\r\n" + headers + length;
        byte[] message = (head + "\r\n" + body).getBytes(StandardCharsets.US_ASCII);
        Response response = connection.exchange(message);
        while (response.status() == 503) {
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
            response = connection.exchange(message);
        }
        boolean ordinary =
                request.contains(" /kv/") && (response.status() == 404 || response.status() == 412);
        if (response.status() >= 400 && !ordinary) {
            throw new IOException(request + " was refused with " + response.status());
        }
        return response;
    }

    @Override
    public void close() {
        connection.close();
    }
}
