package dev.minidynamo.dashboard.copies;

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
public record ClusterCopies(
        Map<NodeId, LatestNodeCopiesReport> nodes, List<KeyCopyComparison> rows) {

    public static final ClusterCopies NONE = new ClusterCopies(Map.of(), List.of());

    public LatestNodeCopiesReport of(NodeId node) {
        return nodes.getOrDefault(node, LatestNodeCopiesReport.NONE);
    }

    public KeyCopyComparison compare(Key key, Ring ring) {
        return KeyCopyComparison.of(key, ring.preferenceList(key).owners(), nodes);
    }

    /**
     * Returns the rows without the keys of scenarios, unless there are no others. If several runs
     * have a key with the same name, only the last run has a row for it.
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

    /** Returns the number of rows that a node owns, and of which it is known to lack a write. */
    public long rowsLackedBy(NodeId node) {
        return rows.stream()
                .filter(row -> row.owners().contains(node))
                .flatMap(row -> row.holdings().stream())
                .filter(holding -> holding.node().equals(node) && holding.lacksWrite())
                .count();
    }

    /** Returns the number of hints for a node in all rows, without the first one of each row. */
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
     * Returns the number of keys that the hints for some targets are about. Only the rows show
     * this, so the result is {@code hints} itself unless the rows have exactly that many hints.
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
