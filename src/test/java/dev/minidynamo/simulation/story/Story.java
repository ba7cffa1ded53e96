package dev.minidynamo.simulation.story;

import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.days;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;

import dev.minidynamo.simulation.invariants.InvariantViolation;
import dev.minidynamo.simulation.invariants.StoryMonitor;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.NodeStatus;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.membership.heartbeat.FailureDetector.Liveness;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.SiblingLimits;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.teaching.simulator.FaultInjector;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.FolderCopy;
import dev.minidynamo.teaching.simulator.PlanQueries;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimClock;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimNode;

import org.assertj.core.api.Assertions;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A simulated cluster that a test takes through a sequence of requests and faults.
 *
 * <pre>{@code
 * Story story = Story.ofNodes(3).start();
 * story.killFor(N3, seconds(5));
 * story.put(N1, key("lunch"), "soup", w(2));
 * story.waitUntil(() -> story.holds(N3, key("lunch")), seconds(10));
 * }</pre>
 *
 * <p>Virtual time passes only while the story waits, also for an answer. {@link StoryMonitor}
 * checks the invariants after every event, and when the test ends. It learns of requests, wrong
 * clocks and lost disks through the methods of this class, so a story must not go around them.
 */
public final class Story {

    private static final long FOR_GOOD = days(1_000);
    private static final long RESTART_MILLIS = 200;

    /** How long a story waits for an answer after the request's timeout. */
    private static final long ANSWER_MILLIS = 2_000;

    /** Is told of each request between nodes, before the network takes it. */
    public interface RequestObserver {
        void onRequest(int from, int to, Request request);
    }

    private final StorySetup setup;
    private final SimCluster cluster;
    private final StoryMonitor monitor;
    private final Set<String> excused = new HashSet<>();
    private final Map<NodeId, ClusterConfig> nodesFiles = new HashMap<>();
    private final Set<FolderCopy> ownCopies = Collections.newSetFromMap(new IdentityHashMap<>());
    private final BitSet startedByHand = new BitSet();
    private final List<String> reasonsToEnd = new ArrayList<>();
    private final List<RequestObserver> requestObservers = new ArrayList<>();
    private final List<Consumer<SimNode>> startObservers = new ArrayList<>();
    private BiFunction<Integer, Request, RequestFate> fates = (_, _) -> RequestFate.SENT;
    private SiblingLimits cartLimits;
    private final StoryCopies copies = new StoryCopies(this);
    private long events;

    public static StorySetup ofNodes(int members) {
        return new StorySetup(members);
    }

    Story(StorySetup setup) {
        this.setup = setup;
        cluster = new SimCluster(setup.plan(), this::assembly);
        monitor = new StoryMonitor(cluster, new Observers());
        cluster.setListener(monitor);
        if (setup.joinsAll()) {
            cluster.nodes.forEach(SimNode::joinAll);
        }
        StoryEnding.add(this);
    }

    private NodeAssembly assembly(NodeOptions given, NodeEnvironment ports) {
        Transport remote =
                (to, request, priority, timeout, onReply) ->
                        fates.apply(SimClusterSpec.index(to), request)
                                .transport(ports)
                                .send(to, request, priority, timeout, onReply);
        return setup.assembly(
                cartLimits == null ? given : PlanQueries.withLimits(given, cartLimits),
                nodesFiles.getOrDefault(given.self(), given.cluster()),
                ports.withRemote(remote));
    }

    // ---- invariants

    /**
     * Lets the story break one invariant from now on. All others are still checked.
     *
     * @param invariant its name in a failure, such as {@code I5}
     * @param reason tells the reader why this is no fault of the store
     */
    public void mayBreak(String invariant, String reason) {
        Assertions.assertThat(reason).as("the reason to break " + invariant).isNotBlank();
        excused.add(invariant);
    }

    /** Runs the last checks. Only a story outside the thread of its test has to call this. */
    public void end() {
        StoryEnding.remove(this);
        checked(monitor::checkEnd);
    }

    private void checked(Runnable step) {
        InvariantViolation.excusing(excused, step);
    }

