package dev.minidynamo.process;

import dev.minidynamo.api.ThreadLimit;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.Polling;
import dev.minidynamo.process.NodeProcessControl.Action;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * All nodes that this process observes and controls: its own child processes, or those of remote
 * agents. {@link #updateMembers} updates the list of nodes when members join or leave the ring.
 */
public final class ProcessSupervisor implements AutoCloseable {

    /**
     * How often each node is checked: often enough for the dashboard to show the end of a process
     * without a visible delay.
     */
    private static final Duration TICK_INTERVAL = Duration.ofMillis(200);

    /** How long a node that has left the ring gets to end by itself before it is stopped. */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);

    /** How many past events are kept. The limit saves memory if a node fails again and again. */
    private static final int MAX_EVENTS = 500;

    private final List<NodeProcessControl> nodes = new CopyOnWriteArrayList<>();
    private final List<NodeProcessControl> removed = new CopyOnWriteArrayList<>();
    private final Deque<NodeProcessEvent> events = new ArrayDeque<>();
    private final List<Consumer<NodeProcessEvent>> listeners = new ArrayList<>();
    private final NodeClient http;
    private final NodeProcess.@Nullable Dependencies processDependencies;
    private final @Nullable NodePlanner planner;
    private final List<Runnable> beforeClose = new CopyOnWriteArrayList<>();
    private final List<Consumer<NodeProcessView>> beforeEnd = new CopyOnWriteArrayList<>();

    /** The newest ring that the nodes are known to have. */
    private Membership ring;

    private volatile boolean supervising;

    private ProcessSupervisor(
            Membership ring,
            NodeClient http,
            @Nullable NodeStarter starter,
            BiConsumer<NodeId, String> log,
            @Nullable NodePlanner planner) {
        this.http = http;
        this.ring = ring;
        this.planner = planner;
        this.processDependencies =
                starter == null
                        ? null
                        : new NodeProcess.Dependencies(
                                starter,
                                planner == null ? UnaryOperator.identity() : planner::planRestart,
                                http::isHealthy,
                                NodeProcess.MAX_PAUSE,
                                log,
                                this::publish);
    }

    /**
     * Creates a supervisor of child processes. {@code log} receives each line of their output.
     * Without a planner, no nodes can be added later.
     *
     * @param ring the ring with which the nodes start, which lacks the nodes that have yet to join
     */
    public static ProcessSupervisor ofProcesses(
            Membership ring,
            List<NodeLaunchSpec> launchSpecs,
            NodeStarter starter,
            NodeClient http,
            BiConsumer<NodeId, String> log,
            @Nullable NodePlanner planner) {
        ProcessSupervisor supervisor = new ProcessSupervisor(ring, http, starter, log, planner);
        launchSpecs.forEach(launchSpec -> supervisor.nodes.add(supervisor.newProcess(launchSpec)));
        return supervisor;
    }

    /** Creates a supervisor of nodes that are controlled by the agents in nodes.json. */
    public static ProcessSupervisor ofAgents(ClusterConfig cluster, NodeClient http) {
        Membership ring = Membership.of(cluster);
        ProcessSupervisor supervisor = new ProcessSupervisor(ring, http, null, (_, _) -> {}, null);
        supervisor.updateMembers(ring);
        return supervisor;
    }

    private NodeProcessControl newProcess(NodeLaunchSpec launchSpec) {
        return new NodeProcess(launchSpec, Objects.requireNonNull(processDependencies));
    }

    /** Starts the nodes that belong to this process, and observes all nodes. */
    public synchronized void start() {
        nodes.forEach(NodeProcessControl::start);
        supervising = true;
        nodes.forEach(this::startSupervising);
    }

    private void startSupervising(NodeProcessControl node) {
        if (supervising) {
            Thread.ofPlatform().name("watch-" + node.id()).daemon().start(() -> supervise(node));
        }
    }

    /**
     * Observes a node until it is removed. A node that has left the ring usually ends by itself; if
     * its process still runs after {@link #SHUTDOWN_TIMEOUT}, stops it.
     */
    private void supervise(NodeProcessControl node) {
        try {
            while (supervising && nodes.contains(node)) {
                tick(node);
                Thread.sleep(TICK_INTERVAL);
            }
            if (supervising) {
                node.awaitExit(SHUTDOWN_TIMEOUT);
                node.stop();
                removed.remove(node);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Observes a node once. Publishes an exception as an event, so that the observation continues.
     */
    private void tick(NodeProcessControl node) {
        try {
            node.tick();
        } catch (RuntimeException | Error e) {
            ThreadLimit.noticeIn(e);
            long now = System.currentTimeMillis();
            ProcessState state = node.view().state();
            publish(new NodeProcessEvent(now, node.id(), state, "cannot be observed: " + e));
        }
    }

    private void publish(NodeProcessEvent event) {
        List<Consumer<NodeProcessEvent>> toNotify;
        synchronized (events) {
            events.addLast(event);
            if (events.size() > MAX_EVENTS) {
                events.removeFirst();
            }
            toNotify = List.copyOf(listeners);
        }
        toNotify.forEach(listener -> listener.accept(event));
    }

    /**
     * Calls {@code listener} with the latest past events and with every new event. The listener
     * must not block.
     */
    public void onEvent(Consumer<NodeProcessEvent> listener) {
        synchronized (events) {
            events.forEach(listener);
            listeners.add(listener);
        }
    }

    /** Returns the name that the next node would get. */
    public NodeId nextName(ClusterConfig cluster) {
        return planner().nextName(cluster);
    }

    private NodePlanner planner() {
        if (planner == null) {
            throw new ControlException(
                    "This dashboard cannot start nodes, because agents on other machines run them."
                            + " Start a node there and let it join. It then appears here.");
        }
        return planner;
    }

    /** Starts a new node, which is not a member of the ring yet. */
    public synchronized NodeProcessControl add(ClusterConfig cluster, NodeId id) {
        if (find(id).isPresent()) {
            throw new ControlException("The node " + id + " already exists.");
        }
        // An earlier node with this id may still hold the folder, for example if it is paused.
        removed.stream().filter(old -> old.id().equals(id)).forEach(NodeProcessControl::stop);
        NodeProcessControl node = newProcess(planner().planJoin(cluster, id));
        nodes.add(node);
        node.start();
        startSupervising(node);
        return node;
    }

    /**
     * Adds the nodes that have joined the ring, and removes those that have left it. A node has
     * left if it was in one ring, and a later ring lacks it. An earlier ring is ignored: a former
     * member that is about to join again reports the ring that it had when it was removed.
     */
    public synchronized void updateMembers(Membership next) {
        if (next.changes() < ring.changes()) {
            return;
        }
        for (ClusterConfig.Member member : next.config().nodes()) {
            if (find(member.id()).isEmpty()) {
                NodeProcessControl node = new RemoteNodeControl(member, http, this::publish);
                nodes.add(node);
                startSupervising(node);
            }
        }
        List<NodeId> left = new ArrayList<>(ring.config().ids());
        left.removeAll(next.config().ids());
        ring = next;
        left.forEach(id -> find(id).ifPresent(this::remove));
    }

    public synchronized void remove(NodeProcessControl node) {
        removed.add(node);
        nodes.remove(node);
    }

    /**
     * Waits until all child processes are up; returns false after the timeout, or if one of them is
     * not running.
     */
    public boolean awaitUp(Duration timeout) {
        Predicate<List<ProcessState>> allUp =
                states -> states.stream().allMatch(ProcessState.UP::equals);
        return allUp.test(
                new Polling(timeout, Duration.ofMillis(20))
                        .until(
                                () ->
                                        nodes.stream()
                                                .filter(NodeProcess.class::isInstance)
                                                .map(node -> node.view().state())
                                                .toList(),
                                allUp.or(states ->
                                        !states.stream().allMatch(ProcessState::running))));
    }

    /**
     * Returns the last observed state of every node, in the order in which the nodes were added.
     * Never blocks.
     */
    public List<NodeProcessView> views() {
        return nodes.stream().map(NodeProcessControl::view).toList();
    }

    public Optional<NodeProcessControl> find(NodeId id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst();
    }

    /** Returns a node; throws {@link ControlException} if there is none with this id. */
    public NodeProcessControl node(NodeId id) {
        return find(id).orElseThrow(
                        () -> ControlException.notFound("There is no node " + id + "."));
    }

    /**
     * Calls {@code listener} with each node that is about to be killed, restarted or paused. The
     * node waits for the listener.
     */
    public void beforeEnd(Consumer<NodeProcessView> listener) {
        beforeEnd.add(listener);
    }

    /** Carries out an action on a node, see {@link NodeProcessControl#act}. */
    public NodeProcessView act(NodeId id, Action action) {
        NodeProcessControl node = node(id);
        boolean ends = action == Action.KILL || action == Action.RESTART;
        if ((ends || action == Action.PAUSE) && node.view().state() == ProcessState.UP) {
            beforeEnd.forEach(listener -> listener.accept(node.view()));
        }
        return node.act(action);
    }

    /**
     * Registers a task that {@link #close} runs before it stops the nodes. If several threads call
     * {@code close} at once, each of them runs the task.
     */
    public void beforeClose(Runnable task) {
        beforeClose.add(task);
    }

    /**
     * Stops all nodes that belong to this process, in parallel, and waits until they have ended.
     */
    @Override
    public void close() {
        beforeClose.forEach(Runnable::run);
        synchronized (this) { // waits until no node is being started
            supervising = false;
        }
        try (var stops = Executors.newCachedThreadPool()) {
            nodes.forEach(node -> stops.execute(node::stop));
            removed.forEach(node -> stops.execute(node::stop));
        }
    }
}
