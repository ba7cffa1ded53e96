package dev.minidynamo.system.support;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A proxy that serves a server below the path {@code /lab/}, and nothing elsewhere. */
public final class PathProxy implements AutoCloseable {

    private static final String PATH = "/lab";

    /**
     * The headers that the JDK's client or server sets by itself, and that are therefore not
     * copied.
     */
    private static final Set<String> OWN = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    static {
        OWN.addAll(Set.of("Connection", "Content-Length", "Date", "Host", "Transfer-Encoding"));
    }

    private final String behind;
    private final HttpClient client = HttpClient.newHttpClient();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server;

    public PathProxy(String behind) throws IOException {
        this.behind = behind;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(PATH + "/", this::pass);
        server.setExecutor(threads);
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + PATH;
    }

    private void pass(HttpExchange exchange) throws IOException {
        String target = exchange.getRequestURI().toString().substring(PATH.length());
        byte[] body = exchange.getRequestBody().readAllBytes();
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(behind + target))
                        .method(
                                exchange.getRequestMethod(),
                                HttpRequest.BodyPublishers.ofByteArray(body));
        exchange.getRequestHeaders()
                .forEach((name, values) -> {
                    if (!OWN.contains(name)) {
                        values.forEach(value -> request.header(name, value));
                    }
                });
        try (exchange) {
            answer(
                    client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream()),
                    exchange);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void answer(HttpResponse<InputStream> from, HttpExchange to) throws IOException {
        from.headers()
                .map()
                .forEach((name, values) -> {
                    if (!OWN.contains(name)) {
                        to.getResponseHeaders().put(name, values);
                    }
                });
        boolean empty = from.statusCode() == 204 || from.statusCode() == 304;
        to.sendResponseHeaders(from.statusCode(), empty ? -1 : 0);
        try (InputStream in = from.body();
                OutputStream out = to.getResponseBody()) {
            byte[] part = new byte[8192];
            for (int read = in.read(part); read >= 0; read = in.read(part)) {
                out.write(part, 0, read);
                out.flush(); // events have to arrive at once
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
        client.shutdownNow();
    }
}
