package dev.minidynamo.app.cluster;

import dev.minidynamo.api.SettledCheck;
import dev.minidynamo.app.console.DashboardApplication;
import dev.minidynamo.app.console.DashboardApplication.Startup;
import dev.minidynamo.app.inuse.InUseCheck;
import dev.minidynamo.app.setup.BrowserServer;
import dev.minidynamo.app.setup.NodeArguments;
import dev.minidynamo.app.setup.NodeProcessLauncher;
import dev.minidynamo.app.setup.ServerProgram;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.CommandLineFlags;
import dev.minidynamo.config.MavenAdvice;
import dev.minidynamo.config.NodesFile;
import dev.minidynamo.config.Settings;
import dev.minidynamo.config.TlsSettings;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.control.ControlService;
import dev.minidynamo.process.ControlException;
import dev.minidynamo.process.NodeLaunchSpec;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;

import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** A whole cluster on this machine: one process per node, and the dashboard in this process. */
public final class ClusterProgram extends ServerProgram<Startup> {

    /** How long the line "Cluster is up" waits for nodes that answer to become ready. */
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(5);

    /** What {@link #prepare} has decided, for {@link #started}. */
    private record Prepared(
            LocalCluster local, StartFacts facts, StartPlan plan, NodeProcessLauncher nodes) {}

    public ClusterProgram(CommandLineFlags flags) {
        super(flags, DashboardApplication.class);
    }

    @Override
    protected boolean isWholeCluster() {
        return true;
    }

    @Override
    protected Startup prepare(Settings settings, GenericApplicationContext context) {
        LocalCluster.folders(settings).requireUnused();
        LocalCluster.folders(settings).requireNoSingleNode();
        LocalCluster local =
                new LocalCluster(
                        new NodeArguments(flags, settings), settings, context.getEnvironment());
        StartFacts facts = local.readFacts();
        if (!facts.isDefault()) {
            NodesFile.requireFittingFlags(settings, Objects.requireNonNull(facts.file()));
        }
        StartPlan plan = local.decide(facts);
        if (!plan.refusal().isEmpty()) {
            throw new CommandException(plan.refusal());
        }
        local.requireJoinNamesMembers(facts, plan);
        NodeProcessLauncher nodes = new NodeProcessLauncher(settings, plan.cluster());
        InUseCheck inUse = new InUseCheck(settings, plan.cluster().nodes());
        TlsSettings tls =
                BrowserServer.listen(
                        settings,
                        context,
                        address ->
                                inUse.requireFreeForPages(
                                        "the dashboard", address, /* withCluster= */ true));
        NodeClient http = nodeClient(settings, tls);
        List<NodeLaunchSpec> launchSpecs = local.planAll(facts, plan);
        LocalCluster.folders(settings).update(plan.cluster());
        context.getBeanFactory()
                .registerSingleton("preparedCluster", new Prepared(local, facts, plan, nodes));
        Membership ring = Objects.requireNonNullElse(facts.saved(), Membership.of(plan.cluster()));
        return new Startup(
                plan.cluster(),
                http,
                nodes.start(launchSpecs, ring, http, local, context.getBeanFactory()));
    }

    @Override
    protected void started(Startup startup, ApplicationContext context) {
        Prepared prepared = context.getBean(Prepared.class);
        prepared.nodes.awaitUp();
        ClusterPoller poller = context.getBean(ClusterPoller.class);
        poller.awaitReports();
        StartPlan plan = prepared.plan;
        ClusterConfig cluster =
                plan.changes().isEmpty() ? plan.cluster() : prepared.local.awaitChanges(plan);
        List<String> notes;
        if (!cluster.equals(plan.cluster())) {
            notes = StartNotes.linesAboutUnmadeChanges(prepared.facts, plan, cluster);
        } else if (plan.newcomers().isEmpty()) {
            notes = StartNotes.lines(prepared.facts, plan);
        } else {
            notes = addNewcomers(prepared, context.getBean(ControlService.class));
            cluster = poller.snapshot().config();
        }
        ClusterSnapshot last =
                poller.pollUntil(snapshot -> notReady(snapshot, plan).isEmpty(), READY_TIMEOUT);
        announce(
                prepared,
                cluster,
                Stream.concat(notes.stream(), notReady(last, plan).stream()).toList(),
                context);
    }

    /**
     * Returns sentences about the members that this command has started, and that are not ready.
     */
    private static List<String> notReady(ClusterSnapshot snapshot, StartPlan plan) {
        return SettledCheck.notReady(
                snapshot.nodes().stream()
                        .filter(node ->
                                node.answering() && snapshot.ring().contains(node.view().id()))
                        .filter(node -> plan.starts(node.view().id()))
                        .map(NodeSnapshot::report)
                        .toList());
    }

    /** Lets the plan's new nodes join the ring, and returns lines that tell the user the result. */
    private static List<String> addNewcomers(Prepared prepared, ControlService control) {
        try {
            control.addOnceUp(prepared.plan.newcomers());
            List<String> notes = new ArrayList<>(StartNotes.lines(prepared.facts, prepared.plan));
            notes.addAll(StartNotes.linesAboutNextStart(prepared.local.planNextStart()));
            return List.copyOf(notes);
        } catch (ControlException | CommandException refused) {
            return List.of("Warning: " + refused.getMessage());
        }
    }

    private static void announce(
            Prepared prepared,
            ClusterConfig cluster,
            List<String> notes,
            ApplicationContext context) {
        Settings settings = context.getBean(Settings.class);
        NodeProcessLauncher nodes = prepared.nodes;
        nodes.print("");
        StartBanner.members(prepared.plan, cluster, settings::url).forEach(nodes::print);
        notes.forEach(nodes::print);
        BrowserServer.dashboardBanner(context).forEach(nodes::print);
        String firstUrl = settings.url(StartBanner.firstAddress(prepared.plan, cluster));
        boolean isDefaultOfCommands = firstUrl.matches("http://(localhost|127\\.0\\.0\\.1):9001");
        if (!isDefaultOfCommands) {
            nodes.print("To use this cluster with commands such as get, add --url=" + firstUrl);
        }
        nodes.print("Ctrl-C stops everything.", "");
        if (NodesFile.isDefault(settings.config())) {
            nodes.print("Data folder: " + LocalCluster.folders(settings).root().toAbsolutePath());
            StartBanner.advice(prepared.facts, prepared.plan, cluster, settings.firstPort() != null)
                    .forEach(line -> nodes.print(MavenAdvice.addTo(line)));
            nodes.print("");
        }
    }
}