    /** Tells the invariants of a fault for which the promises have exceptions. */
    private void announce(FaultKind kind, int node) {
        monitor.addToPlan(new PlanStep.Fault(now(), kind, node, 0, 0, 0));
    }

    private void inject(FaultKind kind, int node, long millis) {
        announce(kind, node);
        checked(() ->
                new FaultInjector(cluster)
                        .inject(new PlanStep.Fault(now(), kind, node, 0, millis, 0)));
    }

    // ---- time

    /** Returns the milliseconds since the story began. */
    public long now() {
        return cluster.loop.nowMillis();
    }

    /** Returns the time that a right clock shows. */
    public long wallMillis() {
        return SimClock.START_MILLIS + now();
    }

    public void waitFor(long millis) {
        happens(() -> false, millis);
    }

    /** Waits until the condition holds, and fails if this takes longer than the limit. */
    public void waitUntil(BooleanSupplier condition, long limitMillis) {
        if (!happens(condition, limitMillis)) {
            throw new AssertionError("the condition does not hold within " + limitMillis + " ms");
        }
    }

    /**
     * Waits until the condition holds, but for at most {@code limitMillis}. Returns whether it
     * holds.
     */
    public boolean happens(BooleanSupplier condition, long limitMillis) {
        long end = cluster.loop.nowNanos() + limitMillis * 1_000_000;
        boolean[] holds = {true};
        checked(() -> {
            while (!condition.getAsBoolean()) {
                if (!cluster.loop.runNextUntil(end)) {
                    holds[0] = condition.getAsBoolean();
                    return;
                }
                events++;
                monitor.afterEvent();
            }
        });
        return holds[0];
    }

    public void waitForOneEvent() {
        long before = events;
        waitUntil(() -> events > before, FOR_GOOD);
    }

    public <T> T waitForAnswer(PendingAnswer<T> pending, long limitMillis) {
        waitUntil(pending::hasArrived, limitMillis);
        return pending.answer();
    }

    /** Schedules a step, and returns at once. */
    public void after(long millis, Runnable step) {
        cluster.after(millis, step);
    }

    // ---- clients

    public StoryClient clientOf(int node) {
        return new StoryClient(this, monitor, machine(node));
    }

    /**
     * Writes a value whose content does not matter. Like each put and delete, it has to succeed.
     */
    public WriteOutcome.Written put(int node, Key key, OperationOptions options) {
        return written(tryPut(node, key, options));
    }

    public WriteOutcome.Written put(int node, Key key, String value, OperationOptions options) {
        return written(tryPut(node, key, value, options));
    }

    public WriteOutcome.Written put(
            int node, Key key, ValueToWrite value, OperationOptions options) {
        return written(tryPut(node, key, value, options));
    }

    public WriteOutcome.Written delete(int node, Key key, OperationOptions options) {
        return written(tryDelete(node, key, options));
    }

    private static WriteOutcome.Written written(WriteOutcome outcome) {
        StoryTerms.assertThat(outcome).as("a step of the story").isWritten();
        return (WriteOutcome.Written) outcome;
    }

    /** Like {@link #put}, for a write that may fail. */
    public WriteOutcome tryPut(int node, Key key, OperationOptions options) {
        return tryPut(node, key, bytes(20), options);
    }

    public WriteOutcome tryPut(int node, Key key, String value, OperationOptions options) {
        return tryPut(node, key, text(value), options);
    }

    public WriteOutcome tryPut(int node, Key key, ValueToWrite value, OperationOptions options) {
        return waitForAnswer(
                clientOf(node).put(key, value, options), options.timeoutMillis() + ANSWER_MILLIS);
    }

    public WriteOutcome tryDelete(int node, Key key, OperationOptions options) {
        return waitForAnswer(
                clientOf(node).delete(key, options), options.timeoutMillis() + ANSWER_MILLIS);
    }

