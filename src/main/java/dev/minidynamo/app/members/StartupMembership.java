package dev.minidynamo.app.members;

import dev.minidynamo.api.MembersReport;
import dev.minidynamo.app.environment.ListenAddressResolver;
import dev.minidynamo.app.setup.ServerProgram;
import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.NodeResult;
import dev.minidynamo.client.Server;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.HostPort;
import dev.minidynamo.config.NodesFile;
import dev.minidynamo.config.Settings;
import dev.minidynamo.config.TlsSettings;
import dev.minidynamo.store.membership.NodesFileDifference.Source;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The node to start, and its cluster.
 *
 * <p>Without the flag {@code --join}, both come from {@code nodes.json}. With {@code --join}, a
 * node that has saved a ring uses {@code nodes.json} if that file contains the node, and its saved
 * ring otherwise. A new node gets the ring from a member. If no member answers and {@code
 * nodes.json} contains the node, it is the first node of a new cluster and uses the file. So the
 * same command starts the first nodes of a cluster and all later ones.
 *
 * @param joins whether the node is not a member yet and must join
 */
public record StartupMembership(ClusterConfig cluster, Source source, Member self, boolean joins) {

    /**
     * How long a new node waits for the ring from a member. The node cannot start without the ring,
     * so it allows time for a busy member.
     */
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(5);

    /**
     * How long a node that has a saved ring waits for the current ring. The time is short, because
     * the node can also start with its saved ring.
     */
    private static final Duration REFRESH_TIMEOUT = Duration.ofSeconds(1);

    private static final int UNAUTHORIZED = 401;

    /**
     * Finds the node {@code name} and its cluster. {@code flag} is the flag that set the name, for
     * error messages.
     */
    public static StartupMembership of(
            String flag,
            String name,
            Settings settings,
            TlsSettings tls,
            ConfigurableEnvironment environment) {
        if (!settings.seeds().isEmpty()) {
            return joining(id(name), settings, tls, environment);
        }
        ClusterConfig cluster = NodesFile.read(settings, environment);
        Member self = NodesFile.member(flag, name, cluster);
        requireFreeAddresses(settings, tls, self.id(), cluster);
        return new StartupMembership(cluster, sourceOfFile(settings), self, false);
    }

    private static Source sourceOfFile(Settings settings) {
        return NodesFile.isDefault(settings.config()) ? Source.DEFAULT : Source.FILE;
    }

    /**
     * Fails if nodes.json uses an address of a member that joined later. For example, n4 has joined
     * with port 9004, and nodes.json now gives this port to n3. If n4 was removed while this node
     * was down, only the other members know it, so they are asked.
     */
    private static void requireFreeAddresses(
            Settings settings, TlsSettings tls, NodeId self, ClusterConfig file) {
        Membership saved = NodeDataFolders.ring(settings.dataOf(self));
        if (saved == null
                || !saved.config().cluster().equals(file.cluster())
                || saved.displacedBy(file).isEmpty()) {
            return;
        }
        List<HostPort> others =
                file.nodes().stream()
                        .filter(node -> !node.id().equals(self))
                        .map(node -> HostPort.parse(node.address()))
                        .toList();
        List<NodeId> members;
        try {
            members =
                    fetchRing(others, ServerProgram.nodeClient(settings, tls), REFRESH_TIMEOUT)
                            .config()
                            .ids();
        } catch (CommandException noAnswer) {
            return; // This node will learn the ring from the first member that it meets.
        }
        for (Member other : saved.displacedBy(file)) {
            if (members.contains(other.id())) {
                throw new CommandException(
                        "%s gives the address %s to another node, but %s joined with it later."
                                .formatted(settings.config(), other.address(), other.id()));
            }
        }
    }

    private static StartupMembership joining(
            NodeId id, Settings settings, TlsSettings tls, ConfigurableEnvironment environment) {
        // A default cluster may run on other ports than its file says, so the addresses come from
        // its members.
        boolean isDefault = NodesFile.isDefault(settings.config());
        ClusterConfig file =
                isDefault ? null : NodesFile.readIfContains(id, settings.config(), environment);
        Membership saved = NodeDataFolders.ring(settings.dataOf(id));
        if (saved != null) {
            ClusterConfig cluster =
                    file == null
                            ? keepingOwnAddress(
                                    id,
                                    saved,
                                    updatedByMembers(saved.config(), settings, tls),
                                    reachedAt(settings, environment))
                            : file;
            return new StartupMembership(
                    cluster,
                    file == null ? Source.MEMBERS : Source.FILE,
                    self(id, cluster, settings, environment),
                    false);
        }
        MembersReport found;
        try {
            found =
                    fetchRing(
                            settings.seeds(),
                            ServerProgram.nodeClient(settings, tls),
                            JOIN_TIMEOUT);
        } catch (CommandException noAnswer) {
            ClusterConfig first = isDefault ? defaultNamedBySeeds(id, settings, environment) : file;
            if (first == null) {
                throw noAnswer;
            }
            return new StartupMembership(first, sourceOfFile(settings), first.member(id), false);
        }
        ClusterConfig cluster = found.config();
        Member self = self(id, cluster, settings, environment);
        boolean member = cluster.ids().contains(id);
        boolean up = found.nodes().stream().anyMatch(n -> n.answers() && n.id().equals(id));
        if (member && (up || !isAt(self, reachedAt(settings, environment)))) {
            throw CommandException.invalidValue(
                    "id",
                    id.value(),
                    "a new name, because the node at " + self.place() + " already has this one");
        }
        return new StartupMembership(cluster, Source.MEMBERS, self, !member);
    }

