package dev.minidynamo.importer;

import dev.minidynamo.api.InvalidInputException;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.ObjectReader;
import tools.jackson.dataformat.csv.CsvMapper;
import tools.jackson.dataformat.csv.CsvReadFeature;
import tools.jackson.dataformat.csv.CsvSchema;

import java.io.BufferedReader;
import java.io.FilterReader;
import java.io.IOException;
import java.io.PushbackReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the rows of a table, with the lines that they take. */
final class TableRows {

    /**
     * The maximum number of cells in a row, which is the most columns that a spreadsheet can have.
     */
    private static final int MAX_CELLS = 16_384;

    private static final CsvMapper CSV = new CsvMapper();

    private static final Pattern LINE_END = Pattern.compile("\r\n?|\n");

    /**
     * One row, whose cells are the texts between its separators.
     *
     * @param lines more than 1 if a cell within quotes has line ends
     */
    record Row(int line, int lines, List<String> cells) {

        /** Returns the number of cells that are not blank. */
        int filled() {
            return (int) cells.stream().filter(cell -> !cell.isBlank()).count();
        }

        boolean isFull() {
            return filled() == cells.size();
        }

        /** Returns the number of cells up to the last one that is not blank. */
        int length() {
            return lengthOf(cells);
        }

        static int lengthOf(List<String> cells) {
            int length = cells.size();
            while (length > 0 && cells.get(length - 1).isBlank()) {
                length--;
            }
            return length;
        }

        List<String> stripped() {
            return cells.stream().map(cell -> cell.replace("\uFEFF", "").strip()).toList();
        }

        /**
         * Whether this row is a remark in a table with the given number of columns. A remark begins
         * with "#". A row with the right number of cells must begin with "# ", so that a value such
         * as #ff0 or #tag is not taken for a remark.
         */
        boolean isRemark(int columns) {
            String first = cells.getFirst().stripLeading();
            return first.startsWith("#") && (cells.size() != columns || first.startsWith("# "));
        }
    }

    /** Thrown if the quotes of a row are not as expected. Reading cannot go on. */
    static final class BadQuotesException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private final JsonParser parser;
    private int line;
    private int nextLine;

    /**
     * @param firstLine the line at which reading begins; earlier lines are skipped without being
     *     parsed
     * @param trimmed whether to remove the blanks around each cell, including blanks outside its
     *     quotes
     */
    TableRows(
            Reader text,
            int firstLine,
            char separator,
            ImportOptions.Quotes quotes,
            boolean trimmed) {
        CsvSchema usual = CsvSchema.emptySchema().withColumnSeparator(separator);
        ObjectReader reader =
                CSV.reader(
                        switch (quotes) {
                            case DOUBLE -> usual;
                            case BACKSLASH -> usual.withEscapeChar('\\');
                            case NONE -> usual.withoutQuoteChar();
                        });
        Reader rest = firstLine == 1 ? text : fromLine(text, firstLine);
        this.parser =
                (trimmed ? reader.with(CsvReadFeature.TRIM_SPACES) : reader)
                        .createParser(
                                quotes == ImportOptions.Quotes.BACKSLASH
                                        ? new OtherBackslashesKept(rest)
                                        : rest);
        this.line = firstLine;
        this.nextLine = firstLine;
    }

    private static Reader fromLine(Reader text, int firstLine) {
        PushbackReader rest = new PushbackReader(text);
        try {
            int next = rest.read();
            int line = 1;
            while (line < firstLine && next >= 0) {
                int passed = next;
                next = rest.read();
                line += passed == '\n' || (passed == '\r' && next != '\n') ? 1 : 0;
            }
            if (next >= 0) {
                rest.unread(next);
            }
            return rest;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the line at which the last row began, also if it could not be read. */
    int line() {
        return line;
    }

    /** Returns the next row, which may be empty, or null at the end. */
    @Nullable Row next() {
        try {
            line = nextLine++;
            if (parser.nextToken() != JsonToken.START_ARRAY) {
                return null;
            }
            List<String> cells = new ArrayList<>();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                String cell = parser.getString();
                if (cell.indexOf('\n') >= 0 || cell.indexOf('\r') >= 0) {
                    nextLine += (int) LINE_END.matcher(cell).results().count();
                }
                cells.add(cell);
                if (cells.size() > MAX_CELLS) {
                    throw new InvalidInputException(
                            "the row has more than " + MAX_CELLS + " cells.");
                }
            }
            return new Row(line, nextLine - line, cells);
        } catch (JacksonIOException e) {
            throw e;
        } catch (JacksonException e) {
            throw new BadQuotesException();
        }
    }

    /**
     * Doubles each backslash that escapes neither a quote nor a backslash. The CSV parser would
     * otherwise drop such a backslash, and so change a Windows path, or {@code \N}, which MySQL
     * writes for null.
     */
    private static final class OtherBackslashesKept extends FilterReader {

        private boolean escaping;
        private int held = -1;

        OtherBackslashesKept(Reader text) {
            super(new BufferedReader(text));
        }

        @Override
        public int read() throws IOException {
            int next = held >= 0 ? held : in.read();
            boolean keeps = escaping && next != '"' && next != '\\';
            held = keeps ? next : -1;
            escaping = !escaping && next == '\\';
            return keeps ? '\\' : next;
        }

        /** Reads only one character per call, so that the parser gets all rows before an error. */
        @Override
        public int read(char[] into, int from, int length) throws IOException {
            int next = read();
            into[from] = (char) next;
            return next < 0 ? -1 : 1;
        }
    }
}