    /** Lists one page with values, which has to succeed. */
    public ListOutcome.Page list(int node, StoryRange range, int limit, OperationOptions options) {
        ListOutcome outcome =
                waitForAnswer(
                        clientOf(node)
                                .list(
                                        range,
                                        /* after= */ null,
                                        limit,
                                        /* withValues= */ true,
                                        options),
                        seconds(30));
        Assertions.assertThat(outcome)
                .as("a step of the story")
                .isInstanceOf(ListOutcome.Page.class);
        return (ListOutcome.Page) outcome;
    }

    public ReadOutcome get(int node, Key key, OperationOptions options) {
        return waitForAnswer(
                clientOf(node).get(key, options), options.timeoutMillis() + ANSWER_MILLIS);
    }

    /** Reads a cart that must have a value. */
    public Siblings getCart(int node, Key cart, OperationOptions options) {
        return ((ReadOutcome.Several) get(node, cart, options)).held();
    }

    // ---- the state of the nodes

    /** Returns all nodes, including the spare ones. */
    public List<Integer> nodes() {
        return IntStream.range(0, cluster.nodes.size()).boxed().toList();
    }

    /** Returns the parts of a running node, or null if it is down. */
    public Node node(int node) {
        return machine(node).node();
    }

    public SimNode machine(int node) {
        return cluster.nodes.get(node);
    }

    public SimDisk disk(int node) {
        return machine(node).disk();
    }

    public StoryCopies copies() {
        return copies;
    }

    public boolean isUp(int node) {
        return node(node) != null;
    }

    /** Whether a node is up, and has a value or a tombstone of the key in its store. */
    public boolean holds(int node, Key key) {
        return isUp(node) && versionAt(node, key) != null;
    }

    /** Returns the version in the store of a running node, or null. */
    public Version versionAt(int node, Key key) {
        return node(node).store().version(key);
    }

    /** Whether a node is up, and counts in reads. */
    public boolean hasCaughtUp(int node) {
        return isUp(node) && node(node).catchUp().readEligibility() == ReadEligibility.YES;
    }

    public boolean allHaveCaughtUp() {
        return nodes().stream().allMatch(this::hasCaughtUp);
    }

    /** Whether these nodes have the same ring, and nothing left to copy or hand over. */
    public boolean isSettled(int... nodes) {
        return IntStream.of(nodes)
                .allMatch(node ->
                        hasCaughtUp(node)
                                && node(node).ringFingerprint() == node(nodes[0]).ringFingerprint()
                                && node(node).antiEntropy().status().partitionsToSynchronise() == 0
                                && node(node).antiEntropy().status().strays() == 0);
    }

    /** Whether all nodes are settled, including the spare ones. */
    public boolean isSettled() {
        return isSettled(IntStream.range(0, cluster.nodes.size()).toArray());
    }

    /** Returns why processes have ended themselves, each in the form "n1: reason". */
    public List<String> reasonsToEnd() {
        return List.copyOf(reasonsToEnd);
    }

    /** Describes what each node holds, for the report of a failure. */
    String state() {
        StringBuilder text = new StringBuilder("The story after " + now() + " ms:");
        for (int node : nodes()) {
            text.append("\n  ")
                    .append(id(node))
                    .append(isUp(node) ? stateOf(node(node)) : " is down");
        }
        return text.toString();
    }

    private static String stateOf(Node node) {
        NodeStatus status = node.status();
        return " reads=%s keys=%d live=%d log=%dK garbage=%dK hints=%d toCopy=%d toHandOver=%d %s"
                .formatted(
                        node.catchUp().readEligibility(),
                        status.store().keys(),
                        status.store().liveKeys(),
                        status.store().log().bytes() >> 10,
                        status.store().deadBytes() >> 10,
                        status.hints().count(),
                        node.catchUp().pendingPartitions(),
                        node.catchUp().copiesToHandOver(),
                        status.problems());
    }

    /** Returns the number of simulated events so far, which is a measure of work. */
    public long events() {
        return events;
    }

    /** Returns the simulator, for anything that this class has no method for. */
    public SimCluster cluster() {
        return cluster;
    }

    // ---- processes

    public void startAll() {
        cluster.nodes.forEach(SimNode::boot);
    }

