package dev.minidynamo.app.node;

import dev.minidynamo.app.environment.ApiProperties;
import dev.minidynamo.app.environment.ListenAddressResolver;
import dev.minidynamo.app.inuse.InUseCheck;
import dev.minidynamo.app.members.NodeDataFolders;
import dev.minidynamo.app.members.StartupMembership;
import dev.minidynamo.app.setup.CommonConfiguration;
import dev.minidynamo.app.setup.OpenPort;
import dev.minidynamo.app.setup.PortCheck;
import dev.minidynamo.app.setup.PortRequirements;
import dev.minidynamo.app.setup.ServerProgram;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.CommandLineFlags;
import dev.minidynamo.config.EagerBeans;
import dev.minidynamo.config.HostPort;
import dev.minidynamo.config.NodesFileWarnings;
import dev.minidynamo.config.Settings;
import dev.minidynamo.config.TlsSettings;
import dev.minidynamo.server.JoinTask;
import dev.minidynamo.server.NodeApplication;
import dev.minidynamo.server.NodeAssemblyCustomizer;
import dev.minidynamo.server.gate.NodeRoute;
import dev.minidynamo.server.runtime.DataDirectoryInUseException;
import dev.minidynamo.server.runtime.EventLoop;
import dev.minidynamo.server.runtime.FileDisk;
import dev.minidynamo.server.runtime.ServerProcess;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.context.ClusterStart;
import dev.minidynamo.store.membership.NodesFileDifference;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.teaching.node.NodeNotes;
import dev.minidynamo.web.gate.ActuatorPaths;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** One node: the {@link NodeApplication}, with its place in the cluster and its data folder. */
public final class NodeProgram extends ServerProgram<NodeProgram.Startup> {

    private static final Logger LOG = LoggerFactory.getLogger(NodeProgram.class);
    private static final String PORT_RESERVATION = "heldPort";

    /** What {@link #prepare} has read and opened before the beans are created. */
    record Startup(StartupMembership membership, TlsSettings tls, FileDisk disk) {}

    /** The beans that the {@link NodeApplication} expects. */
    @Configuration(proxyBeanMethods = false)
    @Import({
        CommonConfiguration.class,
        EagerBeans.class,
        NodeNotes.class,
        ReplayNotesController.class,
        ClusterVerifyController.class
    })
    static class Beans {

        @Bean
        ClusterConfig clusterConfig(Startup startup) {
            return startup.membership().cluster();
        }

        @Bean
        NodesFileDifference.Source clusterConfigSource(Startup startup) {
            return startup.membership().source();
        }

        @Bean
        TlsSettings tlsSettings(Startup startup) {
            return startup.tls();
        }

        @Bean
        FileDisk disk(Startup startup) {
            return startup.disk();
        }

        @Bean
        NodeAssemblyCustomizer nodeWithNotes(NodeNotes notes) {
            return notes::assembly;
        }
    }

    public NodeProgram(CommandLineFlags flags) {
        super(flags, NodeApplication.class, Beans.class);
    }

    @Override
    protected Startup prepare(Settings settings, GenericApplicationContext context) {
        TlsSettings tls = TlsSettings.read(settings, context);
        StartupMembership membership = findMembership(settings, tls, context);
        ClusterConfig cluster = membership.cluster();
        NodeId self = membership.self().id();
        if (settings.supervised()) {
            ParentProcessWatcher.start(settings.drain());
        } else {
            NodesFileWarnings.ofQuorums(cluster).forEach(LOG::warn);
        }
        // A supervised node warns too, because its parent does not read the file again when only
        // this node restarts.
        NodesFileWarnings.ofSiblings(cluster).forEach(LOG::warn);
        HostPort listen =
                ListenAddressResolver.orUsual(
                        settings,
                        context.getEnvironment(),
                        HostPort.parse(membership.self().address()));
        InUseCheck inUse = new InUseCheck(settings, cluster.nodes());
        if (!context.containsBean(PORT_RESERVATION)) {
            inUse.requireFreeForNode(self, listen);
        }
        ListenAddressResolver.movedWarning(settings, listen, membership.self())
                .ifPresent(LOG::warn);
        warnOfOldData(settings, self);
        checkActuator(context.getEnvironment());
        ApiProperties.applyTo(context.getEnvironment());
        ListenAddressResolver.set(context, listen, tls);
        PortCheck.addTo(context, PortRequirements.of(tls, !isAlone(settings, membership)));
        return new Startup(membership, tls, openDataDirectory(settings.dataOf(self), self, inUse));
    }

