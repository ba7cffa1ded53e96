package dev.minidynamo.cli.commands;

import dev.minidynamo.client.ClusterReader;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.server.config.CommandException;
import dev.minidynamo.server.config.DurationParser;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Sends each request of a command to the first of its servers that can be reached. */
final class FailoverClient implements ClusterReader {

    /** The URL path and query of a request for a key, up to the percent-encoded key. */
    static final String KEY_PATH = "/kv?key=";

    /** The response header that lists what each replica did. */
    static final String REPLICAS = "Dynamo-Replicas";

    static final int MULTIPLE_CHOICES = 300;

    static final int NOT_FOUND = 404;

    private static final int CONFLICT = 409;
    private static final int UNAVAILABLE = 503;

    /** The statuses of requests that would fail again if they were repeated. */
    private static final Set<Integer> USAGE_ERROR_STATUSES = Set.of(400, 413, 414);

    /** About five lines of a terminal. */
    private static final int MAX_SHOWN_LENGTH = 400;

    /** With the delay below, this outlasts the restart of a node. */
    private static final int MAX_ATTEMPTS = 30;

    /** Gives an overloaded or starting node time to recover. */
    private static final long RETRY_DELAY_MILLIS = 1_000;

    private final NodeClient http;
    private final List<String> urls = new ArrayList<>();
    private final Duration timeout;

    FailoverClient(List<String> urls, Duration timeout, @Nullable String token) {
        urls.forEach(this::addServer);
        this.timeout = timeout;
        this.http = NodeClient.ofCommand(token);
        if (timeout.isZero()) {
            throw CommandException.invalidValue("timeout", "0", DurationParser.ACCEPTED);
        }
    }

    /** Adds a server. It receives requests only if the servers before it cannot be reached. */
    void addServer(String url) {
        urls.add(url(url).toString());
    }

    /** Returns the URL of {@code host:port} with the scheme of {@code url}. */
    static String withSchemeOf(String url, String address) {
        return url.substring(0, url.indexOf("://") + 3) + address;
    }

    /**
     * A request.
     *
     * @param body the body of a PUT or POST, or null
     * @param context the context that a read returned, or null; the write replaces the values that
     *     were read
     */
    record Call(
            String method, String path, NodeClient.@Nullable Body body, @Nullable String context) {

        static Call of(String method, String path) {
            return new Call(method, path, null, null);
        }

        /** Creates a write; without a content type, the node uses its default. */
        static Call put(
                String path, byte[] value, @Nullable String type, @Nullable String context) {
            String contentType = Objects.requireNonNullElse(type, "");
            return new Call("PUT", path, new NodeClient.Body(contentType, value), context);
        }

        /**
         * Returns a copy of this write with the context of a read, so that the write replaces the
         * values that were read. The context is null if the read returned none, for example because
         * the key does not keep siblings.
         */
        Call replacing(@Nullable String read) {
            return new Call(method, path, body, read);
        }

        boolean forDashboard() {
            return path.startsWith("/control/");
        }

        boolean forNode() {
            return path.startsWith("/admin/") || path.startsWith("/debug/");
        }
    }

    /** The answer of one of the servers. */
    record ServerResponse(String url, NodeClient.Response http) implements ClusterReader.Answer {

        @Override
        public CommandException failure() {
            return ok() || status() == MULTIPLE_CHOICES || status() == NOT_FOUND
                    ? new CommandException(
                            AbstractClientCommand.UNREACHABLE, url + " is not a Mini Dynamo node.")
                    : refusal();
        }

        int status() {
            return http.status();
        }

        boolean ok() {
            return http.ok();
        }

        byte[] bytes() {
            return http.bytes();
        }

        /** Returns the body as JSON; a body that is not JSON becomes a string. */
        JsonNode json() {
            JsonNode json = http.as(JsonNode.class);
            return json == null ? StringNode.valueOf(http.text()) : json;
        }

        /** Parses the body as JSON of this type; returns null if it is something else. */
        <T> @Nullable T as(Class<T> type) {
            return http.as(type);
        }

        @Nullable String header(String name) {
            return http.header(name);
        }

        /**
         * Converts an error answer into an exception with its reason and the command's exit status.
         */
        CommandException refusal() {
            JsonNode problem = json();
            String title = problem.path("title").asString(scalar(problem));
            String detail = problem.path("detail").asString("");
            String reason = detail.isEmpty() ? title : detail;
            return new CommandException(
                    USAGE_ERROR_STATUSES.contains(status())
                            ? CommandException.USAGE
                            : AbstractClientCommand.FAILED,
                    status() == CONFLICT
                            ? reason.replaceFirst("[^.]$", "$0.")
                            : url + " answered " + status() + ": " + reason);
        }

        /** Says why this kind of server cannot answer the request; returns null if it can. */
        @Nullable String wrongServerFor(Call call) {
            if (call.path().startsWith(KEY_PATH)) {
                return isOfNode()
                        ? null
                        : "status " + status() + ", but this is not a Mini Dynamo node";
            }
            if (call.forDashboard() && status() == NOT_FOUND && !isOfDashboard()) {
                return "this is no dashboard; the command needs its address, such as"
                        + " localhost:8080";
            }
            if (call.forNode() && !ok() && isOfDashboard()) {
                return "this is a dashboard; the command needs the address of a node, such as"
                        + " localhost:9001";
            }
            return null;
        }

