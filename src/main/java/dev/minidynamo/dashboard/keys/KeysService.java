package dev.minidynamo.dashboard.keys;

import static java.net.HttpURLConnection.HTTP_ENTITY_TOO_LARGE;
import static java.net.HttpURLConnection.HTTP_UNAUTHORIZED;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.api.KeyPage;
import dev.minidynamo.client.AllNodes;
import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.ServerAnswer;
import dev.minidynamo.client.bulk.KeyExport;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.copies.ClusterCopies;
import dev.minidynamo.dashboard.copies.CopyPoller;
import dev.minidynamo.dashboard.copies.KeyCopyComparison;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.storage.index.KeyFolderQuery;

import org.springframework.stereotype.Service;

import tools.jackson.databind.JsonNode;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Sends the requests of the page Keys to the nodes. The methods throw a {@link KeysException} if no
 * node answers, or if the node refuses.
 */
@Service
public class KeysService {

    /**
     * The number of exports that may run at a time. Each holds a page or two of values in memory.
     */
    static final int MAX_EXPORTS = 2;

    /**
     * The number of attempts for each request of a long job. They are a second apart, so together
     * they outlast a short overload.
     */
    private static final int MAX_PATIENT_ATTEMPTS = 5;

    /** Longer than a node's own timeout, so that the page shows the node's answer. */
    public static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(8);

    /**
     * The timeout for asking a node for its copies. It is short, because the page can be shown
     * without the copies of one node.
     */
    private static final Duration COPIES_TIMEOUT = Duration.ofSeconds(2);

    private static final int INSUFFICIENT_STORAGE = 507;

    public static final String BELOW_QUORUM =
            "Too few nodes answered for the usual read, so this may be old or incomplete.";

    private final ClusterPoller poller;
    private final NodeClient http;
    private final Semaphore exports = new Semaphore(MAX_EXPORTS);

    public KeysService(ClusterPoller poller, NodeClient http) {
        this.poller = poller;
        this.http = http;
    }

    /**
     * Lists a page of keys with {@code GET /kv}. This is used if the nodes cannot count their
     * folders.
     */
    KeyListing list(KeyFolderQuery folders, String cursor, String caveat) {
        byte[] prefix = folders.prefix().getBytes(StandardCharsets.ISO_8859_1);
        int limit = KeyListService.ROWS_PER_PAGE;
        KeyQuery query = KeyQuery.NONE.withoutRepair();
        ServerAnswer answer = ask(nodes -> nodes.list(prefix, cursor, limit, query));
        boolean belowQuorum = answer.status() == HTTP_UNAVAILABLE;
        if (belowQuorum) {
            answer = ask(nodes -> nodes.list(prefix, cursor, limit, query.r("1")));
        }
        if (!answer.http().ok()) {
            throw failure(answer);
        }
        return KeyListing.of(
                folders, parse(answer, KeyPage.class), belowQuorum ? BELOW_QUORUM : caveat);
    }

    /**
     * Asks each answering node for its own copies of some keys, and compares them. Unlike a read,
     * this does not trigger read repair.
     */
    public Map<Key, KeyCopyComparison> compare(List<Key> keys, ClusterSnapshot snapshot) {
        if (keys.isEmpty()) {
            return Map.of();
        }
        // A separate poller, because the shared one would add these keys to the table on the page
        // Live.
        CopyPoller copies = new CopyPoller(http);
        keys.forEach(copies::choose);
        AllNodes.forEach(
                snapshot.nodes().stream()
                        .filter(NodeSnapshot::answering)
                        .map(NodeSnapshot::view)
                        .toList(),
                node -> copies.poll(node.id(), node.address(), COPIES_TIMEOUT));
        ClusterCopies all =
                copies.assemble(
                        snapshot.shown().ids(),
                        id -> snapshot.runs(id.value()),
                        snapshot.ring(),
                        System.currentTimeMillis());
        return keys.stream()
                .collect(Collectors.toMap(key -> key, key -> all.compare(key, snapshot.ring())));
    }

    /** Passes the lines of an export to {@code output}; see {@link KeyExport}. */
    public void export(KeyClient client, EncodedKey prefix, Consumer<KeyLine> output) {
        if (!exports.tryAcquire()) {
            throw new KeysException(
                    MAX_EXPORTS + " exports were running. Try again when one has ended.");
        }
        try {
            new KeyExport(client, KeyQuery.NONE).run(prefix.bytes(), output);
        } catch (ClientException failure) {
            throw explain(failure);
        } finally {
            exports.release();
        }
    }

    /**
     * Returns a client that retries failed requests, for long jobs such as an import or an export.
     */
    public KeyClient patientClient() {
        return client(MAX_PATIENT_ATTEMPTS);
    }

    /** Returns a client that does not repeat a request, for a page that waits for the result. */
    public KeyClient client() {
        return client(1);
    }

    private KeyClient client(int maxAttempts) {
        return new KeyClient(
                http,
                () -> poller.snapshot().nodesToAsk().stream().map(NodeSnapshot::server).toList(),
                REQUEST_TIMEOUT,
                maxAttempts);
    }

    public ServerAnswer ask(Function<KeyClient, ServerAnswer> request) {
        try {
            return request.apply(client());
        } catch (ClientException noAnswer) {
            throw noAnswer.kind() == ClientException.Kind.UNREACHABLE
                    ? new KeysException("No node answered.")
                    : explain(noAnswer);
        }
    }

    public <T> T parse(ServerAnswer answer, Class<T> type) {
        T body = answer.http().as(type);
        if (body == null) {
            throw failure(answer);
        }
        return body;
    }

    /**
     * Converts a node's refusal to an exception. Its message says what the refusal means for the
     * user, followed by the node's own reason.
     */
    public KeysException failure(ServerAnswer answer) {
        JsonNode problem = answer.http().as(JsonNode.class);
        boolean open =
                problem != null && problem.path("outcome").asString("").equals("indeterminate");
        String meaning =
                switch (answer.status()) {
                    case HTTP_UNAUTHORIZED ->
                            "The nodes did not accept this dashboard. Start it with their"
                                    + " DYNAMO_SECRET and DYNAMO_API_TOKEN.";
                    case HTTP_ENTITY_TOO_LARGE -> "The value is too large.";
                    case INSUFFICIENT_STORAGE -> "The nodes had no room for this.";
                    default -> open ? "The outcome is unknown." : "The cluster could not do this.";
                };
        String reason = answer.http().refusal(answer.server().name()).replaceFirst("[^.]$", "$0.");
        return new KeysException(meaning + " " + reason);
    }

    /** Converts the failure of a job on many keys to an exception with the client's reason. */
    public KeysException explain(ClientException failure) {
        return new KeysException("The cluster could not do this. " + failure.sentence());
    }
}
