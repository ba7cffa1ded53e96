package dev.minidynamo.app.inuse;

import dev.minidynamo.process.OsProcessOperations;
import dev.minidynamo.server.runtime.FileDisk;
import dev.minidynamo.server.runtime.ReadOnlyFileDisk;
import dev.minidynamo.store.storage.state.NodeIdentityFile;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The node that runs with a data folder.
 *
 * @param name null if the folder does not name its node yet
 * @param program the process of the command that the user has typed
 */
record FolderUser(@Nullable String name, long pid, long program, State state) {

    /** Whether the program is suspended, as after Ctrl+Z. */
    enum State {
        RUNNING,
        SUSPENDED,
        /** The system does not report it. */
        UNKNOWN
    }

    /** Returns null if the folder is unused or unreadable, or if its process cannot be seen. */
    static @Nullable FolderUser of(Path folder) {
        try {
            ProcessHandle node = FileDisk.lockHolder(folder).orElse(null);
            if (node == null) {
                return null;
            }
            NodeIdentityFile identity = NodeIdentityFile.read(new ReadOnlyFileDisk(folder));
            Optional<ProcessHandle> supervisor =
                    node.parent().filter(parent -> supervises(parent.info(), node.info()));
            long program = supervisor.orElse(node).pid();
            return new FolderUser(
                    identity == null ? null : identity.id(), node.pid(), program, stateOf(program));
        } catch (IOException unreadable) {
            // The error is reported when the folder is opened.
            return null;
        }
    }

    /**
     * Whether the parent of a node is a supervisor, which would start the node again. On Windows,
     * Java reports only the executable of a process, and not its flags. There, a parent counts as a
     * supervisor if it runs the same executable as the node.
     */
    static boolean supervises(ProcessHandle.Info parent, ProcessHandle.Info node) {
        return node.commandLine()
                .map(line -> line.contains("--supervised"))
                .orElseGet(() ->
                        node.command().isPresent() && node.command().equals(parent.command()));
    }

    /** Whether a cluster or an agent has started the node, and would start it again. */
    boolean supervised() {
        return program != pid;
    }

    private static State stateOf(long process) {
        return OsProcessOperations.isSuspended(process)
                .map(suspended -> suspended ? State.SUSPENDED : State.RUNNING)
                .orElse(State.UNKNOWN);
    }
}
