package dev.minidynamo.dashboard.live.web;

import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.cluster.EventTimeline;
import dev.minidynamo.dashboard.console.ConsoleChoices;
import dev.minidynamo.dashboard.console.ConsoleFields;
import dev.minidynamo.dashboard.console.ConsoleService;
import dev.minidynamo.dashboard.live.ClusterView;
import dev.minidynamo.dashboard.live.Fragment;
import dev.minidynamo.dashboard.live.KeyCopiesTable;
import dev.minidynamo.dashboard.live.Moment;
import dev.minidynamo.dashboard.live.NodeFigures;
import dev.minidynamo.dashboard.live.NodeHead;
import dev.minidynamo.dashboard.live.RingGeometry;
import dev.minidynamo.server.config.Settings;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

import java.util.List;
import java.util.Map;

/** The parts of the page Live that change with the cluster. */
@Component
class LiveFragments {

    /** As many as fit below the table. */
    private static final int LAST_EVENTS = 3;

    private static final DisplayFormat WORDS = new DisplayFormat();

    /** Where a visitor reaches a node. */
    public record NodeAddress(String node, String published, String url) {}

    private final ClusterPoller poller;
    private final ConsoleService console;
    private final Settings settings;

    LiveFragments(ClusterPoller poller, ConsoleService console, Settings settings) {
        this.poller = poller;
        this.console = console;
        this.settings = settings;
    }

    /** Makes the nodes report the key of a request; returns null if it has no valid key. */
    @Nullable Key choose(ConsoleFields fields) {
        try {
            Key key = fields.encodedKey().key();
            poller.choose(key);
            return key;
        } catch (IllegalArgumentException noKey) {
            return null;
        }
    }

    List<Fragment> at(Moment moment, ConsoleFields fields) {
        Key chosen = choose(fields);
        ClusterView cluster = moment.cluster();
        RingGeometry ring = cluster.ring();
        boolean readOnly = settings.readOnly();
        KeyCopiesTable table = KeyCopiesTable.of(moment.snapshot(), chosen, moment.totalKeys());
        KeyCopiesTable.RingKey ringKey = new KeyCopiesTable.RingKey(table.shown(), chosen != null);
        ConsoleChoices choices = ConsoleChoices.of(moment.snapshot(), fields.node(), fields.mode());
        List<NodeAddress> addresses =
                cluster.heads().stream()
                        .map(NodeHead::id)
                        .map(id -> new NodeAddress(id, console.published(id), console.url(id)))
                        .toList();
        List<EventTimeline.Event> lastEvents = moment.events().stream().limit(LAST_EVENTS).toList();
        return List.of(
                new Fragment(
                        "parts/health",
                        "health",
                        Map.of(
                                "health",
                                cluster.health(),
                                "traffic",
                                moment.traffic(),
                                "readOnly",
                                readOnly)),
                new Fragment("parts/health", "nodes-file", Map.of("health", cluster.health())),
                new Fragment("parts/health", "sentence", Map.of("health", cluster.health())),
                new Fragment("parts/ring", "ring-head", Map.of("ring", ring, "readOnly", readOnly)),
                new Fragment("parts/ring", "ring-nodes", Map.of("heads", cluster.heads())),
                new Fragment("parts/ring", "ring-links", Map.of("links", cluster.links())),
                new Fragment(
                        "parts/ring", "ring-discs", Map.of("heads", cluster.heads(), "ring", ring)),
                new Fragment("parts/ring", "ring-legend", Map.of("heads", cluster.heads())),
                new Fragment(
                        "parts/live",
                        "ring-key",
                        Map.of("ringKey", ringKey, "deliveries", table.deliveries(), "ring", ring)),
                new Fragment("parts/live", "walk", Map.of("ringKey", ringKey, "ring", ring)),
                new Fragment("parts/live", "lookup-offer", Map.of("ringKey", ringKey)),
                new Fragment("parts/live", "copies", Map.of("rows", table.body())),
                new Fragment(
                        "parts/live",
                        "stores",
                        Map.of("columns", table.columns(), "ring", ring, "readOnly", readOnly)),
                new Fragment(
                        "parts/nodes",
                        "node-heads",
                        Map.of("heads", cluster.heads(), "readOnly", readOnly)),
                new Fragment(
                        "parts/nodes",
                        "node-figures",
                        Map.of(
                                "figures",
                                cluster.figures(),
                                "figureRows",
                                NodeFigures.Figure.rows(),
                                "addresses",
                                addresses)),
                new Fragment("parts/nodes", "node-apis", Map.of("addresses", addresses)),
                new Fragment(
                        "parts/links",
                        "links",
                        Map.of("links", cluster.links(), "ring", ring, "readOnly", readOnly)),
                new Fragment(
                        "parts/timeline",
                        "last-events",
                        Map.of("lastEvents", lastEvents, "words", WORDS)),
                new Fragment("parts/console", "console-node", Map.of("choices", choices)),
                new Fragment("parts/console", "console-mode", Map.of("choices", choices)),
                new Fragment(
                        "parts/console",
                        "console-buttons",
                        Map.of("storeIsEmpty", moment.empty())));
    }
}
