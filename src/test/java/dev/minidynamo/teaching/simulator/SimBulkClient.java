package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.CoordinatorOptions;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.batches.BatchLine;
import dev.minidynamo.store.extensions.batches.BatchListener;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Sends a plan's batches and lists, and its writes with a deadline. A request to a node that is
 * down is left out.
 */
public final class SimBulkClient {

    /** How far ahead a client sets its deadline. */
    public static final long DEADLINE_MILLIS = 2_500;

    /** The time after which a client gives up: its deadline plus the allowed drift of clocks. */
    public static final long GIVE_UP_MILLIS =
            DEADLINE_MILLIS + CoordinatorOptions.MAX_DRIFT_MILLIS + 1;

    private static final long TIMEOUT_MILLIS = 1_000;

    /**
     * The time limits of a batch.
     *
     * @param giveUpMillis the virtual time at which the client stops waiting for the answer
     */
    public record Attempt(long deadlineMillis, long giveUpMillis) {

        public static final Attempt PATIENT =
                new Attempt(OperationOptions.NO_DEADLINE, Long.MAX_VALUE);
    }

    /** Is notified of each batch when the batch reaches its node. */
    public interface BatchObserver {

        /**
         * Returns the receiver of the outcomes, also of those that come too late for the client.
         */
        BatchListener arrived(ClientSteps.Batch batch, Attempt attempt);
    }

    /** Is notified before each page of a list is requested. */
    public interface PageObserver {

        /** Returns the receiver of the page's outcome; {@code after} is null for the first page. */
        Consumer<ListOutcome> requested(@Nullable Key after, OperationOptions options);
    }

    private final SimCluster cluster;

    public SimBulkClient(SimCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Sends a batch. When the batch reaches its node, {@code listener} is called to supply the
     * receiver of the outcomes.
     */
    public void send(ClientSteps.Batch batch, Supplier<BatchListener> listener) {
        send(batch, (_, _) -> listener.get());
    }

    /** Sends a batch. A client that sets a deadline first asks the node for the time. */
    public void send(ClientSteps.Batch batch, BatchObserver observer) {
        call(
                batch.node(),
                node -> {
                    if (batch.deadline() == null) {
                        carryOut(node, batch, Attempt.PATIENT, observer);
                    } else {
                        long reported = node.coordinator().versionMillis();
                        attempt(batch, reported - cluster.loop.nowMillis(), observer);
                    }
                });
    }

    /**
     * Sends a batch with a deadline, and schedules its repetition if it has one.
     *
     * @param offsetMillis the time that the first node has reported, minus the client's own clock
     */
    private void attempt(ClientSteps.Batch batch, long offsetMillis, BatchObserver observer) {
        ClientSteps.ClientDeadline deadline = Objects.requireNonNull(batch.deadline());
        long now = cluster.loop.nowMillis();
        Attempt attempt = new Attempt(now + offsetMillis + DEADLINE_MILLIS, now + GIVE_UP_MILLIS);
        if (now + deadline.linkMillis() > cluster.plan.activeMillis()) {
            // The batch would arrive in the last phase, in which the copies converge without
            // writes.
            return;
        }
        cluster.after(
                deadline.linkMillis(),
                () -> call(batch.node(), node -> carryOut(node, batch, attempt, observer)));
        ClientSteps.Batch repetition = deadline.repetition();
        if (repetition != null) {
            cluster.after(GIVE_UP_MILLIS, () -> attempt(repetition, offsetMillis, observer));
        }
    }

    /**
     * Passes a batch to a node. A batch that consists of one write is sent as an ordinary request.
     */
    private void carryOut(
            Node node, ClientSteps.Batch batch, Attempt attempt, BatchObserver observer) {
        ClusterConfig config = node.ring().members().config();
        List<BatchLine> lines =
                batch.lines().stream().map(line -> toLine(line, config, attempt)).toList();
        BatchListener listener = observer.arrived(batch, attempt);
        Consumer<WriteOutcome> done =
                outcome -> {
                    listener.onWritten(0, outcome);
                    listener.onEnd();
                };
        switch (lines.size() == 1 ? lines.getFirst() : null) {
            case BatchLine.Store(Key key, ValueToWrite value, OperationOptions options) ->
                    node.coordinator().put(key, value, options, done);
            case BatchLine.Delete(Key key, OperationOptions options) ->
                    node.coordinator().delete(key, options, done);
            case null, default -> node.extensions().batches().batch(lines, listener);
        }
    }

    private BatchLine toLine(PlanStep.Request request, ClusterConfig config, Attempt attempt) {
        Key key = cluster.keys.get(request.key());
        OperationOptions options =
                options(request.quorum(config), request.strict())
                        .withDeadline(attempt.deadlineMillis());
        return switch (request.verb()) {
            case GET -> new BatchLine.Read(key, options);
            case DELETE -> new BatchLine.Delete(key, options);
            case PUT ->
                    new BatchLine.Store(
                            key,
                            new ValueToWrite(
                                    request.value(),
                                    Cell.DEFAULT_CONTENT_TYPE,
                                    request.ttlMillis()),
                            options);
        };
    }

    /** Lists keys page by page, until the last page is reached or a page fails. */
    public void list(ClientSteps.Listing listing, PageObserver observer) {
        list(listing, null, observer);
    }

    private void list(ClientSteps.Listing listing, @Nullable Key after, PageObserver observer) {
        Request.ListKeys request = firstPage(listing).following(after);
        call(
                listing.node(),
                node -> {
                    OperationOptions options = options(listing, node.ring().members().config());
                    Consumer<ListOutcome> receiver = observer.requested(after, options);
                    Consumer<ListOutcome> done =
                            outcome -> {
                                receiver.accept(outcome);
                                if (outcome instanceof ListOutcome.Page page
                                        && page.next() != null) {
                                    list(listing, page.next(), observer);
                                }
                            };
                    node.extensions().lists().list(request, listing.withValues(), options, done);
                });
    }

    static Request.ListKeys firstPage(ClientSteps.Listing listing) {
        return new Request.ListKeys(rangeOf(listing), listing.reverse(), listing.limit());
    }

    private static KeyRange rangeOf(ClientSteps.Listing listing) {
        KeyRange range = KeyRange.ofPrefix(bytes(listing.prefix())).from(bytes(listing.start()));
        return listing.end().isEmpty() ? range : range.before(bytes(listing.end()));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static OperationOptions options(ClientSteps.Listing listing, ClusterConfig config) {
        int r = listing.quorum() > 0 ? listing.quorum() : config.r();
        return options(Math.min(r, config.n()), listing.strict()).withComplete(listing.complete());
    }

    static OperationOptions options(int quorum, boolean strict) {
        return OperationOptions.of(
                quorum, strict ? QuorumMode.STRICT : QuorumMode.SLOPPY, TIMEOUT_MILLIS);
    }

    private void call(int index, Consumer<Node> call) {
        SimNode target = cluster.nodes.get(index);
        Node node = target.node();
        if (node != null) {
            cluster.loop.at(cluster.loop.nowNanos(), target.process(), () -> call.accept(node));
        }
    }
}
