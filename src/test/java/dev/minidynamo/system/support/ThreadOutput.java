package dev.minidynamo.system.support;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Gives a thread, and all threads that it starts, a standard output and error of their own. */
public final class ThreadOutput extends PrintStream {

    private static final InheritableThreadLocal<OutputStream> TARGET =
            new InheritableThreadLocal<>();

    private ThreadOutput(PrintStream others) {
        super(new Router(others), true, StandardCharsets.UTF_8);
    }

    /** Sends what this thread prints to {@code target}, or to the usual place if that is null. */
    public static synchronized void redirect(OutputStream target) {
        // FailedTestOutput replaces both streams between two classes of tests.
        if (!(System.out instanceof ThreadOutput)) {
            System.setOut(new ThreadOutput(System.out));
            System.setErr(new ThreadOutput(System.err));
        }
        TARGET.set(target);
    }

    private static final class Router extends OutputStream {

        private final OutputStream others;

        Router(OutputStream others) {
            this.others = others;
        }

        @Override
        public void write(int single) throws IOException {
            write(new byte[] {(byte) single}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            OutputStream own = TARGET.get();
            try {
                (own == null ? others : own).write(bytes, from, length);
            } catch (IOException closed) {
                // A thread has outlived its program, whose output is closed. The error is ignored
                // because all programs share this stream, and another command would conclude that
                // its own pipe is closed.
            }
        }
    }
}
