package dev.minidynamo.process;

import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The process of one node on this machine, as a state machine. {@link ProcessSupervisor} calls
 * {@link #tick} at short intervals.
 *
 * <p>The state is what this class observes. If another program pauses the process, the state is
 * paused; if another program kills the process, the state is crashed. A crashed node is restarted
 * after a delay, which doubles with each restart from {@value #FIRST_BACKOFF_MILLIS} ms to {@value
 * #MAX_BACKOFF_MILLIS} ms. These nodes are not restarted:
 *
 * <ul>
 *   <li>a node that the user killed
 *   <li>a node that ended with exit status 1 or 2 and has never been up, because it would fail
 *       again
 *   <li>a node that ended with exit status 0, which means that it has left the ring
 * </ul>
 *
 * <p>A node that was paused with {@link #act} resumes after {@link #MAX_PAUSE}. A node that another
 * program paused does not resume by itself.
 */
public final class NodeProcess implements NodeProcessControl {

    /**
     * The delay before the first restart. It is short, because a node usually crashes only once.
     */
    static final long FIRST_BACKOFF_MILLIS = 500;

    /**
     * The longest delay before a restart. With this delay, a node that keeps crashing uses little
     * processor time, yet returns soon after the cause is fixed.
     */
    static final long MAX_BACKOFF_MILLIS = 30_000;

    /** The time after which a paused node is resumed, in case the user has forgotten it. */
    static final Duration MAX_PAUSE = Duration.ofMinutes(10);

    /**
     * If a process has run for this long before it ends, it is not in a loop of failed starts, and
     * the delay before its restart is reset.
     */
    private static final long STABLE_MILLIS = 30_000;

    /** Exit statuses above this value mean that a signal ended the process. */
    private static final int SIGNAL_STATUS_BASE = 128;

    /** The time that a node has to stop after its drain. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(8);

    /**
     * How long to wait for a signal to take effect. A signal usually acts at once, but a busy
     * machine can delay it.
     */
    private static final Duration SIGNAL_TIMEOUT = Duration.ofSeconds(5);

    /**
     * The pattern of output lines with a reason for the end of the process: a refused start, an
     * error in the log, an unreadable jar, or an exhausted heap.
     */
    private static final Pattern ERROR_LINE =
            Pattern.compile("(?:mini-dynamo:|\\S+ ERROR|Error:|Terminating due to) (.+)");

    /**
     * The objects that a process needs.
     *
     * @param restartPlan returns the arguments for each start after the first
     * @param log receives each line of the output
     */
    record Dependencies(
            NodeStarter starter,
            UnaryOperator<NodeLaunchSpec> restartPlan,
            Predicate<String> answers,
            Duration longestPause,
            BiConsumer<NodeId, String> log,
            Consumer<NodeProcessEvent> events) {}

    private final Dependencies dependencies;

    private NodeLaunchSpec launchSpec;
    private volatile NodeProcessView view;
    private volatile @Nullable RunningNode process;

    /** The last error that the current process has printed, or an empty text. */
    private volatile String lastError = "";

    /** The state that the user wants: up, stopped or killed. */
    private ProcessState desiredState = ProcessState.STOPPED;

    private long startedMillis;
    private long backoffMillis = FIRST_BACKOFF_MILLIS;
    private int restarts;
    private boolean everUp;

    /** Whether the current process has answered a health check. */
    private boolean answered;

    private @Nullable Integer exitStatus;

    NodeProcess(NodeLaunchSpec launchSpec, Dependencies dependencies) {
        this.launchSpec = launchSpec;
        this.dependencies = dependencies;

        this.view = viewOf(ProcessState.STOPPED, "");
    }

    @Override
    public NodeProcessView view() {
        return view;
    }

    private NodeProcessView viewOf(ProcessState state, String note) {
        return new NodeProcessView(
                launchSpec.id(),
                launchSpec.address(),
                state,
                process == null ? null : Long.valueOf(process.pid()),
                System.currentTimeMillis(),
                exitStatus,
                restarts,
                note,
                dependencies.starter().canPause());
    }

    private void enter(ProcessState next, String note, String text) {
        view = viewOf(next, note);
        dependencies.events().accept(new NodeProcessEvent(view.sinceMillis(), id(), next, text));
    }

    @Override
    public synchronized void start() {
        desiredState = ProcessState.UP;
        if (process == null) {
            spawn();
        }
    }

    /** Stops the process cleanly, or with SIGKILL if it is paused or does not end in time. */
    @Override
    public synchronized void stop() {
        desiredState = ProcessState.STOPPED;
        RunningNode current = process;
        if (current != null) {
            if (view.state() != ProcessState.PAUSED) {
                current.terminate();
                boolean _ = current.awaitExit(launchSpec.drain().plus(STOP_TIMEOUT));
            }
            kill(current);
        }
    }

    /** Does not take the lock, so that another thread can stop the process meanwhile. */
    @Override
    public void awaitExit(Duration timeout) {
        RunningNode current = process;
        if (current != null) {
            boolean _ = current.awaitExit(timeout);
        }
    }

    @Override
    public synchronized NodeProcessView act(Action action) {
        // Report an exit since the last tick as a crash, not as the result of this action.
        if (process != null && hasEnded(process)) {
            onExit(process);
        }
        requirePossible(action);
        switch (action) {
            case KILL -> {
                desiredState = ProcessState.KILLED;
                kill(Objects.requireNonNull(process));
            }
            case RESTART -> {
                stop();
                backoffMillis = FIRST_BACKOFF_MILLIS;
                start();
            }
            case PAUSE -> {
                signal(Objects.requireNonNull(process), ProcessState.PAUSED);
                view =
                        view.resumingAt(
                                System.currentTimeMillis()
                                        + dependencies.longestPause().toMillis());
            }
            case RESUME -> signal(Objects.requireNonNull(process), stateAfterResume());
        }
        return view;
    }

    /** Pauses or resumes the process with a signal, and waits until the process has reacted. */
    private void signal(RunningNode current, ProcessState target) {
        boolean stop = target == ProcessState.PAUSED;
        String name = stop ? "STOP" : "CONT";
        try {
            current.setPaused(stop);
        } catch (IOException e) {
            throw new ControlException(
                    id() + " could not be sent SIG" + name + ": " + e.getMessage(), e);
        }
        long deadline = System.nanoTime() + SIGNAL_TIMEOUT.toNanos();
        while (current.isPaused().orElse(stop) != stop) {
            if (System.nanoTime() > deadline) {
                throw new ControlException(id() + " did not react to the signal in time.");
            }
            LockSupport.parkNanos(5_000_000);
        }
        if (view.state() != target) {
            enter(target, "", stop ? "was paused" : "was resumed");
        }
    }

    /** Returns the state of a resumed process: starting if it has never answered, otherwise up. */
    private ProcessState stateAfterResume() {
        return answered ? ProcessState.UP : ProcessState.STARTING;
    }

    @Override
    public synchronized void tick() {
        RunningNode current = process;
        if (current == null) {
            restartIfDue();
        } else if (hasEnded(current)) {
            onExit(current);
        } else if (view.state() == ProcessState.PAUSED) {
            // macOS does not report whether a process is paused. There, an answer shows that
            // it runs again.
            if (!current.isPaused().orElseGet(() -> !isHealthy())) {
                enter(stateAfterResume(), "", "was resumed");
            } else if (System.currentTimeMillis()
                    >= Objects.requireNonNullElse(view.resumesAtMillis(), Long.MAX_VALUE)) {
                signal(current, stateAfterResume());
            }
        } else if (current.isPaused().orElse(false)) {
            enter(ProcessState.PAUSED, "", "was paused");
        } else if (view.state() == ProcessState.STARTING && isHealthy()) {
            answered = true;
            everUp = true;
            double seconds = (System.currentTimeMillis() - startedMillis) / 1000.0;
            String text = "is up after %.1f s, pid %d".formatted(seconds, current.pid());
            enter(ProcessState.UP, "", text);
        }
    }

    private static boolean hasEnded(RunningNode current) {
        return !current.isAlive() && current.awaitExit(SIGNAL_TIMEOUT);
    }

    private boolean isHealthy() {
        return dependencies.answers().test(launchSpec.address());
    }

    private void restartIfDue() {
        long waited = System.currentTimeMillis() - view.sinceMillis();
        if (view.state() == ProcessState.CRASHED
                && desiredState == ProcessState.UP
                && waited >= backoffMillis) {
            backoffMillis = Math.min(backoffMillis * 2, MAX_BACKOFF_MILLIS);
            restarts++;
            spawn();
        }
    }

    private void spawn() {
        if (exitStatus != null) {
            launchSpec = dependencies.restartPlan().apply(launchSpec);
        }
        startedMillis = System.currentTimeMillis();
        answered = false;
        lastError = "";
        try {
            RunningNode started = dependencies.starter().start(launchSpec, this::onOutput);
            process = started;
            enter(ProcessState.STARTING, "", "is starting, pid " + started.pid());

        } catch (IOException e) {
            enter(
                    ProcessState.CRASHED,
                    "It could not be started: " + e.getMessage(),
                    "did not start");
        }
    }

    private void onOutput(String line) {
        Matcher error = ERROR_LINE.matcher(line);
        if (error.matches()) {
            lastError = error.group(1);
        }
        dependencies.log().accept(id(), line);
    }

    private void kill(RunningNode current) {
        current.kill();
        if (!current.awaitExit(SIGNAL_TIMEOUT)) {
            throw new ControlException(id() + " did not end after SIGKILL.");
        }
        onExit(current);
    }

    private void onExit(RunningNode current) {
        process = null;
        int status = current.exitStatus();
        exitStatus = status;
        String cause = "ended by itself, exit status " + status;
        String reason = status >= SIGNAL_STATUS_BASE ? "" : lastError;
        if (System.currentTimeMillis() - startedMillis >= STABLE_MILLIS) {
            backoffMillis = FIRST_BACKOFF_MILLIS;
        }
        if (desiredState == ProcessState.KILLED) {
            enter(ProcessState.KILLED, "", "was killed");
        } else if (desiredState == ProcessState.STOPPED) {
            enter(ProcessState.STOPPED, "", "is stopped");
        } else if (status == 0) {
            desiredState = ProcessState.STOPPED;
            enter(ProcessState.STOPPED, "It has left the ring.", "has left the ring and ended");
        } else if (!everUp && (status == 1 || status == 2)) {
            desiredState = ProcessState.STOPPED;
            String detail = reason.isEmpty() ? ". See its log for the reason." : ": " + reason;
            enter(ProcessState.CRASHED, "It could not start" + detail, cause);
        } else {
            String detail = reason.isEmpty() ? "; it is" : ": " + reason + " It is";
            enter(ProcessState.CRASHED, "It " + cause + detail + " started again.", cause);
        }
    }
}
