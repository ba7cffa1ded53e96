package dev.minidynamo.app.cluster;

import dev.minidynamo.app.console.DashboardApplication;
import dev.minidynamo.app.console.DashboardApplication.Startup;
import dev.minidynamo.app.members.EmptyClusterVariable;
import dev.minidynamo.app.setup.BrowserServer;
import dev.minidynamo.app.setup.NodeProcessLauncher;
import dev.minidynamo.app.setup.ServerProgram;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.CommandLineFlags;
import dev.minidynamo.config.MavenAdvice;
import dev.minidynamo.config.NodesFile;
import dev.minidynamo.config.Settings;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.control.ControlService;
import dev.minidynamo.process.ControlException;
import dev.minidynamo.store.model.ClusterConfig;

import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** A whole cluster on this machine: one process per node, and the dashboard in this process. */
public final class ClusterProgram extends ServerProgram<Startup> {

    public ClusterProgram(CommandLineFlags flags) {
        super(flags, DashboardApplication.class);
    }

    @Override
    protected boolean isWholeCluster() {
        return true;
    }

    @Override
    protected Startup prepare(Settings settings, GenericApplicationContext context) {
        if (!settings.join().isEmpty()) {
            throw new CommandException(
                    "--join is for a single node; also give its name, such as --id=n4.");
        }
        LocalCluster.folders(settings).requireUnused();
        boolean oldName =
                EmptyClusterVariable.keepOldName(
                        context.getEnvironment(),
                        name -> LocalCluster.folders(settings).hasDataOf(name));
        ClusterConfig file = LocalCluster.read(settings, context.getEnvironment());
        ClusterConfig members = LocalCluster.lastMembers(settings, file);
        NodeProcessLauncher nodes =
                new NodeProcessLauncher(
                        oldName ? flags.with(EmptyClusterVariable.FLAG) : flags, settings, members);
        NodeClient http =
                nodeClient(settings, BrowserServer.listen(settings, "the dashboard", context));
        LocalCluster local = new LocalCluster(nodes, settings, file);
        local.planAll(members);
        LocalCluster.folders(settings).update(members);
        context.getBeanFactory().registerSingleton("nodeProcessLauncher", nodes);
        return new Startup(members, http, nodes.start(http, local, context.getBeanFactory()));
    }

    @Override
    protected void started(Startup startup, ApplicationContext context) {
        NodeProcessLauncher nodes = context.getBean(NodeProcessLauncher.class);
        nodes.awaitUp();
        ClusterConfig cluster = grow(nodes, context);
        context.getBean(ClusterPoller.class).awaitReports();
        announce(nodes, cluster, context);
    }

    /**
     * Lets nodes join if {@code --nodes} asks for more than have started, and returns the cluster.
     * This is needed once users have added or removed members, because a file no longer adds any.
     */
    private static ClusterConfig grow(NodeProcessLauncher nodes, ApplicationContext context) {
        ClusterConfig started = context.getBean(ClusterConfig.class);
        Integer size = context.getBean(Settings.class).clusterSize();
        if (size == null || size <= started.nodes().size()) {
            return started;
        }
        try {
            context.getBean(ControlService.class).growOnceUp(size);
        } catch (ControlException refused) {
            nodes.print("Warning: " + refused.getMessage());
        }
        return context.getBean(ClusterPoller.class).snapshot().config();
    }

    private static void announce(
            NodeProcessLauncher nodes, ClusterConfig cluster, ApplicationContext context) {
        Settings settings = context.getBean(Settings.class);
        String quorums = "N=%d, R=%d, W=%d".formatted(cluster.n(), cluster.r(), cluster.w());
        int size = cluster.nodes().size();
        nodes.print(
                "",
                "Cluster \""
                        + cluster.cluster()
                        + "\" is up: "
                        + size
                        + " nodes, "
                        + quorums
                        + ".");
        for (ClusterConfig.Member node : cluster.nodes()) {
            nodes.print("  " + node.id() + "  " + settings.url(node.address()));
        }
        nodes.print("Dashboard: " + BrowserServer.url(context));
        String firstUrl = settings.url(cluster.nodes().getFirst().address());
        boolean isDefaultOfCommands = firstUrl.matches("http://(localhost|127\\.0\\.0\\.1):9001");
        if (!isDefaultOfCommands) {
            nodes.print("To use this cluster with commands such as get, add --url=" + firstUrl);
        }
        nodes.print("Ctrl-C stops everything.", "");
        if (NodesFile.isDefault(settings.config())) {
            nodes.print(
                    "Data folder: " + LocalCluster.folders(settings).root().toAbsolutePath(),
                    MavenAdvice.addTo(
                            "For another number of nodes, use --nodes=5. To configure more, edit"
                                    + " nodes.json. The command init creates it if it is missing."),
                    "");
        }
    }
}
