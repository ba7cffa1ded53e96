package dev.minidynamo.store.membership;

import static dev.minidynamo.simulation.story.StoryTerms.days;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.store.membership.NodesFileDifference.Source;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.store.storage.StoreOptions;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNetwork;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeTools;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Simulated machines that find each other by their addresses, so that two can run as one member.
 * The other simulations send each request to the only machine of its member.
 */
final class AddressedMachines {

    private static final int COUNT = 12;

    private final List<Machine> machines = new ArrayList<>();
    private final SimCluster cluster;

    AddressedMachines(int n, int r, int w) {
        SimClusterSpec spec =
                new SimClusterSpec(
                        COUNT,
                        /* spares= */ 0,
                        n,
                        r,
                        w,
                        SimClusterSpec.Traffic.MIXED,
                        /* keys= */ 0,
                        /* activeMillis= */ 0,
                        new SimNetwork.Rates(0, 0, 0, 100, 300),
                        SimClusterSpec.Comparison.SELDOM,
                        SyncMode.ALWAYS,
                        SimClusterSpec.DEFAULT_VNODES,
                        /* patient= */ false);
        cluster =
                new SimCluster(
                        new SimulationPlan(1, spec, List.of()),
                        (given, ports) ->
                                machines.get(SimClusterSpec.index(given.self()))
                                        .assembly(given, ports));
        cluster.setListener(
                new SimClusterListener() {
                    @Override
                    public void opened(SimNode host, Node node) {
                        machines.get(host.index).connect(node);
                    }
                });
    }

    /** Returns another machine, with an address of its own, on which this member can start. */
    Machine machineOf(String member) {
        Machine machine = new Machine(new NodeId(member), cluster.nodes.get(machines.size()));
        machines.add(machine);
        return machine;
    }

    SimCluster cluster() {
        return cluster;
    }

    /** Delays the messages between two machines in both directions. */
    void slowLink(Machine one, Machine other, long millis) {
        cluster.network.links().slow(one.host.index, other.host.index, millis);
        cluster.network.links().slow(other.host.index, one.host.index, millis);
    }

    void waitFor(long millis) {
        cluster.loop.runFor(millis);
    }

    boolean happens(BooleanSupplier condition, long limitMillis) {
        return cluster.loop.runUntil(condition, limitMillis);
    }

    void waitUntil(BooleanSupplier condition, long limitMillis) {
        assertThat(happens(condition, limitMillis))
                .as("the condition holds within %d ms", limitMillis)
                .isTrue();
    }

    final class Machine {

        Member member;
        final SimNode host;

        /** What the running process has advised about members that run twice. */
        final List<String> advice = new ArrayList<>();

        /** Where the running process sends its requests, which it learns as a real one does. */
        private final Map<NodeId, String> connections = new HashMap<>();

        private ClusterConfig file;
        private Source source;
        private List<NodeId> named = List.of();
        private boolean sharesRings = true;
        private Machine receiver = this;

        private Machine(NodeId id, SimNode host) {
            this.host = host;
            SimNodeTools.setSendsProcessName(host, true);
            this.member = new Member(id, SimClusterSpec.member(host.index).address(), "", null);
        }

        String address() {
            return member.address();
        }

        Node node() {
            return host.node();
        }

        /** Starts or restarts the node with a {@code nodes.json} that lists these machines. */
        void startWithFile(Machine... listed) {
            List<Member> members = Stream.of(listed).map(machine -> machine.member).toList();
            startWithFile(cluster.spec.config().withNodes(members));
        }

        void startWithFile(ClusterConfig config) {
            file = config;
            source = Source.FILE;
            restart();
        }

        /** Starts a new node as {@code --join} does, but does not add it to the ring. */
        void startWithoutFile(Machine seed) {
            file = seed.node().ring().members().config();
            source = Source.MEMBERS;
            named = List.of(seed.member.id());
            restart();
        }

        /** Starts the node without a file, and adds it to the ring of another one. */
        void join(Machine seed) {
            startWithoutFile(seed);
            waitFor(seconds(0.1)); // It learns the id of the cluster from the members' first
            // replies.
            assertThat(seed.changeRing(ring -> ring.with(member))).isEmpty();
            waitFor(seconds(8));
        }

        /** Asks for a change of the ring; returns the objection, or an empty text. */
        String changeRing(UnaryOperator<Membership> change) {
            return ask((node, done) ->
                    node.ringChanges().change(change.apply(node.ring().members()), done));
        }

        boolean hasFile() {
            return source == Source.FILE;
        }