    /** Starts the process of a node that is down, without waiting for it. */
    public void start(int node) {
        startedByHand.set(node);
        machine(node).boot();
    }

    public void startAndWait(int node) {
        start(node);
        waitUntil(() -> isUp(node), seconds(10));
    }

    /** Kills a node, which stays down until {@link #start}. */
    public void kill(int node) {
        killFor(node, FOR_GOOD);
    }

    /** Kills a node, which starts again after this time. */
    public void killFor(int node, long millis) {
        announce(FaultKind.KILL, node);
        endFor(node, SimNode.End.KILL, millis);
    }

    public void killAllFor(long millis) {
        nodes().forEach(node -> killFor(node, millis));
    }

    /** Kills a node, which starts again a moment later. */
    public void restart(int node) {
        killFor(node, RESTART_MILLIS);
    }

    /** Like {@link #killFor}, but the disk may lose what is not synced. */
    public void cutPowerFor(int node, long millis) {
        endFor(node, SimNode.End.POWER_LOSS, millis);
    }

    private void endFor(int node, SimNode.End end, long millis) {
        checked(() -> machine(node).endFor(end, millis));
        // The node is started explicitly, because the simulator may still keep it down for an
        // earlier kill.
        if (startedByHand.get(node)) {
            after(millis, machine(node)::boot);
        }
    }

    public void pauseFor(int node, long millis) {
        machine(node).pause(millis);
    }

    public void resume(int node) {
        machine(node).resume();
    }

    /** Lets a node keep its hints without delivering them. */
    public void pauseHints(int node) {
        node(node).hints().setPaused(true);
    }

    public void resumeHints(int node) {
        node(node).hints().setPaused(false);
    }

    /** Queues a task in the event loop of a running node. */
    public void runAt(int node, Consumer<Node> task) {
        Node running = Objects.requireNonNull(node(node), () -> id(node) + " is down");
        cluster.loop.at(
                cluster.loop.nowNanos(), machine(node).process(), () -> task.accept(running));
    }

    public void onStart(Consumer<SimNode> observer) {
        startObservers.add(observer);
    }

    // ---- clocks

    /** Moves a wall clock ahead or, by a negative time, back. */
    public void moveClock(int node, long millis) {
        if (millis != 0) {
            announce(FaultKind.CLOCK_JUMP, node);
            machine(node).clock.jump(millis);
        }
    }

    public void moveAllClocks(long millis) {
        nodes().forEach(node -> moveClock(node, millis));
    }

    public void correctClock(int node) {
        machine(node).clock.correct();
    }

    // ---- the network

    /** Cuts a link in both directions. */
    public void cut(int one, int other) {
        cutOneWay(one, other);
        cutOneWay(other, one);
    }

    /** Cuts all links between two groups. */
    public void cut(List<Integer> these, List<Integer> those) {
        these.forEach(one -> those.forEach(other -> cut(one, other)));
    }

    public void cutOneWay(int from, int to) {
        cluster.network.links().cut(from, to, 1);
    }

    /** Undoes one cut of a link, in both directions. */
    public void reconnect(int one, int other) {
        cluster.network.links().cut(one, other, -1);
        cluster.network.links().cut(other, one, -1);
    }

    public void reconnect(List<Integer> these, List<Integer> those) {
        these.forEach(one -> those.forEach(other -> reconnect(one, other)));
    }

    /** Delays the messages of a link in both directions. */
    public void slowLink(int one, int other, long millis) {
        delayMessages(one, other, millis);
        delayMessages(other, one, millis);
    }

    public void delayMessages(int from, int to, long millis) {
        cluster.network.links().slow(from, to, millis);
    }

    public void delayNextMessage(int from, int to, long millis) {
        cluster.network.links().delayNext(from, to, millis);
    }

    /** Ends all cuts and delays. */
    public void healNetwork() {
        cluster.network.links().heal();
    }

    /** Decides from now on what happens to each request, given its receiver. */
    public void decideFates(BiFunction<Integer, Request, RequestFate> decision) {
        fates = decision;
    }

    public void onRequest(RequestObserver observer) {
        requestObservers.add(observer);
    }

