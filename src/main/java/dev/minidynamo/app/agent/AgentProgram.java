package dev.minidynamo.app.agent;

import dev.minidynamo.app.environment.ListenAddressResolver;
import dev.minidynamo.app.inuse.InUseCheck;
import dev.minidynamo.app.members.StartupMembership;
import dev.minidynamo.app.setup.CommonConfiguration;
import dev.minidynamo.app.setup.NodeArguments;
import dev.minidynamo.app.setup.NodeProcessLauncher;
import dev.minidynamo.app.setup.PortCheck;
import dev.minidynamo.app.setup.PortRequirements;
import dev.minidynamo.app.setup.ServerProgram;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.CommandLineFlags;
import dev.minidynamo.config.HostPort;
import dev.minidynamo.config.Settings;
import dev.minidynamo.config.TlsSettings;
import dev.minidynamo.dashboard.gate.ControlAccessFilter;
import dev.minidynamo.dashboard.gate.DashboardServerConfiguration;
import dev.minidynamo.process.NodeLaunchSpec;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.jetty.servlet.JettyServletWebServerFactory;
import org.springframework.boot.thymeleaf.autoconfigure.ThymeleafAutoConfiguration;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.Environment;

import java.util.List;
import java.util.Set;

/** Runs one node as a child process, which a dashboard on another machine can control. */
public final class AgentProgram extends ServerProgram<AgentProgram.Startup> {

    /**
     * The node, which is started before the beans are created, so that it starts in parallel with
     * the agent.
     */
    record Startup(NodeProcessLauncher launcher, ProcessSupervisor supervisor) {}

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration(exclude = ThymeleafAutoConfiguration.class)
    @Import({AgentController.class, CommonConfiguration.class, DashboardServerConfiguration.class})
    static class Application {

        @Bean
        ProcessSupervisor processSupervisor(Startup startup) {
            return startup.supervisor();
        }

        @Bean
        ControlAccessFilter controlAccessFilter(Settings settings, Environment environment) {
            Set<String> hosts = settings.hostNames();
            hosts.add(ListenAddressResolver.of(environment).host());
            return new ControlAccessFilter(
                    ControlAccessFilter.ServerKind.AGENT, settings.secrets(), hosts);
        }

        /**
         * Serves the agent at the root path, where dashboards expect it, even if {@code
         * server.servlet.context-path} is set.
         */
        @Bean
        WebServerFactoryCustomizer<JettyServletWebServerFactory> atTheRoot() {
            return factory -> factory.setContextPath("");
        }
    }

    public AgentProgram(CommandLineFlags flags) {
        super(flags, Application.class);
    }

    @Override
    protected Startup prepare(Settings settings, GenericApplicationContext context) {
        TlsSettings tls = TlsSettings.read(settings, context);
        StartupMembership membership =
                StartupMembership.of(
                        "node", settings.node(), settings, tls, context.getEnvironment());
        ClusterConfig.Member node = membership.self();
        boolean joins = !settings.seeds().isEmpty();
        if (node.agent() == null) {
            throw new CommandException(
                    (joins ? "--agent is missing for " : "nodes.json has no agent for ")
                            + node.id()
                            + "; it must be the address at which the agent listens, such as"
                            + " 127.0.0.1:7001.");
        }
        HostPort listen = HostPort.parse(node.agent());
        InUseCheck inUse = new InUseCheck(settings, membership.cluster().nodes());
        inUse.requireFreeForAgent(node.id(), listen);
        ListenAddressResolver.set(context, listen, tls);
        PortCheck.addTo(context, PortRequirements.of(tls, /* calledByCluster= */ true));
        NodeProcessLauncher launcher = new NodeProcessLauncher(settings, membership.cluster());
        HostPort ofNode = settings.listenOr(node.address());
        inUse.requireFreeForNode(node.id(), ofNode);
        NodeLaunchSpec launchSpec =
                new NodeArguments(flags, settings)
                        .launchSpec(
                                node.id(),
                                node.address(),
                                ofNode,
                                settings.dataOf(node.id()),
                                joins
                                        ? List.of("--join=" + String.join(",", settings.join()))
                                        : List.of(),
                                Boolean.TRUE.equals(settings.faultInjection()));
        return new Startup(
                launcher,
                launcher.start(
                        List.of(launchSpec),
                        Membership.of(membership.cluster()),
                        nodeClient(settings, tls),
                        /* planner= */ null,
                        context.getBeanFactory()));
    }

    @Override
    protected void started(Startup startup, ApplicationContext context) {
        startup.launcher().awaitUp();
    }
}
