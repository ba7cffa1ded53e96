package dev.minidynamo.process;

import java.io.IOException;
import java.util.function.Consumer;

/** Starts nodes. The program starts child processes; tests also start nodes in their own JVM. */
public interface NodeStarter {

    /** Starts a node; {@code output} receives each line that it prints. */
    RunningNode start(NodeLaunchSpec launchSpec, Consumer<String> output) throws IOException;

    /** Whether the nodes can be paused; processes on Windows cannot. */
    boolean canPause();
}
