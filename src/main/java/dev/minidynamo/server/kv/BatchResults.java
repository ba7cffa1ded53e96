package dev.minidynamo.server.kv;

import dev.minidynamo.api.BatchResponse;
import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.KeyHeaders;
import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.api.SiblingValue;
import dev.minidynamo.api.ValueFields;
import dev.minidynamo.server.http.LocalNodeRingView;
import dev.minidynamo.store.coordinator.RequiredQuorums;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.batches.BatchListener;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.ContextCodec;
import dev.minidynamo.web.BufferedResponse;
import dev.minidynamo.web.ProblemException;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Collects the outcomes of a batch on the event loop, and then creates the answer on another
 * thread. The status is 200 only if every line has succeeded.
 */
final class BatchResults implements BatchListener {

    private record Line(
            int status,
            RequestOutcome outcome,
            @Nullable String detail,
            @Nullable Version version,
            @Nullable String context,
            List<Cell.Live> values) {

        boolean failed() {
            return status >= 400 && status != 404;
        }
    }

    /** The result of a line that needs no operation, because all its values have expired. */
    private static final Line EXPIRED =
            new Line(204, RequestOutcome.EXPIRED, null, null, null, List.of());

    private final BatchRequest request;
    private final LocalNodeRingView ringView;
    private final Consumer<BatchResults> done;
    private final Line[] lines;
    private final Set<String> unheard = new TreeSet<>();
    private boolean anyComplete;
    private boolean mayHaveStored;

    /** Whether a line that was attempted was not strict. */
    private boolean anySloppy;

    BatchResults(BatchRequest request, LocalNodeRingView ringView, Consumer<BatchResults> done) {
        this.ringView = ringView;
        this.request = request;
        this.done = done;
        this.lines = new Line[request.keys().size()];
        Arrays.fill(lines, EXPIRED);
    }

    @Override
    public void onWritten(int index, WriteOutcome outcome) {
        int status = KeyResponses.status(outcome);
        anySloppy |= !outcome.rounds().strict();
        mayHaveStored |=
                !(outcome instanceof WriteOutcome.Rejected
                        || outcome instanceof WriteOutcome.Conflict);
        Siblings repeatWith =
                switch (outcome) {
                    case WriteOutcome.Indeterminate failed -> failed.repeatWith();
                    case WriteOutcome.DiskFull failed -> failed.repeatWith();
                    default -> null;
                };
        boolean written = outcome instanceof WriteOutcome.Written;
        record(
                index,
                new Line(
                        written ? 204 : status,
                        RequestOutcome.of(outcome),
                        written ? null : FailureDetails.of(outcome, ringView.self()).detail(),
                        outcome instanceof WriteOutcome.Written(Version version, _)
                                ? version
                                : null,
                        repeatWith == null
                                ? null
                                : ContextCodec.DEFAULT.ofFailedWrite(keyOf(index), repeatWith),
                        List.of()));
    }

    @Override
    public void onRead(int index, ReadOutcome outcome) {
        Siblings held =
                switch (outcome) {
                    case ReadOutcome.Several several -> several.held();
                    case ReadOutcome.NotFound(Siblings replaced, _) -> replaced;
                    default -> null;
                };
        OperationOptions options = request.operations().get(index).options();
        // A complete read reports its second half, which is never strict, so the settings decide.
        anySloppy |=
                !RequiredQuorums.ofRead(
                                options,
                                ringView.config(),
                                ringView.ring().keepsSiblings(keyOf(index)))
                        .strict();
        if (options.complete() && !(outcome instanceof ReadOutcome.Unavailable)) {
            anyComplete = true;
            outcome.unheard().forEach(node -> unheard.add(node.value()));
        }
        List<Cell.Live> values = outcome.values();
        record(
                index,
                new Line(
                        KeyResponses.status(outcome),
                        RequestOutcome.of(outcome),
                        outcome instanceof ReadOutcome.Unavailable failed
                                ? FailureDetails.of(failed, ringView.self()).detail()
                                : null,
                        values.size() == 1 ? values.getFirst().version() : null,
                        held == null ? null : ContextCodec.DEFAULT.ofRead(keyOf(index), held),
                        values));
    }

    @Override
    public void onSkipped(int index, Skip reason) {
        String why = FailureDetails.of(reason);
        record(index, new Line(503, RequestOutcome.NOT_ATTEMPTED, why, null, null, List.of()));
    }

    @Override
    public void onEnd() {
        done.accept(this);
    }

    private Key keyOf(int operation) {
        return request.operations().get(operation).key();
    }

    /**
     * Records the result of one operation. A line with several values has one operation for each
     * value. Its result is that of the first operation that fails, or of the last one if none
     * fails.
     */
    private void record(int operation, Line result) {
        int line = request.lineOfOperation().get(operation);
        boolean partly = lines[line].outcome == RequestOutcome.WRITTEN && result.failed();
        if (partly) {
            String why = "only some of its values are stored: " + result.detail;
            lines[line] =
                    new Line(
                            result.status,
                            RequestOutcome.INDETERMINATE,
                            why,
                            null,
                            result.context,
                            List.of());
        } else if (!lines[line].failed()) {
            lines[line] = result;
        }
    }

    BufferedResponse toResponse() {
        return withoutConsistency()
                .header(KeyHeaders.CONSISTENCY, KeyResponses.consistency(!anySloppy));
    }

    private BufferedResponse withoutConsistency() {
        List<BatchResponse.Result> results =
                IntStream.range(0, lines.length).mapToObj(this::json).toList();
        int[] failed = IntStream.range(0, lines.length).filter(i -> lines[i].failed()).toArray();
        if (failed.length == 0) {
            return new BufferedResponse(200)
                    .json(
                            new BatchResponse(
                                    results, null, anyComplete ? List.copyOf(unheard) : null));
        }
        String detail =
                "%d of %d lines have failed or were not attempted, as \"results\" shows; the first is result %d: %s"
                        .formatted(
                                failed.length,
                                lines.length,
                                failed[0] + 1,
                                lines[failed[0]].detail);
        // The status is never 409, because a 4xx status promises that nothing was stored (P2).
        boolean full = IntStream.of(failed).anyMatch(i -> lines[i].status == 507);
        RequestOutcome outcome =
                mayHaveStored ? RequestOutcome.INDETERMINATE : RequestOutcome.REJECTED;
        ProblemException problem =
                (full ? new ProblemException(507, detail) : ProblemException.retryLater(detail))
                        .with("outcome", outcome.word())
                        .with("results", results);
        return (anyComplete ? problem.with("unheard", List.copyOf(unheard)) : problem).toResponse();
    }

    private BatchResponse.Result json(int index) {
        Line line = lines[index];
        byte[] key = request.keys().get(index).bytes();
        String text = SiblingValue.text(key);
        ValueFields value = ValueFields.of(line.values);
        return new BatchResponse.Result(
                text,
                text == null ? EncodedKey.encodeForPath(key) : null,
                line.status,
                line.outcome,
                line.detail,
                line.version == null ? null : line.version.toString(),
                line.context,
                value.value(),
                value.valueBase64(),
                value.contentType(),
                value.expiresAtMillis(),
                value.values());
    }
}
