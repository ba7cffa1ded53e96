package dev.minidynamo.config;

import org.jspecify.annotations.Nullable;

/**
 * Recognises that the operating system has refused to start a thread. Shared servers limit the
 * processes of each user, and Linux counts every thread as a process.
 */
public final class ThreadLimit {

    public static final String SENTENCE =
            "Java cannot start a thread, probably because of the limit on your processes and"
                    + " threads (ulimit -u); raise it, or stop other programs (docs/limits.md).";

    private ThreadLimit() {}

    /** Whether a failure or one of its causes is such a refusal, which has no type of its own. */
    public static boolean caused(@Nullable Throwable failure) {
        for (Throwable e = failure; e != null; e = e.getCause()) {
            if (e instanceof OutOfMemoryError
                    && String.valueOf(e.getMessage())
                            .startsWith("unable to create native thread")) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether a line is Java's own warning of a refusal, which it prints even if it cannot start.
     */
    public static boolean isReportedBy(String line) {
        return line.contains("pthread_create failed (EAGAIN)");
    }
}
