package dev.minidynamo.dashboard.live;

import dev.minidynamo.client.CellPreview;
import dev.minidynamo.dashboard.cluster.DisplayFormat;

import java.util.ArrayList;
import java.util.List;

/**
 * A value as the table and the ring show it.
 *
 * @param literal whether the text is the value itself. If not, it describes the value, such as
 *     "deleted", and looks different from a value with this text
 */
public record ValueLabel(String text, boolean literal) {

    static final int MAX_VALUES = 4;

    /** Returns the labels of the values that a reader of the cell would get. */
    public static List<ValueLabel> of(CellPreview cell) {
        List<CellPreview.Value> alive = cell.alive();
        if (cell.unreadable() || alive.isEmpty()) {
            return List.of(newest(cell));
        }
        List<ValueLabel> labels = new ArrayList<>();
        alive.stream().limit(MAX_VALUES).forEach(value -> labels.add(of(value)));
        if (alive.size() > MAX_VALUES) {
            labels.add(new ValueLabel(alive.size() - MAX_VALUES + " more", false));
        }
        return labels;
    }

    /** Returns the label of the value that was written last. */
    static ValueLabel newest(CellPreview cell) {
        if (cell.unreadable()) {
            return new ValueLabel("unreadable", false);
        }
        return cell.alive().isEmpty()
                ? new ValueLabel(cell.values().isEmpty() ? "deleted" : "expired", false)
                : of(cell.alive().getLast());
    }

    private static ValueLabel of(CellPreview.Value value) {
        String text = value.text();
        if (value.bytes() == 0) {
            return new ValueLabel("empty", false);
        }
        if (text == null) {
            return new ValueLabel(DisplayFormat.bytes(value.bytes()), false);
        }
        String line = text.replaceAll("\r\n|\r|\n", "↵").replace('\t', '⇥');
        return new ValueLabel(line.isBlank() ? line.replace(' ', '␣') : line, true);
    }
}
