package dev.minidynamo.teaching.course;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Takes what a student's code prints. It passes on the beginning of the run that is shown. Of all
 * other output it keeps the last lines, for a run that cannot be repeated.
 *
 * <p>A loop that does not end goes on printing while the grader reports it, so all methods are
 * synchronized.
 */
final class StudentOutput extends OutputStream {

    /** More would push the story out of a terminal's history. */
    static final int MAX_SHOWN_LINES = 500;

    /** Few enough that the verdict stays on the screen. */
    static final int MAX_LAST_LINES = 10;

    /** Bounds the memory if a loop prints without line breaks. */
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

    /** Forgets the output so far, and says whether that of the next run is shown. */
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
