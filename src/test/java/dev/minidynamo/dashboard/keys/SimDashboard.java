package dev.minidynamo.dashboard.keys;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.SLOPPY;

import dev.minidynamo.api.NodeReport;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.dashboard.PageFrame;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.cluster.EventTimeline;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.cluster.SampleReports;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.dashboard.cluster.SnapshotAssembler;
import dev.minidynamo.dashboard.copies.CopyPoller;
import dev.minidynamo.dashboard.copies.SampleCopies;
import dev.minidynamo.dashboard.keys.web.KeyShareCell;
import dev.minidynamo.dashboard.lag.FolderLag;
import dev.minidynamo.dashboard.live.ChartSeries;
import dev.minidynamo.dashboard.live.ClusterView;
import dev.minidynamo.dashboard.live.HintsAndDiskColumn;
import dev.minidynamo.dashboard.live.KeyCopiesTable;
import dev.minidynamo.dashboard.live.NodeFigures;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.server.copies.SimCopiesRoute;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.storage.index.KeyFolderPage;
import dev.minidynamo.store.storage.index.KeyFolderQuery;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The pages Live and Keys of a simulated cluster. The nodes are polled one after the other, and the
 * simulation keeps running in between.
 */
final class SimDashboard {

    private static final long BETWEEN_NODES_MILLIS = 30;
    private static final KeyFolderQuery ALL_KEYS = new KeyFolderQuery("", "", "", 26);

    private final Story story;
    private final Map<Node, SimCopiesRoute> routes = new HashMap<>();
    private final CopyPoller copies = new CopyPoller(null);
    private final SnapshotAssembler assembler = new SnapshotAssembler(copies);
    private final ChartSeries charts = new ChartSeries();
    private final EventTimeline timeline =
            new EventTimeline(
                    ProcessSupervisor.ofAgents(
                            SampleSnapshots.cluster(3), new NodeClient(null, null, null)));

    SimDashboard(Story story) {
        this.story = story;
    }

    /** Lets time pass. Like a real node, each new process records its changes from the start. */
    private void run(long millis) {
        for (long i = 0; i < millis; i++) {
            story.waitFor(millis(1));
            running().forEach(node -> routes.computeIfAbsent(node.node(), SimCopiesRoute::new));
        }
    }

    private List<SimNode> running() {
        return story.cluster().nodes.stream().filter(node -> node.node() != null).toList();
    }

    private long now() {
        return story.machine(N1).clock.wallMillis();
    }

    private <T> T ask(SimNode node, Consumer<Consumer<T>> request) {
        List<T> answers = new ArrayList<>();
        story.runAt(node.index, _ -> request.accept(answers::add));
        while (answers.isEmpty()) {
            run(millis(1));
        }
        return answers.getFirst();
    }

    PageFrame nextFrame() {
        ClusterSnapshot snapshot = sample();
        timeline.addEventsOf(snapshot);
        ChartSeries.Sample point = charts.add(snapshot);
        ClusterView view = ClusterView.of(snapshot, Map.of());
        KeyCopiesTable table = KeyCopiesTable.of(snapshot, null, 0);
        KeyListing listing = count(snapshot);
        List<PageFrame.Column> columns = new ArrayList<>();
        for (HintsAndDiskColumn column : table.columns()) {
            String id = column.node();
            List<String> cells = new ArrayList<>();
            table.rows()
                    .forEach(row -> cells.add("copy " + row.cells().get(columns.size()).note()));
            listing.rows().forEach(row -> cells.add(remark(row.count(), id)));
            cells.add(remark(listing.total(), id));
            columns.add(
                    new PageFrame.Column(
                            id,
                            view.head(id).word(),
                            view.head(id).detail(),
                            cells,
                            column.hints().stream()
                                    .map(Object::toString)
                                    .collect(Collectors.joining(" ")),
                            view.figures().get(columns.size()).text(NodeFigures.Figure.LACKING),
                            point.lackingUnknown().contains(id)
                                    ? "–"
                                    : DisplayFormat.number(point.lacking().get(id))));
        }
        return new PageFrame(
                view.health().headline(),
                columns,
                timeline.newestFirst().stream()
                        .map(event -> event.node() + " " + event.text())
                        .toList());
    }

    private static String remark(KeyCount count, String node) {
        if (count.missed().containsKey(node)) {
            return count.missed().get(node).keys() + " missed";
        }
        FolderLag share = count.shares().get(node);
        return share == null ? "" : share.pending() ? "under way" : KeyShareCell.remark(share);
    }

    private ClusterSnapshot sample() {
        Map<NodeId, NodeReport> reports = new HashMap<>();
        List<NodeProcessView> views = new ArrayList<>();
        for (SimNode node : story.cluster().nodes) {
            run(BETWEEN_NODES_MILLIS);
            SimCopiesRoute route = routes.get(node.node());
            if (route != null) {
                reports.put(node.id, SampleReports.of(node.node(), SLOPPY));
            }
            SampleCopies.poll(
                    copies,
                    node.id,
                    now(),
                    query -> route == null ? null : ask(node, done -> route.report(query, done)));
            if (route != null || story.node(N1).ring().members().contains(node.id)) {
                views.add(
                        SampleSnapshots.view(
                                node.id.value(),
                                route == null ? ProcessState.KILLED : ProcessState.UP,
                                ""));
            }
        }
        return assembler.next(now(), story.node(N1).ring(), views, reports);
    }

    private KeyListing count(ClusterSnapshot snapshot) {
        Map<String, KeyFolderPage> pages = new HashMap<>();
        Map<String, NodeReport> afterwards = new HashMap<>();
        for (NodeSnapshot shown : snapshot.running().toList()) {
            run(BETWEEN_NODES_MILLIS);
            SimNode simulated = story.machine(SimClusterSpec.index(shown.view().id()));
            Node node = simulated.node();
            long since = CountContext.sinceMillis(snapshot);
            KeyFolderPage page =
                    ask(
                            simulated,
                            done ->
                                    node.store()
                                            .queries()
                                            .countFolders(
                                                    node.ring(), ALL_KEYS, now(), since, done));
            pages.put(shown.id(), page);
            afterwards.put(shown.id(), SampleReports.of(node, SLOPPY));
        }
        return KeyListing.of(ALL_KEYS, pages, true, CountContext.of(snapshot, afterwards), "");
    }
}
