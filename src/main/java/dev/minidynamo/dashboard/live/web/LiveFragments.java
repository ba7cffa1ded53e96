package dev.minidynamo.dashboard.live.web;

import dev.minidynamo.api.ScenarioKeyNames;
import dev.minidynamo.config.Settings;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.cluster.EventTimeline;
import dev.minidynamo.dashboard.console.ConsoleChoices;
import dev.minidynamo.dashboard.console.ConsoleService;
import dev.minidynamo.dashboard.console.ConsoleTarget;
import dev.minidynamo.dashboard.console.LateAnswerTracker;
import dev.minidynamo.dashboard.console.ReplicaAnswers;
import dev.minidynamo.dashboard.copies.KeyCopyComparison;
import dev.minidynamo.dashboard.live.ClusterView;
import dev.minidynamo.dashboard.live.Fragment;
import dev.minidynamo.dashboard.live.HealthView;
import dev.minidynamo.dashboard.live.HintsAndDiskColumn;
import dev.minidynamo.dashboard.live.KeyCopiesTable;
import dev.minidynamo.dashboard.live.LinkView;
import dev.minidynamo.dashboard.live.Moment;
import dev.minidynamo.dashboard.live.NodeFigures;
import dev.minidynamo.dashboard.live.NodeHead;
import dev.minidynamo.dashboard.live.QuorumFragment;
import dev.minidynamo.dashboard.live.QuorumTableFragment;
import dev.minidynamo.dashboard.live.RingFragments;
import dev.minidynamo.dashboard.live.RingGeometry;
import dev.minidynamo.dashboard.live.TrafficFragment;
import dev.minidynamo.dashboard.live.TrafficView;
import dev.minidynamo.dashboard.scenario.ScenarioDisplay;
import dev.minidynamo.dashboard.scenario.ScenarioPanel;
import dev.minidynamo.dashboard.scenario.ScenarioService;
import dev.minidynamo.dashboard.scenario.ScenarioStory;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The parts of the page Live that change with the cluster, and the record that each one shows. */
@Component
class LiveFragments {

    /** The number of recent events that are shown. This many fit below the table. */
    private static final int LAST_EVENTS = 3;

    private static final DisplayFormat WORDS = new DisplayFormat();

    /** Where a visitor reaches a node. The URL is empty if the address is not known. */
    public record NodeAddress(String node, String published, String url) {}

    record HealthBar(HealthView health, TrafficView traffic, boolean readOnly) {}

    record Health(HealthView health) {}

    record RingHead(RingGeometry ring, boolean readOnly) {}

    record RingLegend(List<NodeHead> heads) {}

    record LookupOffer(KeyCopiesTable.RingKey ringKey) {}

    record Copies(KeyCopiesTable.Rows rows, boolean ofScenario, boolean offersTraffic) {}

    record Stores(
            List<HintsAndDiskColumn> columns,
            RingGeometry ring,
            boolean showsStarts,
            boolean readOnly) {}

    record Heads(List<NodeHead> heads, boolean ofScenario, boolean readOnly) {}

    record Figures(
            List<NodeFigures> figures,
            List<NodeFigures.Figure> figureRows,
            List<NodeAddress> addresses) {}

    record Apis(List<NodeAddress> addresses) {}

    record Links(List<LinkView> links, RingGeometry ring, boolean readOnly) {}

    record LastEvents(List<EventTimeline.Event> lastEvents, DisplayFormat words) {}

    record Choices(ConsoleChoices choices) {}

    record Buttons(boolean storeIsEmpty) {}

    record Answers(ReplicaAnswers replicaAnswers, RingGeometry ring, DisplayFormat words) {}

    private final ClusterPoller poller;
    private final ConsoleService console;
    private final ScenarioService scenarios;
    private final LateAnswerTracker lateAnswers;
    private final Settings settings;

    LiveFragments(
            ClusterPoller poller,
            ConsoleService console,
            ScenarioService scenarios,
            LateAnswerTracker lateAnswers,
            Settings settings) {
        this.poller = poller;
        this.console = console;
        this.scenarios = scenarios;
        this.lateAnswers = lateAnswers;
        this.settings = settings;
    }

    /**
     * Includes the console's key in the next polls of the nodes, and returns it. Returns null if
     * {@code target} has no valid key.
     */
    @Nullable Key choose(ConsoleTarget target) {
        try {
            Key key = target.encodedKey().key();
            poller.choose(key);
            return key;
        } catch (IllegalArgumentException noKey) {
            return null;
        }
    }

    /** Makes the nodes report the keys that a page shows beside a scenario, and returns them. */
    List<Key> chooseKeysOf(LivePageQuery query) {
        ScenarioPanel panel = scenarios.panel(query.scenario());
        return chooseKeysOf(panel == null ? null : panel.story());
    }

    private List<Key> chooseKeysOf(@Nullable ScenarioStory story) {
        List<Key> keys = story == null ? List.of() : story.keys();
        keys.forEach(poller::choose);
        return keys;
    }

