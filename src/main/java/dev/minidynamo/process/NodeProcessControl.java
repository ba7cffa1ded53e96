package dev.minidynamo.process;

import dev.minidynamo.store.model.NodeId;

import java.time.Duration;
import java.util.Locale;

/** Controls the process of one node, on this machine or through a remote agent. */
public interface NodeProcessControl {

    /** The actions on a process. */
    enum Action {
        /** Ends the process with SIGKILL; it stays down until it is restarted. */
        KILL("killing…", " was killed"),

        /** Ends the process if it is running, and starts a new one. */
        RESTART("restarting…", " was restarted"),

        /** Pauses the process with SIGSTOP, which a process cannot catch or ignore. */
        PAUSE("pausing…", " was paused"),

        /** Resumes the process with SIGCONT. */
        RESUME("resuming…", " was resumed");

        /** The text that is shown during the action. */
        public final String progressText;

        public final String resultText;

        Action(String progressText, String resultText) {
            this.progressText = progressText;
            this.resultText = resultText;
        }

        public static Action of(String name) {
            for (Action action : values()) {
                if (action.word().equals(name)) {
                    return action;
                }
            }
            throw ControlException.badRequest(
                    "There is no action \"%s\"; it must be kill, pause, resume or restart."
                            .formatted(name));
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    default NodeId id() {
        return view().id();
    }

    /** Returns the last observed state; never blocks. */
    NodeProcessView view();

    /** Throws the {@link ControlException} with which {@link #act} would refuse an action now. */
    default void requirePossible(Action action) {
        view().requirePossible(action);
    }

    /**
     * Carries out an action and waits for its effect; throws {@link ControlException} if it fails.
     */
    NodeProcessView act(Action action);

    /**
     * Checks the state of the node and reacts to it, for example by restarting a crashed node. Can
     * block for several seconds.
     */
    void tick();

    /** Starts the node. Does nothing if its process belongs to a remote agent. */
    default void start() {}

    /** Stops the node. Does nothing if its process belongs to a remote agent. */
    default void stop() {}

    /**
     * Waits until the process has ended, or the timeout is over. Does nothing if the process
     * belongs to a remote agent.
     */
    default void awaitExit(Duration timeout) {}
}
