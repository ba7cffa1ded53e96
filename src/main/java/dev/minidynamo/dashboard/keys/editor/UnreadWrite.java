package dev.minidynamo.dashboard.keys.editor;

import dev.minidynamo.api.CellPreview;
import dev.minidynamo.api.ValueLabel;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.copies.KeyCopyComparison;
import dev.minidynamo.dashboard.copies.KeyCopyComparison.Holding;
import dev.minidynamo.store.version.LastWriteWinsRule;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A write of a key that is newer than what a read has returned. A node has it as a copy or as a
 * hint, for example on the other side of a split. The next write would replace it.
 */
public record UnreadWrite(String version, String sentence) {

    /**
     * Returns the newest write that the read has missed, or null if there is none. A missed delete
     * is ignored if the read found no value either.
     */
    static @Nullable UnreadWrite of(KeyCopyComparison copies, StoredKey read) {
        CellPreview newest =
                copies.holdings().stream()
                        .flatMap(Holding::cells)
                        .max((one, other) ->
                                LastWriteWinsRule.compare(one.version(), other.version()))
                        .orElse(null);
        StoredValue shown = read.valueOrNewest("");
        if (newest == null) {
            return null;
        }
        String version = newest.version().toString();
        boolean unread =
                shown == null
                        ? !newest.alive().isEmpty()
                        : !version.equals(shown.version())
                                && newest.version().wallMillis() >= shown.writtenMillis();
        if (!unread) {
            return null;
        }
        List<String> nodes =
                copies.holdings().stream()
                        .filter(node ->
                                node.cells()
                                        .anyMatch(cell -> cell.version().equals(newest.version())))
                        .map(node -> node.node().value())
                        .toList();
        ValueLabel label = ValueLabel.newest(newest);
        String what = label.literal() ? "“" + label.text() + "”" : label.text();
        return new UnreadWrite(
                version,
                "%s had a newer write of this key, which %s had not read: %s."
                        .formatted(DisplayFormat.list(nodes), read.node(), what));
    }
}
