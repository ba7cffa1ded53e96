package dev.minidynamo.client.files;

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

import java.io.Reader;
import java.util.ArrayList;
import java.util.List;

/** Reads the rows of a table, without the empty ones. A cell is the text between its separators. */
final class TableRows {

    /** As in a spreadsheet. */
    private static final int MAX_CELLS = 16_384;

    private static final CsvMapper CSV = new CsvMapper();

    private final JsonParser parser;
    private int line = 1;

    /** If {@code trimmed}, the blanks around a cell and its quotes are not part of it. */
    TableRows(Reader text, char separator, boolean trimmed) {
        ObjectReader reader = CSV.reader(CsvSchema.emptySchema().withColumnSeparator(separator));
        this.parser =
                (trimmed ? reader.with(CsvReadFeature.TRIM_SPACES) : reader).createParser(text);
    }

    /** Returns the line at which the last row began. */
    int line() {
        return line;
    }

    /** Returns the next row, or null at the end; throws an {@link InvalidInputException}. */
    @Nullable List<String> next() {
        try {
            while (parser.nextToken() == JsonToken.START_ARRAY) {
                List<String> row = cells();
                if (filled(row) > 0) {
                    return row;
                }
            }
            return null;
        } catch (JacksonIOException e) {
            throw e;
        } catch (JacksonException e) {
            throw new InvalidInputException(
                    "the row has a quote that is not closed, or text after a closing quote. Within"
                            + " quotes, a quote is written twice.");
        }
    }

    private List<String> cells() {
        line = parser.currentLocation().getLineNr();
        List<String> row = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            row.add(parser.getString());
            if (row.size() > MAX_CELLS) {
                throw new InvalidInputException("the row has more than " + MAX_CELLS + " cells.");
            }
        }
        return row;
    }

    /** Returns the number of cells that are not blank. */
    static long filled(List<String> row) {
        return row.stream().filter(cell -> !cell.isBlank()).count();
    }
}
