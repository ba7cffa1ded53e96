package dev.minidynamo.client;

import dev.minidynamo.api.Credential;
import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.OtherLoopback;
import dev.minidynamo.store.model.ClusterConfig.Member;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import javax.net.ssl.SSLContext;

/**
 * The connections and the credentials with which dashboards, agents and commands reach servers. A
 * server is given as {@code host:port} or as a URL. {@link NodeApi} and {@link KeyClient} know the
 * routes.
 */
public final class NodeClient implements ClientRuntime {

    /** The time that a dashboard or agent waits for a connection to a node nearby. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

    /** The least time that a command waits for a connection; its server may be far away. */
    private static final Duration MIN_COMMAND_CONNECT_TIMEOUT = Duration.ofSeconds(3);

    /**
     * How long to wait for the answer to {@code /health}. A node needs a second to report that its
     * event loop hangs, so this time is longer.
     */
    private static final Duration HEALTH_TIMEOUT = Duration.ofMillis(1500);

    private static final ExecutorService THREADS =
            Executors.newCachedThreadPool(
                    Thread.ofPlatform().name("client-", 1).daemon().factory());

    private final TimeLimitedHttpClient http;
    private final String scheme;
    private final @Nullable String secret;
    private final @Nullable String apiToken;

    /**
     * For each server on localhost, the URL (IPv4 or IPv6) at which it last answered. That URL is
     * tried first, because a refused connection takes long on Windows.
     */
    private final Map<String, String> urlsThatAnswered = new ConcurrentHashMap<>();

    public NodeClient(
            @Nullable String secret, @Nullable String apiToken, @Nullable SSLContext tls) {
        this(secret, apiToken, tls, CONNECT_TIMEOUT);
    }

    private NodeClient(
            @Nullable String secret,
            @Nullable String apiToken,
            @Nullable SSLContext tls,
            Duration connectTimeout) {
        this.http = new TimeLimitedHttpClient(connectTimeout, tls);
        this.scheme = tls == null ? "http" : "https";
        this.secret = secret;
        this.apiToken = apiToken;
    }

    /**
     * Returns the client of a command, which sends the same token with each request.
     *
     * @param timeout how long the command waits for an answer; connecting may take a third of it
     */
    public static NodeClient ofCommand(@Nullable String token, Duration timeout) {
        Duration third = timeout.dividedBy(3);
        boolean isShort = third.compareTo(MIN_COMMAND_CONNECT_TIMEOUT) < 0;
        return new NodeClient(token, token, null, isShort ? MIN_COMMAND_CONNECT_TIMEOUT : third);
    }

    Duration connectTimeout() {
        return http.connectTimeout();
    }

    /** Returns the URL of the server at {@code host:port}. */
    public String url(String address) {
        return address.contains("://") ? address : scheme + "://" + address;
    }

    /** Returns the SSL context with which this client connects to servers that use TLS. */
    public SSLContext sslContext() {
        return http.sslContext();
    }

    @Nullable String secret() {
        return secret;
    }

    public @Nullable String apiToken() {
        return apiToken;
    }

    /**
     * Returns the token that this client sends to the routes for values, or null if it has none.
     */
    public @Nullable String keyToken() {
        return apiToken == null ? secret : apiToken;
    }

    /** Returns which credential {@link #keyToken} is, or null if this client has none. */
    public @Nullable Credential keyCredential() {
        if (apiToken != null) {
            return Credential.API_TOKEN;
        }
        return secret == null ? null : Credential.SECRET;
    }

