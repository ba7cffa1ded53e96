package dev.minidynamo.client.files;

import dev.minidynamo.api.InvalidInputException;
import dev.minidynamo.api.JsonCopy;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JsonGenerator;

import java.io.ByteArrayOutputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Reads the rows of a table as objects, whose fields are named by the header. All cells are texts.
 */
final class TableRecords implements RecordReader {

    private final FileText text;
    private final TableRows rows;
    private final TableLayout layout;
    private final List<String> names;
    private int rowsToSkip;

    TableRecords(FileText text, TableLayout layout, boolean trimmed) {
        this.text = text;
        this.rows = new TableRows(text, layout.separator(), trimmed);
        this.layout = layout;
        this.names = layout.names();
        this.rowsToSkip = layout.titleRows() + 1;
    }

    @Override
    public int line() {
        return rows.line();
    }

    @Override
    public @Nullable Item next() {
        while (true) {
            text.beginRecord();
            List<String> row = rows.next();
            if (row == null) {
                return null;
            }
            if (rowsToSkip > 0) {
                rowsToSkip--;
            } else if (!isRepeatedHeader(row)) {
                return record(row);
            }
        }
    }

    /** Files that were joined have their header several times. */
    private boolean isRepeatedHeader(List<String> row) {
        return row.size() > 1
                && row.size() == names.size()
                && IntStream.range(0, row.size())
                        .allMatch(i ->
                                row.get(i)
                                        .replace("\uFEFF", "")
                                        .strip()
                                        .equals(layout.header().get(i)));
    }

    private Item record(List<String> row) {
        if (row.size() > names.size()
                && TableRows.filled(row.subList(names.size(), row.size())) > 0) {
            throw new InvalidInputException(
                    ("the row has %d cells, and the header has %d. A cell that contains %s needs"
                         + " quotes; if the file has another separator, name it with --separator.")
                            .formatted(row.size(), names.size(), layout.separatorName()));
        }
        Map<String, String> fields = new LinkedHashMap<>();
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        try (JsonGenerator out = JsonCopy.newGenerator(json)) {
            out.writeStartObject();
            for (int i = 0; i < names.size(); i++) {
                String cell = i < row.size() ? row.get(i) : "";
                // Spreadsheets also save the empty columns beside a table.
                if (!cell.isBlank() || !layout.header().get(i).isEmpty()) {
                    fields.put(names.get(i), cell);
                    out.writeStringProperty(names.get(i), cell);
                }
            }
            out.writeEndObject();
        }
        return new Item(json.toByteArray(), fields);
    }
}
