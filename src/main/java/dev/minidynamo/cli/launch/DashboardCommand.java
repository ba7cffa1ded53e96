package dev.minidynamo.cli.launch;

import dev.minidynamo.client.NodeClient;
import dev.minidynamo.dashboard.process.ControlAccessFilter;
import dev.minidynamo.dashboard.process.ProcessSupervisor;
import dev.minidynamo.server.config.CommandLineFlags;
import dev.minidynamo.server.config.DefaultCluster;
import dev.minidynamo.server.config.HostPort;
import dev.minidynamo.server.config.NodesFile;
import dev.minidynamo.server.config.Settings;
import dev.minidynamo.server.config.TlsSettings;
import dev.minidynamo.store.model.ClusterConfig;

import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** {@code console}: runs only a dashboard. It controls nodes through the agents in nodes.json. */
@Command(
        name = "console",
        description =
                "Runs the dashboard alone. It controls nodes through the agent addresses in"
                        + " nodes.json.")
final class DashboardCommand extends AbstractServerCommand {

    @ParentCommand private @Nullable MainCommand main;

    @Override
    void start(CommandLineFlags flags) {
        ApplicationContext context =
                SpringApplicationSetup.run(
                        Objects.requireNonNull(main).dashboard, flags, DashboardCommand::prepare);
        System.out.println("Dashboard: " + url(context));
    }

    private static void prepare(Settings settings, GenericApplicationContext context) {
        ClusterConfig cluster =
                NodesFile.read(settings, DefaultCluster.SIZE, context.getEnvironment());
        serve(
                settings,
                cluster,
                context,
                http -> {
                    ProcessSupervisor supervisor = ProcessSupervisor.ofAgents(cluster, http);
                    supervisor.start();
                    return supervisor;
                });
    }

    /** Configures this application as a dashboard for the nodes that {@code start} returns. */
    static void serve(
            Settings settings,
            ClusterConfig cluster,
            GenericApplicationContext context,
            Function<NodeClient, ProcessSupervisor> start) {
        List<String> hosts = cluster.nodes().stream().map(ClusterConfig.Member::host).toList();
        NodeClient http = listen(settings, "the dashboard", hosts, context).nodeClient(settings);
        ProcessSupervisor supervisor = start.apply(http);
        context.registerBean(ClusterConfig.class, () -> cluster);
        context.registerBean(NodeClient.class, () -> http);
        context.registerBean(ProcessSupervisor.class, () -> supervisor);
    }

    /**
     * Configures this application as a web server for browsers. {@code names} are additional host
     * names under which browsers may reach it.
     */
    static TlsSettings listen(
            Settings settings,
            String serverName,
            List<String> names,
            GenericApplicationContext context) {
        HostPort listen =
                ListenAddressResolver.orUsual(
                        settings, context.getEnvironment(), settings.dashboard());
        settings.requireFree(listen, serverName);
        TlsSettings tls = TlsSettings.read(settings, context);
        ListenAddressResolver.set(context, listen, tls.forBrowsers());
        ControlAccessFilter.ServerKind kind =
                listen.loopback() || settings.insecure()
                        ? ControlAccessFilter.ServerKind.OPEN_DASHBOARD
                        : ControlAccessFilter.ServerKind.LOCKED_DASHBOARD;
        Set<String> hosts = settings.hostNames();
        hosts.addAll(names);
        context.registerBean(
                ControlAccessFilter.class,
                () -> new ControlAccessFilter(kind, settings.secrets(), hosts));
        return tls;
    }

    /** Returns the URL of this application's pages. */
    static String url(ApplicationContext context) {
        Settings settings = context.getBean(Settings.class);
        HostPort listen = ListenAddressResolver.of(context.getEnvironment());
        String path = context.getEnvironment().getProperty("server.servlet.context-path", "");
        return settings.url(listen.loopback() ? "localhost:" + listen.port() : listen.toString())
                + path;
    }
}