    // ---- disks and folders

    /** Leaves no free space on a disk. A log can still use the space that it has reserved. */
    public void fillDisk(int node) {
        disk(node).setCapacityBytes(disk(node).usedBytes());
    }

    public void freeDisk(int node) {
        disk(node).setCapacityBytes(Long.MAX_VALUE);
    }

    /** Empties the disk of a node that is down. */
    public void loseDisk(int node) {
        announce(FaultKind.WIPE, node);
        checked(() -> monitor.destroyed(machine(node)));
        disk(node).lose();
    }

    public void restartWithEmptyDisk(int node) {
        restart(node);
        loseDisk(node);
    }

    /** Deletes the folder of a running node, whose open files still work. */
    public void deleteFolder(int node) {
        inject(FaultKind.FOLDER_DELETED, node, 0);
    }

    /** Changes the files of a node, so that it may lose data. */
    public void damageDisk(int node, Consumer<SimDisk> damage) {
        announce(FaultKind.BIT_FLIP, node);
        checked(() -> monitor.damaged(machine(node)));
        damage.accept(disk(node));
    }

    /** Puts a cell into one store, as if a write had reached no other node. */
    public void plant(int node, Key key, Cell cell) {
        monitor.planted(key, cell);
        node(node).store().apply(key, cell, _ -> {});
    }

    /** Copies the files that the manual names for a backup. */
    public FolderCopy backUp(int node) {
        return remember(FolderCopy.byTheManual(machine(node)));
    }

    /** Takes a snapshot of the disk, which looks like a folder after a crash. */
    public FolderCopy snapshot(int node) {
        return remember(FolderCopy.snapshot(machine(node)));
    }

    /** Copies all files, as {@code cp -r} does. */
    public FolderCopy copyFolder(int node) {
        return remember(FolderCopy.plain(machine(node)));
    }

    /** Restarts a node after its folder has moved to another file system. */
    public void moveFolder(int node) {
        restart(node);
        inject(FaultKind.MOVED_FOLDER, node, 0);
    }

    /** Lets {@code --join} name these nodes from the next start of a node on. */
    public void join(int node, int... named) {
        machine(node).join(IntStream.of(named).mapToObj(SimClusterSpec::id).toList());
    }

    private FolderCopy remember(FolderCopy copy) {
        ownCopies.add(copy);
        return copy;
    }

    /** Restarts a node with a copy, from this story or another one, in place of its folder. */
    public void restore(int node, FolderCopy copy) {
        restart(node);
        replaceFolder(node, copy);
    }

    /** Replaces the folder of a node that is down. */
    public void replaceFolder(int node, FolderCopy copy) {
        FaultKind own =
                copy.files().containsKey("node.json")
                        ? copy.isSnapshot() ? FaultKind.OLD_BACKUP : FaultKind.PLAIN_COPY
                        : FaultKind.MANUAL_BACKUP;
        changeFolder(ownCopies.contains(copy) ? own : FaultKind.FORKED_FOLDER, node, copy::replace);
    }

    /** Copies files into the folder of a node that is down, without emptying it first. */
    public void copyOverFolder(int node, FolderCopy copy) {
        changeFolder(FaultKind.BACKUP_COPIED_OVER, node, copy::copyOver);
    }

    private void changeFolder(FaultKind kind, int node, Consumer<SimNode> change) {
        announce(kind, node);
        checked(() -> monitor.destroyed(machine(node)));
        change.accept(machine(node));
        monitor.restored(machine(node));
    }

    public void snapshotNowAndRestoreAfter(int node, long millis) {
        inject(FaultKind.OLD_BACKUP, node, millis);
    }

    public void backUpNowAndRestoreAfter(int node, long millis) {
        inject(FaultKind.MANUAL_BACKUP, node, millis);
    }

    /** Returns a separate cluster with these folders, at the same time. It is not started. */
    public Story fork(List<FolderCopy> folders) {
        Story fork = ofNodes(folders.size()).seed(~cluster.plan.seed()).notStarted();
        fork.waitFor(now());
        fork.nodes().forEach(node -> folders.get(node).replace(fork.machine(node)));
        return fork;
    }

