package dev.minidynamo.app.inuse;

import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.DefaultCluster;
import dev.minidynamo.config.HostPort;
import dev.minidynamo.config.NodesFile;
import dev.minidynamo.config.OperatingSystem;
import dev.minidynamo.config.Settings;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * Decides what to say about a port or a data folder that is in use. It first finds out who has it,
 * and then chooses the advice that fits what the user is starting.
 */
public final class InUseCheck {

    private static final InUseAdvice ADVICE = new InUseAdvice(OperatingSystem.CURRENT);

    private final Settings settings;
    private final List<Member> nodes;

    /**
     * @param nodes the members of the cluster, whose ports are never offered as free
     */
    public InUseCheck(Settings settings, List<Member> nodes) {
        this.settings = settings;
        this.nodes = nodes;
    }

    // ---- ports

    /** Fails if a node that is started alone, or by its agent, cannot listen on the address. */
    public void requireFreeForNode(NodeId node, HostPort address) {
        require("node " + node, address, node, free -> otherAddressOfNode(node, free));
    }

    /** Fails if the agent of a node cannot listen on the address. */
    public void requireFreeForAgent(NodeId node, HostPort address) {
        require(
                "the agent of " + node,
                address,
                node,
                free ->
                        isMember(node)
                                ? "write %s into %s as the agent of %s, and restart the dashboard"
                                        .formatted(free, fileName(), node)
                                : "use --agent=" + free);
    }

    /** Fails if a node of a whole cluster cannot listen on its address. */
    public void requireFreeInCluster(Member node) {
        require(
                "node " + node.id(),
                HostPort.parse(node.address()),
                /* node= */ null,
                free ->
                        NodesFile.isDefault(settings.config())
                                ? otherPorts("the cluster")
                                : listing(node.id(), free));
    }

    /**
     * Fails if a server for browsers cannot listen on the address.
     *
     * @param withCluster whether the same start runs the nodes
     */
    public void requireFreeForPages(String server, HostPort address, boolean withCluster) {
        boolean movesWithNodes =
                withCluster
                        && settings.listen() == null
                        && address.equals(settings.dashboard())
                        && NodesFile.isDefault(settings.config());
        require(
                server,
                address,
                /* node= */ null,
                free -> movesWithNodes ? otherPorts("the cluster") : "use --listen=" + free);
    }

    /**
     * @param node the node that may be running already, with its data folder
     * @param otherWay returns what the user can do, given a free address
     */
    private void require(
            String server,
            HostPort address,
            @Nullable NodeId node,
            Function<HostPort, String> otherWay) {
        if (!address.isInUse(server, settings.secret() != null || settings.insecure())) {
            return;
        }
        FolderUser user = node == null ? null : FolderUser.of(settings.dataOf(node));
        if (node != null && user != null && isSame(node, user)) {
            throw unavailable(ADVICE.nodeRuns(node.value(), user));
        }
        PortUser portUser = PortUser.at(address);
        // The port may be held by this same member, running with another folder. No other port is
        // suggested then, because the member would run twice.
        boolean mayRunAlready = node != null && isMember(node) && portUser != PortUser.UNKNOWN;
        HostPort free = mayRunAlready ? null : address.nextFreeBeside(nodes);
        throw unavailable(
                "%s cannot listen on %s: the port is %s"
                        .formatted(
                                server,
                                address,
                                ADVICE.portIsTaken(
                                        address.port(),
                                        portUser,
                                        free == null ? "" : otherWay.apply(free))));
    }

    /**
     * Returns advice on how to move a node to the address {@code free}, or an empty text. For a
     * member, a flag on this node alone is not enough, because the other nodes have to learn the
     * new address.
     */
    private String otherAddressOfNode(NodeId node, HostPort free) {
        if (settings.addr() != null || free.host().equals("0.0.0.0")) {
            // The other nodes call this node at an address that only the operator can change.
            return "";
        }
        if (!isMember(node)) {
            return "use --listen=" + free;
        }
        boolean isDefault = NodesFile.isDefault(settings.config());
        if (isDefault && (settings.firstPort() != null || settings.clusterSize() != null)) {
            // Editing the file is not advised, because --port and --nodes would conflict with an
            // edited file.
            return otherPorts("every node");
        }
        return listing(node, free)
                + ", and restart every node with that file"
                + (settings.listen() == null || settings.supervised()
                        ? ""
                        : ", this one without --listen")
                + (isDefault && !Files.exists(Path.of(NodesFile.NAME))
                        ? " (the command init creates the file)"
                        : "");
    }

    private boolean isMember(NodeId node) {
        return nodes.stream().anyMatch(member -> member.id().equals(node));
    }

    private String listing(NodeId node, HostPort free) {
        return "write %s into %s as the address of %s".formatted(free, fileName(), node);
    }

    private String fileName() {
        return NodesFile.isDefault(settings.config()) ? NodesFile.NAME : settings.config();
    }

    private static String otherPorts(String what) {
        Integer first = DefaultCluster.freeFirstPort();
        return first == null ? "" : "start " + what + " with --port=" + first;
    }

    /**
     * Returns the end of a sentence about an address that is in use, from "in use by" on.
     *
     * @param otherWay what the user can do instead of ending the program; may be empty
     */
    public static String aboutPort(HostPort address, String otherWay) {
        return ADVICE.portIsTaken(address.port(), PortUser.at(address), otherWay);
    }

    // ---- folders

    /** Returns the error for a node whose data folder has turned out to be locked. */
    public CommandException lockedFolder(NodeId node) {
        Path folder = settings.dataOf(node);
        FolderUser user = FolderUser.of(folder);
        if (user == null) {
            return new CommandException(unknownUser(folder));
        }
        return new CommandException(
                isSame(node, user)
                        ? ADVICE.nodeRuns(node.value(), user)
                        : InUseAdvice.folderOfAnother(folder, user));
    }

    private boolean isSame(NodeId node, FolderUser user) {
        return user.name() == null ? settings.dataDir() == null : node.value().equals(user.name());
    }

    /**
     * Fails if nodes run with some of the folders, which are those of a cluster in {@code root}.
     */
    public static void requireUnused(Path root, List<Path> folders) {
        List<FolderUser> users =
                folders.stream().sorted().map(FolderUser::of).filter(Objects::nonNull).toList();
        if (!users.isEmpty()) {
            throw unavailable(ADVICE.clusterRuns(root.toAbsolutePath(), users));
        }
    }

    /** Returns the message for a locked folder that is to be exported. */
    public static String aboutExported(Path folder) {
        FolderUser user = FolderUser.of(folder);
        return user == null ? unknownUser(folder) : ADVICE.folderIsRead(folder, user);
    }

    /** Returns the message for a locked folder whose process cannot be seen. */
    public static String unknownUser(Path folder) {
        return folder + " is in use by a node, perhaps of another user or in a container; stop it.";
    }

    private static CommandException unavailable(String message) {
        return new CommandException(CommandException.UNAVAILABLE, message);
    }
}
