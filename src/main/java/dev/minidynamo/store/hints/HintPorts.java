package dev.minidynamo.store.hints;

import dev.minidynamo.store.heartbeat.FailureDetector;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.SiblingLimits;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.storage.IndexedCellLog;

import java.util.function.Consumer;

/** The parts and functions of a node that hinted handoff uses. */
public interface HintPorts {

    NodeEnvironment ports();

    Transport transport();

    FailureDetector failureDetector();

    SiblingLimits siblingLimits();

    /** Returns the ports for logs of hints, which share the store's memory and disk reserve. */
    IndexedCellLog.Ports logPorts();

    boolean isMember(NodeId node);

    /** Whether this node is one of the key's replicas. */
    boolean isOwner(Key key);

    /** Whether this node's own store has a value or a tombstone for the key. Hints do not count. */
    boolean holds(Key key);

    /**
     * Whether this node has caught up since its start. Until then, it moves no hints to its own
     * store, because their values may have been deleted while it was away (P7).
     */
    boolean mayAnswer();

    /**
     * Whether a write may have been deleted, and its tombstone removed, while this node was away.
     * Until the node has checked this, it must not deliver the write or answer a read with it (P7).
     */
    boolean mayBeReaped(Version version);

    /**
     * Stores a cell from a hint for another node in this node's own store.
     *
     * @param taken gets whether the cell, or a newer one, is durable; false if the disk is full or
     *     too slow
     */
    void take(Key key, Cell cell, Consumer<Boolean> taken);

    default Clock clock() {
        return ports().clock();
    }

    default Scheduler scheduler() {
        return ports().scheduler();
    }
}
