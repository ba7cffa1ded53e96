package dev.minidynamo.app.console;

import dev.minidynamo.app.console.DashboardApplication.Startup;
import dev.minidynamo.app.setup.BrowserServer;
import dev.minidynamo.app.setup.ServerProgram;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.config.CommandLineFlags;
import dev.minidynamo.config.NodesFile;
import dev.minidynamo.config.Settings;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.store.model.ClusterConfig;

import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** A dashboard without nodes of its own. It controls nodes through their agents. */
public final class ConsoleProgram extends ServerProgram<Startup> {

    public ConsoleProgram(CommandLineFlags flags) {
        super(flags, DashboardApplication.class);
    }

    @Override
    protected Startup prepare(Settings settings, GenericApplicationContext context) {
        ClusterConfig cluster = NodesFile.read(settings, context.getEnvironment());
        NodeClient http =
                nodeClient(settings, BrowserServer.listen(settings, "the dashboard", context));
        ProcessSupervisor supervisor = ProcessSupervisor.ofAgents(cluster, http);
        supervisor.start();
        return new Startup(cluster, http, supervisor);
    }

    @Override
    protected void started(Startup startup, ApplicationContext context) {
        System.out.println("Dashboard: " + BrowserServer.url(context));
    }
}
