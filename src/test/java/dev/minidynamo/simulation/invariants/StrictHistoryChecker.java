package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.teaching.simulator.LinearizabilityChecker;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimNodeOptions;

import java.util.ArrayList;
import java.util.List;

/**
 * I6: passes the answers to strict requests to the {@link LinearizabilityChecker}.
 *
 * <p>With {@code sync=interval(T)}, a power loss can lose acknowledged writes (P1), so all answers
 * after the first power loss are left out. A request is also left out if it got old data from a
 * snapshot that no node could recognise as old (P13).
 */
public final class StrictHistoryChecker {

    private static final long FORGOTTEN_MILLIS = SimNodeOptions.GRACE_MILLIS - 1_500;

    /**
     * The answer to a strict request.
     *
     * @param forgotten the versions that had been deleted or expired for so long by then that all
     *     nodes may have removed them, the newest first
     */
    private record Answer(RecordedOperation operation, List<Version> forgotten) {}

    private final InvariantMonitor monitor;
    private final List<Answer> answers = new ArrayList<>();

    StrictHistoryChecker(InvariantMonitor monitor) {
        this.monitor = monitor;
    }

    /** Records a strict write or read that has succeeded. */
    void succeeded(RecordedOperation operation, ReplicaAnswersReport rounds) {
        if (monitor.unsynced().lastLossNanos() < 0
                && !monitor.snapshots().hasMisled(operation.key, rounds)) {
            answers.add(
                    new Answer(
                            operation,
                            monitor.versions().deadSince(operation.key, FORGOTTEN_MILLIS)));
        }
    }

    public void check() {
        LinearizabilityChecker oneCopy = new LinearizabilityChecker();
        answers.forEach(answer -> add(oneCopy, answer));
        for (ConditionChecker.Replacement step : monitor.conditions().check()) {
            Key key = step.write().key;
            oneCopy.replaced(
                    key,
                    step.write(),
                    valueOf(writeOf(key, step.expected()), step.expected()),
                    valueOf(step.write(), step.version()));
        }
        if (!oneCopy.contradictions().isEmpty() && !InvariantViolation.isExcused("I6")) {
            LinearizabilityChecker.Contradiction first = oneCopy.contradictions().getFirst();
            long nanos = ((RecordedOperation) first.answered()).endedNanos;
            throw new InvariantViolation("I6", first.toString(), nanos / 1_000_000 + 1);
        }
    }

    private void add(LinearizabilityChecker oneCopy, Answer answer) {
        RecordedOperation operation = answer.operation;
        if (operation.rejected()
                && monitor.versions().cell(operation.key, operation.version()) == null) {
            // The answer to a false condition has only a version. With N=1, no message contains the
            // cell of that version, so its write is unknown.
            return;
        }
        List<Version> possible = new ArrayList<>(answer.forgotten);
        // A backup can bring back an old tombstone after a newer one was removed. The client gets
        // the same 404 as if there were no tombstone, so the read is judged as if it had found
        // nothing.
        boolean readOldTombstone =
                operation.found() instanceof Cell.Tombstone
                        && possible.contains(operation.version());
        if (operation.version() != null && !readOldTombstone) {
            possible.addFirst(operation.version());
        }
        for (Version version : possible) {
            RecordedOperation write =
                    operation.acknowledged() ? operation : writeOf(operation.key, version);
            if (write != null) {
                oneCopy.ended(operation.key, operation, valueOf(write, version), write);
                return;
            }
        }
        oneCopy.readNothing(operation.key, operation);
    }

    private Object valueOf(RecordedOperation write, Version version) {
        return write != null
                        && write.request.verb() == PlanStep.Verb.PUT
                        && monitor.valuesAreUnique()
                ? write
                : version;
    }

    /**
     * Returns the write that was acknowledged with this version, or null. This is needed with N=1,
     * where no message contains a value whose owner has coordinated the write.
     */
    private RecordedOperation acknowledgedAs(Key key, Version version) {
        return answers.stream()
                .map(Answer::operation)
                .filter(write ->
                        write.acknowledged()
                                && write.key.equals(key)
                                && write.version().equals(version))
                .findFirst()
                .orElse(null);
    }

    /** Returns the put or delete that left this version, or null. */
    private RecordedOperation writeOf(Key key, Version version) {
        return switch (monitor.versions().cell(key, version)) {
            case null ->
                    monitor.versions().isDelete(key, version) // a tombstone that was in no message
                            ? monitor.history().deletes().of(key, version)
                            : acknowledgedAs(key, version);
            case Siblings _ -> null;
            case Cell.Live live -> monitor.putOf(key, live);
            case Cell.Tombstone tombstone -> monitor.history().deletes().of(key, version);
        };
    }
}
