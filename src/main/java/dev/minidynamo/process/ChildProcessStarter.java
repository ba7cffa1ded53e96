package dev.minidynamo.process;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Starts each node as a child process, which does not outlive this one. */
public final class ChildProcessStarter implements NodeStarter {

    private final OsProcessOperations os;
    private final UnaryOperator<List<String>> command;

    /**
     * @param command returns the command for a node's arguments; called at each start, because the
     *     program may have been replaced since the last start
     */
    public ChildProcessStarter(UnaryOperator<List<String>> command) {
        this(new OsProcessOperations(), command);
    }

    ChildProcessStarter(OsProcessOperations os, UnaryOperator<List<String>> command) {
        this.os = os;
        this.command = command;
    }

    @Override
    public RunningNode start(NodeLaunchSpec launchSpec, Consumer<String> output)
            throws IOException {
        Process process = os.spawn(command.apply(launchSpec.arguments()));
        return new ChildProcess(os, process, "log-" + launchSpec.id(), output);
    }

    @Override
    public boolean canPause() {
        return os.canPause();
    }
}
