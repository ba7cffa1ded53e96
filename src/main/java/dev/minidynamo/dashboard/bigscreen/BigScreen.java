package dev.minidynamo.dashboard.bigscreen;

import dev.minidynamo.api.CopyState;
import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.KeyCopy;
import dev.minidynamo.api.LocalCopiesReport.Change;
import dev.minidynamo.api.ScenarioKeyNames;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NetworkSplit;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.cluster.NodeStart;
import dev.minidynamo.dashboard.copies.KeyCopyComparison;
import dev.minidynamo.dashboard.copies.KeyCopyComparison.Holding;
import dev.minidynamo.dashboard.live.KeyCopiesTable;
import dev.minidynamo.dashboard.live.KeyCopiesTable.CopyCell;
import dev.minidynamo.dashboard.live.KeyCopiesTable.KeyRow;
import dev.minidynamo.dashboard.scenario.ScenarioStory;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What the big screen shows at one moment.
 *
 * @param row the key that the screen follows; null if there is none yet, or if it shows several
 *     keys or logs
 * @param chosen whether a link or the console has named this key. If not, the screen follows the
 *     most active key
 * @param sides the cards, in one list for each side of a network split, or else in a single list
 */
public record BigScreen(
        String keyHeadline,
        @Nullable KeyRow row,
        boolean chosen,
        boolean split,
        List<List<NodeCard>> sides,
        List<ConsoleAnswer> answers) {

    /**
     * The card of one node.
     *
     * @param copies what the node stores for each key that the screen shows
     * @param log null unless the screen shows logs instead of keys
     * @param loaded says what the node has loaded from its disk at a recent start; otherwise empty
     */
    public record NodeCard(
            String node, List<KeyOnCard> copies, @Nullable LogCard log, String loaded) {}

    /**
     * What one node has of one key.
     *
     * @param label the name of the key; empty if the screen shows only this key
     * @param note the state of its copy or, if the copy is current, the repair that brought it
     * @param hints the hints that the node keeps for this key. Hints with the same values are shown
     *     as one tag with several targets
     */
    public record KeyOnCard(String label, CopyCell cell, String note, List<KeyCopy.Hint> hints) {}

    /**
     * Returns the screen for the {@code chosen} key. If that is null, the screen follows the most
     * active key, like the ring on the page Live.
     */
    public static BigScreen of(
            ClusterSnapshot cluster, @Nullable Key chosen, ConsoleHistory history) {
        Key key = chosen == null ? KeyCopiesTable.mostActive(cluster) : chosen;
        if (key == null) {
            return withoutKey(
                    cluster,
                    "Put a value or switch on Traffic, and this screen follows a key.",
                    node -> card(node, List.of(), recentlyLoaded(cluster, node)));
        }
        return withKey(
                cluster,
                key,
                chosen != null,
                history.about(key),
                node -> recentlyLoaded(cluster, node));
    }

    /**
     * Returns the screen that is shown together with a scenario. It has only the keys or the logs
     * that the scenario is about.
     */
    static BigScreen of(ClusterSnapshot cluster, ScenarioStory story) {
        Key key = story.followedKey();
        return switch (story.display().focus()) {
            case LAST_KEY ->
                    key == null
                            ? withoutKey(cluster, "", node -> card(node, List.of(), ""))
                            : withKey(
                                    cluster,
                                    key,
                                    true,
                                    List.of(),
                                    node -> story.display().loadedBy(node.id()));
            case ALL_KEYS -> withKeys(cluster, story.keys());
            case LOGS -> withoutKey(cluster, "", node -> logCard(cluster, node, ""));
            case STARTS ->
                    withoutKey(cluster, "", node -> logCard(cluster, node, loaded(cluster, node)));
        };
    }

    private static BigScreen withKey(
            ClusterSnapshot cluster,
            Key key,
            boolean chosen,
            List<ConsoleAnswer> answers,
            Function<NodeSnapshot, String> loaded) {
        NetworkSplit split = NetworkSplit.of(cluster).orElse(null);
        KeyCopyComparison copies = cluster.copies().compare(key, cluster.ring());
        KeyRow row = KeyCopiesTable.row(cluster, copies, List.of());
        return new BigScreen(
                new KeyHeadline(row.label(), copies, split).text(),
                row,
                chosen,
                split != null,
                sides(
                        cluster,
                        split,
                        node -> card(node, onlyKey(node, row, copies), loaded.apply(node))),
                answers);
    }

    /** To make room for several keys, the cards leave out hints and repairs. */
    private static BigScreen withKeys(ClusterSnapshot cluster, List<Key> keys) {
        List<KeyRow> rows =
                keys.stream()
                        .map(key -> cluster.copies().compare(key, cluster.ring()))
                        .map(copies -> KeyCopiesTable.row(cluster, copies, List.of()))
                        .toList();
        return withoutKey(cluster, "", node -> card(node, labelledKeys(node, rows), ""));
    }

    /** Returns a screen that follows no single key, with {@code advice} below its headline. */
    private static BigScreen withoutKey(
            ClusterSnapshot cluster, String advice, Function<NodeSnapshot, NodeCard> card) {
        NetworkSplit split = NetworkSplit.of(cluster).orElse(null);
        return new BigScreen(
                advice, null, false, split != null, sides(cluster, split, card), List.of());
    }

    private static List<List<NodeCard>> sides(
            ClusterSnapshot cluster,
            @Nullable NetworkSplit split,
            Function<NodeSnapshot, NodeCard> card) {
        List<String> nodes = cluster.nodes().stream().map(NodeSnapshot::id).toList();
        Stream<List<String>> sides =
                split == null
                        ? Stream.of(nodes)
                        : Stream.concat(
                                split.sides().stream(),
                                Stream.of(
                                        nodes.stream()
                                                .filter(node -> split.sideOf(node) == 0)
                                                .toList()));
        return sides.filter(side -> !side.isEmpty())
                .map(side ->
                        side.stream().flatMap(id -> cluster.node(id).stream()).map(card).toList())
                .toList();
    }

    /**
     * Returns the cards in columns: the sides of a split, if there is one. Otherwise the columns
     * are the halves that <i>Split the network</i> would make of the cluster at the dashboard's
     * start, so that no card moves when the button is pressed. A later node goes to the end of the
     * shorter column, so that no card moves when it joins.
     */
    List<List<NodeCard>> columns(ClusterConfig atStart) {
        if (split) {
            return sides;
        }
        List<String> first = atStart.ids().stream().map(NodeId::value).toList();
        List<NodeCard> left = new ArrayList<>();
        List<NodeCard> right = new ArrayList<>();
        for (NodeCard card : sides.stream().flatMap(List::stream).toList()) {
            int place = first.indexOf(card.node());
            boolean isLeft = place < 0 ? left.size() < right.size() : place < first.size() / 2;
            (isLeft ? left : right).add(card);
        }
        return Stream.of(left, right).filter(column -> !column.isEmpty()).toList();
    }

    private static NodeCard card(NodeSnapshot node, List<KeyOnCard> copies, String loaded) {
        return new NodeCard(node.id(), copies, null, loaded);
    }

    private static NodeCard logCard(ClusterSnapshot cluster, NodeSnapshot node, String loaded) {
        return new NodeCard(node.id(), List.of(), LogCard.of(cluster, node), loaded);
    }

    private static String recentlyLoaded(ClusterSnapshot cluster, NodeSnapshot node) {
        return node.hasJustRecovered() ? loaded(cluster, node) : "";
    }

    private static String loaded(ClusterSnapshot cluster, NodeSnapshot node) {
        return NodeStart.of(cluster, node).map(NodeStart::phrase).orElse("");
    }

    private static List<KeyOnCard> onlyKey(
            NodeSnapshot node, KeyRow row, KeyCopyComparison copies) {
        for (int i = 0; i < row.cells().size(); i++) {
            CopyCell cell = row.cells().get(i);
            if (cell.node().equals(node.id())) {
                String note = note(cell, copies.holdings().get(i));
                return List.of(new KeyOnCard("", cell, note, cell.joinedHints()));
            }
        }
        return List.of();
    }

    private static List<KeyOnCard> labelledKeys(NodeSnapshot node, List<KeyRow> rows) {
        return rows.stream()
                .flatMap(row ->
                        row.cells().stream()
                                .filter(cell -> cell.node().equals(node.id()))
                                .map(cell ->
                                        new KeyOnCard(row.label(), cell, cell.note(), List.of())))
                .toList();
    }

    private static String note(CopyCell cell, Holding holding) {
        Change change = holding.change();
        boolean current = holding.state() == CopyState.CURRENT && cell.place() > 0 && !cell.stale();
        return current && change != null ? KeyCopiesTable.repair(change) : cell.note();
    }

    /**
     * Returns the key to fill into the console's field Key, which is the key that the screen
     * follows. Returns null if the user has not chosen this key, or if the key belongs to a
     * scenario.
     */
    public @Nullable EncodedKey consoleKey() {
        return chosen && row != null && !ScenarioKeyNames.contains(row.key().key())
                ? row.key()
                : null;
    }
}
