package dev.minidynamo.cli.commands;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;

import dev.minidynamo.api.ByteSize;
import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.ValueFields;
import dev.minidynamo.api.ValueTextDecoder;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.storage.records.CellRecord;
import dev.minidynamo.store.storage.wal.LogPosition;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Collectors;

/** One record of a node's log, as the command {@code log} prints it. */
record LogLine(long position, CellRecord record) {

    /** The length at which the text of a value is cut off. The JSON has the whole value. */
    static final int MAX_CHARACTERS = 80;

    private static final int PLACE_WIDTH = 11;

    /**
     * What {@code --json} prints.
     *
     * @param hidden the role of the record if it belongs to a conditional write of the key
     * @param kind value, tombstone or removal
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Json(
            long segment,
            long offset,
            long writtenAtMillis,
            String key,
            String keyEncoded,
            @Nullable String hidden,
            String version,
            String kind,
            @JsonUnwrapped ValueFields values) {}

    /** Returns a position as the number of its segment and the offset in that file. */
    static String place(long position) {
        return LogPosition.segmentOf(position) + ":" + LogPosition.offsetOf(position);
    }

    String text() {
        Cell cell = record.cell();
        String contents =
                values().isEmpty()
                        ? kind()
                        : values().stream().map(LogLine::text).collect(Collectors.joining(", "));
        String place = place(position);
        return String.join(
                "  ",
                place + " ".repeat(Math.max(0, PLACE_WIDTH - place.length())),
                CopyText.time(cell.version().wallMillis()),
                record.key().isHidden() ? "(" + record.key() + ")" : record.key().toString(),
                cell.version().toString(),
                contents);
    }

    private static String text(Cell.Live value) {
        String text = ValueTextDecoder.decodeWithControls(value.value(), value.contentType());
        String shown =
                text == null
                        ? ByteSize.format(value.valueBytes())
                        : '"' + ValueTextDecoder.truncate(text, MAX_CHARACTERS) + '"';
        return value.expiresAtMillis() == Cell.NEVER
                ? shown
                : shown + " until " + CopyText.time(value.expiresAtMillis());
    }

    Json json() {
        HiddenKey role = HiddenKey.roleOf(record.key());
        Key key = HiddenKey.clientKeyOf(record.key());
        return new Json(
                LogPosition.segmentOf(position),
                LogPosition.offsetOf(position),
                record.cell().version().wallMillis(),
                key.toString(),
                EncodedKey.encodeForPath(key.bytes()),
                role == null ? null : role.word(),
                record.cell().version().toString(),
                kind(),
                ValueFields.of(values()));
    }

    private List<Cell.Live> values() {
        return Siblings.of(record.cell()).values();
    }

    private String kind() {
        return record.removed() ? "removal" : values().isEmpty() ? "tombstone" : "value";
    }
}
