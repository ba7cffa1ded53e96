package dev.minidynamo.cli.servers;

import dev.minidynamo.cli.servers.DashboardProcessConfiguration.Startup;
import dev.minidynamo.cli.setup.ListenAddressResolver;
import dev.minidynamo.cli.setup.PortCheck;
import dev.minidynamo.cli.setup.PortRequirements;
import dev.minidynamo.cli.setup.SpringApplicationSetup;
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
import org.springframework.core.env.Environment;

import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

import java.util.List;
import java.util.Objects;
import java.util.Set;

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

    private static Startup prepare(Settings settings, GenericApplicationContext context) {
        ClusterConfig cluster =
                NodesFile.read(settings, DefaultCluster.SIZE, context.getEnvironment());
        NodeClient http =
                AbstractServerCommand.nodeClient(
                        settings, listen(settings, "the dashboard", context));
        ProcessSupervisor supervisor = ProcessSupervisor.ofAgents(cluster, http);
        supervisor.start();
        return new Startup(cluster, http, supervisor, /* launcher= */ null);
    }

    /** Configures this application as a web server for browsers. */
    static TlsSettings listen(
            Settings settings, String serverName, GenericApplicationContext context) {
        HostPort listen =
                ListenAddressResolver.orUsual(
                        settings, context.getEnvironment(), settings.dashboard());
        settings.requireFree(listen, serverName);
        TlsSettings tls = TlsSettings.read(settings, context);
        ListenAddressResolver.set(context, listen, tls.forBrowsers());
        PortCheck.addTo(
                context, PortRequirements.of(tls.forBrowsers(), /* calledByCluster= */ false));
        return tls;
    }

    /**
     * Returns the filter for a server that {@link #listen} has configured. {@code names} are
     * additional host names under which browsers may reach it.
     */
    static ControlAccessFilter accessFilter(
            Settings settings, Environment environment, List<String> names) {
        ControlAccessFilter.ServerKind kind =
                ListenAddressResolver.of(environment).loopback() || settings.insecure()
                        ? ControlAccessFilter.ServerKind.OPEN_DASHBOARD
                        : ControlAccessFilter.ServerKind.LOCKED_DASHBOARD;
        Set<String> hosts = settings.hostNames();
        hosts.addAll(names);
        return new ControlAccessFilter(kind, settings.secrets(), hosts);
    }

    /** Returns the URL of this application's pages. */
    static String url(ApplicationContext context) {
        HostPort listen = ListenAddressResolver.of(context.getEnvironment());
        String path = context.getEnvironment().getProperty("server.servlet.context-path", "");
        return context.getBean(PortCheck.class)
                        .port()
                        .url(listen.loopback() ? "localhost" : listen.host())
                + path;
    }
}
