package dev.minidynamo.dashboard.keys.editor;

import static java.net.HttpURLConnection.HTTP_MULT_CHOICE;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.api.SiblingValue;
import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.Server;
import dev.minidynamo.client.ServerAnswer;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.console.ExplainedRequest;
import dev.minidynamo.dashboard.console.ResponseExplainer;
import dev.minidynamo.dashboard.console.SeenVersion;
import dev.minidynamo.dashboard.copies.KeyCopyComparison;
import dev.minidynamo.dashboard.keys.KeysException;
import dev.minidynamo.dashboard.keys.KeysService;
import dev.minidynamo.dashboard.keys.editor.ChangeOutcome.Done;
import dev.minidynamo.dashboard.keys.editor.ChangeOutcome.Outdated;
import dev.minidynamo.dashboard.keys.editor.ChangeOutcome.Refusal;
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

    private static final KeyQuery STRICT = KeyQuery.NONE.mode("strict");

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
        return storedKey(key, answer, caveat);
    }

    /** Reads a key before a change. For a conditional write, only a strict read will do. */
    public StoredKey readFor(ValueForm form, EncodedKey key) {
        if (!form.isConditional()) {
            return read(key);
        }
        ServerAnswer answer = keys.ask(nodes -> nodes.send(KeyLine.get(key.bytes()), STRICT));
        if (!answer.succeeded()) {
            throw new KeysException(
                    "Nothing was changed, because a condition needs a strict read. "
                            + keys.failure(answer).sentence());
        }
        return storedKey(key, answer, "");
    }

    private StoredKey storedKey(EncodedKey key, ServerAnswer answer, String caveat) {
        List<StoredValue> values =
                switch (answer.status()) {
                    case HTTP_OK -> List.of(StoredValue.of(answer.http()));
                    case HTTP_MULT_CHOICE ->
                            keys.parse(answer, MultipleChoices.class).values.stream()
                                    .map(StoredValue::of)
                                    .toList();
                    case HTTP_NOT_FOUND -> List.of();
                    default -> throw keys.failure(answer);
                };
        return new StoredKey(key, answer.server().name(), values, answer.context(), caveat);
    }

    /** Writes a value that replaces the values which {@code read} has found. */
    ChangeOutcome write(StoredKey read, ValueForm form, EditedValue value) {
        ValueToWrite stored =
                new ValueToWrite(value.bytes(), value.type(), 0, value.expiresAtMillis());
        return change(read, form, KeyLine.put(read.key().bytes(), stored), new Done("Saved."));
    }

    /** Deletes the values that {@code read} has found. */
    ChangeOutcome delete(StoredKey read, ValueForm form) {
        return change(
                read,
                form,
                KeyLine.delete(read.key().bytes()),
                new Done("Deleted " + read.key().visible() + "."));
    }

    private ChangeOutcome change(StoredKey read, ValueForm form, KeyLine write, Done done) {
        String id = read.node();
        Server node =
                poller.snapshot()
                        .node(id)
                        .orElseThrow(() -> new KeysException(id + " has left the cluster."))
                        .server();
        try {
            if (form.isConditional()) {
                SeenVersion seen = new SeenVersion(form.seen());
                ExplainedRequest sent =
                        ExplainedRequest.send(http, node, write, STRICT, seen.header());
                return sent.succeeded() ? done : failure(sent, seen, form);
            }
            ServerAnswer answer =
                    KeyClient.ofNode(http, node, KeysService.REQUEST_TIMEOUT)
                            .send(write.replacing(read.context()), KeyQuery.NONE);
            if (!answer.ok()) {
                throw keys.failure(answer);
            }
            return done;
        } catch (ClientException noAnswer) {
            throw new KeysException(id + " did not answer. The change may still take effect.");
        }
    }

    private static ChangeOutcome failure(ExplainedRequest sent, SeenVersion seen, ValueForm form) {
        ExplainResponse response = sent.response();
        if (response == null) {
            throw new KeysException(sent.why() + " The change may still take effect.");
        }
        String why = ResponseExplainer.failedConditionalWrite(seen, response).headline();
        return response.outcome() == RequestOutcome.CONDITION_FAILED
                ? new Outdated(why)
                : new Refusal(Refusal.Kind.FAILED, why, form);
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
     * Returns a write that {@code read} has missed and that a change of the key would replace; null
     * if there is none. For a cart, the result is always null, because a cart keeps the values that
     * the writer has not seen.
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
