package dev.minidynamo.dashboard.bigscreen;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.LocalCopiesReport.Change;
import dev.minidynamo.api.ScenarioKeyNames;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NetworkSplit;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.copies.KeyCopyComparison;
import dev.minidynamo.dashboard.copies.KeyCopyComparison.Holding;
import dev.minidynamo.dashboard.copies.KeyCopyComparison.State;
import dev.minidynamo.dashboard.live.ClusterHeadline;
import dev.minidynamo.dashboard.live.KeyCopiesTable;
import dev.minidynamo.dashboard.live.KeyCopiesTable.CopyCell;
import dev.minidynamo.dashboard.live.KeyCopiesTable.HintTag;
import dev.minidynamo.dashboard.live.KeyCopiesTable.KeyRow;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What the big screen shows at one moment.
 *
 * @param row the key that the screen follows; null if there is none yet
 * @param chosen whether a link or the console has named this key. If not, it is one that changes
 * @param sides the nodes in columns: the sides of a split, or else the halves that <i>Split the
 *     network</i> would separate, so that no node moves when the button is pressed
 */
public record BigScreen(
        String clusterHeadline,
        String keyHeadline,
        @Nullable KeyRow row,
        boolean chosen,
        boolean split,
        List<List<NodeCard>> sides,
        List<ConsoleAnswer> answers) {

    /**
     * One node.
     *
     * @param cell what it has of the key; null if there is no key
     * @param note the state of its copy or, if the copy is current, the repair that brought it
     * @param hints its hints. Those with the same values are one tag with several targets
     */
    public record NodeCard(
            String node, @Nullable CopyCell cell, String note, List<HintTag> hints) {}

    /** Without a {@code chosen} key, the screen follows the same key as the ring on Live. */
    public static BigScreen of(
            ClusterSnapshot cluster, @Nullable Key chosen, ConsoleHistory history) {
        Key key = chosen == null ? KeyCopiesTable.mostActive(cluster) : chosen;
        String headline = new ClusterHeadline(cluster).brief();
        NetworkSplit split = NetworkSplit.of(cluster).orElse(null);
        if (key == null) {
            return withoutKey(
                    cluster, "Put a value or switch on Traffic, and this screen follows a key.");
        }
        KeyCopyComparison copies = cluster.copies().compare(key, cluster.ring());
        KeyRow row = KeyCopiesTable.row(cluster, copies, List.of());
        return new BigScreen(
                headline,
                new KeyHeadline(row.label(), copies, split).text(),
                row,
                chosen != null,
                split != null,
                sides(cluster, split, node -> card(node, row, copies)),
                history.about(key));
    }

    /** Returns a screen with empty cards, and with {@code advice} below its headline. */
    static BigScreen withoutKey(ClusterSnapshot cluster, String advice) {
        NetworkSplit split = NetworkSplit.of(cluster).orElse(null);
        return new BigScreen(
                new ClusterHeadline(cluster).brief(),
                advice,
                null,
                false,
                split != null,
                sides(cluster, split, node -> new NodeCard(node, null, "", List.of())),
                List.of());
    }

    private static List<List<NodeCard>> sides(
            ClusterSnapshot cluster,
            @Nullable NetworkSplit split,
            Function<String, NodeCard> card) {
        List<String> nodes = cluster.nodes().stream().map(NodeSnapshot::id).toList();
        int half = nodes.size() / 2;
        Stream<List<String>> sides =
                split == null
                        ? Stream.of(nodes.subList(0, half), nodes.subList(half, nodes.size()))
                        : Stream.concat(
                                split.sides().stream(),
                                Stream.of(
                                        nodes.stream()
                                                .filter(node -> split.sideOf(node) == 0)
                                                .toList()));
        return sides.filter(side -> !side.isEmpty())
                .map(side -> side.stream().map(card).toList())
                .toList();
    }

    private static NodeCard card(String node, KeyRow row, KeyCopyComparison copies) {
        for (int i = 0; i < row.cells().size(); i++) {
            CopyCell cell = row.cells().get(i);
            if (cell.node().equals(node)) {
                String note = note(cell, copies.holdings().get(i));
                return new NodeCard(node, cell, note, cell.joinedHints());
            }
        }
        return new NodeCard(node, null, "", List.of());
    }

    private static String note(CopyCell cell, Holding holding) {
        Change change = holding.change();
        boolean current = holding.state() == State.CURRENT && cell.place() > 0 && !cell.stale();
        return current && change != null ? KeyCopiesTable.repair(change) : cell.note();
    }

    /** Returns the key for the console's field, which a key of other clients does not fill. */
    public @Nullable EncodedKey consoleKey() {
        return chosen && row != null && !ScenarioKeyNames.contains(row.key().key())
                ? row.key()
                : null;
    }
}
