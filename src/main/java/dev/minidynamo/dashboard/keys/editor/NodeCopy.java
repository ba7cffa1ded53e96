package dev.minidynamo.dashboard.keys.editor;

import dev.minidynamo.api.CellPreview;
import dev.minidynamo.api.CopyState;
import dev.minidynamo.api.KeyCopy;
import dev.minidynamo.api.ValueLabel;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.copies.KeyCopyComparison;
import dev.minidynamo.dashboard.copies.KeyCopyComparison.Holding;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A node's copy of the open key, compared with the value on the page.
 *
 * @param held the copy, in which the value on the page is labelled "this value"
 * @param unseen whether the copy is current but differs from the value that the page shows
 * @param waiting the names of the nodes that keep a hint of the key for this node; may be empty
 */
public record NodeCopy(KeyCopy held, boolean unseen, String waiting) {

    /** Returns the state in words; empty if the copy is current and the page shows its value. */
    public String note() {
        return unseen ? "not what this page shows" : held.state().note();
    }

    static List<NodeCopy> all(KeyCopyComparison key, @Nullable String shown) {
        return key.holdings().stream().map(holding -> of(key, holding, shown)).toList();
    }

    private static NodeCopy of(KeyCopyComparison key, Holding holding, @Nullable String shown) {

        CellPreview copy = holding.copy();
        List<String> keepers =
                key.holdings().stream()
                        .filter(other ->
                                other.hints().stream()
                                        .anyMatch(hint -> hint.target().equals(holding.node())))
                        .map(other -> other.node().value())
                        .toList();
        boolean unseen =
                holding.state() == CopyState.CURRENT
                        && shown != null
                        && copy != null
                        && !versions(copy).equals(shown);
        KeyCopy held = key.describe(holding, /* cart= */ false);
        List<KeyCopy.Hint> hints =
                IntStream.range(0, held.hints().size())
                        .mapToObj(i ->
                                held.hints()
                                        .get(i)
                                        .withValues(labels(holding.hints().get(i).cell(), shown)))
                        .toList();
        return new NodeCopy(
                held.with(copy == null ? List.of() : labels(copy, shown), hints),
                unseen,
                DisplayFormat.list(keepers));
    }

    private static List<ValueLabel> labels(CellPreview cell, @Nullable String shown) {
        int values = cell.alive().size();
        if (values == 0 || cell.unreadable() || !versions(cell).equals(shown)) {
            return ValueLabel.of(cell);
        }
        return List.of(
                new ValueLabel(
                        switch (values) {
                            case 1 -> "this value";
                            case 2 -> "both values";
                            default -> "all " + values + " values";
                        },
                        false));
    }

    /** Returns the versions in the form of {@link StoredKey#versions}. */
    private static String versions(CellPreview cell) {
        return cell.alive().stream()
                .map(value -> value.version().toString())
                .sorted()
                .collect(Collectors.joining(" "));
    }
}