        /** Every version of the dashboard sends this policy for its pages, and no node does. */
        private boolean isOfDashboard() {
            String policy = header("Content-Security-Policy");
            return policy != null && policy.startsWith("default-src 'none'; script-src 'self'");
        }

        /** Whether the answer about a key comes from a node, and not from some other web server. */
        private boolean isOfNode() {
            if (header(REPLICAS) != null) {
                return true;
            }
            JsonNode response = json();
            boolean settled = ok() || status() == NOT_FOUND;
            return response.has("replicas") || (!settled && response.has("detail"));
        }
    }

    List<String> urls() {
        return urls;
    }

    ServerResponse get(String path) {
        return send(Call.of("GET", path));
    }

    /** Sends the request to the servers in turn, until one gives a valid answer. */
    ServerResponse send(Call call) {
        List<String> reasons = new ArrayList<>();
        for (String url : urls) {
            try {
                ServerResponse answer = sendTo(url, call);
                String mismatch = answer.wrongServerFor(call);
                if (mismatch == null) {
                    return answer;
                }
                reasons.add(url + " (" + mismatch + ")");
            } catch (IOException e) {
                String message = e.getMessage();
                reasons.add(url + " (" + (message == null ? "no connection" : message) + ")");
            }
        }
        String summary = call.forDashboard() ? "the dashboard did not answer" : "no node answered";
        throw new CommandException(
                AbstractClientCommand.UNREACHABLE,
                summary + ": " + String.join(", ", reasons) + ".");
    }

    /**
     * Sends a request like {@link #send}. While the answer has the status 503 (unavailable),
     * repeats the request every second, for about half a minute. Fails if the last answer is an
     * error other than 404.
     */
    ServerResponse sendWithRetries(Call call) throws InterruptedException {
        ServerResponse answer = sendWhileUnavailable(call);
        if (!answer.ok() && answer.status() != MULTIPLE_CHOICES && answer.status() != NOT_FOUND) {
            throw answer.refusal();
        }
        return answer;
    }

    @Override
    public ServerResponse read(String path) throws InterruptedException {
        return sendWhileUnavailable(Call.of("GET", path));
    }

    private ServerResponse sendWhileUnavailable(Call call) throws InterruptedException {
        ServerResponse answer = send(call);
        Call next = call;
        for (int i = 1; i < MAX_ATTEMPTS && answer.status() == UNAVAILABLE; i++) {
            Thread.sleep(RETRY_DELAY_MILLIS);
            // Some replicas may have stored a write that failed. With this context, all later
            // attempts replace that write instead of adding a second value.
            String context = answer.header(NodeClient.CONTEXT_HEADER);
            next = context == null ? next : next.replacing(context);
            answer = send(next);
        }
        return answer;
    }

    ServerResponse sendTo(String url, Call call) throws IOException {
        String context = Objects.requireNonNullElse(call.context(), "");
        try {
            return new ServerResponse(
                    url, http.send(call.method(), url, call.path(), call.body(), context, timeout));
        } catch (IllegalArgumentException header) {
            throw new CommandException(
                    "the given value is not valid in the header "
                            + header.getMessage()
                            + "; use printable ASCII.");
        }
    }

    /**
     * Parses the address of a server. A port alone, such as 9001, stands for a server on this
     * machine. Removes a slash at the end.
     */
    static URI url(String given) {
        String text = given.matches(":?\\d+") ? "localhost:" + given.replace(":", "") : given;
        text = text.contains("://") ? text : "http://" + text;
        try {
            URI uri = new URI(text.endsWith("/") ? text.substring(0, text.length() - 1) : text);
            if (isBase(uri)) {
                return uri;
            }
        } catch (URISyntaxException e) {
            // The exception below reports the invalid address.
        }
        throw CommandException.invalidValue(
                "url", given, "an address such as http://localhost:9001");
    }

    private static boolean isBase(URI uri) {
        return uri.getScheme().matches("https?")
                && uri.getHost() != null
                && isCompleteHost(uri.getHost())
                && uri.getPort() <= 65_535
                && uri.getRawUserInfo() == null
                && uri.getRawQuery() == null
                && uri.getRawFragment() == null;
    }

    /**
     * Whether the host is a name or a complete IP address. The system would read the incomplete
     * address 10.1 as 10.0.0.1.
     */
    private static boolean isCompleteHost(String host) {
        return !host.matches("(.*\\.)?(\\d+|0[xX]\\p{XDigit}*)\\.?")
                || host.matches("\\d{1,3}(\\.\\d{1,3}){3}");
    }

    /**
     * Formats a JSON value for display: a string without its quotes, any other value as JSON.
     * Shortens long texts.
     */
    static String scalar(JsonNode value) {
        String text = value.isString() ? value.stringValue() : value.toString();
        return text.length() <= MAX_SHOWN_LENGTH
                ? text
                : text.substring(0, MAX_SHOWN_LENGTH) + "… (" + text.length() + " characters)";
    }
}
