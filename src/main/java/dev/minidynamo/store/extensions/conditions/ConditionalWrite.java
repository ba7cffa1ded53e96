package dev.minidynamo.store.extensions.conditions;

import dev.minidynamo.store.coordinator.operation.DecidingCause.NotStrict;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;

import org.jspecify.annotations.Nullable;

/**
 * A put or a delete that takes effect only if a condition holds (P18).
 *
 * @param value the value to write, or null for a delete
 */
public record ConditionalWrite(Key key, @Nullable ValueToWrite value, WriteCondition condition) {

    /** Returns the cell to store; the time to live of its value begins at {@code nowMillis}. */
    public Cell cell(Version version, long nowMillis) {
        return value == null ? new Cell.Tombstone(version) : value.cell(version, nowMillis);
    }

    /** Returns the size of the key and the value. */
    public int bytes() {
        return key.bytes().length + (value == null ? 0 : value.bytes().length);
    }

    /**
     * Returns why a write with these settings cannot have a condition, or null if it is strict
     * (P5).
     */
    public static @Nullable NotStrict whyNotStrict(
            OperationOptions options, ClusterConfig cluster, boolean keepsSiblings) {
        if (keepsSiblings) {
            return new NotStrict(NotStrict.Reason.KEEPS_SIBLINGS, cluster);
        }
        if (options.mode() != QuorumMode.STRICT) {
            return new NotStrict(NotStrict.Reason.SLOPPY_MODE, cluster);
        }
        if (cluster.r() + cluster.w() <= cluster.n()) {
            return new NotStrict(NotStrict.Reason.QUORUMS_DO_NOT_OVERLAP, cluster);
        }
        if (options.quorum() < cluster.w()) {
            return new NotStrict(NotStrict.Reason.W_TOO_LOW, cluster);
        }
        return null;
    }
}
