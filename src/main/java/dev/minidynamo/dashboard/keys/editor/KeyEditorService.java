package dev.minidynamo.dashboard.keys.editor;

import static java.net.HttpURLConnection.HTTP_MULT_CHOICE;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.api.SiblingValue;
import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.ServerAnswer;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.copies.KeyCopyComparison;
import dev.minidynamo.dashboard.keys.KeysException;
import dev.minidynamo.dashboard.keys.KeysService;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

import java.util.List;
import java.util.Objects;

/**
 * Reads and changes the key that the editor shows. The methods throw a {@link KeysException} if no
 * node answers, or if the node refuses.
 */
@Service
public class KeyEditorService {

    private record MultipleChoices(List<SiblingValue> values) {}

    private final ClusterPoller poller;
    private final NodeClient http;
    private final KeysService keys;

    KeyEditorService(ClusterPoller poller, NodeClient http, KeysService keys) {
        this.poller = poller;
        this.http = http;
        this.keys = keys;
    }

    /** Reads a key without repairing it. */
    public StoredKey read(EncodedKey key) {
        KeyLine get = KeyLine.get(key.bytes());
        KeyQuery query = KeyQuery.NONE.withoutRepair();
        ServerAnswer answer = keys.ask(nodes -> nodes.send(get, query));
        String caveat = "";
        if (answer.status() == HTTP_UNAVAILABLE) {
            answer = keys.ask(nodes -> nodes.send(get, query.r("1")));
            caveat = KeysService.BELOW_QUORUM;
        }
        String node = answer.server().name();
        if (answer.inOlderForm()) {
            caveat =
                    (node + " read this with an older version, which repairs copies. " + caveat)
                            .strip();
        }
        List<StoredValue> values =
                switch (answer.status()) {
                    case HTTP_OK -> List.of(StoredValue.of(answer.http()));
                    case HTTP_MULT_CHOICE ->
                            KeysService.parse(answer, MultipleChoices.class).values.stream()
                                    .map(StoredValue::of)
                                    .toList();
                    case HTTP_NOT_FOUND -> List.of();
                    default -> throw KeysService.failure(answer);
                };
        return new StoredKey(key, node, values, answer.context(), caveat);
    }

    /** Replaces the values of a read. */
    public void write(StoredKey read, EditedValue value) {
        ValueToWrite stored =
                new ValueToWrite(value.bytes(), value.type(), 0, value.expiresAtMillis());
        change(read, KeyLine.put(read.key().bytes(), stored));
    }

    /** Deletes the values of a read. */
    public void delete(StoredKey read) {
        change(read, KeyLine.delete(read.key().bytes()));
    }

    private void change(StoredKey read, KeyLine write) {
        String id = read.node();
        NodeSnapshot node =
                poller.snapshot()
                        .node(id)
                        .orElseThrow(() -> new KeysException(id + " has left the cluster."));
        ServerAnswer answer;
        try {
            answer =
                    KeyClient.ofNode(http, node.server(), KeysService.REQUEST_TIMEOUT)
                            .send(write.replacing(read.context()), KeyQuery.NONE);
        } catch (ClientException noAnswer) {
            throw new KeysException(id + " did not answer. The change may still take effect.");
        }
        if (!answer.http().ok()) {
            throw KeysService.failure(answer);
        }
    }

    /**
     * Asks each node that answers what it has of a key.
     *
     * @param shown the {@link StoredKey#versions} that the page shows; null if it could not read
     *     them
     */
    public List<NodeCopy> copies(EncodedKey key, @Nullable String shown, ClusterSnapshot snapshot) {
        return NodeCopy.all(compare(key, snapshot), shown);
    }

    /**
     * Returns the write that a change would replace although the read has not returned it, or null.
     * A cart has none, because it keeps the values that its writer has not seen.
     */
    public @Nullable UnreadWrite unreadWrite(StoredKey read) {
        ClusterSnapshot snapshot = poller.snapshot();
        return snapshot.ring().keepsSiblings(read.key().key())
                ? null
                : UnreadWrite.of(compare(read.key(), snapshot), read);
    }

    private KeyCopyComparison compare(EncodedKey key, ClusterSnapshot snapshot) {
        return Objects.requireNonNull(keys.compare(List.of(key.key()), snapshot).get(key.key()));
    }
}
