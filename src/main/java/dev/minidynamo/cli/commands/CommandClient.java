package dev.minidynamo.cli.commands;

import dev.minidynamo.client.Attempt;
import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.Failover;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.Server;
import dev.minidynamo.client.ServerAnswer;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.DurationParser;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends the requests of a command to the servers that the user has named. Requests for keys go
 * through the {@link KeyClient} of {@link #forKeys}.
 */
final class CommandClient {

    static final int NOT_FOUND = 404;

    /** The advice that is appended to the message that no node has answered. */
    static final String NODE_ADVICE =
            " Check that the node is running, or name another node with --url.";

    /** The advice that is appended to a refusal with the status 401. */
    static final String TOKEN_ADVICE =
            " A command sends --token, or else DYNAMO_SECRET. For keys, DYNAMO_API_TOKEN takes"
                    + " precedence over DYNAMO_SECRET.";

    private static final String DASHBOARD_ADVICE =
            " Check that the dashboard is running at this address.";

    /** The maximum length of a value that is shown: about five lines of a terminal. */
    private static final int MAX_SHOWN_LENGTH = 400;

    private final NodeClient http;
    private final List<String> urls = new ArrayList<>();
    private final Duration timeout;

    CommandClient(List<String> urls, Duration timeout, @Nullable String token) {
        urls.forEach(this::addServer);
        this.timeout = timeout;
        this.http = NodeClient.ofCommand(token, timeout);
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

    /** Returns a client that sends each request up to {@code maxAttempts} times. */
    KeyClient forKeys(int maxAttempts) {
        return new KeyClient(http, this::servers, timeout, maxAttempts);
    }

    private List<Server> servers() {
        return urls.stream().map(url -> new Server(url, url)).toList();
    }

    /**
     * A request.
     *
     * @param body the body of a POST, or null
     */
    record Call(String method, String path, NodeClient.@Nullable Body body) {

        static Call of(String method, String path) {
            return new Call(method, path, null);
        }

        boolean forDashboard() {
            return path.startsWith("/control/");
        }

        boolean forNode() {
            return path.startsWith("/admin/") || path.startsWith("/debug/");
        }
    }

    List<String> urls() {
        return urls;
    }

    ServerAnswer get(String path) {
        return send(Call.of("GET", path));
    }

    /** Sends the request to the servers in turn, until one gives a valid answer. */
    ServerAnswer send(Call call) {
        String summary =
                call.forDashboard() ? "the dashboard did not answer" : Failover.NO_NODE_ANSWERED;
        List<Server> ofWrongKind = new ArrayList<>();
        try {
            return Failover.firstAnswer(
                    http,
                    servers(),
                    timeout,
                    summary,
                    server -> Attempt.answered(sendToRightKind(server, call, ofWrongKind)));
        } catch (ClientException noAnswer) {
            if (noAnswer.kind() != ClientException.Kind.UNREACHABLE) {
                throw AbstractClientCommand.toCommandException(noAnswer);
            }
            // No advice is added if a server of the wrong kind has answered, because the message
            // about that server already says what to do.
            String advice = call.forDashboard() ? DASHBOARD_ADVICE : NODE_ADVICE;
            throw new CommandException(
                    AbstractClientCommand.UNREACHABLE,
                    noAnswer.sentence() + (ofWrongKind.isEmpty() ? advice : ""));
        }
    }

    private ServerAnswer sendToRightKind(Server server, Call call, List<Server> ofWrongKind)
            throws IOException {
        ServerAnswer answer = sendTo(server.address(), call);
        String mismatch = wrongServerFor(call, answer);
        if (mismatch != null) {
            ofWrongKind.add(server);
            throw new IOException(mismatch);
        }
        return answer;
    }

    /** Says why this kind of server cannot answer the request; returns null if it can. */
    static @Nullable String wrongServerFor(Call call, ServerAnswer answer) {
        if (call.forDashboard() && answer.status() == NOT_FOUND && !answer.isOfDashboard()) {
            return "this is no dashboard; the command needs its address, such as"
                    + " localhost:8080";
        }
        if (call.forNode() && !answer.ok() && answer.isOfDashboard()) {
            return "this is a dashboard; the command needs the address of a node, such as"
                    + " localhost:9001";
        }
        return null;
    }

    ServerAnswer sendTo(String url, Call call) throws IOException {
        try {
            return new ServerAnswer(
                    new Server(url, url),
                    http.send(call.method(), url, call.path(), call.body(), timeout));
        } catch (ClientException header) {
            throw AbstractClientCommand.toCommandException(header);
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
        String accepted = "an address such as http://localhost:9001";
        // Anything but a scheme, a host and a port may be a credential, or a part of one.
        throw given.matches("(\\w+://)?[\\w. -]*(:\\d*)?")
                ? CommandException.invalidValue("url", given, accepted)
                : new CommandException(
                        "url must be "
                                + accepted
                                + ", without a password or a query."
                                + TOKEN_ADVICE);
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
