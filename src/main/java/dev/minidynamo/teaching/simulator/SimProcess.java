package dev.minidynamo.teaching.simulator;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * One run of one simulated process, from its start to its end.
 *
 * <p>When the process ends, all its waiting tasks are dropped. While it is paused (SIGSTOP), its
 * tasks are held back, and they run late when it resumes.
 */
public final class SimProcess {

    private final Runnable crashed;
    private final Deque<Runnable> held = new ArrayDeque<>();
    private boolean ended;
    private boolean paused;

    /**
     * Creates a running process.
     *
     * @param crashed runs if a {@link SimCrashError} ends this process, but not after {@link #end}
     */
    SimProcess(Runnable crashed) {
        this.crashed = crashed;
    }

    public SimProcess() {
        this(() -> {});
    }

    public boolean ended() {
        return ended;
    }

    public boolean paused() {
        return paused;
    }

    /** Ends the process and drops all its tasks. */
    public void end() {
        ended = true;
        held.clear();
    }

    /** Holds back all tasks of this process, like SIGSTOP. */
    public void pause() {
        paused = true;
    }

    /** Runs the tasks that were held back, like SIGCONT. */
    public void resume(SimLoop loop) {
        paused = false;
        while (!held.isEmpty()) {
            loop.at(loop.nowNanos(), this, held.poll());
        }
    }

    void run(Runnable task) {
        if (paused && !ended) {
            held.add(task);
        } else if (!ended) {
            try {
                task.run();
            } catch (SimCrashError crash) {
                if (!ended) {
                    end();
                    crashed.run();
                }
            }
        }
    }
}
