package dev.minidynamo.app.node;

import dev.minidynamo.config.CommandException;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;

/**
 * Ends a node when the process that started it has ended. The node's standard input is a pipe from
 * that process, which the system closes even if the process is killed.
 */
final class ParentProcessWatcher {

    /**
     * The time for an orderly shutdown after the drain. If the shutdown takes longer, the node
     * halts, and recovers at its next start as it does after a crash.
     */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);

    private ParentProcessWatcher() {}

    static void start(Duration drain) {
        Thread.ofPlatform()
                .name("agent-watch")
                .daemon()
                .start(() -> {
                    awaitEndOfInput();
                    exit(drain.plus(SHUTDOWN_TIMEOUT));
                });
    }

    private static void awaitEndOfInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            // A broken pipe means the same as a closed one.
        }
    }

    private static void exit(Duration haltAfter) {
        Thread shutdown =
                Thread.ofPlatform().daemon().start(() -> System.exit(CommandException.UNAVAILABLE));
        try {
            shutdown.join(haltAfter);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Runtime.getRuntime().halt(CommandException.UNAVAILABLE);
    }
}
