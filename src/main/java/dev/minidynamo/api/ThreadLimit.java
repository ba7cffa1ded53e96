package dev.minidynamo.api;

import org.jspecify.annotations.Nullable;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.util.regex.Pattern;

/**
 * Decides what this process does if the operating system refuses to start a thread. Shared servers
 * limit the processes of each user, and Linux counts every thread as a process.
 *
 * <p>A refusal can happen anywhere, also in a library, and can leave that part broken for good.
 * Java's HTTP client, for example, sends no further request. A server that is still starting
 * therefore prints a message about the limit and ends at once, and its nodes end with it. Any other
 * process prints the message once and continues, because a running cluster should outlast a short
 * lack of threads. Java prints a warning of its own for each refusal.
 */
public final class ThreadLimit {

    private static final String MESSAGE =
            "mini-dynamo: Java cannot start a thread, probably because of the limit on your"
                    + " processes and threads (ulimit -u); raise it, or stop other programs"
                    + " (docs/limits.md).";

    /**
     * Matches Java's warning about a refused thread. The match must start at the beginning of a
     * line, so that a key that a node logs cannot imitate the warning.
     */
    private static final Pattern JAVAS_WARNING =
            Pattern.compile("\\[\\S+\\[os,thread *] .*pthread_create failed \\(EAGAIN\\)");

    /**
     * The exit status after a refused thread. A server whose port is in use ends with the same
     * status.
     */
    private static final int FAILED_START = 1;

    private enum Response {
        END,
        NAME,
        NONE
    }

    private static Response next = Response.NAME;

    private ThreadLimit() {}

    /** Lets the next refusal end this process, which is about to start a server. */
    public static synchronized void endAtNextRefusal() {
        next = Response.END;
    }

    /** Lets the next refusal only print the message. */
    public static synchronized void nameNextRefusal() {
        next = Response.NAME;
    }

    /**
     * Prints the message, or ends the process, if a failure or one of its causes is the refusal of
     * a thread. A refusal is recognised by its text, because it has no exception type of its own.
     *
     * @return whether the failure is such a refusal; the caller must then not report it as a bug
     */
    public static boolean noticeIn(@Nullable Throwable failure) {
        for (Throwable e = failure; e != null; e = e.getCause()) {
            if (e instanceof OutOfMemoryError
                    && String.valueOf(e.getMessage())
                            .startsWith("unable to create native thread")) {
                respond();
                return true;
            }
        }
        return false;
    }

    /**
     * Prints the message, or ends the process, if a line of a node's output is Java's warning about
     * a refused thread. Java prints this warning before anything else can react, and even if Java
     * itself cannot start.
     */
    public static void noticeInOutput(String line) {
        if (JAVAS_WARNING.matcher(line).lookingAt()) {
            respond();
        }
    }

    /** While one thread ends the process, the lock keeps the others from reporting anything. */
    private static synchronized void respond() {
        if (next == Response.END) {
            // Writes directly and halts, because System.err leaves the writing to another thread,
            // and an orderly exit would need new threads.
            new PrintStream(new FileOutputStream(FileDescriptor.err), true).println(MESSAGE);
            Runtime.getRuntime().halt(FAILED_START);
        } else if (next == Response.NAME) {
            next = Response.NONE;
            System.err.println(MESSAGE);
        }
    }
}
