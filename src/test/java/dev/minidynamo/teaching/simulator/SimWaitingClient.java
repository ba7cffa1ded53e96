package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.extensions.waiting.ReadState;
import dev.minidynamo.store.extensions.waiting.WaitingClient;
import dev.minidynamo.store.model.ClusterConfig;

import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Watches a key or a page of a list by long polling until the end of a plan, as the manual
 * recommends: it waits with the tag of its last answer, and pauses for a second after a failure.
 */
public final class SimWaitingClient {

    private static final long PAUSE_MILLIS = 1_000;

    /** The time from an answer to the arrival of the next request. */
    private static final long ROUND_TRIP_MILLIS = 2;

    /**
     * Is notified of each request and its answer. A request to a process that ends gets no answer.
     */
    public interface Observer {

        default void asked(long waitMillis) {}

        default void answered(ReadOutcome outcome) {}

        default void answered(ListOutcome outcome) {}
    }

    private final SimCluster cluster;
    private final ClientSteps.Waiting step;
    private final SimNode target;
    private final Observer observer;

    private @Nullable String tag;

    /** The process at which the client waits, or null between two requests. */
    private @Nullable SimProcess waitsAt;

    public SimWaitingClient(SimCluster cluster, ClientSteps.Waiting step, Observer observer) {
        this.cluster = cluster;
        this.step = step;
        this.target = cluster.nodes.get(step.read().node());
        this.observer = observer;
    }

    public void start() {
        send();
        watchConnection();
    }

    private long millisLeft() {
        return cluster.plan.activeMillis() - cluster.loop.nowMillis();
    }

    private void watchConnection() {
        if (waitsAt != null && waitsAt.ended()) {
            waitsAt = null;
            send();
        }
        if (millisLeft() > 0) {
            cluster.after(PAUSE_MILLIS, this::watchConnection);
        }
    }

    private void send() {
        long waitMillis = Math.min(step.waitMillis(), millisLeft());
        if (waitMillis <= 0) {
            return;
        }
        Node node = target.node();
        if (node == null) {
            cluster.after(PAUSE_MILLIS, this::send);
        } else {
            waitsAt = target.process();
            cluster.loop.at(cluster.loop.nowNanos(), target.process(), () -> ask(node, waitMillis));
        }
    }

    private void ask(Node node, long waitMillis) {
        observer.asked(waitMillis);
        ClusterConfig config = node.ring().members().config();
        switch (step.read()) {
            case PlanStep.Request get ->
                    node.extensions()
                            .waiting()
                            .awaitKey(
                                    cluster.keys.get(get.key()),
                                    SimBulkClient.options(get.quorum(config), get.strict()),
                                    this.<ReadOutcome>client(
                                            waitMillis, ReadState::of, observer::answered));
            case ClientSteps.Listing listing ->
                    node.extensions()
                            .waiting()
                            .awaitList(
                                    SimBulkClient.firstPage(listing),
                                    listing.withValues(),
                                    SimBulkClient.options(listing, config),
                                    this.<ListOutcome>client(
                                            waitMillis, ReadState::of, observer::answered));
            default -> throw new IllegalArgumentException("cannot wait for " + step.read());
        }
    }

    private <T> WaitingClient<T> client(
            long waitMillis, Function<T, ReadState> stateOf, Consumer<T> receiver) {
        return new WaitingClient<>(
                waitMillis,
                (found, _) -> Objects.equals(found, tag),
                outcome -> {
                    receiver.accept(outcome);
                    ReadState state = stateOf.apply(outcome);
                    waitsAt = null;
                    tag = state.failed() ? tag : state.tag();
                    cluster.after(state.failed() ? PAUSE_MILLIS : ROUND_TRIP_MILLIS, this::send);
                });
    }
}
