package dev.minidynamo.figures;

import static dev.minidynamo.figures.PeerProtocol.HOST;
import static dev.minidynamo.figures.PeerProtocol.base64;
import static dev.minidynamo.figures.PeerProtocol.require;

import static java.nio.charset.StandardCharsets.US_ASCII;

import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Clients that each keep replacing the value of their own key, on the condition that it has not
 * changed. In etcd, such a write is a transaction that compares the key's revision. A write that
 * fails is an exception.
 */
final class ConditionalLoad {

    private static final String VALUE = "x".repeat(100);

    private static final String TRANSACTION =
            """
            {"compare":[{"key":"%1$s","target":"MOD","mod_revision":"%2$s"}],
             "success":[{"requestPut":{"key":"%1$s","value":"%3$s"}}]}
            """;

    record Result(double perSecond, double medianMillis) {}

    private ConditionalLoad() {}

    static Result measure(PeerLoad store, int clients, int seconds) throws Exception {
        Histogram micros = new ConcurrentHistogram(3);
        long start = System.nanoTime();
        long end = start + TimeUnit.SECONDS.toNanos(seconds);
        List<Callable<Void>> writers = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            int port = store.ports().get(i % store.ports().size());
            writers.add(() -> {
                try (Socket socket = new Socket(HOST, port)) {
                    new Client(socket).writeUntil(end, store.protocol(), micros);
                }
                return null;
            });
        }
        try (ExecutorService threads = Executors.newFixedThreadPool(clients)) {
            for (Future<Void> writer : threads.invokeAll(writers)) {
                writer.get();
            }
        }
        return new Result(
                micros.getTotalCount() * 1e9 / (System.nanoTime() - start),
                micros.getValueAtPercentile(50) / 1e3);
    }

    /** Reads responses itself, because the connections of {@link PeerProtocol} drop the ETag. */
    private static final class Client {
        private record Response(Map<String, String> headers, String body) {}

        private final String key = "conditions/" + UUID.randomUUID();
        private final Socket socket;
        private final BufferedReader responses;

        Client(Socket socket) throws IOException {
            this.socket = socket;
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(30_000);
            responses =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
        }

        void writeUntil(long end, PeerProtocol protocol, Histogram micros) throws IOException {
            String version = null;
            for (long sent = System.nanoTime(); sent < end; sent = System.nanoTime()) {
                version = protocol == PeerProtocol.ETCD ? replaceInEtcd(version) : replace(version);
                micros.recordValue((System.nanoTime() - sent) / 1_000);
            }
        }

        private String replace(@Nullable String tag) throws IOException {
            String condition = tag == null ? "If-None-Match: *" : "If-Match: " + tag;
            return exchange("PUT /kv/" + key + "?timeout=20000", condition, VALUE)
                    .headers
                    .get("ETag");
        }

        private String replaceInEtcd(@Nullable String revision) throws IOException {
            String transaction =
                    TRANSACTION.formatted(
                            base64(key), revision == null ? "0" : revision, base64(VALUE));
            String body =
                    exchange("POST /v3/kv/txn", "Content-Type: application/json", transaction).body;
            JsonNode result = JsonMapper.shared().readTree(body);
            require(result.path("succeeded").asBoolean(false), body);
            return result.at("/header/revision").asString();
        }

        private Response exchange(String target, String header, String body) throws IOException {
            String request =
                    "%s HTTP/1.1\r\nHost: %s\r\n%s\r\nContent-Length: %d\r\n\r\n%s"
                            .formatted(target, HOST, header, body.length(), body);
            socket.getOutputStream().write(request.getBytes(US_ASCII));
            String status = responses.readLine();
            Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            for (String line = responses.readLine(); !line.isEmpty(); line = responses.readLine()) {
                String[] field = line.split(":", 2);
                headers.put(field[0], field[1].strip());
            }
            char[] text = new char[Integer.parseInt(headers.getOrDefault("Content-Length", "0"))];
            for (int read = 0; read < text.length; ) {
                int count = responses.read(text, read, text.length - read);
                require(count > 0, "the connection was closed");
                read += count;
            }
            Response response = new Response(headers, new String(text));
            require(status.startsWith("HTTP/1.1 2"), response.body);
            return response;
        }
    }
}
