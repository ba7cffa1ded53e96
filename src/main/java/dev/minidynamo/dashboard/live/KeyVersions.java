package dev.minidynamo.dashboard.live;

import dev.minidynamo.api.CellPreview;
import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.copies.KeyCopyComparison;
import dev.minidynamo.dashboard.copies.KeyCopyComparison.Holding;
import dev.minidynamo.dashboard.copies.LatestNodeCopiesReport;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ring.Ring;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;

/**
 * The lookup: the place of one key on the ring, and the version that each node has in one sample.
 *
 * @param token in hexadecimal
 * @param rows the owners in the order of the preference list, then other nodes with a copy or a
 *     hint
 */
public record KeyVersions(EncodedKey key, String token, int partition, List<Row> rows) {

    /**
     * What one node has.
     *
     * @param place its place in the preference list, from 1, or "fallback"
     * @param answer newest, stale, missing, unreadable, unreachable or unknown
     * @param size that of its values, or "deleted" or "expired"; empty without a version
     * @param version null if it has no copy, or does not say so
     * @param siblings empty unless the key keeps concurrent values
     */
    public record Row(
            String node,
            String place,
            String answer,
            String size,
            @Nullable Version version,
            List<Sibling> siblings,
            List<Hint> hints) {}

    public record Sibling(ValueLabel value, Version version) {}

    public record Hint(String target, Version version) {}

    public static KeyVersions of(ClusterSnapshot snapshot, Key key) {
        KeyCopyComparison copies = snapshot.copies().compare(key, snapshot.ring());
        List<Row> rows =
                copies.holdings().stream()
                        .filter(holding ->
                                copies.owners().contains(holding.node())
                                        || holding.cells().findAny().isPresent())
                        .sorted(Comparator.comparingInt(holding -> indexOf(copies, holding)))
                        .map(holding -> row(snapshot, copies, holding))
                        .toList();
        return new KeyVersions(
                EncodedKey.of(key),
                "%016x".formatted(key.token()),
                Ring.partitionOf(key.token()),
                rows);
    }

    /** Whether a node has not reported, and so may have a version newer than all that are shown. */
    public boolean isIncomplete() {
        return rows.stream()
                .anyMatch(row ->
                        List.of("unreachable", "unknown", "unreadable").contains(row.answer));
    }

    private static int indexOf(KeyCopyComparison copies, Holding holding) {
        int index = copies.owners().indexOf(holding.node());
        return index < 0 ? copies.owners().size() : index;
    }

    private static Row row(ClusterSnapshot snapshot, KeyCopyComparison copies, Holding holding) {
        String node = holding.node().value();
        int index = indexOf(copies, holding);
        String place = index < copies.owners().size() ? String.valueOf(index + 1) : "fallback";
        if (snapshot.copies().of(holding.node()).status() == LatestNodeCopiesReport.Status.SILENT) {
            return new Row(node, place, "unreachable", "", null, List.of(), List.of());
        }
        List<Hint> hints =
                holding.hints().stream()
                        .map(hint -> new Hint(hint.target().value(), hint.cell().version()))
                        .toList();
        CellPreview copy = holding.copy();
        if (copy == null || copy.unreadable()) {
            return new Row(node, place, answer(holding), "", null, List.of(), hints);
        }
        List<Sibling> siblings =
                snapshot.ring().keepsSiblings(copies.key())
                        ? copy.alive().stream()
                                .map(value -> new Sibling(ValueLabel.of(value), value.version()))
                                .toList()
                        : List.of();
        return new Row(node, place, answer(holding), size(copy), copy.version(), siblings, hints);
    }

    private static String answer(Holding holding) {
        return switch (holding.state()) {
            case CURRENT -> "newest";
            case OLD, CONCURRENT, MISSING, PENDING, ABSENT ->
                    holding.copy() == null ? "missing" : "stale";
            case UNREADABLE -> "unreadable";
            case UNKNOWN -> "unknown";
        };
    }

    private static String size(CellPreview copy) {
        return copy.alive().isEmpty()
                ? ValueLabel.newest(copy).text()
                : DisplayFormat.bytes(
                        copy.alive().stream().mapToLong(CellPreview.Value::bytes).sum());
    }
}
