package dev.minidynamo.cli.commands;

import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.ControlApi;
import dev.minidynamo.client.Failover;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.NodeApi;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.NodeResult;
import dev.minidynamo.client.NodeResult.Answered;
import dev.minidynamo.client.Server;
import dev.minidynamo.client.ServerAnswer;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.DurationParser;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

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

    List<String> urls() {
        return urls;
    }

    Duration timeout() {
        return timeout;
    }

    NodeApi at(String url, Duration wait) {
        return http.at(new Server(url, url), wait);
    }

    /** Thrown if a server refuses a request. The command prints the answer, and ends. */
    static final class RefusalException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        final transient ServerAnswer answer;

        RefusalException(ServerAnswer answer) {
            this.answer = answer;
        }
    }

    /** Sends a request to the nodes in turn, until one of them answers. */
    <T> Answered<T> askNode(Function<NodeApi, NodeResult<T>> request) {
        return askInTurn(request, CommandClient::whyNoNode, Failover.NO_NODE_ANSWERED, NODE_ADVICE);
    }

    /** Sends a request to the servers in turn, and also accepts one that is not a node. */
    <T> Answered<T> askAnyServer(Function<NodeApi, NodeResult<T>> request) {
        return askInTurn(request, _ -> null, Failover.NO_NODE_ANSWERED, NODE_ADVICE);
    }

    /** Calls a route below {@code /control/} of the dashboard. */
    <T> Answered<T> askDashboard(Function<ControlApi, NodeResult<T>> request) {
        return askInTurn(
                dashboard -> request.apply(new ControlApi(dashboard)),
                CommandClient::whyNoDashboard,
                "the dashboard did not answer",
                DASHBOARD_ADVICE);
    }

    private <T> Answered<T> askInTurn(
            Function<NodeApi, NodeResult<T>> request,
            Function<ServerAnswer, @Nullable String> wrongKind,
            String summary,
            String advice) {
        Set<String> problems = new LinkedHashSet<>();
        String ending = "." + advice;
        for (String url : List.copyOf(urls)) {
            switch (request.apply(at(url, timeout))) {
                case Answered<T> answered -> {
                    Collections.rotate(urls, -urls.indexOf(url)); // the next request begins there
                    return answered;
                }
                case NodeResult.Refused<T>(ServerAnswer answer) -> {
                    String mismatch = wrongKind.apply(answer);
                    if (mismatch == null) {
                        throw new RefusalException(answer);
                    }
                    problems.add(url + " (" + mismatch + ")");
                    ending = "."; // the mismatch already says what to do
                }
                case NodeResult.Silent<T> silent ->
                        problems.add(url + " (" + ClientException.reasonOf(silent.cause()) + ")");
            }
        }
        throw new CommandException(
                AbstractClientCommand.UNREACHABLE,
                summary + ": " + String.join(", ", problems) + ending);
    }

    /** Returns advice if a refusal comes from a dashboard instead of a node, and otherwise null. */
    static @Nullable String whyNoNode(ServerAnswer refusal) {
        return !refusal.ok() && refusal.isOfDashboard()
                ? "this is a dashboard; the command needs the address of a node, such as"
                        + " localhost:9001"
                : null;
    }

    private static @Nullable String whyNoDashboard(ServerAnswer refusal) {
        return refusal.status() == NOT_FOUND && !refusal.isOfDashboard()
                ? "this is no dashboard; the command needs its address, such as localhost:8080"
                : null;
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
