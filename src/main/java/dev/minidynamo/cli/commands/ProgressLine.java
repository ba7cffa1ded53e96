package dev.minidynamo.cli.commands;

import org.jspecify.annotations.Nullable;

import java.io.Console;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/**
 * A progress line on the terminal. Prints nothing if there is no terminal, so that files and pipes
 * receive only the results.
 */
final class ProgressLine implements AutoCloseable {

    private static final String CLEAR = "\r\u001b[K";

    /** The width of the bar. It leaves most of a line of 80 characters for the text. */
    private static final int WIDTH = 20;

    private final PrintStream out;
    private final boolean terminal;

    /**
     * Creates a progress line on the standard error. Closing the line does not close that stream.
     */
    ProgressLine(boolean terminal) {
        this(System.err, terminal);
    }

    ProgressLine(PrintStream out, boolean terminal) {
        this.out = out;
        this.terminal = terminal;
    }

    /** Whether the standard input and output are a terminal. */
    static boolean isTerminal() {
        return isTerminal(System.console());
    }

    /**
     * Whether there is a terminal. Without one, {@link System#console} returns null in some Java
     * versions and a console for pipes in others.
     */
    private static boolean isTerminal(@Nullable Console console) {
        return console != null && console.isTerminal();
    }

    /** Whether the standard error is a terminal, even if the input or the output is not. */
    static boolean isErrorTerminal() {
        return isTerminal() || isTerminalDevice("/dev/stderr");
    }

    /** Whether progress can be shown beside results that go to the standard output. */
    static boolean fitsBesideOutput() {
        return isErrorTerminal() && !isTerminal() && !isTerminalDevice("/dev/stdout");
    }

    /**
     * Whether a stream such as {@code /dev/stderr} is a terminal. Java can only tell whether both
     * the input and the output are a terminal, but Linux shows this for each stream.
     */
    private static boolean isTerminalDevice(String stream) {
        try {
            return Path.of(stream).toRealPath().toString().matches("/dev/(pts/|tty).*");
        } catch (IOException | InvalidPathException otherwise) {
            return false;
        }
    }

    /** Replaces the line with a progress bar and a text; {@code done} is from 0 to 1. */
    void bar(double done, String text) {
        int full = (int) (Math.clamp(done, 0, 1) * WIDTH);
        text("[" + "#".repeat(full) + ".".repeat(WIDTH - full) + "] " + text);
    }

    /** Replaces the line with a number of keys, and what has been done with them. */
    void keys(long count, String verb) {
        text(count + " keys " + verb);
    }

    void text(String text) {
        if (terminal) {
            out.print(CLEAR + text);
            out.flush();
        }
    }

    void clear() {
        text("");
    }

    @Override
    public void close() {
        clear();
    }
}
