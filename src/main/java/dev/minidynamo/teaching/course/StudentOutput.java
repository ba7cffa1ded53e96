package dev.minidynamo.teaching.course;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Receives everything that a student's code prints. In the run that is shown to the student, it
 * passes on the first lines. Of all other output it keeps the last lines, which are shown if a
 * failed run cannot be repeated.
 *
 * <p>A loop that does not end goes on printing while the grader reports it, so all methods are
 * synchronized.
 */
final class StudentOutput extends OutputStream {

    /**
     * The maximum number of the student's lines that are passed on. More lines would push the
     * grader's report out of a terminal's history.
     */
    static final int MAX_SHOWN_LINES = 500;

    /**
     * The maximum number of last lines that are kept. They are few, so that the verdict stays on
     * the screen when they are printed.
     */
    static final int MAX_LAST_LINES = 10;

    /** The maximum length of a line. It bounds the memory if a loop prints without line breaks. */
    static final int MAX_LINE_BYTES = 2_000;

    private final PrintStream out;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final Deque<Line> last = new ArrayDeque<>();
    private boolean lineIsCut;
    private int linesToShow;

    private record Line(String text, long times) {
        @Override
        public String toString() {
            return times == 1 ? text : text + " (" + times + " times)";
        }
    }

    StudentOutput(PrintStream out) {
        this.out = out;
    }

    /** Discards the output so far, and sets whether the output of the next run is shown. */
    synchronized void beginRun(boolean shown) {
        line.reset();
        lineIsCut = false;
        last.clear();
        linesToShow = shown ? MAX_SHOWN_LINES : 0;
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        for (int i = offset; i < offset + length; i++) {
            write(bytes[i]);
        }
    }

    @Override
    public synchronized void write(int b) {
        if (b == '\n') {
            endLine();
        } else if (line.size() == MAX_LINE_BYTES) {
            lineIsCut = true;
        } else if (b != '\r') {
            line.write(b);
        }
    }

    /** Ends a line that the student has begun with {@code print}. */
    synchronized void endOpenLine() {
        if (line.size() > 0) {
            endLine();
        }
    }

    private void endLine() {
        String text = line.toString(out.charset()) + (lineIsCut ? "..." : "");
        line.reset();
        lineIsCut = false;
        if (linesToShow > 0) {
            linesToShow--;
            out.println(text);
            return;
        }
        boolean repeats = !last.isEmpty() && last.getLast().text.equals(text);
        last.addLast(new Line(text, repeats ? last.removeLast().times + 1 : 1));
        if (last.size() > MAX_LAST_LINES) {
            last.removeFirst();
        }
    }

    /** Returns the last lines of this run that have not been shown. */
    synchronized List<String> lastLines() {
        endOpenLine();
        return last.stream().map(Line::toString).toList();
    }
}