    @Override
    public long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public void sleep(long millis) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException e) {
            throw ClientException.interrupted();
        }
    }

    @Override
    public <T> Future<T> start(Callable<T> task) {
        return THREADS.submit(task);
    }

    public record Body(String contentType, byte[] bytes) {

        public static Body json(Object value) {
            return new Body("application/json", JsonMapping.MAPPER.writeValueAsBytes(value));
        }

        public static Body of(String contentType, String text) {
            return new Body(contentType, text.getBytes(StandardCharsets.UTF_8));
        }
    }

    public record Response(int status, byte[] bytes, HttpHeaders headers) {

        /** Creates an answer without headers. */
        public Response(int status, String text) {
            this(
                    status,
                    text.getBytes(StandardCharsets.UTF_8),
                    HttpHeaders.of(Map.of(), (_, _) -> true));
        }

        public boolean ok() {
            return status >= 200 && status < 300;
        }

        /**
         * Whether the status says that the cluster is unavailable. This includes 502, which a
         * dashboard answers if its node has ended during a write.
         */
        public boolean isUnavailable() {
            return status == 502 || status == 503 || status == 504;
        }

        public String text() {
            return new String(bytes, StandardCharsets.UTF_8);
        }

        public @Nullable String header(String name) {
            return headers.firstValue(name).orElse(null);
        }

        /** Parses the body as JSON; returns null if it is empty or does not fit {@code type}. */
        public <T> @Nullable T as(Class<T> type) {
            try {
                return bytes.length == 0 ? null : JsonMapping.MAPPER.readValue(bytes, type);
            } catch (JacksonException e) {
                return null;
            }
        }

        /** Returns the reason in an error answer, or an empty text if there is none. */
        public String detail() {
            JsonNode problem = as(JsonNode.class);
            return problem == null ? "" : problem.path("detail").asString("");
        }

        /** Like {@link #detail}, but without the node's advice for programs that use REST. */
        public String why() {
            JsonNode problem = as(JsonNode.class);
            return problem == null ? "" : problem.path("why").asString(detail());
        }

        public String refusal(String node) {
            String why = why();
            return node
                    + (why.isEmpty() ? " answered with status " + status + "." : " says: " + why);
        }
    }

    /** Returns the routes of a server; each request waits at most for {@code timeout}. */
    public NodeApi at(Server server, Duration timeout) {
        return new NodeApi(this, server, timeout);
    }

    /** Sends a request with the {@link #keyToken}. */
    @Override
    public Response send(
            String method,
            String address,
            String path,
            @Nullable Body body,
            Map<String, String> headers,
            Duration timeout)
            throws IOException {
        return send(keyToken(), method, address, path, body, headers, timeout);
    }

    Response send(
            @Nullable String token,
            String method,
            String address,
            String path,
            @Nullable Body body,
            Map<String, String> headers,
            Duration timeout)
            throws IOException {
        if (Member.isPlaceholder(address)) {
            String why = "its address is not known";
            throw new IOException(why, new ConnectException(why));
        }
        HttpRequest.Builder request = HttpRequest.newBuilder();
        if (body == null) {
            request.method(method, BodyPublishers.noBody());
        } else {
            request.method(method, BodyPublishers.ofByteArray(body.bytes()));
            header(request, "Content-Type", body.contentType());
        }
        headers.forEach((name, value) -> header(request, name, value));
        header(request, "Authorization", token == null ? "" : "Bearer " + token);
        String url = url(address);
        String first = urlsThatAnswered.getOrDefault(url, url);
        try {
            return sendTo(first + path, request, timeout);
        } catch (IOException failure) {
            String second = first.equals(url) ? atOtherLoopback(url) : url;
            if (second == null || !isRefused(failure)) {
                throw failure;
            }
            try {
                Response response = sendTo(second + path, request, timeout);
                urlsThatAnswered.put(url, second);
                return response;
            } catch (IOException alsoThere) {
                // If the second address refuses too, the first failure is reported, because the
                // second may only mean that this system lacks IPv6.
                throw isRefused(alsoThere) ? failure : alsoThere;
            }
        }
    }

    private static boolean isRefused(IOException failure) {
        return failure.getCause() instanceof ConnectException;
    }

    private static @Nullable String atOtherLoopback(String url) {
        String other = OtherLoopback.of(URI.create(url).getHost());
        return other == null ? null : url.replaceFirst("(?i)localhost", other);
    }

    private Response sendTo(String url, HttpRequest.Builder builder, Duration timeout)
            throws IOException {
        HttpRequest request = builder.uri(URI.create(url)).build();
        if (request.headers().firstValue("Origin").isPresent()) {
            // A dashboard compares the origin with the host, which may be the other loopback.
            URI server = request.uri();
            request =
                    builder.setHeader(
                                    "Origin", server.getScheme() + "://" + server.getRawAuthority())
                            .build();
        }
        HttpResponse<byte[]> answer = http.send(request, BodyHandlers.ofByteArray(), timeout);
        return new Response(answer.statusCode(), answer.body(), answer.headers());
    }

    /** Java's client would send a letter such as "é" as a question mark, so it is refused. */
    private static void header(HttpRequest.Builder request, String name, String value) {
        if (value.isBlank()) {
            return;
        }
        if (!value.chars().allMatch(c -> c == '\t' || (c >= ' ' && c <= '~'))) {
            throw new ClientException(
                    ClientException.Kind.INVALID,
                    "the given value is not valid in the header " + name + "; use printable ASCII");
        }
        request.header(name, value);
    }

    /** Whether the node at {@code host:port} answers; takes at most about two seconds. */
    public boolean isHealthy(String address) {
        return at(new Server(address, address), HEALTH_TIMEOUT).health().orNull() != null;
    }
}
