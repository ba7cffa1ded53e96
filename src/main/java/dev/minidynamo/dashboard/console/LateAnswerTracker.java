package dev.minidynamo.dashboard.console;

import dev.minidynamo.api.CopyState;
import dev.minidynamo.api.LocalCopiesReport.Change;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.copies.KeyCopyComparison.Holding;
import dev.minidynamo.dashboard.copies.LatestNodeCopiesReport;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Request.Cause;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.UUID;

/**
 * Follows the replicas that had not answered yet when a request of the console ended. The
 * coordinator does not report later answers, so they are inferred from the copies that the nodes
 * report in later snapshots.
 */
@Component
public final class LateAnswerTracker {

    /** The number of requests that are tracked: one for each page that can be open. */
    static final int MAX_REQUESTS = 100;

    /**
     * A report that is later than this is ignored. All timeouts have long passed by then, so a
     * current copy no longer shows that the node has answered the request.
     */
    static final long MAX_DELAY_MILLIS = 30_000;

    private record Request(
            Key key, String coordinator, boolean reads, long endedMillis, ReplicaAnswers answers) {

        Request after(ClusterSnapshot sample) {
            return new Request(
                    key,
                    coordinator,
                    reads,
                    endedMillis,
                    answers.withLate(node -> hasReached(node, sample)));
        }

        private boolean hasReached(String node, ClusterSnapshot sample) {
            return !sample.availability().unreachableFrom(coordinator).contains(node)
                    && sample.copies().compare(key, sample.ring()).holdings().stream()
                            .filter(holding -> holding.node().value().equals(node))
                            .anyMatch(holding ->
                                    showsRequest(sample.copies().of(holding.node()), holding));
        }

        /**
         * Whether a node's report shows that the request has reached the node. A write that arrived
         * as a hint or by a repair does not count.
         */
        private boolean showsRequest(LatestNodeCopiesReport report, Holding holding) {
            long delay = report.atMillis() - endedMillis;
            Change change = holding.change();
            return report.isCurrent()
                    && delay >= 0
                    && delay <= MAX_DELAY_MILLIS
                    && holding.state() == CopyState.CURRENT
                    && (reads || change == null || change.cause() == Cause.CLIENT);
        }
    }

    private final SequencedMap<String, Request> requests = new LinkedHashMap<>();

    /**
     * Returns the replicas' answers to a request that has just ended. Tracks the request if an
     * answer is still pending.
     */
    public synchronized ReplicaAnswers add(ConsoleForm form, ConsoleResult result, long nowMillis) {
        ReplicaAnswers complete = ReplicaAnswers.of("", result);
        if (!complete.hasPending()) {
            return complete;
        }
        ReplicaAnswers answers = ReplicaAnswers.of(UUID.randomUUID().toString(), result);
        requests.put(
                answers.id(),
                new Request(form.key().key(), form.node(), form.reads(), nowMillis, answers));
        if (requests.size() > MAX_REQUESTS) {
            requests.pollFirstEntry();
        }
        return answers;
    }

    /**
     * Returns the answers to a tracked request, updated from a new snapshot; null if the id is
     * unknown.
     */
    public synchronized @Nullable ReplicaAnswers after(ClusterSnapshot sample, String id) {
        Request request = requests.computeIfPresent(id, (_, known) -> known.after(sample));
        return request == null ? null : request.answers;
    }
}
