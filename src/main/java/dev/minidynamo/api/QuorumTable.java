package dev.minidynamo.api;

import dev.minidynamo.api.RequestCounts.Figure;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What the scenario "Compare quorums" has measured so far: the field {@code table} of its report.
 *
 * <p>Its cells show each time as a multiple of the median of the {@code reference} in the same
 * state. Milliseconds would mislead, because the nodes get faster from state to state while Java
 * warms up.
 *
 * @param reference the label of the cluster's own R and W, with sloppy requests
 * @param findings a sentence about each setting; empty until all states are measured
 */
public record QuorumTable(
        int nodes, int n, String reference, List<State> states, List<String> findings) {

    /**
     * The measurements in one state of the cluster.
     *
     * @param name healthy, slow, split or dead
     */
    public record State(String name, String title, List<Row> rows) {}

    /**
     * The requests with one setting: the fields of a {@link QuorumSetting}, those of its {@link
     * RequestCounts}, and the times of the successful requests at their coordinators. A time is
     * null if there is no such request.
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
            @Nullable Long medianWriteMicros,
            @Nullable Long slowestReadMicros,
            @Nullable Long slowestWriteMicros) {

        public QuorumSetting setting() {
            return new QuorumSetting(r, w, mode);
        }

        public RequestCounts counts() {
            return new RequestCounts(reads, failedReads, writes, failedWrites, oldReads);
        }
    }

    /** Returns the headings of {@link #figures}. */
    public List<String> headings() {
        return Stream.concat(RequestCounts.HEADINGS.stream(), Stream.of("Read time", "Write time"))
                .toList();
    }

    /** Returns the cells that follow the setting of a row. */
    public List<Figure> figures(State state, Row row) {
        List<Figure> figures = new ArrayList<>(row.counts().figures());
        figures.add(
                times(
                        row.medianReadMicros,
                        row.slowestReadMicros,
                        unit(state, Row::medianReadMicros)));
        figures.add(
                times(
                        row.medianWriteMicros,
                        row.slowestWriteMicros,
                        unit(state, Row::medianWriteMicros)));
        return figures;
    }

    /** Returns the median of the reference in a state, or 0 if it has none. */
    private long unit(State state, Function<Row, @Nullable Long> median) {
        return state.rows.stream()
                .filter(row -> row.setting().label().equals(reference))
                .findFirst()
                .map(median)
                .orElse(0L);
    }

    private static Figure times(@Nullable Long median, @Nullable Long slowest, long unit) {
        return median == null || slowest == null || unit == 0
                ? Figure.NONE
                : new Figure(ratio(median, unit) + " / " + ratio(slowest, unit), false);
    }

    private static String ratio(long micros, long unit) {
        double ratio = (double) micros / unit;
        return String.format(
                Locale.ROOT, ratio < 0.05 ? "%.2f×" : ratio < 9.95 ? "%.1f×" : "%.0f×", ratio);
    }

    /** Says how to read the times. */
    public String legend() {
        return "A time is the median / the slowest request. 1× is the median of %s in the same state."
                .formatted(reference);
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
                                row.setting().label(),
                                figures(state, row).stream().map(Figure::text).toList()));
            }
        }
        lines.addAll(List.of("", legend(), ""));
        findings.forEach(finding -> lines.add("- " + finding));
        return lines;
    }

    private static String line(String state, String setting, List<String> cells) {
        StringBuilder line = new StringBuilder("| %-16s | %-15s |".formatted(state, setting));
        cells.forEach(cell -> line.append(" %13s |".formatted(cell)));
        return line.toString();
    }
}