    @Override
    protected void started(Startup startup, ApplicationContext context) {
        Settings settings = context.getBean(Settings.class);
        StartupMembership membership = startup.membership();
        Node node = context.getBean(Node.class);
        if (!settings.supervised()) { // otherwise the parent process reports that the node is up
            HostPort listen = ListenAddressResolver.of(context.getEnvironment());
            OpenPort port = context.getBean(PortCheck.class).port();
            if (port.tls() && settings.tls() == null) {
                LOG.warn(
                        "server.ssl applies only to clients. Before another node joins, replace it"
                                + " by the setting tls.");
            }
            LOG.info(
                    "Node {} is up: {} ({})",
                    settings.id(),
                    port.url(listen.host()),
                    node.gossip().sloppyConfig().describeQuorums());
            context.getBean(EventLoop.class).execute(() -> logMissingMembers(node, membership));
        }
        if (membership.joins()) {
            EventLoop loop = context.getBean(EventLoop.class);
            ServerProcess process = context.getBean(ServerProcess.class);
            loop.execute(new JoinTask(node, loop, membership.self(), process)::requestJoin);
        } else if (!node.gossip().isMember() && !node.ring().members().membersFromFile()) {
            LOG.warn(
                    "{} was removed from the ring and serves no keys. To join again, move its"
                            + " data folder away; export --data-dir can still read it.",
                    settings.id());
        }
    }

    /** Tells the user of a new cluster at once which nodes are still to be started. */
    private static void logMissingMembers(Node node, StartupMembership membership) {
        ClusterStart.Obstacle obstacle = node.catchUp().clusterStart().obstacle();
        if (obstacle != null && !membership.joins()) {
            LOG.info("{}", obstacle.sentence());
        }
    }

    /** Whether only clients call this node: it has no parent process, and knows no other node. */
    private static boolean isAlone(Settings settings, StartupMembership membership) {
        if (settings.supervised()
                || membership.joins()
                || membership.cluster().nodes().size() > 1) {
            return false;
        }
        Membership saved = NodeDataFolders.ring(settings.dataOf(membership.self().id()));
        return saved == null || saved.membersFromFile() || saved.config().nodes().size() == 1;
    }

    private static void checkActuator(ConfigurableEnvironment environment) {
        ActuatorPaths paths = ActuatorPaths.of(environment);
        NodeRoute.requireGuarded(paths);
        if (paths.health().equals("/health")) {
            LOG.warn(
                    "/health is a route of the node itself. To reach the health of Actuator, set"
                            + " management.endpoints.web.path-mapping.health.");
        }
    }

    /**
     * Finds this node's cluster and address. If the node joins and the user has chosen no address,
     * reserves a free port for it.
     */
    private static StartupMembership findMembership(
            Settings settings, TlsSettings tls, GenericApplicationContext application) {
        ConfigurableEnvironment environment = application.getEnvironment();
        while (true) {
            StartupMembership membership =
                    StartupMembership.of("id", settings.id(), settings, tls, environment);
            if (!membership.joins() || StartupMembership.reachedAt(settings, environment) != null) {
                return membership;
            }
            try {
                PortReservation port =
                        new PortReservation(HostPort.parse(membership.self().address()));
                application.registerBean(PORT_RESERVATION, PortReservation.class, () -> port);
                return membership;
            } catch (IOException taken) {
                // Another node has just chosen this port.
            }
        }
    }

    /**
     * Warns about data files of the first Mini Dynamo, which kept the data of all nodes in one
     * folder.
     */
    private static void warnOfOldData(Settings settings, NodeId self) {
        Path data = settings.dataOf(self);
        for (String name : List.of("kv_" + self + ".wal", "kv_" + self + ".snap.json")) {
            for (Path file : List.of(data.resolve(name), data.resolveSibling(name))) {
                if (Files.exists(file)) {
                    LOG.warn("{} is a data file of the first Mini Dynamo; it is ignored.", file);
                    return;
                }
            }
        }
    }

    /** Opens the data directory before Spring creates beans, to report errors in one sentence. */
    private static FileDisk openDataDirectory(Path dataDir, NodeId self, InUseCheck inUse) {
        new NodeDataFolders(dataDir).requireNoneBeside(self);
        try {
            FileDisk disk = FileDisk.open(dataDir);
            LOG.info(
                    "The data folder is {}. It {}.",
                    disk.locate(""),
                    NodeDataFolders.isOfANode(dataDir) ? "has been used before" : "is empty");
            return disk;
        } catch (DataDirectoryInUseException e) {
            throw inUse.lockedFolder(self);
        } catch (IOException e) {
            throw new CommandException(
                    "data-dir is \"%s\", which cannot be used: %s."
                            .formatted(dataDir, CommandException.cause(e)));
        }
    }
}
