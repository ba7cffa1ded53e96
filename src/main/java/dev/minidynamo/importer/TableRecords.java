package dev.minidynamo.importer;

import dev.minidynamo.api.InvalidInputException;
import dev.minidynamo.api.JsonCopy;
import dev.minidynamo.api.ValueTextDecoder;
import dev.minidynamo.importer.ImportQuestion.Answer;
import dev.minidynamo.importer.LineLedger.Reason;
import dev.minidynamo.importer.TableRows.Row;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JsonGenerator;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads the rows of a table as objects, whose fields are named by the header. All cells are texts.
 */
final class TableRecords implements RecordReader {

    /**
     * Matches a single word. In a table with a header, a line with only one cell is a short row if
     * this cell is a single word, and otherwise a remark.
     */
    private static final Pattern WORD = Pattern.compile("\\s*[\\p{L}\\p{N}]\\S*\\s*");

    private final FileText text;
    private final TableRows rows;
    private final TableSample sample;

    /** The cells of the header; none if the table has no header. */
    private final List<String> header;

    /** The cells of the header in their {@link #plain} form. */
    private final Set<String> plainHeader;

    private final List<String> names;
    private final boolean expectsRemarks;
    private final ImportOptions options;
    private final LineLedger ledger;

    /**
     * The number of cells in a complete row. If the header ends with columns that have no name,
     * these are included only after some row has had cells for them.
     */
    private int expectedCells;

    /**
     * @param rows the rows of the table, beginning with the header if there is one
     * @param expectsRemarks whether a row with the right number of cells can be a remark
     */
    TableRecords(
            FileText text,
            TableRows rows,
            TableSample sample,
            List<String> header,
            List<String> names,
            boolean expectsRemarks,
            ImportOptions options,
            LineLedger ledger) {
        this.text = text;
        this.rows = rows;
        this.sample = sample;
        this.header = header;
        this.plainHeader = header.stream().map(TableRecords::plain).collect(Collectors.toSet());
        this.names = names;
        this.expectsRemarks = expectsRemarks;
        this.options = options;
        this.ledger = ledger;
        this.expectedCells = header.isEmpty() ? names.size() : Row.lengthOf(header);
    }

    @Override
    public int line() {
        return rows.line();
    }

    @Override
    public @Nullable Item next() {
        for (Row row = read(); row != null; row = read()) {
            if (row.length() == 0) {
                ledger.add(Reason.EMPTY, row.line(), row.lines());
            } else if (!header.isEmpty() && !ledger.has(Reason.HEADER)) {
                requireMeantQuotes(row);
                ledger.add(Reason.HEADER, row.line(), 1);
                ledger.add(Reason.CONTINUED, row.line() + 1, row.lines() - 1);
            } else if (isRepeatedHeader(row)) {
                ledger.add(Reason.REPEATED_HEADER, row.line(), row.lines());
            } else {
                requireMeantQuotes(row);
                ledger.add(Reason.CONTINUED, row.line() + 1, row.lines() - 1);
                String flaw = flawOf(row);
                expectedCells = Math.clamp(row.cells().size(), expectedCells, names.size());
                return flaw == null ? record(row) : Item.withFlaw(flaw);
            }
        }
        return null;
    }

    private @Nullable Row read() {
        try {
            text.beginRecord();
            return rows.next();
        } catch (TableRows.BadQuotesException e) {
            throw new ImportQuestion(
                    "the row has a quote that is not closed, or text after a closing quote.",
                    otherQuotes(
                            options,
                            text.hadBackslashBeforeQuote(),
                            sample.separator() == '\t' || !text.isAtEnd()));
        }
    }

    /**
     * Returns the other ways to read quotes that are worth a try.
     *
     * @param mayBeOrdinary whether to offer reading quotes as ordinary characters; false if the
     *     file may just be cut off within quotes
     */
    static List<Answer> otherQuotes(
            ImportOptions options, boolean backslashes, boolean mayBeOrdinary) {
        List<Answer> answers = new ArrayList<>();
        if (mayBeOrdinary && options.quotes() != ImportOptions.Quotes.NONE) {
            answers.add(
                    new Answer(
                            "read a quote as an ordinary character",
                            options.with(ImportOption.QUOTES, "none")));
        }
        if (backslashes && options.quotes() == ImportOptions.Quotes.DOUBLE) {
            answers.add(
                    new Answer(
                            "read \\\" as a quote within quotes",
                            options.with(ImportOption.QUOTES, "backslash")));
        }
        return answers;
    }

