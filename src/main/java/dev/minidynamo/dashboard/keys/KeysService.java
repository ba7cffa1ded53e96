package dev.minidynamo.dashboard.keys;

import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;
import static java.net.HttpURLConnection.HTTP_MULT_CHOICE;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;

import dev.minidynamo.client.ClusterReader;
import dev.minidynamo.client.KeyExport;
import dev.minidynamo.client.KeyPage;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.NodeClient.Body;
import dev.minidynamo.client.NodeClient.Response;
import dev.minidynamo.client.SiblingValue;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.console.EncodedKey;
import dev.minidynamo.dashboard.copies.CopyPoller;
import dev.minidynamo.store.model.Cell;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Sends the requests of the page Keys to the nodes. The methods throw a {@link KeysException} if no
 * node answers, or if the node refuses.
 */
@Service
public class KeysService {

    /** About one screen. */
    static final int KEYS_PER_PAGE = 25;

    /** Each export has its own threads, and holds up to 32 values in memory. */
    static final int MAX_EXPORTS = 2;

    /** With a second between them, these outlast a short overload. */
    private static final int MAX_EXPORT_ATTEMPTS = 5;

    /** Longer than a node's own timeout, so that the page shows the node's answer. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(8);

    /** Short, because the page can do without the copies of a node. */
    private static final Duration COPIES_TIMEOUT = Duration.ofSeconds(2);

    private record Answer(String node, Response http) implements ClusterReader.Answer {

        @Override
        public KeysException failure() {
            return new KeysException(http.refusal(node).replaceFirst("[^.]$", "$0."));
        }

        <T> T as(Class<T> type) {
            T body = http.as(type);
            if (body == null) {
                throw failure();
            }
            return body;
        }
    }

    private record MultipleChoices(List<SiblingValue> values) {}

    private static final String BELOW_QUORUM =
            "Too few nodes answer for the usual read, so this may be old or incomplete.";

    private final ClusterPoller poller;
    private final NodeClient http;
    private final Semaphore exports = new Semaphore(MAX_EXPORTS);

    public KeysService(ClusterPoller poller, NodeClient http) {
        this.poller = poller;
        this.http = http;
    }

    public KeyListing list(EncodedKey prefix, String cursor) {
        String path =
                "/kv?limit="
                        + KEYS_PER_PAGE
                        + "&prefix="
                        + prefix.encoded()
                        + "&cursor="
                        + EncodedKey.encode(cursor);
        Answer answer = get(path);
        String caveat = "";
        if (answer.http.status() == HTTP_UNAVAILABLE) {
            answer = get(path + "&r=1");
            caveat = BELOW_QUORUM;
        }
        if (!answer.http.ok()) {
            throw answer.failure();
        }
        return KeyListing.of(answer.as(KeyPage.class), prefix, caveat);
    }

    /** Reads a key without repairing it. */
    public StoredKey read(EncodedKey key) {
        String path = pathOf(key) + "&repair=false";
        Answer answer = get(path);
        String caveat = "";
        if (answer.http.status() == HTTP_BAD_REQUEST) {
            path = pathOf(key);
            caveat = answer.node + " has an older version, whose reads repair copies.";
            answer = get(path);
        }
        if (answer.http.status() == HTTP_UNAVAILABLE) {
            answer = get(path + "&r=1");
            caveat = (caveat + " " + BELOW_QUORUM).strip();
        }
        List<StoredValue> values =
                switch (answer.http.status()) {
                    case HTTP_OK -> List.of(StoredValue.of(answer.http));
                    case HTTP_MULT_CHOICE ->
                            answer.as(MultipleChoices.class).values.stream()
                                    .map(StoredValue::of)
                                    .toList();
                    case HTTP_NOT_FOUND -> List.of();
                    default -> throw answer.failure();
                };
        String context =
                Objects.requireNonNullElse(answer.http.header(NodeClient.CONTEXT_HEADER), "");
        return new StoredKey(key, answer.node, values, context, caveat);
    }

    /** Replaces the values of a read. */
    public void write(StoredKey read, EditedValue value) {
        Body body = new Body(value.type(), value.bytes());
        long expiresAt = value.expiresAtMillis();
        Answer answer =
                change("PUT", read, expiresAt == Cell.NEVER ? "" : "&expires=" + expiresAt, body);
        if (answer.http.status() == HTTP_BAD_REQUEST && expiresAt != Cell.NEVER) {
            // Nodes of older releases take only a time to live, in whole seconds.
            long seconds = Math.max(1, Math.round((expiresAt - System.currentTimeMillis()) / 1e3));
            answer = change("PUT", read, "&ttl=" + seconds, body);
        }
        if (!answer.http.ok()) {
            throw answer.failure();
        }
    }

    /** Deletes the values of a read. */
    public void delete(StoredKey read) {
        Answer answer = change("DELETE", read, "", null);
        if (!answer.http.ok()) {
            throw answer.failure();
        }
    }

    private Answer change(String method, StoredKey read, String parameters, @Nullable Body body) {
        String node = read.node();
        String address =
                poller.snapshot()
                        .node(node)
                        .orElseThrow(() -> new KeysException(node + " has left the cluster."))
                        .view()
                        .address();
        String path = pathOf(read.key()) + parameters;
        try {
            return new Answer(
                    node, http.send(method, address, path, body, read.context(), REQUEST_TIMEOUT));
        } catch (IOException e) {
            throw new KeysException(node + " did not answer. The change may still take effect.");
        }
    }

    /**
     * Asks each node that answers what it has of a key.
     *
     * @param shown the {@link StoredKey#versions} that the page shows; null if it could not read
     *     them
     */
    public List<NodeCopy> copies(EncodedKey key, @Nullable String shown) {
        ClusterSnapshot snapshot = poller.snapshot();
        CopyPoller copies = new CopyPoller(http); // not the live table's, which would get a row
        copies.choose(key.key());
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            snapshot.nodes().stream()
                    .filter(NodeSnapshot::answering)
                    .map(NodeSnapshot::view)
                    .forEach(node ->
                            threads.execute(
                                    () -> copies.poll(node.id(), node.address(), COPIES_TIMEOUT)));
        }
        return NodeCopy.all(
                snapshot,
                copies.assemble(snapshot.shown().ids(), snapshot.ring(), System.currentTimeMillis())
                        .compare(key.key(), snapshot.ring()),
                shown);
    }

    /** Passes the lines of an export to {@code output}; see {@link KeyExport}. */
    public void export(EncodedKey prefix, Consumer<byte[]> output) throws InterruptedException {
        if (!exports.tryAcquire()) {
            throw new KeysException(
                    MAX_EXPORTS + " exports are running. Try again when one has ended.");
        }
        try {
            new KeyExport(this::getPatiently, output).run(prefix.encoded());
        } finally {
            exports.release();
        }
    }

    private Answer getPatiently(String path) throws InterruptedException {
        Answer answer = get(path);
        for (int i = 1; i < MAX_EXPORT_ATTEMPTS && answer.http.status() == HTTP_UNAVAILABLE; i++) {
            Thread.sleep(Duration.ofSeconds(1));
            answer = get(path);
        }
        return answer;
    }

    private Answer get(String path) {
        for (NodeSnapshot node : poller.snapshot().nodesToAsk()) {
            try {
                return new Answer(
                        node.id(),
                        http.send("GET", node.view().address(), path, null, REQUEST_TIMEOUT));
            } catch (IOException e) {
                // The node has failed since the last poll, so the next one is asked.
            }
        }
        throw new KeysException("No node answers.");
    }

    private static String pathOf(EncodedKey key) {
        return "/kv?key=" + key.encoded();
    }
}