    // ---- the ring

    /** Returns the first members in their order for a key: its owners, and then its fallbacks. */
    public List<Integer> preferenceList(Key key) {
        return SimClusterSpec.order(firstRing(), key);
    }

    public Ring firstRing() {
        return SimCluster.ring(cluster.spec.config());
    }

    /** Returns the ring that these members would have. */
    public Ring ringOf(int... members) {
        return SimCluster.ring(cluster.spec.config(maskOf(members)));
    }

    /** Starts a spare node, which then waits to be added. */
    public void startNewcomer(int node) {
        machine(node).bootAsNewcomer();
    }

    /** Asks a node to change the ring. The answer is its objection, or empty. */
    public PendingAnswer<String> beginRingChange(int node, UnaryOperator<Membership> change) {
        PendingAnswer<String> objection = new PendingAnswer<>();
        runAt(
                node,
                asked ->
                        asked.ringChanges()
                                .change(change.apply(asked.ring().members()), objection));
        return objection;
    }

    /**
     * Like {@link #beginRingChange}, but waits for the answer. Before it removes a node that has
     * ended, it waits until the others have noticed that, because they would object.
     */
    public String objectionTo(int node, UnaryOperator<Membership> change) {
        Membership next = change.apply(node(node).ring().members());
        waitUntil(
                () ->
                        cluster.nodes.stream()
                                .noneMatch(one -> !next.contains(one.id) && hasEndedUnnoticed(one)),
                seconds(10));
        return waitForAnswer(beginRingChange(node, change), seconds(10));
    }

    private boolean hasEndedUnnoticed(SimNode ended) {
        return ended.node() == null
                && cluster.nodes.stream()
                        .anyMatch(peer ->
                                peer.node() != null
                                        && peer.node().failureDetector().liveness(ended.id)
                                                == Liveness.UP);
    }

    /** Changes the ring through a node, and fails if the members object. */
    public void changeRing(int node, UnaryOperator<Membership> change) {
        Assertions.assertThat(objectionTo(node, change)).isEmpty();
    }

    /** Lets an operator add and remove nodes in the background, until these are the members. */
    public void moveToMembers(int... members) {
        cluster.operator.setDesiredMembers(maskOf(members));
    }

    /** Restarts these nodes with a {@code nodes.json} that lists them, and stops all others. */
    public void restartAllWithMembers(int... members) {
        rollOutMembers(0, members);
    }

    /** Like {@link #restartAllWithMembers}, but spreads the restarts over this time. */
    public void rollOutMembers(long millis, int... members) {
        checked(() -> cluster.restartWith(new PlanStep.NewRing(now(), maskOf(members), millis)));
    }

    /** Gives a node a {@code nodes.json} for its next start. */
    public void giveFile(int node, StoryNodesFile file) {
        nodesFiles.put(id(node), file.config(cluster.spec));
    }

    /** Gives all nodes a {@code nodes.json}, and restarts some of them. */
    public void restartWith(List<Integer> restarted, StoryNodesFile file) {
        nodes().forEach(node -> giveFile(node, file));
        restarted.forEach(this::restart);
    }

    /** Restarts all nodes with other limits for carts, and waits until they know each other. */
    public void restartWithLimits(SiblingLimits limits) {
        cartLimits = limits;
        killAllFor(millis(100));
        waitFor(StorySetup.START_MILLIS);
    }

    private static long maskOf(int... nodes) {
        return IntStream.of(nodes).mapToLong(node -> 1L << node).reduce(0, (a, b) -> a | b);
    }

    private final class Observers implements SimClusterListener {
        @Override
        public void ready(SimNode node) {
            startObservers.forEach(observer -> observer.accept(node));
        }

        @Override
        public void givesUp(SimNode node, String why) {
            reasonsToEnd.add(node.id + ": " + why);
        }

        @Override
        public void asked(SimNode from, SimNode to, Request request) {
            requestObservers.forEach(observer -> observer.onRequest(from.index, to.index, request));
        }
    }
}