    /**
     * Throws an {@link ImportQuestion} if a row spans several lines, and the cause may be that
     * quotes have another meaning in this file.
     */
    private void requireMeantQuotes(Row row) {
        if (row.lines() == 1 || options.has(ImportOption.QUOTES)) {
            return;
        }
        boolean swallowsTabs =
                sample.separator() == '\t'
                        && row.cells().stream().anyMatch(cell -> cell.contains("\t"));
        boolean backslashes =
                row.cells().size() != names.size()
                        && row.cells().stream().anyMatch(cell -> cell.contains("\\\""));
        if (swallowsTabs || backslashes) {
            List<Answer> answers = new ArrayList<>(otherQuotes(options, backslashes, swallowsTabs));
            answers.addFirst(
                    new Answer(
                            "read them as one row", options.with(ImportOption.QUOTES, "double")));
            throw new ImportQuestion(
                    "quotes join the lines %d to %d, which may be rows of their own."
                            .formatted(row.line(), row.line() + row.lines() - 1),
                    answers);
        }
    }

    /** Whether a row repeats the header, as happens if several files were concatenated. */
    private boolean isRepeatedHeader(Row row) {
        return header.size() > 1
                && row.cells().size() == header.size()
                && row.cells().getLast().strip().equals(header.getLast())
                && row.stripped().equals(header);
    }

    /** Returns a name without what differs between files: case, blanks, and a byte order mark. */
    private static String plain(String cell) {
        String name = cell.startsWith("\uFEFF") ? cell.substring(1).replace("\"", "") : cell;
        return name.strip().toLowerCase(Locale.ROOT);
    }

    /**
     * Whether a row looks like another header. It does if it has as many cells as the header and
     * all of its names, or if it has a different number of cells and most of the names.
     */
    private boolean isOtherHeader(Row row) {
        List<String> cells = row.cells();
        boolean sameLength = cells.size() == header.size();
        if (header.isEmpty() || (sameLength && !plainHeader.contains(plain(cells.getFirst())))) {
            return false;
        }
        Set<String> shared = new HashSet<>();
        for (String cell : cells) {
            if (plainHeader.contains(plain(cell))) {
                shared.add(plain(cell));
            }
        }
        boolean all = shared.equals(plainHeader);
        shared.remove("");
        return shared.size() > 1
                && (sameLength ? all : 2 * shared.size() > Math.min(cells.size(), header.size()));
    }

    /**
     * Refuses a second header that has the names in another order. If it were just skipped, the
     * cells below it would get wrong names.
     */
    private void requireSameOrder(Row row) {
        for (int i = 0; i < Math.min(row.length(), header.size()); i++) {
            if (!plain(row.cells().get(i)).equals(plain(header.get(i)))) {
                throw new InvalidInputException(
                        "the row has names of the header in another order: %s. If a second table begins here, import each table by itself. If it is a record, set the option header to none."
                                .formatted(RecordSource.names(row.stripped())));
            }
        }
    }

    /** Whether a row is a remark or other text that does not belong to the table. */
    private boolean isStray(Row row) {
        if (row.cells().size() == names.size()) {
            return expectsRemarks && row.isRemark(names.size());
        }
        return row.isRemark(names.size())
                || (row.cells().size() == 1
                        && !options.isHeaderless()
                        && !WORD.matcher(row.cells().getFirst()).matches());
    }

    private @Nullable String flawOf(Row row) {
        if (isStray(row)) {
            return "\"%s\" is not a row of the table."
                    .formatted(ValueTextDecoder.truncate(row.cells().getFirst(), 80));
        }
        if (isOtherHeader(row)) {
            requireSameOrder(row);
            return "the row repeats names of the header: "
                    + RecordSource.names(row.stripped())
                    + ".";
        }
        if (!header.isEmpty() && row.length() > names.size()) {
            return "the row has %d cells, and the header has %d. A cell that contains %s needs quotes."
                    .formatted(row.cells().size(), names.size(), sample.separatorName());
        }
        if (row.cells().size() < expectedCells
                && text.endsWithin(row.line() + row.lines() - 1)
                && !ledger.has(Reason.FILLED_UP)) {
            return "the file ends within a row, after %d of %d cells. It may have been cut off."
                    .formatted(row.cells().size(), expectedCells);
        }
        return null;
    }

    /**
     * Converts a row to a record. If the table has no header, the record has as many fields as the
     * row has cells.
     */
    private Item record(Row row) {
        List<String> cells = row.cells();
        Map<String, String> fields = new LinkedHashMap<>();
        boolean filledUp = false;
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        try (JsonGenerator out = JsonCopy.newGenerator(json)) {
            out.writeStartObject();
            for (int i = 0; i < (header.isEmpty() ? cells.size() : names.size()); i++) {
                String name = i < names.size() ? names.get(i) : "column " + (i + 1);
                String cell = i < cells.size() ? cells.get(i) : "";
                // Leaves out empty cells in columns without a name, because spreadsheets also save
                // the empty columns beside a table.
                if (header.isEmpty() || !cell.isBlank() || !header.get(i).isEmpty()) {
                    filledUp |= i >= cells.size();
                    fields.put(name, cell);
                    out.writeStringProperty(name, cell);
                }
            }
            out.writeEndObject();
        }
        return new Item(json.toByteArray(), fields, null, filledUp, null);
    }
}