    /**
     * Returns the updated fragment with the replicas' answers to the console's last request. The
     * result is empty unless the page is waiting for a replica that had not answered yet.
     */
    Optional<Fragment> lateAnswersAt(Moment moment, LivePageQuery query) {
        return Optional.ofNullable(query.answer())
                .map(id -> lateAnswers.after(moment.snapshot(), id))
                .map(answers ->
                        new Fragment(
                                "parts/console",
                                "replica-answers",
                                new Answers(answers, moment.cluster().ring(), WORDS)));
    }

    /** Beside a scenario, the table has the keys of that scenario instead of the newest ones. */
    private KeyCopiesTable table(
            Moment moment, @Nullable Key chosen, @Nullable ScenarioStory story) {
        ClusterSnapshot sample = moment.snapshot();
        if (story == null) {
            return KeyCopiesTable.of(sample, chosen, moment.totalKeys());
        }
        List<KeyCopyComparison> rows =
                chooseKeysOf(story).stream()
                        .filter(sample.copies()::covers)
                        .map(key -> sample.copies().compare(key, sample.ring()))
                        .toList();
        boolean ofOtherRun =
                chosen != null
                        && ScenarioKeyNames.contains(chosen)
                        && !story.keys().contains(chosen);
        return KeyCopiesTable.of(sample, rows, ofOtherRun ? null : chosen, moment.totalKeys());
    }

    List<Fragment> at(Moment moment, ConsoleTarget target, LivePageQuery query) {
        ScenarioPanel panel = scenarios.panel(query.scenario());
        ScenarioStory story = panel == null ? null : panel.story();
        Key chosen = choose(target);
        ClusterView cluster = moment.cluster();
        RingGeometry ring = cluster.ring();
        boolean readOnly = settings.readOnly();
        KeyCopiesTable table = table(moment, chosen, story);
        KeyCopiesTable.RingKey ringKey = new KeyCopiesTable.RingKey(table.shown(), chosen != null);
        ConsoleChoices choices = ConsoleChoices.of(moment.snapshot(), target.node());
        List<NodeAddress> addresses =
                cluster.heads().stream()
                        .map(NodeHead::id)
                        .map(id ->
                                console.hasAddress(id)
                                        ? new NodeAddress(
                                                id, console.published(id), console.url(id))
                                        : new NodeAddress(id, "unknown", ""))
                        .toList();
        List<EventTimeline.Event> lastEvents = moment.events().stream().limit(LAST_EVENTS).toList();
        HealthView health = cluster.health();
        ScenarioDisplay display = story == null ? ScenarioDisplay.USUAL : story.display();
        List<NodeHead> heads = cluster.heads();
        List<Fragment> own =
                List.of(
                        new Fragment(
                                "parts/health",
                                "health",
                                new HealthBar(health, moment.traffic(), readOnly)),
                        TrafficFragment.of(moment.traffic()),
                        new Fragment("parts/health", "nodes-file", new Health(health)),
                        new Fragment("parts/health", "sentence", new Health(health)),
                        new Fragment("parts/ring", "ring-head", new RingHead(ring, readOnly)),
                        QuorumFragment.of(moment.snapshot(), target),
                        new Fragment("parts/ring", "ring-legend", new RingLegend(heads)),
                        new Fragment("parts/live", "lookup-offer", new LookupOffer(ringKey)),
                        new Fragment(
                                "parts/live",
                                "copies",
                                new Copies(
                                        story == null ? table.body() : table.body().withoutMore(),
                                        story != null,
                                        story == null && !readOnly && !moment.traffic().on())),
                        ScenarioPart.of(panel),
                        ScenarioPart.exchanges(story),
                        QuorumTableFragment.of(story == null ? null : story.table()),
                        ScenarioPart.leftover(scenarios.leftoverNode()),
                        new Fragment(
                                "parts/live",
                                "stores",
                                new Stores(
                                        table.columns(),
                                        ring,
                                        display.focus() == ScenarioDisplay.Focus.STARTS,
                                        readOnly)),
                        new Fragment(
                                "parts/nodes",
                                "node-heads",
                                new Heads(heads, story != null, readOnly)),
                        new Fragment(
                                "parts/nodes",
                                "node-figures",
                                new Figures(
                                        cluster.figures(),
                                        List.of(NodeFigures.Figure.values()),
                                        addresses)),
                        new Fragment("parts/nodes", "node-apis", new Apis(addresses)),
                        new Fragment(
                                "parts/links", "links", new Links(cluster.links(), ring, readOnly)),
                        new Fragment(
                                "parts/timeline", "last-events", new LastEvents(lastEvents, WORDS)),
                        new Fragment("parts/console", "console-node", new Choices(choices)),
                        new Fragment(
                                "parts/console", "console-buttons", new Buttons(moment.empty())));
        return Stream.concat(own.stream(), RingFragments.picture(cluster, table).stream()).toList();
    }
}
