package dev.minidynamo.app.cluster;

import dev.minidynamo.app.members.NodeDataFolders;
import dev.minidynamo.app.setup.NodeProcessLauncher;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.DefaultCluster;
import dev.minidynamo.config.HostPort;
import dev.minidynamo.config.NodesFile;
import dev.minidynamo.config.Settings;
import dev.minidynamo.process.ControlException;
import dev.minidynamo.process.NewNodePlanner;
import dev.minidynamo.process.NodeLaunchSpec;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;

import org.springframework.core.env.ConfigurableEnvironment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which nodes run on this machine, and with which addresses and flags. After a restart, the
 * cluster has the same nodes as before. Users can add nodes on the dashboard.
 */
final class LocalCluster implements NewNodePlanner {

    /** The time in which the process of a node ends after the node has left the ring. */
    private static final Duration END_TIMEOUT = Duration.ofSeconds(10);

    private final NodeProcessLauncher launcher;
    private final Settings settings;
    private final ClusterConfig configuredCluster;
    private final NodeDataFolders folders;

    LocalCluster(NodeProcessLauncher launcher, Settings settings, ClusterConfig configuredCluster) {
        this.launcher = launcher;
        this.settings = settings;
        this.configuredCluster = configuredCluster;
        this.folders = folders(settings);
    }

    static NodeDataFolders folders(Settings settings) {
        return new NodeDataFolders(Path.of(Objects.requireNonNullElse(settings.dataDir(), "data")));
    }

    /**
     * Returns the cluster in nodes.json, or a default cluster if the file is missing. Changes of
     * the members that users have made are not included; see {@link #lastMembers}. The default
     * cluster has as many nodes as the flag {@code --nodes} says. Without the flag, it has as many
     * as at the last start, or three if this is the first start or if users have changed the
     * members.
     */
    static ClusterConfig read(Settings settings, ConfigurableEnvironment environment) {
        Membership last = folders(settings).newestRing(DefaultCluster.NAME);
        return NodesFile.read(
                settings,
                last != null && last.ofFiles() ? last.config().nodes().size() : DefaultCluster.SIZE,
                environment);
    }

    /**
     * Returns the cluster with the members that it had when it last ran: the nodes in nodes.json,
     * unless users have added or removed members.
     */
    static ClusterConfig lastMembers(Settings settings, ClusterConfig file) {
        Membership last = folders(settings).newestRing(file.cluster());
        if (last == null) {
            return file;
        }
        int nodes = last.config().nodes().size();
        Integer requestedSize = settings.clusterSize();
        // A larger default cluster must not list a member that runs elsewhere, and so start it
        // here.
        boolean mayGrow =
                last.ofFiles()
                        || (NodesFile.isDefault(settings.config())
                                && folders(settings).hasAllThatAreListed(last, file));
        if (requestedSize != null && (mayGrow ? requestedSize < nodes : requestedSize != nodes)) {
            throw new CommandException(
                    "the cluster in %s has %d nodes; start it without --nodes, then add or remove nodes on the dashboard, or create a new cluster with --data-dir."
                            .formatted(folders(settings).root().toAbsolutePath(), nodes));
        }
        folders(settings).requireNoDataLeftOut(last, file);
        return last.ofFiles() ? file : folders(settings).members(last, file);
    }

    /**
     * Plans the processes of the members that run on this machine: those in nodes.json, and others
     * that have a data folder here. All other members are started elsewhere.
     */
    void planAll(ClusterConfig members) {
        for (Member node : members.nodes()) {
            if (configuredCluster.ids().contains(node.id())) {
                launcher.add(plan(node, sizeFlag()));
            } else if (Files.exists(folders.of(node.id()))) {
                launcher.add(plan(node, joinFlag(members)));
            }
        }
    }

    /** Returns the flag with the size of the default cluster, or none if a file has the nodes. */
    private List<String> sizeFlag() {
        return NodesFile.isDefault(settings.config())
                ? List.of("--nodes=" + configuredCluster.nodes().size())
                : List.of();
    }

    /** Returns the flag by which a node that is not in nodes.json finds its cluster. */
    private static List<String> joinFlag(ClusterConfig members) {
        return List.of(
                members.nodes().stream()
                        .map(Member::address)
                        .collect(Collectors.joining(",", "--join=", "")));
    }

    private NodeLaunchSpec plan(Member node, List<String> cluster) {
        return launcher.plan(
                node,
                HostPort.parse(node.address()),
                folders.of(node.id()),
                cluster,
                !Boolean.FALSE.equals(settings.faultInjection()));
    }

    @Override
    public NodeLaunchSpec plan(ClusterConfig members, NodeId name) {
        HostPort address = addressFor(name, members, configuredCluster);
        awaitFree(address, name);
        try {
            folders.clear(name);
        } catch (IOException e) {
            throw new ControlException(folders.of(name) + " could not be cleared: " + e, e);
        }
        return plan(new Member(name, address.toString(), "", null), joinFlag(members));
    }

    /**
     * Returns the address for a new node. A member that restarts uses the addresses in its file, so
     * a listed name gets its listed address, and no other name gets a listed port.
     */
    static HostPort addressFor(NodeId name, ClusterConfig members, ClusterConfig file) {
        if (file.ids().contains(name)) {
            return HostPort.parse(file.member(name).address());
        }
        HostPort free =
                HostPort.nextFreeAfter(
                        Stream.concat(members.nodes().stream(), file.nodes().stream()).toList());
        if (free == null) {
            throw new ControlException("There is no free port above those of the cluster.");
        }
        return free;
    }

    /** A node that has just left the ring keeps its port until its process has ended. */
    private void awaitFree(HostPort address, NodeId name) {
        long deadline = System.nanoTime() + END_TIMEOUT.plus(settings.drain()).toNanos();
        while (!address.isFree()) {
            if (System.nanoTime() - deadline > 0) {
                throw new ControlException(
                        "%s needs the address %s, which is in use. Free it, or add a node with another name."
                                .formatted(name, address));
            }
            LockSupport.parkNanos(50_000_000);
        }
    }

    @Override
    public NodeId nextName(ClusterConfig members) {
        for (int i = members.nodes().size() + 1; ; i++) {
            NodeId name = new NodeId("n" + i);
            if (!members.ids().contains(name) && folders.isFree(name)) {
                return name;
            }
        }
    }
}