    /**
     * Returns the cluster in nodes.json, which is a default cluster, if it contains the node and
     * {@code --join} names one of that cluster's ports on this machine. Otherwise returns null,
     * because the user means another cluster.
     */
    private static @Nullable ClusterConfig defaultNamedBySeeds(
            NodeId id, Settings settings, ConfigurableEnvironment environment) {
        ClusterConfig file = NodesFile.readIfContains(id, settings.config(), environment);
        return file != null && hasLocalPortOf(file, settings.seeds()) ? file : null;
    }

    static boolean hasLocalPortOf(ClusterConfig cluster, List<HostPort> seeds) {
        List<Integer> ports =
                cluster.nodes().stream()
                        .map(node -> HostPort.parse(node.address()).port())
                        .toList();
        return seeds.stream().anyMatch(seed -> ports.contains(seed.port()) && seed.loopback());
    }

    /**
     * Returns {@code updated} with the node's saved address if the node is started at that address.
     * If the members know the node under another address, a new machine has replaced this one. This
     * node must then not mistake the new machine's address for its own.
     */
    static ClusterConfig keepingOwnAddress(
            NodeId id, Membership saved, ClusterConfig updated, @Nullable HostPort given) {
        if (given == null || !saved.contains(id) || !isAt(saved.config().member(id), given)) {
            return updated;
        }
        return Membership.of(updated).withMoves(List.of(saved.config().member(id))).config();
    }

    /**
     * Returns the ring that the node saved, with the current addresses and quorums from the first
     * member that answers. If no member of this cluster answers, returns the saved ring unchanged.
     */
    private static ClusterConfig updatedByMembers(
            ClusterConfig saved, Settings settings, TlsSettings tls) {
        try {
            ClusterConfig now =
                    fetchRing(
                                    settings.seeds(),
                                    ServerProgram.nodeClient(settings, tls),
                                    REFRESH_TIMEOUT)
                            .config();
            return now.cluster().equals(saved.cluster())
                    ? Membership.of(saved).updatedBy(now).withQuorumsOf(now).config()
                    : saved;
        } catch (CommandException | IllegalArgumentException noAnswer) {
            return saved;
        }
    }

    /**
     * Returns the ring of the first member that answers with a valid one. Fails if there is none.
     */
    private static MembersReport fetchRing(
            List<HostPort> members, NodeClient http, Duration timeout) {
        List<String> reasons = new ArrayList<>();
        for (HostPort member : members) {
            NodeResult<MembersReport> result =
                    http.at(new Server(member.toString(), member.toString()), timeout).members();
            MembersReport ring = result.orNull();
            if (ring != null && isValid(ring)) {
                return ring;
            }
            if (result instanceof NodeResult.Silent<?> silent) {
                reasons.add(
                        "no answer from "
                                + member
                                + " ("
                                + ClientException.reasonOf(silent.cause())
                                + ")");
            } else {
                reasons.add(
                        member
                                + (result.isRefusedWith(UNAUTHORIZED)
                                        ? " requires the secret (DYNAMO_SECRET)"
                                        : " is not a node"));
            }
        }
        throw new CommandException(
                CommandException.UNAVAILABLE,
                "no cluster to join was found: " + String.join(", ", reasons) + ".");
    }

    private static boolean isValid(MembersReport ring) {
        try {
            return ring.config().n() > 0;
        } catch (RuntimeException notANode) {
            return false;
        }
    }

    private static NodeId id(String text) {
        try {
            return new NodeId(text);
        } catch (IllegalArgumentException e) {
            throw new CommandException(e.getMessage() + ".");
        }
    }

    /**
     * Returns the address at which the other nodes reach a joining node, or null if the user has
     * not set it.
     */
    public static @Nullable HostPort reachedAt(
            Settings settings, ConfigurableEnvironment environment) {
        return settings.addr() == null
                ? ListenAddressResolver.given(settings, environment)
                : settings.addr();
    }

    private static boolean isAt(Member member, @Nullable HostPort given) {
        return given == null || given.toString().equals(member.address());
    }

    private static Member self(
            NodeId id,
            ClusterConfig cluster,
            Settings settings,
            ConfigurableEnvironment environment) {
        if (cluster.ids().contains(id)) {
            return cluster.member(id);
        }
        HostPort agent = settings.agent();
        return new Member(
                id,
                address(reachedAt(settings, environment), cluster),
                settings.zone(),
                agent == null ? null : agent.toString());
    }

    /**
     * Returns the address of a new node: the given one, or else the next free port above those of
     * the members. Without a given address, fails if the members are not on a loopback address,
     * because the new node may then be on another machine.
     */
    private static String address(@Nullable HostPort given, ClusterConfig cluster) {
        if (given != null) {
            if (given.host().equals("0.0.0.0")) {
                throw CommandException.invalidValue(
                        "listen",
                        given.toString(),
                        "an address at which the other nodes can reach this one, such as"
                                + " 127.0.0.1:9004");
            }
            return given.toString();
        }
        HostPort beside = HostPort.nextFreeAfter(cluster.nodes());
        if (beside == null || !beside.loopback()) {
            throw new CommandException(
                    "listen is missing; it must be the address at which the other nodes can reach"
                            + " this one.");
        }
        return beside.toString();
    }
}
