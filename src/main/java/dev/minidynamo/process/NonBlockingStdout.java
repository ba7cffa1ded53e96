package dev.minidynamo.process;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Writes the output of this process without waiting for a terminal that stands still.
 *
 * <p>A terminal accepts no output after Ctrl+S, while text is selected in a Windows console, or if
 * {@code less} shows a full page. Without this class, the next thread that prints would block, and
 * so would every thread that needs a lock of the first one.
 *
 * <p>A separate thread writes to the terminal. Normally each write waits for it, so that nothing is
 * lost if the process ends. A write that takes longer than {@link #TIMEOUT_MILLIS} continues in the
 * background, and later writes do not wait until the terminal has accepted everything.
 */
public final class NonBlockingStdout extends OutputStream {

    /**
     * The most output that may wait for the terminal; further output is dropped. This is thousands
     * of log lines, but only a small part of the heap.
     */
    static final int MAX_WAITING_BYTES = 1 << 20;

    /**
     * How long a write waits for the terminal. The time is ample for a working terminal, and too
     * short for peers to suspect this node.
     */
    private static final long TIMEOUT_MILLIS = 200;

    /** The size of the buffer. A whole log line fits into it, and so is passed on in one piece. */
    private static final int BUFFER_BYTES = 8192;

    private final OutputStream terminal;
    private final Queue<byte[]> waiting = new ArrayDeque<>();
    private long acceptedBytes;
    private long writtenBytes;
    private long lostBytes;
    private boolean stalled;

    NonBlockingStdout(OutputStream terminal, String name) {
        this.terminal = terminal;
        Thread.ofPlatform().name(name).daemon().start(this::writeAll);
    }

    /** Replaces the standard output and the standard error of this process. */
    public static void install() {
        System.setOut(printer(System.out, FileDescriptor.out, "standard-output"));
        System.setErr(printer(System.err, FileDescriptor.err, "standard-error"));
    }

    private static PrintStream printer(PrintStream replaced, FileDescriptor file, String name) {
        OutputStream terminal = new NonBlockingStdout(new FileOutputStream(file), name);
        return new PrintStream(
                new BufferedOutputStream(terminal, BUFFER_BYTES), true, replaced.charset());
    }

    @Override
    public void write(int oneByte) {
        write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        if (lostBytes > 0 || acceptedBytes - writtenBytes + length > MAX_WAITING_BYTES) {
            lostBytes += length;
            return;
        }
        waiting.add(Arrays.copyOfRange(bytes, offset, offset + length));
        acceptedBytes += length;
        notifyAll();
        awaitWritten(acceptedBytes);
    }

    private void awaitWritten(long end) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS);
        try {
            while (!stalled && writtenBytes < end) {
                long left = deadline - System.nanoTime();
                stalled = left <= 0;
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void writeAll() {
        try {
            while (true) {
                byte[] next = next();
                writeToTerminal(next);
                written(next.length);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized byte[] next() throws InterruptedException {
        while (waiting.isEmpty()) {
            wait();
        }
        return waiting.remove();
    }

    private void writeToTerminal(byte[] bytes) {
        try {
            terminal.write(bytes);
            terminal.flush();
        } catch (IOException closed) {
            // Nobody reads the output any more. The process does not depend on it.
        }
    }

    private synchronized void written(int length) {
        writtenBytes += length;
        if (waiting.isEmpty()) {
            stalled = false;
            if (lostBytes > 0) {
                String note = "(%,d bytes of output are missing here.)%n".formatted(lostBytes);
                lostBytes = 0;
                waiting.add(note.getBytes(StandardCharsets.US_ASCII));
                acceptedBytes += waiting.element().length;
            }
        }
        notifyAll();
    }
}
