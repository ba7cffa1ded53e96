package dev.minidynamo.server.kv;

import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.server.http.LocalNodeRingView;
import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.web.ApiOptions;
import dev.minidynamo.web.ProblemException;
import dev.minidynamo.web.RawRequest;

import org.springframework.stereotype.Component;

import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/**
 * The errors for requests that get no outcome from the coordinator, because the node is at one of
 * its limits or stops. Any thread may call it.
 */
@Component
public class Rejections {

    private final LocalNodeRingView ringView;
    private final ApiOptions api;
    private final LongAdder overloads = new LongAdder();

    Rejections(LocalNodeRingView ringView, ApiOptions api) {
        this.ringView = ringView;
        this.api = api;
    }

    /** Returns how many requests have failed because the node was at one of its limits. */
    public long overloadCount() {
        return overloads.sum();
    }

    /** Returns the error for a request that has changed nothing. Its query need not be valid. */
    public ProblemException rejected(DecidingCause cause, RawRequest request) {
        ClusterConfig config = ringView.config(api.defaultMode());
        int quorum =
                request.reads()
                        ? request.query().uncheckedQuorum("r", config.r(), config)
                        : request.query().uncheckedQuorum("w", config.w(), config);
        return rejected(cause, !request.reads(), quorum);
    }

    /**
     * Returns the error for a request that has changed nothing.
     *
     * @param quorum the R or W that the request would have required
     */
    ProblemException rejected(DecidingCause cause, boolean writes, int quorum) {
        count(cause);
        FailureDetails details =
                writes
                        ? FailureDetails.ofUnsentWrite(cause, ringView.self())
                        : FailureDetails.of(cause, ringView.self());
        return details.toProblem(503)
                .withQuorum(quorum, 0)
                .withOutcome(RequestOutcome.REJECTED, List.of());
    }

    /** Returns the error for a request that the node has begun, and whose result is lost. */
    public ProblemException interrupted(DecidingCause cause, boolean writes) {
        count(cause);
        FailureDetails details =
                writes
                        ? FailureDetails.ofInterruptedWrite(cause, ringView.self())
                        : FailureDetails.of(cause, ringView.self());
        RequestOutcome outcome = writes ? RequestOutcome.INDETERMINATE : RequestOutcome.UNAVAILABLE;
        return details.toProblem(503).with("outcome", outcome.word());
    }

    private void count(DecidingCause cause) {
        if (cause instanceof DecidingCause.AtLimit) {
            overloads.increment();
        }
    }
}
