package dev.minidynamo.process;

import dev.minidynamo.client.Server;
import dev.minidynamo.process.NodeProcessControl.Action;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * The state of a node's process at one moment. Agents send it as JSON.
 *
 * @param exitStatus the exit status of the last process that ended, or null if none has ended; 128
 *     + n if the signal n ended it
 * @param pausable whether the operating system can pause a process
 * @param resumesAtMillis the time at which a pause ends by itself; null if there is no such time
 */
public record NodeProcessView(
        @JsonSerialize(using = ToStringSerializer.class) NodeId id,
        String address,
        ProcessState state,
        @Nullable Long pid,
        long sinceMillis,
        @Nullable Integer exitStatus,
        int restarts,
        String note,
        boolean pausable,
        @Nullable Long resumesAtMillis) {

    /** Creates the view of a process that has no pause with an end. */
    public NodeProcessView(
            NodeId id,
            String address,
            ProcessState state,
            @Nullable Long pid,
            long sinceMillis,
            @Nullable Integer exitStatus,
            int restarts,
            String note,
            boolean pausable) {
        this(id, address, state, pid, sinceMillis, exitStatus, restarts, note, pausable, null);
    }

    NodeProcessView resumingAt(long millis) {
        return new NodeProcessView(
                id, address, state, pid, sinceMillis, exitStatus, restarts, note, pausable, millis);
    }

    /** Throws {@link ControlException} with the reason if this state does not allow an action. */
    void requirePossible(Action action) {
        String described = id + " is " + state.word();
        if (action == Action.KILL && !state.running()) {
            throw new ControlException(described + ", so it cannot be killed.");
        }
        if (action == Action.PAUSE && !state.running()) {
            throw new ControlException(described + ", so it cannot be paused.");
        }
        if (action == Action.PAUSE && !pausable) {
            throw new ControlException(
                    id + " cannot be paused, because this system has no SIGSTOP.");
        }
        if (action == Action.RESUME && state != ProcessState.PAUSED) {
            throw new ControlException(described + ", not paused.");
        }
    }

    /** Whether the node can be killed and restarted, which needs an agent that answers. */
    public boolean controllable() {
        return pid != null || (state != ProcessState.UP && state != ProcessState.UNKNOWN);
    }

    public Server server() {
        return new Server(id.value(), address);
    }
}
