package dev.minidynamo.client.files;

import dev.minidynamo.api.InvalidInputException;

import org.jspecify.annotations.Nullable;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The separator and the header of a table, as its first rows show them.
 *
 * @param titleRows the number of rows above the header that are not empty
 * @param header the cells of the header, without blanks around them
 */
record TableLayout(char separator, int titleRows, List<String> header) {

    private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');

    /** Enough rows to get past a long title. */
    private static final int MAX_ROWS = 100;

    /** Excel obeys this first line. */
    private static final Pattern DECLARED =
            Pattern.compile("\"?sep=(.)\"?[\r\n]", Pattern.CASE_INSENSITIVE);

    /** The first rows, as one separator splits them. */
    private record Split(char separator, List<List<String>> rows) {

        static Split of(String head, char separator) {
            TableRows reader = new TableRows(new StringReader(head), separator, true);
            List<List<String>> rows = new ArrayList<>();
            try {
                for (List<String> row = reader.next();
                        row != null && rows.size() < MAX_ROWS;
                        row = reader.next()) {
                    rows.add(row.stream().map(String::strip).toList());
                }
            } catch (InvalidInputException e) {
                // The quotes belong to another separator, or the beginning ends within a cell.
            }
            return new Split(separator, rows);
        }

        /**
         * Returns the number of rows that have the most usual number of cells, if that exceeds 1.
         */
        long regularRows() {
            return rows.stream()
                    .filter(row -> row.size() > 1)
                    .collect(Collectors.groupingBy(List::size, Collectors.counting()))
                    .values()
                    .stream()
                    .max(Long::compare)
                    .orElse(0L);
        }

        long widest() {
            return rows.stream().mapToLong(TableRows::filled).max().orElse(0);
        }

        /** Returns the table whose header is the first row that fits, or null. */
        @Nullable TableLayout withHeader(Predicate<List<String>> fits) {
            for (int i = 0; i < rows.size(); i++) {
                if (fits.test(rows.get(i))) {
                    return new TableLayout(separator, i, rows.get(i));
                }
            }
            return null;
        }

        /** A title fills fewer cells than the header, in which one name may be missing. */
        @Nullable TableLayout withFullestHeader() {
            long widest = widest();
            return withHeader(
                    row -> TableRows.filled(row) >= Math.max(widest - 1, Math.min(2, widest)));
        }
    }

    /** Finds the layout; throws an {@link InvalidInputException} if it is ambiguous. */
    static TableLayout of(String head, ImportOptions options) {
        Matcher declared = DECLARED.matcher(head);
        Character given = options.separator();
        if (given == null && declared.lookingAt()) {
            given = declared.group(1).charAt(0);
        }
        List<Split> splits =
                (given == null ? SEPARATORS : List.of(given))
                        .stream().map(one -> Split.of(head, one)).toList();
        String key = options.keyField();
        TableLayout layout = key == null ? null : withColumn(key, splits);
        if (layout == null) {
            layout =
                    Collections.max(
                                    splits,
                                    Comparator.comparingLong(Split::regularRows)
                                            .thenComparingLong(Split::widest))
                            .withFullestHeader();
        }
        return layout == null ? new TableLayout(',', 0, List.of()) : layout;
    }

    /** Returns the layout in whose header the key's column is, or null if there is none. */
    private static @Nullable TableLayout withColumn(String key, List<Split> splits) {
        Predicate<List<String>> hasKey =
                row -> row.stream().anyMatch(key.strip()::equalsIgnoreCase);
        List<TableLayout> found =
                splits.stream()
                        .map(split ->
                                split.withHeader(hasKey.and(row -> TableRows.filled(row) > 1)))
                        .filter(Objects::nonNull)
                        .toList();
        if (found.size() > 1) {
            throw new InvalidInputException(
                    "the header has the column \"%s\" both with %s and with %s between the cells; choose one with --separator."
                            .formatted(
                                    key,
                                    found.get(0).separatorName(),
                                    found.get(1).separatorName()));
        }
        if (found
                .isEmpty()) { // A table of one column; the right separator splits none of its rows.
            return Collections.min(splits, Comparator.comparingLong(Split::widest))
                    .withHeader(hasKey);
        }
        return found.getFirst();
    }

    /** Whether the header is written as in {@code a, b}, so that the blank separates too. */
    boolean hasBlankAfterSeparator(String head) {
        String names =
                header.stream()
                        .map(Pattern::quote)
                        .collect(
                                Collectors.joining(
                                        "\"? *" + Pattern.quote(separator + " ") + " *\"?"));
        return header.size() > 1 && Pattern.compile(names).matcher(head).find();
    }

    /** Returns the name of each column. A missing or repeated name gets the column's number. */
    List<String> names() {
        Set<String> names = new LinkedHashSet<>();
        for (String cell : header) {
            String name = cell.isEmpty() ? "column " + (names.size() + 1) : cell;
            while (!names.add(name)) {
                name += " " + (names.size() + 1);
            }
        }
        return List.copyOf(names);
    }

    String separatorName() {
        return switch (separator) {
            case ',' -> "commas";
            case ';' -> "semicolons";
            case '\t' -> "tabs";
            default -> "\"" + separator + "\"";
        };
    }
}
