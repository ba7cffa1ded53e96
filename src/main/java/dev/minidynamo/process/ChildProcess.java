package dev.minidynamo.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** A node that runs as a child process. A thread passes its output on. */
final class ChildProcess implements RunningNode {

    /**
     * How long to wait for the last output of a process that has ended. The output normally ends at
     * once, unless another process keeps the pipe open.
     */
    private static final Duration OUTPUT_TIMEOUT = Duration.ofSeconds(1);

    private final OsProcessOperations os;
    private final Process process;
    private final Thread reader;

    ChildProcess(
            OsProcessOperations os, Process process, String threadName, Consumer<String> output) {
        this.os = os;
        this.process = process;
        this.reader =
                Thread.ofPlatform().name(threadName).daemon().start(() -> read(process, output));
    }

    private static void read(Process process, Consumer<String> output) {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            lines.lines().forEach(output);
        } catch (IOException | UncheckedIOException e) {
            output.accept("(its output ended: " + e.getMessage() + ")");
        }
    }

    @Override
    public long pid() {
        return process.pid();
    }

    /**
     * Also asks the process handle, which asks the operating system, because {@link
     * Process#isAlive} may notice the end of the process late.
     */
    @Override
    public boolean isAlive() {
        return process.isAlive() && process.toHandle().isAlive();
    }

    @Override
    public boolean awaitExit(Duration timeout) {
        try {
            return process.waitFor(timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public int exitStatus() {
        try {
            boolean _ = reader.join(OUTPUT_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return process.exitValue();
    }

    /**
     * Sends SIGTERM. On systems without it, such as Windows, closes the standard input of the node
     * instead; the node then ends.
     */
    @Override
    public void terminate() {
        try {
            if (process.supportsNormalTermination()) {
                process.toHandle().destroy(); // Process.destroy() would also close the pipes
            } else {
                process.getOutputStream().close();
            }
        } catch (IOException e) {
            kill();
        }
    }

    @Override
    public void kill() {
        process.destroyForcibly();
    }

    @Override
    public void setPaused(boolean paused) throws IOException {
        os.signal(paused ? "STOP" : "CONT", process.pid());
    }

    @Override
    public Optional<Boolean> isPaused() {
        return os.stopped(process.pid());
    }
}
