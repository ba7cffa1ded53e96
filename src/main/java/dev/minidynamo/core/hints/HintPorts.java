package dev.minidynamo.core.hints;

import dev.minidynamo.core.membership.FailureDetector;
import dev.minidynamo.model.Cell;
import dev.minidynamo.model.Key;
import dev.minidynamo.model.NodeId;
import dev.minidynamo.model.SiblingLimits;
import dev.minidynamo.model.Version;
import dev.minidynamo.model.ports.Clock;
import dev.minidynamo.model.ports.NodePorts;
import dev.minidynamo.model.ports.Scheduler;
import dev.minidynamo.model.protocol.Transport;
import dev.minidynamo.storage.store.CellLog;

import java.util.function.Consumer;

/** The parts and functions of a node that hinted handoff uses. */
public interface HintPorts {

    NodePorts ports();

    Transport transport();

    FailureDetector failureDetector();

    SiblingLimits siblingLimits();

    /** Returns the ports for logs of hints, which share the store's memory and disk reserve. */
    CellLog.Ports logPorts();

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
