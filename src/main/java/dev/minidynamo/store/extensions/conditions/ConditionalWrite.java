package dev.minidynamo.store.extensions.conditions;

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
     * Returns why a write with these settings cannot have a condition, and what its client can do.
     * Returns null if the write is strict (P5), and so can have one.
     */
    public static @Nullable String whyNotStrict(
            OperationOptions options, ClusterConfig cluster, boolean keepsSiblings) {
        if (keepsSiblings) {
            return "this key keeps concurrent values, so a write of it cannot have a condition;"
                    + " send the Dynamo-Context of your read instead, or use a key whose prefix"
                    + " is not listed under \"siblings\" in nodes.json";
        }
        if (options.mode() != QuorumMode.STRICT) {
            return "a write with a condition is always strict; leave out mode=sloppy";
        }
        if (cluster.r() + cluster.w() <= cluster.n()) {
            return "a condition needs R + W > N, but this cluster has R="
                    + cluster.r()
                    + ", W="
                    + cluster.w()
                    + " and N="
                    + cluster.n()
                    + "; raise r or w in nodes.json";
        }
        if (options.quorum() < cluster.w()) {
            return "a write with a condition needs at least w="
                    + cluster.w()
                    + ", the cluster's W; leave out w, or raise it";
        }
        return null;
    }
}
