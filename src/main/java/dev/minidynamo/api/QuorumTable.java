package dev.minidynamo.api;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * What the scenario "Compare quorums" has measured so far: the field {@code table} of its report.
 *
 * @param findings a sentence about each setting; empty until all states are measured
 */
public record QuorumTable(int nodes, int n, List<State> states, List<String> findings) {

    private static final String NONE = "–";

    /**
     * The measurements in one state of the cluster.
     *
     * @param name healthy, dead or split
     */
    public record State(String name, String title, List<Row> rows) {}

    /**
     * The requests with one setting.
     *
     * @param oldReads the successful reads that returned an older value than an acknowledged write
     * @param medianReadMicros of the successful reads, at their coordinators; null if there is none
     */
    public record Row(
            int r,
            int w,
            String mode,
            int reads,
            int failedReads,
            int writes,
            int failedWrites,
            int oldReads,
            @Nullable Long medianReadMicros,
            @Nullable Long medianWriteMicros) {

        public String setting() {
            return (mode.equals("strict") ? "strict " : "") + "R=" + r + ", W=" + w;
        }

        public int successfulReads() {
            return reads - failedReads;
        }

        /** Returns the cells that follow the setting. */
        public List<Figure> figures() {
            return List.of(
                    count(failedReads, reads),
                    count(failedWrites, writes),
                    count(oldReads, successfulReads()),
                    new Figure(millis(medianReadMicros), false),
                    new Figure(millis(medianWriteMicros), false));
        }
    }

    /** The text of a cell, and whether it counts at least one failed request or old read. */
    public record Figure(String text, boolean bad) {}

    private static Figure count(int part, int total) {
        return new Figure(total == 0 ? NONE : part + " of " + total, part > 0);
    }

    public static String millis(@Nullable Long micros) {
        return micros == null ? NONE : String.format(Locale.ROOT, "%.1f ms", micros / 1000.0);
    }

    /** Returns the headings of {@link Row#figures}. */
    public List<String> headings() {
        return List.of("Failed reads", "Failed writes", "Old reads", "Median read", "Median write");
    }

    /** Returns the lines of the table and of the findings in Markdown. */
    public List<String> markdown() {
        List<String> lines = new ArrayList<>();
        lines.add(line(nodes + " nodes, N=" + n, "Setting", headings()));
        lines.add(line("---", "---", headings().stream().map(_ -> "---:").toList()));
        for (State state : states) {
            for (Row row : state.rows) {
                lines.add(
                        line(
                                state.title,
                                row.setting(),
                                row.figures().stream().map(Figure::text).toList()));
            }
        }
        lines.add("");
        findings.forEach(finding -> lines.add("- " + finding));
        return lines;
    }

    private static String line(String state, String setting, List<String> cells) {
        StringBuilder line = new StringBuilder("| %-16s | %-15s |".formatted(state, setting));
        cells.forEach(cell -> line.append(" %13s |".formatted(cell)));
        return line.toString();
    }
}
