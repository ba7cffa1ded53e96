package dev.minidynamo.simulation.story;

import static dev.minidynamo.simulation.story.StoryTerms.seconds;

import dev.minidynamo.simulation.invariants.StoryMonitor;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.batches.BatchLine;
import dev.minidynamo.store.extensions.batches.BatchListener;
import dev.minidynamo.store.extensions.batches.BatchOperation;
import dev.minidynamo.store.extensions.conditions.ConditionalWrite;
import dev.minidynamo.store.extensions.conditions.WriteCondition;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.extensions.waiting.WaitingClient;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.ClientSteps;
import dev.minidynamo.teaching.simulator.SimNode;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Sends requests to one node without waiting for their answers, which the invariants check. */
public final class StoryClient {

    private final Story story;
    private final StoryMonitor monitor;
    private final SimNode machine;

    StoryClient(Story story, StoryMonitor monitor, SimNode machine) {
        this.story = story;
        this.monitor = monitor;
        this.machine = machine;
    }

    public PendingAnswer<WriteOutcome> put(Key key, ValueToWrite value, OperationOptions options) {
        return pending(done -> put(key, value, options, done));
    }

    public void put(
            Key key, ValueToWrite value, OperationOptions options, Consumer<WriteOutcome> done) {
        send(node ->
                node.coordinator()
                        .put(
                                key,
                                value,
                                options,
                                monitor.beginWrite(machine, key, value, options, 0).andThen(done)));
    }

    public PendingAnswer<WriteOutcome> delete(Key key, OperationOptions options) {
        return pending(done -> delete(key, options, done));
    }

    public void delete(Key key, OperationOptions options, Consumer<WriteOutcome> done) {
        send(node ->
                node.coordinator()
                        .delete(
                                key,
                                options,
                                monitor.beginWrite(machine, key, null, options, 0).andThen(done)));
    }

    /** Sends a conditional put or, without a value, a conditional delete. */
    public PendingAnswer<WriteOutcome> writeIf(
            Key key, ValueToWrite value, WriteCondition condition, OperationOptions options) {
        return pending(done -> writeIf(key, value, condition, options, done));
    }

    public void writeIf(
            Key key,
            ValueToWrite value,
            WriteCondition condition,
            OperationOptions options,
            Consumer<WriteOutcome> done) {
        send(node ->
                node.extensions()
                        .conditions()
                        .writeIf(
                                new ConditionalWrite(key, value, condition),
                                options,
                                monitor.beginWrite(machine, key, value, condition, options, 0)
                                        .andThen(done)));
    }

    public PendingAnswer<ReadOutcome> get(Key key, OperationOptions options) {
        return pending(done -> get(key, options, done));
    }

    public void get(Key key, OperationOptions options, Consumer<ReadOutcome> done) {
        send(node ->
                node.coordinator()
                        .get(
                                key,
                                options,
                                monitor.beginRead(machine, key, options, 0).andThen(done)));
    }

    /** Lists the first keys, without their values. */
    public PendingAnswer<ListOutcome> list(int limit, OperationOptions options) {
        return list(/* after= */ null, limit, /* withValues= */ false, options);
    }

    public PendingAnswer<ListOutcome> list(
            Key after, int limit, boolean withValues, OperationOptions options) {
        return list(StoryRange.ALL, after, limit, withValues, options);
    }

    public PendingAnswer<ListOutcome> list(
            StoryRange range, Key after, int limit, boolean withValues, OperationOptions options) {
        ClientSteps.Listing listing =
                new ClientSteps.Listing(
                        story.now(),
                        machine.index,
                        range.prefix(),
                        range.start(),
                        range.end(),
                        range.reverse(),
                        limit,
                        options.mode() == QuorumMode.STRICT,
                        options.quorum(),
                        withValues,
                        options.complete());
        Request.ListKeys page = range.page(limit).following(after);
        PendingAnswer<ListOutcome> answer = new PendingAnswer<>();
        send(node ->
                node.extensions()
                        .lists()
                        .list(
                                page,
                                withValues,
                                options,
                                monitor.lists()
                                        .beginPage(listing, after, options)
                                        .andThen(answer)));
        return answer;
    }

    /**
     * Waits by long polling until the key's tag differs from {@code tag}. A null tag stands for a
     * key without a value.
     */
    public PendingAnswer<ReadOutcome> awaitKey(
            Key key, String tag, long waitMillis, OperationOptions options) {
        return pending(done ->
                send(node ->
                        node.extensions()
                                .waiting()
                                .awaitKey(
                                        key,
                                        options,
                                        new WaitingClient<>(
                                                waitMillis,
                                                (found, _) -> Objects.equals(found, tag),
                                                monitor.beginRead(
                                                                machine,
                                                                key,
                                                                options,
                                                                waitMillis + seconds(2))
                                                        .andThen(done)))));
    }

    /**
     * Waits by long polling until the tag of the first hundred keys of a range differs from {@code
     * tag}.
     */
    public PendingAnswer<ListOutcome> awaitList(
            StoryRange range, String tag, long waitMillis, OperationOptions options) {
        return pending(done ->
                send(node ->
                        node.extensions()
                                .waiting()
                                .awaitList(
                                        range.page(100),
                                        /* withValues= */ true,
                                        options,
                                        new WaitingClient<>(
                                                waitMillis,
                                                (found, _) -> tag.equals(found),
                                                done))));
    }

    public void batch(List<BatchLine> lines, BatchListener listener) {
        send(node -> node.extensions().batches().batch(lines, new CheckedBatch(lines, listener)));
    }

    private void send(Consumer<Node> request) {
        story.runAt(machine.index, request);
    }

    private static <T> PendingAnswer<T> pending(Consumer<Consumer<T>> request) {
        PendingAnswer<T> answer = new PendingAnswer<>();
        request.accept(answer);
        return answer;
    }

    /** Records each line of a batch like a single request. */
    private final class CheckedBatch implements BatchListener {
        private final Map<Integer, Consumer<WriteOutcome>> writes = new HashMap<>();
        private final Map<Integer, Consumer<ReadOutcome>> reads = new HashMap<>();
        private final BatchListener listener;

        CheckedBatch(List<BatchLine> lines, BatchListener listener) {
            this.listener = listener;
            for (int i = 0; i < lines.size(); i++) {
                BatchLine line = lines.get(i);
                long queuedMillis = BatchOperation.MAX_MILLIS + line.options().timeoutMillis();
                if (line instanceof BatchLine.Read) {
                    reads.put(
                            i,
                            monitor.beginRead(machine, line.key(), line.options(), queuedMillis));
                } else {
                    ValueToWrite value =
                            line instanceof BatchLine.Store store ? store.value() : null;
                    writes.put(
                            i,
                            monitor.beginWrite(
                                    machine, line.key(), value, line.options(), queuedMillis));
                }
            }
        }

        @Override
        public void onWritten(int index, WriteOutcome outcome) {
            writes.get(index).accept(outcome);
            listener.onWritten(index, outcome);
        }

        @Override
        public void onRead(int index, ReadOutcome outcome) {
            reads.get(index).accept(outcome);
            listener.onRead(index, outcome);
        }

        @Override
        public void onSkipped(int index, Skip reason) {
            listener.onSkipped(index, reason);
        }

        @Override
        public void onEnd() {
            listener.onEnd();
        }
    }
}
