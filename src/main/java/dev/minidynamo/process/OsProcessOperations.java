package dev.minidynamo.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/**
 * Operations that Java does not offer: starting a process that does not outlive this one, and
 * pausing a process.
 *
 * <p>Two mechanisms end a node when its agent ends. First, the kernel kills the node when the
 * thread that started it ends (prctl(2), {@code PR_SET_PDEATHSIG}). This also works for paused
 * nodes. Therefore a single thread, which lives as long as the agent, starts all nodes. Second,
 * each node reads a pipe as its standard input and exits when the pipe closes. This works on every
 * system.
 */
public class OsProcessOperations {

    /**
     * The shell. Its built-in {@code kill} is used, because small container images have no {@code
     * kill} program.
     */
    private static final Path SHELL = Path.of("/bin/sh");

    private static final Path NICE = Path.of("/usr/bin/nice");

    /**
     * The prefix for the command of each node. With {@code setpriv}, the kernel kills the node when
     * its agent ends. With {@code setsid}, Ctrl-C in a terminal does not reach the node.
     */
    private static final List<String> DIES_WITH_PARENT =
            List.of("setsid", "setpriv", "--pdeathsig", "KILL");

    private final List<String> prefix = diesWithParent() ? DIES_WITH_PARENT : List.of();
    private final ExecutorService spawner =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().name("node-spawner").daemon().factory());

    /** Whether this system has {@code setsid} and {@code setpriv}; macOS and Windows do not. */
    static boolean diesWithParent() {
        try {
            return run(concat(DIES_WITH_PARENT, List.of("true")));
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Returns the prefix for a command that is to use only idle processors. On Linux, the command
     * ends with the thread that starts it. Linux may divide the processor time between sessions
     * before it considers the priorities of processes, and each node has a session of its own. So
     * the command's session gets the lowest priority too. If the memory runs out, Linux ends this
     * command first.
     */
    public static List<String> backgroundPrefix() {
        if (!Files.isExecutable(NICE)) {
            return List.of();
        }
        List<String> nice = List.of(NICE.toString(), "-n", "19");
        String lowerPriority =
                "{ echo 19 >/proc/self/autogroup; echo 1000 >/proc/self/oom_score_adj; }"
                        + " 2>/dev/null; exec \"$@\"";
        List<String> shell = List.of(SHELL.toString(), "-c", lowerPriority, "sh");
        return diesWithParent() ? concat(DIES_WITH_PARENT, concat(shell, nice)) : nice;
    }

    private static List<String> concat(List<String> prefix, List<String> command) {
        return Stream.concat(prefix.stream(), command.stream()).toList();
    }

    /**
     * Starts a command, with pipes for its input and its output. The output includes the standard
     * error.
     */
    Process spawn(List<String> command) throws IOException {
        Path program = Path.of(command.getFirst());
        if (program.isAbsolute() && !Files.exists(program.resolveSibling("."))) {
            // Checked here, because a command with the prefix would report a missing program only
            // by an exit status.
            throw new IOException(program + " is gone; install Java again.");
        }
        ProcessBuilder builder =
                new ProcessBuilder(concat(prefix, command)).redirectErrorStream(true);
        JavaOptionVariables.prepare(builder.environment());
        CompletableFuture<Process> started = new CompletableFuture<>();
        spawner.execute(() -> {
            try {
                started.complete(builder.start());
            } catch (IOException | RuntimeException | Error e) {
                started.completeExceptionally(e);
            }
        });
        try {
            // An interrupt must not end this wait, or the process would run without a supervisor.
            return started.join();
        } catch (CompletionException e) {
            throw new IOException(e.getCause());
        }
    }

    /** Whether this system can pause a process; Windows cannot. */
    boolean canPause() {
        return Files.isExecutable(SHELL);
    }

    /** Sends the signal {@code STOP} or {@code CONT} to a process. */
    void signal(String signal, long pid) throws IOException {
        if (!run(List.of(SHELL.toString(), "-c", "kill -" + signal + " " + pid))) {
            throw new IOException("kill -" + signal + " " + pid + " failed");
        }
    }

    /**
     * Whether the process is paused by a signal. Empty if the system does not report this, as on
     * macOS.
     */
    Optional<Boolean> stopped(long pid) {
        return isSuspended(pid);
    }

    /** Like {@link #stopped}, for a process that this one has not started. */
    public static Optional<Boolean> isSuspended(long pid) {
        try {
            String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
            return Optional.of(stat.charAt(stat.lastIndexOf(')') + 2) == 'T');
        } catch (IOException | IndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }

    /** Runs a command; returns whether it succeeded within a few seconds. */
    private static boolean run(List<String> command) throws IOException {
        Process process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        try {
            return process.waitFor(Duration.ofSeconds(5)) && process.exitValue() == 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            process.destroyForcibly();
        }
    }
}