        /** Gives the machine another address. A file that it has still names the former one. */
        void moveTo(String address) {
            member = new Member(member.id(), address, "", null);
        }

        /** Returns the texts of the node's lasting problems. */
        List<String> problems() {
            return node().problemMonitor().problems().stream().map(NodeProblem::text).toList();
        }

        /** A node that has joined starts with its saved ring, as it does if no seed answers. */
        void restart() {
            if (source == Source.MEMBERS && host.last() != null) {
                file = host.last().ring().members().config();
            }
            stop();
            host.boot();
            waitUntil(() -> node() != null, seconds(5));
        }

        void stop() {
            host.endFor(SimNode.End.KILL, days(1_000));
        }

        /** Passes the requests for this machine's address on to another machine. */
        void forwardTo(Machine other) {
            receiver = other;
        }

        /** Imitates an earlier release, which does not repeat its claim of an address. */
        void stopSharingRings() {
            sharesRings = false;
        }

        void resumeSharingRings() {
            sharesRings = true;
        }

        /** Queues a task in the event loop of the node, unless the node is down. */
        void run(Consumer<Node> task) {
            if (node() != null) {
                cluster.loop.at(cluster.loop.nowNanos(), host.process(), () -> task.accept(node()));
            }
        }

        <T> T ask(BiConsumer<Node, PendingAnswer<T>> request) {
            PendingAnswer<T> answer = new PendingAnswer<>();
            run(node -> request.accept(node, answer));
            waitUntil(answer::hasArrived, seconds(10));
            return answer.answer();
        }

        /** Whether the node sends its requests for a member to this machine, and shows that. */
        boolean uses(Machine other) {
            NodeId id = other.member.id();
            return other.address().equals(connections.get(id))
                    && node().ring().members().config().member(id).equals(other.member);
        }

        boolean hasCaughtUp() {
            return node().catchUp().readEligibility() == ReadEligibility.YES;
        }

        boolean servesKeys() {
            return !node().gossip().addresses().isBypassed();
        }

        private NodeAssembly assembly(NodeOptions given, NodeEnvironment ports) {
            StoreOptions store = StoreOptions.defaults("sim", member.id());
            NodeOptions options =
                    new NodeOptions(
                            member.id(),
                            file,
                            store.withLog(given.store().log()),
                            given.hints(),
                            given.antiEntropy(),
                            given.coordinator(),
                            new MembershipOptions(source, /* drainMillis= */ 0, named));
            // The cache of the other simulations would keep a ring for each choice of addresses.
            return new NodeAssembly(options, ports.withRemote(transport(ports)));
        }

        private Transport transport(NodeEnvironment ports) {
            return (to, request, priority, timeout, onReply) -> {
                Machine target =
                        machines.stream()
                                .filter(machine -> machine.address().equals(connections.get(to)))
                                .max(Comparator.comparing(machine -> machine.node() != null))
                                .orElse(null);
                boolean isSent =
                        connections.containsKey(to)
                                && (sharesRings || !(request instanceof Request.ShareRing));
                if (target == null || !isSent) {
                    Reply failed =
                            new Reply.Failed(
                                    isSent ? Reply.Failure.UNREACHABLE : Reply.Failure.NOT_SENT,
                                    "");
                    ports.scheduler().execute(() -> onReply.accept(failed));
                } else {
                    Machine reached = target.receiver;
                    Consumer<Reply> checked = reply -> onReply.accept(reached.asReplyOf(to, reply));
                    ports.remote().send(reached.host.id, request, priority, timeout, checked);
                }
            };
        }

        /**
         * Checks who has answered, as {@code PeerConnection} does. Otherwise one member would
         * acknowledge the writes for another. The refusal of a whole batch names no sender.
         */
        private Reply asReplyOf(NodeId asked, Reply reply) {
            return member.id().equals(asked)
                            || reply instanceof Reply.Failed
                            || reply.isRefusal(Reply.Reason.RING_MISMATCH)
                    ? reply
                    : new Reply.Failed(Reply.Failure.BROKEN, member.id() + " answered");
        }

        private void connect(Node node) {
            advice.clear();
            connections.clear();
            connectToNewMembers(node.ring().members());
            node.gossip().onChange(this::connectToNewMembers);
            node.gossip().addresses().onMove(moved -> connections.put(moved.id(), moved.address()));
            node.gossip().secondProcessAdvisor().onAdvice(advice::add);
        }

        private void connectToNewMembers(Membership members) {
            connections.keySet().retainAll(members.config().ids());
            members.config().nodes().forEach(m -> connections.putIfAbsent(m.id(), m.address()));
        }
    }
}
