package dev.minidynamo.cli.commands;

import dev.minidynamo.api.KeyCopy;
import dev.minidynamo.api.ValueLabel;
import dev.minidynamo.api.ValueTextDecoder;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** How the commands {@code explain}, {@code verify} and {@code log} print copies. */
final class CopyText {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

    private static final String COLUMN_GAP = "   ";

    private CopyText() {}

    /** Quotes each value, so that the value "deleted" does not look like a tombstone. */
    static String values(List<ValueLabel> labels, int maxCharacters) {
        return labels.stream()
                .map(label ->
                        label.literal()
                                ? '"' + ValueTextDecoder.truncate(label.text(), maxCharacters) + '"'
                                : label.text())
                .map(TerminalText::escape)
                .collect(Collectors.joining(", "));
    }

    static String values(List<ValueLabel> labels) {
        return values(labels, Integer.MAX_VALUE);
    }

    static String written(KeyCopy.Written version) {
        return time(version.wallMillis()) + " by " + version.writer();
    }

    static String time(long wallMillis) {
        return TIME.format(Instant.ofEpochMilli(wallMillis));
    }

    /** Returns the lines of a table with left-aligned columns. Its rows may differ in length. */
    static List<String> table(List<List<String>> rows) {
        List<Integer> widths = new ArrayList<>();
        for (List<String> row : rows) {
            for (int i = 0; i < row.size(); i++) {
                if (i == widths.size()) {
                    widths.add(0);
                }
                widths.set(i, Math.max(widths.get(i), row.get(i).length()));
            }
        }
        return rows.stream().map(row -> line(row, widths)).toList();
    }

    private static String line(List<String> row, List<Integer> widths) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < row.size(); i++) {
            line.append(row.get(i)).repeat(' ', widths.get(i) - row.get(i).length());
            line.append(COLUMN_GAP);
        }
        return line.toString().stripTrailing();
    }
}
