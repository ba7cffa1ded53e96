package dev.minidynamo.dashboard.live;

import dev.minidynamo.api.CopyState;
import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.KeyCopy;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.copies.KeyCopyComparison;
import dev.minidynamo.dashboard.copies.KeyCopyComparison.Holding;
import dev.minidynamo.dashboard.copies.LatestNodeCopiesReport;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.ring.Ring;

import java.util.Comparator;
import java.util.List;

/**
 * The lookup: the place of one key on the ring, and the version that each node has.
 *
 * @param token in hexadecimal
 * @param rows the owners in the order of the preference list, then other nodes with a copy or a
 *     hint
 */
public record KeyVersions(EncodedKey key, String token, int partition, List<KeyCopy> rows) {

    public static KeyVersions of(ClusterSnapshot snapshot, Key key) {
        KeyCopyComparison copies = snapshot.copies().compare(key, snapshot.ring());
        List<KeyCopy> rows =
                copies.holdings().stream()
                        .filter(holding ->
                                copies.owners().contains(holding.node())
                                        || holding.cells().findAny().isPresent())
                        .map(holding -> row(snapshot, copies, holding))
                        .sorted(Comparator.comparingInt(KeyCopy::rank))
                        .toList();
        return new KeyVersions(
                EncodedKey.of(key),
                "%016x".formatted(key.token()),
                Ring.partitionOf(key.token()),
                rows);
    }

    private static KeyCopy row(
            ClusterSnapshot snapshot, KeyCopyComparison copies, Holding holding) {
        return snapshot.copies().of(holding.node()).status() == LatestNodeCopiesReport.Status.SILENT
                ? KeyCopy.unreported(holding.node(), copies.owners(), CopyState.UNREACHABLE)
                : copies.describe(holding, snapshot.ring().keepsSiblings(copies.key()));
    }

    /** Whether a node answers, but has not reported its copy of this key. */
    public boolean hasUnknown() {
        return rows.stream().anyMatch(row -> row.state() == CopyState.UNKNOWN);
    }

    /** Whether a node has not reported, and so may have a version newer than all that are shown. */
    public boolean isIncomplete() {
        return rows.stream().anyMatch(row -> row.state().isUncertain());
    }
}
