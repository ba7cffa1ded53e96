package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.conditions.WriteCondition;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.teaching.simulator.LinearizabilityChecker;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimBulkClient;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A client's request in the history: when it began, when it ended, and how. */
public final class RecordedOperation implements LinearizabilityChecker.Timed {

    final PlanStep.Request request;
    final Key key;
    final byte[] value;
    final long invokedNanos;

    /** The positions of the request's start and end in the order of all starts and ends. */
    long began;

    long ended;
    long endedNanos;

    /** The coordinator's configuration when the request arrived. */
    ClusterConfig cluster;

    /** The number of the ring on which the node was asked. */
    int ring;

    int quorum;

    /** The highest timestamp that the coordinator was seen to assign before this request. */
    long stampFloor;

    /** A version such that all owners held it or a newer one when this request began, or null. */
    Version heldEverywhere;

    /** The delete that all owners held when this began, or null. */
    Version deletedEverywhere;

    /** For each running node, the targets for which it had a log of hints when this began. */
    final Map<NodeId, Set<NodeId>> hintLogs = new TreeMap<>();

    /** Whether the time ran out while a slow disk was creating a log for a hint of this write. */
    boolean waitedForHintLog;

    /** How long it may take; a line of a batch may wait for the other lines. */
    long maxMillis = ClientHistoryChecker.MAX_MILLIS;

    /** Its deadline, and when its client gives it up. */
    SimBulkClient.Attempt attempt = SimBulkClient.Attempt.PATIENT;

    /** Whether it is a line of a batch that was not attempted. */
    boolean skipped;

    /** The condition of a write, or null. */
    WriteCondition condition;

    WriteOutcome written;
    ReadOutcome read;

    RecordedOperation(PlanStep.Request request, Key key, byte[] value, long invokedNanos) {
        this.request = request;
        this.key = key;
        this.invokedNanos = invokedNanos;
        this.value = value;
    }

    static int idOf(Cell.Live cell) {
        return cell.value().length < 12 ? -1 : ByteBuffer.wrap(cell.value()).getInt();
    }

    @Override
    public long began() {
        return began;
    }

    @Override
    public long ended() {
        return ended;
    }

    boolean hasEnded() {
        return ended > 0;
    }

    boolean acknowledged() {
        return written instanceof WriteOutcome.Written;
    }

    boolean rejected() {
        return skipped
                || written instanceof WriteOutcome.Rejected
                || written instanceof WriteOutcome.ConditionFailed;
    }

    /** What a read found, tombstones and expired values included, or null. */
    Cell found() {
        return switch (read) {
            case ReadOutcome.Value value -> value.cell();
            case ReadOutcome.NotFound nothing -> nothing.winner();
            case null, default -> null;
        };
    }

    /** The version that was acknowledged or found, or null. */
    Version version() {
        if (written instanceof WriteOutcome.ConditionFailed refused) {
            return refused.current();
        }
        Cell found = found();
        return written instanceof WriteOutcome.Written done
                ? done.version()
                : found == null ? null : found.version();
    }

    /** Whether this request is strict and, with this configuration, has quorums that overlap. */
    boolean isStrictIn(ClusterConfig now) {
        boolean get = request.verb() == PlanStep.Verb.GET;
        int other = get ? now.w() : quorum >= now.w() ? now.r() : 0;
        return request.strict() && quorum + other > now.n();
    }

    /** Whether this write may be stored somewhere under a version that no answer has reported. */
    boolean mayBeStored() {
        return !rejected() && !acknowledged();
    }

    @Override
    public String toString() {
        Object outcome = written != null ? written : read != null ? read : "no answer";
        return request + " of " + key + ": " + outcome;
    }
}
