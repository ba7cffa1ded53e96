package dev.minidynamo.dashboard.live.web;

import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.cluster.EventTimeline;
import dev.minidynamo.dashboard.console.ConsoleChoices;
import dev.minidynamo.dashboard.console.ConsoleFields;
import dev.minidynamo.dashboard.console.ConsoleService;
import dev.minidynamo.dashboard.live.ClusterView;
import dev.minidynamo.dashboard.live.Fragment;
import dev.minidynamo.dashboard.live.HealthView;
import dev.minidynamo.dashboard.live.HintsAndDiskColumn;
import dev.minidynamo.dashboard.live.KeyCopiesTable;
import dev.minidynamo.dashboard.live.LinkView;
import dev.minidynamo.dashboard.live.Moment;
import dev.minidynamo.dashboard.live.NodeFigures;
import dev.minidynamo.dashboard.live.NodeHead;
import dev.minidynamo.dashboard.live.RingGeometry;
import dev.minidynamo.dashboard.live.TrafficView;
import dev.minidynamo.server.config.Settings;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

import java.util.List;

/** The parts of the page Live that change with the cluster, and the record that each one shows. */
@Component
class LiveFragments {

    /** As many as fit below the table. */
    private static final int LAST_EVENTS = 3;

    private static final DisplayFormat WORDS = new DisplayFormat();

    /** Where a visitor reaches a node. */
    public record NodeAddress(String node, String published, String url) {}

    record HealthBar(HealthView health, TrafficView traffic, boolean readOnly) {}

    record Health(HealthView health) {}

    record RingHead(RingGeometry ring, boolean readOnly) {}

    record RingNodes(List<NodeHead> heads) {}

    record RingLinks(List<LinkView> links) {}

    record RingDiscs(List<NodeHead> heads, RingGeometry ring) {}

    record KeyOnRing(
            KeyCopiesTable.RingKey ringKey,
            List<KeyCopiesTable.Delivery> deliveries,
            RingGeometry ring) {}

    record Walk(KeyCopiesTable.RingKey ringKey, RingGeometry ring) {}

    record LookupOffer(KeyCopiesTable.RingKey ringKey) {}

    record Copies(KeyCopiesTable.Rows rows) {}

    record Stores(List<HintsAndDiskColumn> columns, RingGeometry ring, boolean readOnly) {}

    record Heads(List<NodeHead> heads, boolean readOnly) {}

    record Figures(
            List<NodeFigures> figures,
            List<NodeFigures.Figure> figureRows,
            List<NodeAddress> addresses) {}

    record Apis(List<NodeAddress> addresses) {}

    record Links(List<LinkView> links, RingGeometry ring, boolean readOnly) {}

    record LastEvents(List<EventTimeline.Event> lastEvents, DisplayFormat words) {}

    record Choices(ConsoleChoices choices) {}

    record Buttons(boolean storeIsEmpty) {}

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
        HealthView health = cluster.health();
        List<NodeHead> heads = cluster.heads();
        return List.of(
                new Fragment(
                        "parts/health",
                        "health",
                        new HealthBar(health, moment.traffic(), readOnly)),
                new Fragment("parts/health", "nodes-file", new Health(health)),
                new Fragment("parts/health", "sentence", new Health(health)),
                new Fragment("parts/ring", "ring-head", new RingHead(ring, readOnly)),
                new Fragment("parts/ring", "ring-nodes", new RingNodes(heads)),
                new Fragment("parts/ring", "ring-links", new RingLinks(cluster.links())),
                new Fragment("parts/ring", "ring-discs", new RingDiscs(heads, ring)),
                new Fragment("parts/ring", "ring-legend", new RingNodes(heads)),
                new Fragment(
                        "parts/live", "ring-key", new KeyOnRing(ringKey, table.deliveries(), ring)),
                new Fragment("parts/live", "walk", new Walk(ringKey, ring)),
                new Fragment("parts/live", "lookup-offer", new LookupOffer(ringKey)),
                new Fragment("parts/live", "copies", new Copies(table.body())),
                new Fragment("parts/live", "stores", new Stores(table.columns(), ring, readOnly)),
                new Fragment("parts/nodes", "node-heads", new Heads(heads, readOnly)),
                new Fragment(
                        "parts/nodes",
                        "node-figures",
                        new Figures(cluster.figures(), NodeFigures.Figure.rows(), addresses)),
                new Fragment("parts/nodes", "node-apis", new Apis(addresses)),
                new Fragment("parts/links", "links", new Links(cluster.links(), ring, readOnly)),
                new Fragment("parts/timeline", "last-events", new LastEvents(lastEvents, WORDS)),
                new Fragment("parts/console", "console-node", new Choices(choices)),
                new Fragment("parts/console", "console-mode", new Choices(choices)),
                new Fragment("parts/console", "console-buttons", new Buttons(moment.empty())));
    }
}
