package dev.minidynamo.importer;

import dev.minidynamo.api.InvalidInputException;
import dev.minidynamo.importer.TableRows.Row;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The first rows of a table that are not empty, as one separator splits them. Its methods judge
 * their shape, and know nothing of the key.
 *
 * @param regular whether the quotes of all rows are valid, and all have the same number of cells
 */
record TableSample(char separator, List<Row> rows, boolean regular) {

    /**
     * The maximum number of rows in a sample. It is enough to get past long remarks above the
     * table.
     */
    private static final int MAX_ROWS = 2_000;

    /**
     * The maximum number of unreadable rows that are skipped. Each costs another pass over the
     * beginning of the file.
     */
    private static final int MAX_UNREADABLE_ROWS = 20;

    private static final Pattern DIGITS = Pattern.compile("[0-9]+");
    private static final Pattern YEAR = Pattern.compile("(1[7-9]|20)[0-9]{2}");
    private static final Pattern LETTERS = Pattern.compile("\\p{L}+");

    /**
     * @param complete whether {@code head} is the whole file; otherwise its last row may be cut off
     */
    static TableSample of(String head, boolean complete, char separator, ImportOptions options) {
        int line = Math.max(1, Objects.requireNonNullElse(options.headerLine(), 1));
        List<Row> rows = new ArrayList<>();
        boolean valid = true;
        for (int unreadable = 0; unreadable < MAX_UNREADABLE_ROWS; unreadable++) {
            StringReader text = new StringReader(head);
            TableRows reader = new TableRows(text, line, separator, options.quotes(), true);
            try {
                for (Row row = reader.next();
                        row != null && rows.size() < MAX_ROWS;
                        row = reader.next()) {
                    if (row.filled() > 0) {
                        rows.add(row);
                    }
                }
                break;
            } catch (TableRows.BadQuotesException | InvalidInputException e) {
                if (!complete
                        && valid
                        && haveSameLength(rows)
                        && rows.getFirst().cells().size() > 1
                        && isAtEnd(text)) {
                    // The text ends within a quoted cell, so it was probably just cut off there.
                    return new TableSample(separator, rows, true);
                }
                valid = false;
                // Skips the row. Either this separator is the wrong one, or the quotes are invalid,
                // which the reader of the records reports later.
                line = reader.line() + 1;
            }
        }
        if (!complete && rows.size() > 1) {
            rows.removeLast();
        }
        TableSample sample = new TableSample(separator, rows, valid && haveSameLength(rows));
        if (valid || options.has(ImportOption.QUOTES) || !head.contains("\\\"")) {
            return sample;
        }
        // Rows with \" were skipped above, so a wrong separator could seem to fit better. They are
        // read here only for their shape; TableRecords still asks the user about the quotes.
        TableSample escaped =
                of(head, complete, separator, options.with(ImportOption.QUOTES, "backslash"));
        return escaped.regularRows() > sample.regularRows()
                ? new TableSample(separator, escaped.rows, false)
                : sample;
    }

    private static boolean haveSameLength(List<Row> rows) {
        return rows.stream().map(row -> row.cells().size()).distinct().count() == 1;
    }

    private static boolean isAtEnd(StringReader text) {
        try {
            return text.read() < 0;
        } catch (IOException closedAtItsEnd) {
            return true;
        }
    }

    /** Whether the rows are regular, and have several cells. */
    boolean isGrid() {
        return regular && splitRows().findAny().isPresent();
    }

    /** Returns the rows from a line on. */
    TableSample from(int line) {
        return new TableSample(
                separator, rows.stream().filter(row -> row.line() >= line).toList(), regular);
    }

    private Stream<Row> splitRows() {
        return rows.stream().filter(row -> row.cells().size() > 1);
    }

    /**
     * Returns the most frequent value of a measure among the rows that have several cells. If two
     * values are equally frequent, returns the larger one.
     */
    private int usual(Function<Row, Integer> measure) {
        return splitRows()
                .collect(Collectors.groupingBy(measure, Collectors.counting()))
                .entrySet()
                .stream()
                .max(
                        Map.Entry.<Integer, Long>comparingByValue()
                                .thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey)
                .orElse(1);
    }

    /** Returns the number of cells that most rows have. */
    int columns() {
        return usual(row -> row.cells().size());
    }

    /**
     * Returns how many rows have the usual number of cells. Rows with only one cell never count.
     */
    long regularRows() {
        int columns = columns();
        return splitRows().filter(row -> row.cells().size() == columns).count();
    }

    int widest() {
        return rows.stream().mapToInt(Row::filled).max().orElse(0);
    }

    /** Whether the separator splits at least half of the rows, apart from remarks. */
    boolean splitsMostRows() {
        long others =
                rows.stream().filter(row -> row.cells().size() == 1 && !row.isRemark(0)).count();
        return splitRows().count() >= Math.max(1, others);
    }

    /**
     * Returns the index of the row at which the table begins, or -1 if no row has several cells. A
     * title or a remark above it is shorter than the usual row, or fills only a few of its cells.
     */
    int start() {
        int length = usual(Row::length);
        int filled = Math.min(usual(Row::filled), Math.max(2, usual(Row::filled) / 2));
        int columns = columns();
        int longest =
                rows.stream()
                        .filter(row -> row.cells().size() == columns)
                        .mapToInt(Row::length)
                        .max()
                        .orElse(0);
        for (int i = 0; i < rows.size(); i++) {
            Row row = rows.get(i);
            boolean wide = row.length() >= (row.cells().size() < columns ? longest : length);
            if (row.cells().size() > 1
                    && wide
                    && row.filled() >= filled
                    && !row.isRemark(columns)) {
                return i;
            }
        }
        return -1;
    }

    /**
     * Whether a row resembles the rows below it, and so is probably not a header. It does if one of
     * its cells occurs again in the same column, or has the same pattern of digits as a cell there.
     * It never does if one of its cells is a word above a column of numbers. A year above numbers
     * that are mostly not years counts as the name of a column.
     */
    boolean looksLikeData(Row row) {
        List<String> own = row.stripped();
        List<List<String>> below =
                from(row.line() + 1).rows.stream()
                        .limit(100)
                        .map(Row::stripped)
                        .filter(cells -> !cells.equals(own))
                        .toList();
        boolean alike = false;
        for (int i = 0; i < own.size(); i++) {
            int column = i;
            String cell = own.get(i);
            List<String> others =
                    below.stream()
                            .filter(cells -> column < cells.size())
                            .map(cells -> cells.get(column))
                            .filter(text -> !text.isEmpty())
                            .toList();
            List<String> numbers =
                    others.stream()
                            .filter(text -> DIGITS.matcher(text).find())
                            .map(TableSample::pattern)
                            .toList();
            if (!cell.isEmpty()
                    && !DIGITS.matcher(cell).find()
                    && !others.isEmpty()
                    && numbers.size() == others.size()) {
                return false;
            }
            boolean namesYear =
                    YEAR.matcher(cell).matches()
                            && others.stream().filter(YEAR.asMatchPredicate()).count() * 2
                                    <= others.size();
            alike |= !namesYear && (others.contains(cell) || numbers.contains(pattern(cell)));
        }
        return alike;
    }

    /**
     * Returns the pattern of a cell, in which "9" stands for digits and "a" for letters: 9-9-9 for
     * a date, or a9 for B12.
     */
    private static String pattern(String cell) {
        return DIGITS.matcher(LETTERS.matcher(cell).replaceAll("a")).replaceAll("9");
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
