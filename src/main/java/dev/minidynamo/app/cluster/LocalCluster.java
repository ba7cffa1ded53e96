package dev.minidynamo.app.cluster;

import dev.minidynamo.app.inuse.InUseCheck;
import dev.minidynamo.app.members.NodeDataFolders;
import dev.minidynamo.app.setup.NodeArguments;
import dev.minidynamo.client.Polling;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.DefaultCluster;
import dev.minidynamo.config.HostPort;
import dev.minidynamo.config.NodesFile;
import dev.minidynamo.config.Settings;
import dev.minidynamo.process.ControlException;
import dev.minidynamo.process.NodeLaunchSpec;
import dev.minidynamo.process.NodePlanner;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The processes of a cluster on this machine. This class gathers the {@link StartFacts}, and turns
 * the {@link StartPlan} into the arguments of each node. It does so again whenever a node starts,
 * because the user may have changed the file or the members in the meantime.
 */
final class LocalCluster implements NodePlanner {

    /** How long to wait for the process of a node to end after the node has left the ring. */
    private static final Duration END_TIMEOUT = Duration.ofSeconds(10);

    /**
     * How long to wait for a change of the ring. A change usually takes a few seconds, and after 15
     * seconds the nodes log what delays it.
     */
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(25);

    private final NodeArguments arguments;
    private final Settings settings;
    private final ConfigurableEnvironment environment;
    private final NodeDataFolders folders;

    /** See {@link StartFacts#requestedSize}. */
    private @Nullable Integer requestedSize;

    LocalCluster(NodeArguments arguments, Settings settings, ConfigurableEnvironment environment) {
        this.arguments = arguments;
        this.settings = settings;
        this.environment = environment;
        this.folders = folders(settings);
        this.requestedSize = settings.clusterSize();
    }

    static NodeDataFolders folders(Settings settings) {
        return new NodeDataFolders(Path.of(Objects.requireNonNullElse(settings.dataDir(), "data")));
    }

    /** Reads the file and the data folders. Fails if the file is invalid. */
    synchronized StartFacts readFacts() {
        boolean isDefault = NodesFile.isDefault(settings.config());
        ClusterConfig file =
                isDefault ? shippedFile() : NodesFile.read(settings.config(), environment);
        String name = file == null ? environment.getProperty("dynamo.cluster", "") : file.cluster();
        return new StartFacts(
                settings.config(),
                file,
                file != null && !NodesFile.saysExactly(settings.config(), file),
                isDefault ? size -> NodesFile.readDefault(size, settings, environment) : null,
                requestedSize,
                folders.newestRing(name.isBlank() ? DefaultCluster.NAME : name),
                folders.root(),
                folders.nodes());
    }

    /**
     * Returns the cluster in the unedited nodes.json of the repository, or null if the working
     * folder has no such file.
     */
    private @Nullable ClusterConfig shippedFile() {
        try {
            return settings.config().equals(NodesFile.NAME) && Files.exists(Path.of(NodesFile.NAME))
                    ? NodesFile.readDefault(DefaultCluster.SIZE, settings, environment)
                    : null;
        } catch (CommandException overridden) {
            // A setting such as DYNAMO_N=5 does not fit the file's three nodes.
            return null;
        }
    }

    synchronized StartPlan decide(StartFacts facts) {
        return StartPlan.decide(facts, HostPort::nextFreeAfter);
    }

    /** Fails unless {@code --join} names only members, because a whole cluster joins no other. */
    void requireJoinNamesMembers(StartFacts facts, StartPlan plan) {
        for (HostPort address : settings.seeds()) {
            if (membersAt(address, facts, plan).findAny().isEmpty()) {
                throw new CommandException(
                        "--join names %s, which is no member of this cluster. To add a single node to another cluster, also give its name, such as --id=n4."
                                .formatted(address));
            }
        }
    }

    /** The saved ring counts too, because the advice of a waiting node has its addresses. */
    private static Stream<Member> membersAt(HostPort address, StartFacts facts, StartPlan plan) {
        Membership saved = facts.saved();
        return Stream.concat(
                        plan.cluster().nodes().stream(),
                        saved == null ? Stream.empty() : saved.config().nodes().stream())
                .filter(member -> HostPort.parse(member.address()).isSameAs(address));
    }

    /** Returns the processes for the first start. Fails if one of their ports is in use. */
    synchronized List<NodeLaunchSpec> planAll(StartFacts facts, StartPlan plan) {
        requestedSize = facts.isDefault() ? plan.file().nodes().size() : null;
        plan.nodes()
                .forEach(new InUseCheck(settings, plan.cluster().nodes())::requireFreeInCluster);
        return plan.nodes().stream()
                .map(node ->
                        launchSpec(node.id(), node.address(), clusterFlags(node.id(), facts, plan)))
                .toList();
    }

