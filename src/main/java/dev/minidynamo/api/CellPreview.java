package dev.minidynamo.api;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.version.CellMerge;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/**
 * A cell with only the beginning of each value, and with the versions that are needed to compare it
 * with other copies. {@code floor} and {@code seen} are those of {@link Siblings}.
 *
 * @param values empty if the key is deleted
 * @param unreadable whether the node could not read the record, so that only its version is known
 */
public record CellPreview(
        Version floor, List<Version> seen, List<Value> values, boolean unreadable) {

    /**
     * The maximum length of the preview of a value. It is enough to recognise the value, and keeps
     * a report with many keys small.
     */
    public static final int MAX_CHARACTERS = 40;

    /** The number of characters of a value that a terminal shows. */
    private static final int MAX_CHARACTERS_IN_TERMINAL = 200;

    /**
     * One value.
     *
     * @param text its beginning; null if the value is not text, or was too large to be read
     * @param repeated whether this value duplicates another sibling, and is therefore not returned
     *     to readers
     */
    public record Value(
            Version version, @Nullable String text, int bytes, boolean expired, boolean repeated) {}

    /** Returns the preview of a cell, as a reader at {@code nowMillis} would see it. */
    public static CellPreview of(Cell cell, long nowMillis) {
        return of(cell, nowMillis, MAX_CHARACTERS, ValueTextDecoder::decode);
    }

    /**
     * Returns a preview for a terminal. Its values are longer, and keep their control characters,
     * which the commands escape.
     */
    public static CellPreview forTerminal(Cell cell, long nowMillis) {
        return of(
                cell, nowMillis, MAX_CHARACTERS_IN_TERMINAL, ValueTextDecoder::decodeWithControls);
    }

    private static CellPreview of(
            Cell cell,
            long nowMillis,
            int maxCharacters,
            BiFunction<byte[], String, @Nullable String> decoder) {
        Siblings siblings = Siblings.of(cell);
        List<Cell.Live> shown = siblings.shownAt(nowMillis);
        List<Value> values = new ArrayList<>();
        for (Cell.Live live : siblings.values()) {
            boolean expired = live.isDeadAt(nowMillis);
            String text = expired ? null : decoder.apply(live.value(), live.contentType());
            values.add(
                    new Value(
                            live.version(),
                            text == null ? null : ValueTextDecoder.truncate(text, maxCharacters),
                            live.valueBytes(),
                            expired,
                            !expired && !shown.contains(live)));
        }
        return new CellPreview(siblings.floor(), siblings.seen(), List.copyOf(values), false);
    }

    /** Returns the values that a reader gets. */
    public List<Value> alive() {
        return values.stream().filter(value -> !value.expired && !value.repeated).toList();
    }

    /** Returns the version of the newest write that the cell includes. */
    public Version version() {
        return new Siblings(floor, seen, List.of()).version();
    }

    /** Whether merging {@code other} into this cell would change nothing. */
    public boolean includes(CellPreview other) {
        return CellMerge.includes(withoutContents(), other.withoutContents());
    }

    /** Whether one of the other copies or hints of the key replaces this one. */
    public boolean isReplacedAmong(List<CellPreview> all) {
        return all.stream().anyMatch(other -> other.includes(this) && !includes(other));
    }

    /** Whether this cell has a value, and none of the other copies or hints replaces it. */
    public boolean hasValueAmong(List<CellPreview> all) {
        return !alive().isEmpty() && !isReplacedAmong(all);
    }

    private Cell withoutContents() {
        List<Cell.Live> empty =
                values.stream()
                        .map(value -> new Cell.Live(value.version, new byte[0], "", Cell.NEVER))
                        .toList();
        Siblings siblings = new Siblings(floor, seen, empty);
        // Joining the cell with itself gives it the form in which a merge would return it.
        return CellMerge.join(siblings, siblings);
    }
}
