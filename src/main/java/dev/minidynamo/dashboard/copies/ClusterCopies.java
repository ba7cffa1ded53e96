package dev.minidynamo.dashboard.copies;

import dev.minidynamo.api.LagEstimator;
import dev.minidynamo.api.ScenarioKeyNames;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * What the nodes have reported about their copies, at one moment.
 *
 * @param rows the keys of the table, in its order
 */
public record ClusterCopies(Map<NodeId, LatestNodeCopiesReport> nodes, List<KeyCopyComparison> rows)
        implements LagEstimator.TableCopies {

    public static final ClusterCopies NONE = new ClusterCopies(Map.of(), List.of());

    public LatestNodeCopiesReport of(NodeId node) {
        return nodes.getOrDefault(node, LatestNodeCopiesReport.NONE);
    }

    public KeyCopyComparison compare(Key key, Ring ring) {
        return KeyCopyComparison.of(key, ring.preferenceList(key).owners(), nodes);
    }

    /**
     * Returns the rows of the user's keys or, if there are none, the rows of the scenarios' keys.
     * If several runs of a scenario have a key with the same name, only the key of the last run is
     * returned.
     */
    public List<KeyCopyComparison> preferredRows() {
        List<KeyCopyComparison> own =
                rows.stream().filter(row -> !ScenarioKeyNames.contains(row.key())).toList();
        if (!own.isEmpty()) {
            return own;
        }
        List<Key> keys = rows.stream().map(KeyCopyComparison::key).toList();
        return rows.stream()
                .filter(row -> !ScenarioKeyNames.isSuperseded(row.key(), keys))
                .toList();
    }

    /** Whether every node that answers has said what it has of a key. */
    public boolean covers(Key key) {
        return nodes.values().stream()
                .allMatch(node -> !node.isCurrent() || node.keys().containsKey(key));
    }

    /**
     * Returns the number of rows whose key this node owns but for which it is known to lack a
     * write.
     */
    @Override
    public long rowsLackedBy(NodeId node) {
        return rows.stream()
                .filter(row -> row.owners().contains(node))
                .flatMap(row -> row.holdings().stream())
                .filter(holding -> holding.node().equals(node) && holding.lacksWrite())
                .count();
    }

    /**
     * Counts the hints for {@code node} that duplicate a key. A key of the table with three hints
     * for this node contributes two.
     */
    @Override
    public long repeatedHintsFor(NodeId node) {
        return rows.stream()
                .flatMap(row ->
                        row.holdings().stream()
                                .flatMap(holding -> holding.hints().stream())
                                .filter(hint -> hint.target().equals(node))
                                .skip(1))
                .count();
    }

    /**
     * Returns how many distinct keys the hints for the given targets belong to. {@code hints} is
     * the total number of these hints. The keys are known only if the table's rows contain all of
     * these hints; otherwise the method assumes one key per hint.
     */
    public long keysOfHints(long hints, Predicate<NodeId> target) {
        long[] byRow =
                rows.stream()
                        .mapToLong(row ->
                                row.holdings().stream()
                                        .flatMap(holding -> holding.hints().stream())
                                        .filter(hint -> target.test(hint.target()))
                                        .count())
                        .filter(count -> count > 0)
                        .toArray();
        return Arrays.stream(byRow).sum() == hints ? byRow.length : hints;
    }
}