    /** Returns the plan for a start at this moment. */
    StartPlan planNextStart() {
        return decide(readFacts());
    }

    /**
     * Waits until the nodes have made the changes of a plan, or until it seems that they will not.
     * Returns the ring that they have saved by then.
     */
    ClusterConfig awaitChanges(StartPlan plan) {
        ClusterConfig planned = plan.cluster();
        return Polling.atMost(CHANGE_TIMEOUT)
                .until(
                        () -> {
                            Membership saved = folders.newestRing(planned.cluster());
                            return saved == null
                                            || StartNotes.changes(saved.config(), planned).isEmpty()
                                    ? planned
                                    : saved.config();
                        },
                        planned::equals);
    }

    @Override
    public NodeLaunchSpec planRestart(NodeLaunchSpec previous) {
        NodeId id = previous.id();
        try {
            StartFacts facts = readFacts();
            StartPlan plan = decide(facts);
            // A node that is not in the file keeps its address, because the other nodes would not
            // learn a new one.
            String address =
                    isListed(id, plan) ? plan.file().member(id).address() : previous.address();
            return launchSpec(id, address, clusterFlags(id, facts, plan));
        } catch (CommandException | UncheckedIOException invalid) {
            return previous; // The node reads the same file, and reports what is wrong.
        }
    }

    private static boolean isListed(NodeId node, StartPlan plan) {
        return plan.file().ids().contains(node) && plan.cluster().ids().contains(node);
    }

    /** Returns the flags by which a node finds its cluster. */
    List<String> clusterFlags(NodeId node, StartFacts facts, StartPlan plan) {
        if (!isListed(node, plan)) {
            return joinFlag(plan.cluster());
        }
        Stream<Member> named =
                settings.seeds().stream().flatMap(address -> membersAt(address, facts, plan));
        String localNodes =
                Stream.concat(plan.nodes().stream(), named)
                        .map(trusted -> trusted.id().value())
                        .distinct()
                        .collect(Collectors.joining(",", "--local-nodes=", ""));
        List<String> flags = new ArrayList<>(fileFlags(facts, plan));
        flags.add(localNodes);
        if (!settings.join().isEmpty()) {
            // A node that inherited the setting from the environment would not use its file.
            flags.add("--dynamo.join=");
        }
        return flags;
    }

    private List<String> fileFlags(StartFacts facts, StartPlan plan) {
        if (!facts.isDefault()) {
            // Empty values hide these settings if the node inherits them from the environment.
            return settings.clusterSize() == null && settings.firstPort() == null
                    ? List.of()
                    : List.of("--dynamo.cluster-size=", "--dynamo.first-port=");
        }
        String size = "--nodes=" + plan.file().nodes().size();
        return settings.firstPort() == null
                ? List.of(size)
                : List.of(size, "--port=" + settings.firstPort());
    }

    private static List<String> joinFlag(ClusterConfig members) {
        return List.of(
                members.nodes().stream()
                        .map(Member::address)
                        .collect(Collectors.joining(",", "--join=", "")));
    }

    private NodeLaunchSpec launchSpec(NodeId id, String address, List<String> clusterFlags) {
        return arguments.launchSpec(
                id,
                address,
                HostPort.parse(address),
                folders.of(id),
                clusterFlags,
                !Boolean.FALSE.equals(settings.faultInjection()));
    }

    @Override
    public NodeLaunchSpec planJoin(ClusterConfig members, NodeId name) {
        HostPort address = addressFor(name, members, currentFile());
        awaitFree(address, name);
        try {
            folders.clear(name);
        } catch (IOException e) {
            throw new ControlException(folders.of(name) + " could not be cleared: " + e, e);
        }
        return launchSpec(name, address.toString(), joinFlag(members));
    }

    private ClusterConfig currentFile() {
        try {
            return planNextStart().file();
        } catch (CommandException invalid) {
            throw new ControlException(invalid.sentence(), invalid);
        }
    }

    /**
     * Returns the address for a new node. If the file lists the name, the node gets the address in
     * the file. Otherwise it gets a port that the file does not use. Both rules are needed because
     * a member that restarts takes the addresses from its file.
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
        if (!Polling.atMost(END_TIMEOUT.plus(settings.drain())).until(address::isFree)) {
            throw new ControlException(
                    "%s needs the address %s, which is %s"
                            .formatted(
                                    name,
                                    address,
                                    InUseCheck.aboutPort(address, "add a node with another name")));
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
