package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.BatchLine;
import dev.minidynamo.store.coordinator.BatchListener;
import dev.minidynamo.store.coordinator.ListOutcome;
import dev.minidynamo.store.coordinator.OperationOptions;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ValueToWrite;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Sends the requests for many keys of a plan. A request to a node that is down is left out. */
public final class SimBulkClient {

    private static final long TIMEOUT_MILLIS = 1_000;

    /** Is told of each page of a list before it is requested. */
    public interface PageObserver {

        /** Returns the receiver of the page's outcome. */
        Consumer<ListOutcome> requested(Request.Scan page, OperationOptions options);
    }

    private final SimCluster cluster;

    public SimBulkClient(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Sends a batch; {@code listener} is asked when the batch reaches its node. */
    public void send(PlanStep.Batch batch, Supplier<BatchListener> listener) {
        call(
                batch.node(),
                node -> {
                    ClusterConfig config = node.ring().members().config();
                    List<BatchLine> lines =
                            batch.lines().stream().map(line -> toLine(line, config)).toList();
                    node.coordinator().batch(lines, listener.get());
                });
    }

    private BatchLine toLine(PlanStep.Request request, ClusterConfig config) {
        Key key = cluster.keys.get(request.key());
        OperationOptions options = options(request.quorum(config), request.strict());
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

    /** Lists keys up to the last page, or to the first one that fails. */
    public void list(PlanStep.Listing listing, PageObserver observer) {
        list(listing, null, observer);
    }

    private void list(PlanStep.Listing listing, @Nullable Key after, PageObserver observer) {
        byte[] prefix = listing.prefix().getBytes(StandardCharsets.UTF_8);
        Request.Scan scan = new Request.Scan(prefix, after, listing.limit());
        call(
                listing.node(),
                node -> {
                    ClusterConfig config = node.ring().members().config();
                    int r = listing.quorum() > 0 ? listing.quorum() : config.r();
                    OperationOptions options = options(Math.min(r, config.n()), listing.strict());
                    Consumer<ListOutcome> receiver = observer.requested(scan, options);
                    Consumer<ListOutcome> done =
                            outcome -> {
                                receiver.accept(outcome);
                                if (outcome instanceof ListOutcome.Page page
                                        && page.next() != null) {
                                    list(listing, page.next(), observer);
                                }
                            };
                    node.coordinator().list(scan, listing.withValues(), options, done);
                });
    }

    private static OperationOptions options(int quorum, boolean strict) {
        return new OperationOptions(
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
