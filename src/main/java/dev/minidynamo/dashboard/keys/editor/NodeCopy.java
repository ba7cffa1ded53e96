package dev.minidynamo.dashboard.keys.editor;

import dev.minidynamo.api.CellPreview;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.copies.KeyCopyComparison;
import dev.minidynamo.dashboard.copies.KeyCopyComparison.Holding;
import dev.minidynamo.dashboard.live.ValueLabel;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * What one node has of the open key.
 *
 * @param state how its copy compares with the others; see {@link KeyCopyComparison.State}
 * @param note the state in words; empty if the copy is current and the page shows its value
 * @param unseen whether the copy is current but differs from the value that the page shows
 * @param writtenMillis the time of the copy's newest write; 0 without a copy
 * @param waiting the names of the nodes that keep a hint of the key for this node; may be empty
 */
public record NodeCopy(
        String node,
        boolean owner,
        String state,
        List<ValueLabel> values,
        String note,
        boolean unseen,
        long writtenMillis,
        List<KeptHint> hints,
        String waiting) {

    public record KeptHint(String target, List<ValueLabel> values) {}

    static List<NodeCopy> all(KeyCopyComparison key, @Nullable String shown) {
        return key.holdings().stream().map(holding -> of(key, holding, shown)).toList();
    }

    private static NodeCopy of(KeyCopyComparison key, Holding holding, @Nullable String shown) {
        String node = holding.node().value();
        CellPreview copy = holding.copy();
        List<String> keepers =
                key.holdings().stream()
                        .filter(other ->
                                other.hints().stream()
                                        .anyMatch(hint -> hint.target().equals(holding.node())))
                        .map(other -> other.node().value())
                        .toList();
        boolean unseen =
                holding.state() == KeyCopyComparison.State.CURRENT
                        && shown != null
                        && copy != null
                        && !versions(copy).equals(shown);
        return new NodeCopy(
                node,
                key.owners().contains(holding.node()),
                holding.state().name().toLowerCase(Locale.ROOT),
                copy == null ? List.of() : labels(copy, shown),
                unseen ? "not what this page shows" : note(holding.state()),
                unseen,
                copy == null ? 0 : copy.version().wallMillis(),
                holding.hints().stream()
                        .map(hint ->
                                new KeptHint(hint.target().value(), labels(hint.cell(), shown)))
                        .toList(),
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

    private static String note(KeyCopyComparison.State state) {
        return switch (state) {
            case OLD -> "old";
            case CONCURRENT -> "incomplete";
            case MISSING -> "missing";
            case PENDING -> "lacks a write of a moment ago";
            case ABSENT -> "no copy";
            case CURRENT, UNREADABLE -> "";
            case UNKNOWN -> "not known";
        };
    }

    /** Returns the versions in the form of {@link StoredKey#versions}. */
    private static String versions(CellPreview cell) {
        return cell.alive().stream()
                .map(value -> value.version().toString())
                .sorted()
                .collect(Collectors.joining(" "));
    }
}
