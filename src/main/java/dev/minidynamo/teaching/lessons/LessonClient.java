package dev.minidynamo.teaching.lessons;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.conditions.ConditionalWrite;
import dev.minidynamo.store.extensions.conditions.WriteCondition;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.teaching.recording.Fact;
import dev.minidynamo.teaching.recording.Fact.Outcome;
import dev.minidynamo.teaching.recording.HeldValue;
import dev.minidynamo.teaching.recording.MessageLabel;
import dev.minidynamo.teaching.recording.RecordedClientHistory;
import dev.minidynamo.teaching.recording.RecordedClientResult;
import dev.minidynamo.teaching.recording.RecordedVersionTable;
import dev.minidynamo.teaching.recording.SimClusterRecorder;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimNode;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/** A simulated client that reads and writes one key. It records its requests and their answers. */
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
    private final boolean ofVisitor;
    private @Nullable Siblings seen;
    private List<Cell.Live> valuesRead = List.of();
    private int waiting;

    /** The condition that the key has not changed since the last successful read. */
    private WriteCondition unchanged = WriteCondition.ABSENT;

    LessonClient(
            String name,
            SimCluster cluster,
            SimClusterRecorder recorder,
            Key key,
            boolean ofVisitor) {
        this.ofVisitor = ofVisitor;
        this.name = name;
        this.cluster = cluster;
        this.recorder = recorder;
        this.key = key;
    }

    static OperationOptions options(int quorum, QuorumMode mode) {
        return OperationOptions.of(quorum, mode, TIMEOUT_MILLIS);
    }

    boolean isWaiting() {
        return waiting > 0;
    }

    List<String> valuesRead() {
        return valuesRead.stream()
                .map(live -> new String(live.value(), StandardCharsets.UTF_8))
                .toList();
    }

    // ---- writes

    void put(SimNode at, String value, OperationOptions options) {
        String note = options.context() == null ? "" : ", in place of what I have read";
        Call call = callToWrite(at, value, note);
        call.send(node -> node.coordinator().put(key, toWrite(value), options, call::onWritten));
    }

    void replaceWhatWasRead(SimNode at, String value, QuorumMode mode) {
        put(at, value, options(cluster.spec.w(), mode).withContext(seen));
    }

    /** Writes a value only if the key has not changed since the last read. */
    void putIfUnchanged(SimNode at, String value) {
        ConditionalWrite write = new ConditionalWrite(key, toWrite(value), unchanged);
        OperationOptions options = options(cluster.spec.w(), QuorumMode.STRICT);
        Call call = callToWrite(at, value, ", if it has not changed since my read");
        call.send(node -> node.extensions().conditions().writeIf(write, options, call::onWritten));
    }

    void delete(SimNode at, QuorumMode mode) {
        OperationOptions options = options(cluster.spec.w(), mode).withContext(seen);
        recorder.clientHistory.mayForget(key);
        MessageLabel label = new MessageLabel(MessageLabel.WRITE, "delete", "delete " + key);
        Call call = new Call(at, label, HeldValue.TOMBSTONE);
        call.send(node -> {
            if (node.ring().keepsSiblings(key) && options.context() == null) {
                // A real node answers 400, because such a delete would remove nothing.
                call.refuse("a delete of a cart needs the context of a read, so get it first");
            } else {
                node.coordinator().delete(key, options, call::onWritten);
            }
        });
    }

    private static ValueToWrite toWrite(String value) {
        return new ValueToWrite(
                value.getBytes(StandardCharsets.UTF_8), Cell.DEFAULT_CONTENT_TYPE, 0);
    }

    private Call callToWrite(SimNode at, String value, String note) {
        String label = RecordedVersionTable.label(value);
        String text = key + " = " + RecordedVersionTable.text(value) + note;
        return new Call(at, new MessageLabel(MessageLabel.WRITE, label, text), HeldValue.of(label));
    }

    // ---- reads

    void get(SimNode at, QuorumMode mode) {
        MessageLabel question = new MessageLabel(MessageLabel.ASK, "?", "what is " + key + "?");
        get(at, question, options(cluster.spec.r(), mode));
    }

    /** Reads with {@code r=1}, whatever R the cluster has. */
    void getOneCopy(SimNode at) {
        MessageLabel question =
                new MessageLabel(
                        MessageLabel.ASK, "? r=1", "what is " + key + "? One copy is enough");
        get(at, question, options(1, QuorumMode.SLOPPY)).request.acceptOneCopy();
    }

    private Call get(SimNode at, MessageLabel question, OperationOptions options) {
        Call call = new Call(at, question, HeldValue.NOTHING);
        call.send(node -> node.coordinator().get(key, options, call::onRead));
        return call;
    }

    private void remember(ReadOutcome outcome) {
        valuesRead = outcome.values();
        if (outcome instanceof ReadOutcome.Several found) {
            seen = found.held().context();
        } else if (outcome instanceof ReadOutcome.Value(var cell, _)) {
            unchanged = WriteCondition.matching(cell.version());
        } else {
            unchanged = WriteCondition.ABSENT;
        }
    }

    /** One request, from the moment at which it reaches its coordinator until it ends. */
    private final class Call {

        private final SimNode coordinator;
        private final RecordedClientHistory.Request request;
        private final long beganNanos = cluster.loop.nowNanos();

        /** What the request writes; nothing for a read. */
        private final HeldValue written;

        private boolean ended;

        Call(SimNode coordinator, MessageLabel question, HeldValue written) {
            this.coordinator = coordinator;
            this.written = written;
            request = recorder.onClientRequest(name, coordinator.index, key, question);
            waiting++;
        }

        /**
         * Sends the request. The client gives up immediately if the node is down, and after {@link
         * #MAX_WAIT_MILLIS} if it does not answer.
         */
        void send(Consumer<Node> task) {
            Node node = coordinator.node();
            if (node != null) {
                cluster.loop.at(beganNanos, coordinator.process(), () -> task.accept(node));
            }
            cluster.after(
                    node == null ? 0 : MAX_WAIT_MILLIS,
                    () -> end(RecordedClientResult.SILENCE, Outcome.SILENCE, written));
        }

        void onRead(ReadOutcome outcome) {
            RecordedClientResult result = RecordedClientResult.of(key, outcome, coordinator.id);
            if (outcome instanceof ReadOutcome.Unavailable) {
                end(result, Outcome.REFUSAL, written);
            } else if (!ended) {
                remember(outcome);
                end(result, Outcome.SUCCESS, RecordedVersionTable.valueOf(outcome.values()));
            }
        }

        void onWritten(WriteOutcome outcome) {
            end(
                    RecordedClientResult.of(outcome, coordinator.id),
                    switch (outcome) {
                        case WriteOutcome.Written _ -> Outcome.SUCCESS;
                        case WriteOutcome.Rejected _, WriteOutcome.Conflict _ -> Outcome.REFUSAL;
                        case WriteOutcome.ConditionFailed _ -> Outcome.CONDITION_FAILED;
                        case WriteOutcome.Unsettled _,
                                WriteOutcome.Indeterminate _,
                                WriteOutcome.DiskFull _ ->
                                Outcome.UNCERTAIN;
                    },
                    written);
        }

        void refuse(String why) {
            end(RecordedClientResult.failure(why), Outcome.REFUSAL, written);
        }

        private void end(RecordedClientResult result, Outcome outcome, HeldValue value) {
            if (ended) {
                return;
            }
            ended = true;
            waiting--;
            boolean write = !written.equals(HeldValue.NOTHING);
            Fact.Answer answer =
                    new Fact.Answer(
                            name, coordinator.index, recorder.indexOf(key), write, outcome, value);
            long micros = (cluster.loop.nowNanos() - beganNanos) / 1_000;
            recorder.onClientAnswer(request, result);
            recorder.add(answer);
            recorder.add(new Fact.RequestEnd(answer, request.index, ofVisitor, micros));
            recorder.add(new Fact.Latency(micros));
        }
    }
}
