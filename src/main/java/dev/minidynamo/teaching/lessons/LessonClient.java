package dev.minidynamo.teaching.lessons;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.extensions.conditions.ConditionalWrite;
import dev.minidynamo.store.extensions.conditions.WriteCondition;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.teaching.recording.MessageLabel;
import dev.minidynamo.teaching.recording.RecordedClientHistory;
import dev.minidynamo.teaching.recording.RecordedClientResult;
import dev.minidynamo.teaching.recording.RecordedVersionTable;
import dev.minidynamo.teaching.recording.SimClusterRecorder;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimNode;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** A simulated client that reads and writes one key. The recording shows its requests. */
final class LessonClient {

    /**
     * The timeout of a request. It leaves the coordinator time to replace a silent owner with a
     * fallback.
     */
    private static final long TIMEOUT_MILLIS = 2_000;

    /**
     * How long the client waits for an answer. This is longer than the timeout of the request, so
     * that the client receives the coordinator's report of a timeout.
     */
    private static final long MAX_WAIT_MILLIS = 2_500;

    final String name;
    private final SimCluster cluster;
    private final SimClusterRecorder recorder;
    private final Key key;
    private @Nullable Siblings seen;

    /** The condition that the key has not changed since the last successful read. */
    private WriteCondition unchanged = WriteCondition.ABSENT;

    LessonClient(String name, SimCluster cluster, SimClusterRecorder recorder, Key key) {
        this.name = name;
        this.cluster = cluster;
        this.recorder = recorder;
        this.key = key;
    }

    void put(SimNode at, String value, QuorumMode mode, Consumer<MessageLabel> answered) {
        put(at, value, options(cluster.spec.w(), mode, null), answered);
    }

    /** Writes a value that replaces all siblings that the last read has found. */
    void merge(SimNode at, String value, Consumer<MessageLabel> answered) {
        put(at, value, options(cluster.spec.w(), QuorumMode.SLOPPY, seen), answered);
    }

    private void put(
            SimNode at, String value, OperationOptions options, Consumer<MessageLabel> answered) {

        String note = options.context() == null ? "" : ", in place of what I have read";
        send(
                at,
                labelOfWrite(value, note),
                answered,
                (node, onResult) ->
                        node.coordinator()
                                .put(
                                        key,
                                        toWrite(value),
                                        options,
                                        outcome ->
                                                onResult.accept(RecordedClientResult.of(outcome))));
    }

    /** Writes a value only if the key has not changed since the last read. */
    void putIfUnchanged(SimNode at, String value, Consumer<MessageLabel> answered) {
        ConditionalWrite write = new ConditionalWrite(key, toWrite(value), unchanged);
        OperationOptions options = options(cluster.spec.w(), QuorumMode.STRICT, null);
        send(
                at,
                labelOfWrite(value, ", if it has not changed since my read"),
                answered,
                (node, onResult) ->
                        node.extensions()
                                .conditions()
                                .writeIf(
                                        write,
                                        options,
                                        outcome ->
                                                onResult.accept(RecordedClientResult.of(outcome))));
    }

    private static ValueToWrite toWrite(String value) {
        return new ValueToWrite(
                value.getBytes(StandardCharsets.UTF_8), Cell.DEFAULT_CONTENT_TYPE, 0);
    }

    private MessageLabel labelOfWrite(String value, String note) {
        return new MessageLabel(
                MessageLabel.WRITE,
                RecordedVersionTable.label(value),
                key + " = " + RecordedVersionTable.text(value) + note);
    }

    void delete(SimNode at, QuorumMode mode, Consumer<MessageLabel> answered) {
        OperationOptions options = options(cluster.spec.w(), mode, null);
        recorder.clientHistory.mayForget(key);
        send(
                at,
                new MessageLabel(MessageLabel.WRITE, "delete", "delete " + key),
                answered,
                (node, onResult) ->
                        node.coordinator()
                                .delete(
                                        key,
                                        options,
                                        outcome ->
                                                onResult.accept(RecordedClientResult.of(outcome))));
    }

    void get(SimNode at, QuorumMode mode, Consumer<MessageLabel> answered) {
        MessageLabel question = new MessageLabel(MessageLabel.ASK, "?", "what is " + key + "?");
        get(at, question, options(cluster.spec.r(), mode, null), answered);
    }

    /** Reads with {@code r=1}, whatever R the cluster has. */
    void getOneCopy(SimNode at, Consumer<MessageLabel> answered) {
        MessageLabel question =
                new MessageLabel(
                        MessageLabel.ASK, "? r=1", "what is " + key + "? One copy is enough");
        get(at, question, options(1, QuorumMode.SLOPPY, null), answered).acceptOneCopy();
    }

    private RecordedClientHistory.Request get(
            SimNode at,
            MessageLabel question,
            OperationOptions options,
            Consumer<MessageLabel> answered) {
        return send(
                at,
                question,
                answered,
                (node, onResult) ->
                        node.coordinator()
                                .get(
                                        key,
                                        options,
                                        outcome -> {
                                            if (outcome instanceof ReadOutcome.Several found) {
                                                seen = found.held().context();
                                            } else if (outcome
                                                    instanceof ReadOutcome.Value(var cell, _)) {
                                                unchanged = WriteCondition.matching(cell.version());
                                            } else if (outcome instanceof ReadOutcome.NotFound) {
                                                unchanged = WriteCondition.ABSENT;
                                            }
                                            onResult.accept(RecordedClientResult.of(key, outcome));
                                        }));
    }

    private static OperationOptions options(
            int quorum, QuorumMode mode, @Nullable Siblings context) {
        return OperationOptions.of(quorum, mode, TIMEOUT_MILLIS).withContext(context);
    }

    /**
     * Sends a request to a node. The client gives up immediately if the node is down, and after
     * {@link #MAX_WAIT_MILLIS} if it does not answer.
     */
    private RecordedClientHistory.Request send(
            SimNode at,
            MessageLabel question,
            Consumer<MessageLabel> answered,
            BiConsumer<Node, Consumer<RecordedClientResult>> call) {
        boolean[] ended = {false};
        RecordedClientHistory.Request request =
                recorder.onClientRequest(name, at.index, key, question);
        Consumer<RecordedClientResult> onResult =
                answer -> {
                    if (!ended[0]) {
                        ended[0] = true;
                        recorder.onClientAnswer(request, answer);
                        answered.accept(answer.words());
                    }
                };
        Node node = at.node();
        if (node != null) {
            Runnable task = () -> call.accept(node, onResult);
            cluster.loop.at(cluster.loop.nowNanos(), at.process(), task);
        }
        cluster.after(
                node == null ? 0 : MAX_WAIT_MILLIS,
                () -> onResult.accept(RecordedClientResult.SILENCE));
        return request;
    }
}
