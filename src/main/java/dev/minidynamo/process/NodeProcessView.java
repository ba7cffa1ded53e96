package dev.minidynamo.process;

import dev.minidynamo.client.Server;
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
        boolean pausable) {

    /** Whether the node can be killed and restarted, which needs an agent that answers. */
    public boolean controllable() {
        return pid != null || (state != ProcessState.UP && state != ProcessState.UNKNOWN);
    }

    public Server server() {
        return new Server(id.value(), address);
    }
}
