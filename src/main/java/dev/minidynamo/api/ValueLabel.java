package dev.minidynamo.api;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A value as pages and commands show it.
 *
 * @param literal whether the text is the value itself. If not, it describes the value, such as
 *     "deleted", and looks different from a value with this text
 */
public record ValueLabel(String text, boolean literal) {

    public static final ValueLabel DELETED = new ValueLabel("deleted", false);

    /** Stands for a value that the client may not read. */
    static final ValueLabel WITHHELD = new ValueLabel("a value that needs the API token", false);

    /** The most siblings that are shown, so that a full cart does not stretch its row. */
    public static final int MAX_VALUES = 4;

    /** The number of characters that a tag of the table shows on any screen. */
    private static final int FITTING_CHARACTERS = 12;

    /**
     * Matches a JSON field and captures its value: a string, which may be cut off, or a number or a
     * literal such as {@code true}.
     */
    private static final Pattern JSON_FIELD =
            Pattern.compile("\"[^\"]*\" *: *(?:\"((?:[^\"\\\\…]|\\\\.)+)|([\\w.+-]+))");

    /**
     * Returns the text for a narrow place. JSON objects of one kind all begin with the same field
     * name, so only their first values are shown, as in <code>{CH, CHE …}</code>.
     */
    public String brief() {
        if (!text.startsWith("{") || text.length() <= FITTING_CHARACTERS) {
            return text;
        }
        String values =
                JSON_FIELD
                        .matcher(text)
                        .results()
                        .map(field -> Objects.requireNonNullElse(field.group(1), field.group(2)))
                        .collect(Collectors.joining(", "));
        return values.isEmpty() ? text : "{" + values + " …}";
    }

    /** Returns the text for a wide place: the whole value, or {@link #brief} if it is cut off. */
    public String wholeOrBrief() {
        return text.endsWith("…") ? brief() : text;
    }

    /** Returns the labels of the values that a reader of the cell would get. */
    public static List<ValueLabel> of(CellPreview cell) {
        List<CellPreview.Value> alive = cell.alive();
        if (cell.unreadable() || alive.isEmpty()) {
            return List.of(newest(cell));
        }
        return firstOf(alive.stream().map(ValueLabel::of).toList());
    }

    /** Returns the labels of the values that a read has returned. */
    public static List<ValueLabel> of(ExplainResponse read) {
        if (!read.siblings().isEmpty()) {
            return firstOf(
                    read.siblings().stream()
                            .map(sibling -> of(sibling.bytes(), sibling.contentType()))
                            .toList());
        }
        if (read.valueBase64() != null) {
            return List.of(of(read.valueBase64(), read.contentType()));
        }
        return read.valueBytes() == null ? List.of() : List.of(of(null, read.valueBytes()));
    }

    /** Returns the label of a value that a user has typed. */
    public static ValueLabel ofText(String value) {
        return of(value.getBytes(StandardCharsets.UTF_8), null);
    }

    private static List<ValueLabel> firstOf(List<ValueLabel> allLabels) {
        List<ValueLabel> labels =
                new ArrayList<>(allLabels.subList(0, Math.min(MAX_VALUES, allLabels.size())));
        if (allLabels.size() > MAX_VALUES) {
            labels.add(new ValueLabel(allLabels.size() - MAX_VALUES + " more", false));
        }
        return labels;
    }

    /** Returns the label of the value that was written last. */
    public static ValueLabel newest(CellPreview cell) {
        if (cell.unreadable()) {
            return new ValueLabel("unreadable", false);
        }
        if (cell.values().isEmpty()) {
            return DELETED;
        }
        return cell.alive().isEmpty()
                ? new ValueLabel("expired", false)
                : of(cell.alive().getLast());
    }

    static ValueLabel of(CellPreview.Value value) {
        return of(value.text(), value.bytes());
    }

    public static ValueLabel of(byte[] value, @Nullable String contentType) {
        String text = ValueTextDecoder.decode(value, contentType);
        return of(
                text == null ? null : ValueTextDecoder.truncate(text, CellPreview.MAX_CHARACTERS),
                value.length);
    }

    private static ValueLabel of(@Nullable String text, long bytes) {
        if (bytes == 0) {
            return new ValueLabel("empty", false);
        }
        if (text == null) {
            return new ValueLabel(ByteSize.format(bytes), false);
        }
        String line = text.replaceAll("\r\n|\r|\n", "↵").replace('\t', '⇥');
        return new ValueLabel(line.isBlank() ? line.replace(' ', '␣') : line, true);
    }
}
