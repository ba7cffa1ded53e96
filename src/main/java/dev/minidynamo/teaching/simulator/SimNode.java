package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.storage.StoreOptions;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;
import java.util.Objects;

/** A simulated node. Its disk and clock persist, while its processes start and end. */
public final class SimNode {

    /**
     * The pause before a process restarts. As under a real supervisor, it keeps a lasting fault
     * from causing a tight loop of restarts.
     */
    private static final long RESTART_MILLIS = 400;

    /**
     * How long a node is down when it restarts with a new {@code nodes.json}. The time is short, so
     * that requests from before the restart may still be under way.
     */
    private static final long NEW_FILE_MILLIS = 100;

    public enum End {
        KILL,
        POWER_LOSS,
        EXIT
    }

    public final int index;
    public final NodeId id;
    public final SimClock clock;
    public final DiskFaults faults = new DiskFaults();

    final SimCluster cluster;
    private final SimRandom random;
    private SimDisk disk;
    private SimProcess process;

    /**
     * The node that runs at this node's address in another folder, or null. Clients and checks see
     * this node as down meanwhile, so they take any trace of the other folder for a fault.
     */
    private @Nullable SimNode substitute;

    private boolean isSubstitute;
    private @Nullable Node node;
    private @Nullable Node last;
    private SimNodeFactory.@Nullable Admission admission;
    SimWorker log;
    SimWorker hints;
    SimWorker background;
    boolean ready;

    /** The {@code nodes.json} that the node has instead of the cluster's, or null. */
    @Nullable ClusterConfig wrongFile;

    /** Whether the node waits for its {@link FaultKind#LATE_START}. */
    boolean late;

    /** The limit of the memory for keys. */
    private long indexBytes = StoreOptions.UNLIMITED_INDEX_BYTES;

    /** The nodes that {@code --join} names. */
    private List<NodeId> named = List.of();

    private boolean newcomer;
    boolean gone;
    private int file;
    private int ring;
    private boolean healed;
    private long heldDownUntilMillis;
    private End crashEnd = End.POWER_LOSS;
    private int starts;
    private long interruptedNanos = -1;
    long bootedNanos;
    boolean everReady;

    /**
     * Whether requests include the name of the sending process, so that a peer can distinguish two
     * machines that run as the same member.
     */
    boolean sendsProcessName;

    SimNode(SimCluster cluster, int index, SimRandom random) {
        this.cluster = cluster;
        this.index = index;
        this.id = SimClusterSpec.id(index);
        this.random = random;
        this.clock = new SimClock(cluster.loop);
        this.disk = new SimDisk(random.split());
        this.process = new SimProcess();
        process.end();
        startWorkers();
    }

    public SimDisk disk() {
        return disk;
    }

    /** Returns the node that gets the messages for this one. */
    SimNode receiver() {
        return substitute == null ? this : substitute;
    }

    /** Returns the listener of the cluster, which hears nothing of a substitute. */
    SimClusterListener listener() {
        return isSubstitute ? new SimClusterListener() {} : cluster.listener();
    }

    String processName() {
        return sendsProcessName ? id + "/" + starts : "";
    }

    /** Returns the node if it is running and ready, or else null. */
    public @Nullable Node node() {
        return ready && !process.ended() ? node : null;
    }

    /** Returns the node of the current or the last process, or null before the first start. */
    public @Nullable Node last() {
        return last;
    }

    public boolean isNamed() {
        return newcomer || cluster.file(file).ids().contains(id);
    }

    /** Returns the number of the node's current or last ring, see {@link SimCluster#ring(int)}. */
    public int ring() {
        Node running = opened();
        if (running != null) {
            ring = cluster.numberOf(running.ring());
        }
        return ring;
    }

    /** Returns the node if its process is running and has opened its files, or else null. */
    public @Nullable Node opened() {
        return process.ended() ? null : node;
    }

    public SimProcess process() {
        return process;
    }

    /** Returns the last time at which the process ended, was paused or resumed; -1 for never. */
    public long interruptedNanos() {
        return interruptedNanos;
    }

    /** Whether the node has yet to write or sync data or hints. */
    public boolean isSyncing() {
        return !process.ended() && log.backlog() + hints.backlog() > 0;
    }

    // ---- life and death

    public void boot() {
        if (!process.ended() || gone || late || substitute != null || !isNamed()) {
            return;
        }
        bootedNanos = cluster.loop.nowNanos();
        starts++;
        process = new SimProcess(() -> ended(crashEnd));
        node = null;
        ready = false;
        disk.setFaults(faults);
        startWorkers();
        ClusterConfig config = nodesFile();
        NodeEnvironment environment =
                new NodeEnvironment(
                        clock,
                        cluster.loop.scheduler(process),
                        disk,
                        log,
                        hints,
                        background,
                        worker(),
                        random.split(),
                        cluster.network.transport(this, process),
                        this::fatal,
                        progress -> {});
        cluster.trace.add(10, index, () -> id + " starts, life " + starts);
        cluster.loop.at(cluster.loop.nowNanos(), process, () -> assemble(config, environment));
    }

    private void assemble(ClusterConfig config, NodeEnvironment environment) {
        NodeOptions options =
                SimNodeOptions.node(id, config, comparison(), cluster.spec, indexBytes, named);
        cluster.nodeFactory
                .assembly(options, environment)
                .assemble(assembled -> run(assembled, config), this::notStarted);
    }

    /**
     * Starts a node that is to join the running cluster. Its own {@code nodes.json} lists it, but
     * those of the other nodes do not.
     */
    public void bootAsNewcomer() {
        newcomer = true;
        joinAll();
        boot();
    }

    /** Lets {@code --join} name these nodes from the next start on. */
    public void join(List<NodeId> nodes) {
        named = nodes;
    }

    /** Lets {@code --join} name all nodes, as the command that starts a whole cluster does. */
    public void joinAll() {
        join(cluster.nodes.stream().map(other -> other.id).toList());
    }

    void startLate() {
        late = false;
        bootUnlessHeldDown();
    }

    /** Removes the node permanently, together with its data. */
    void takeAway() {
        listener().removed(this);
        goAway();
    }

    private void goAway() {
        gone = true;
        end(End.EXIT);
    }

    public boolean isGone() {
        return gone;
    }

    private ClusterConfig nodesFile() {
        if (newcomer) {
            return cluster.spec.config(cluster.spec.firstMembers() | 1L << index);
        }
        return wrongFile == null ? cluster.file(file) : wrongFile;
    }

    /**
     * Returns how often this node compares replicas. {@code AFTER_HEAL} becomes {@code ALWAYS} once
     * the faults have been healed.
     */
    private SimClusterSpec.Comparison comparison() {
        SimClusterSpec.Comparison comparison = cluster.spec.comparison();
        return comparison == SimClusterSpec.Comparison.AFTER_HEAL && healed
                ? SimClusterSpec.Comparison.ALWAYS
                : comparison;
    }

    private void startWorkers() {
        log = worker();
        hints = worker();
        background = worker();
    }

    /** Returns the workers for the store's log, for the hints, and for work in the background. */
    List<SimWorker> workers() {
        return List.of(log, hints, background);
    }

    private SimWorker worker() {
        return new SimWorker(cluster.loop, process, disk, this::jobNanos);
    }

    private long jobNanos() {
        return 10_000L + random.nextInt(40_000);
    }

    private void run(Node assembled, ClusterConfig config) {
        node = assembled;
        last = assembled;
        admission = cluster.nodeFactory.admission(assembled, config);
        listener().opened(this, assembled);
        if (!isSubstitute) {
            assembled.gossip().onChange(members -> ring());
        }
        assembled.gossip().onLeft(() -> cluster.after(0, this::goAway));
        assembled.start();
        ready = true;
        everReady = true;
        listener().ready(this);
        cluster.trace.add(11, index, () -> id + " is ready");
    }

    private void notStarted(IOException failure) {
        cluster.trace.add(12, index, () -> id + " does not start: " + failure);
        listener().notStarted(this, failure);
        end(End.EXIT);
    }

    private void fatal(String why) {
        cluster.trace.add(13, index, () -> id + " stops for good: " + why);
        listener().givesUp(this, why);
        crashEnd = End.EXIT;
        throw new SimCrashError(why);
    }

    /** Ends the process after {@code away} further disk operations. */
    void endAtDiskOperation(long away, End end) {
        crashEnd = end;
        disk.crashAtOperation(disk.operations() + away);
    }

    /** Ends the process. It restarts by itself, unless {@link #boot} is called earlier. */
    void end(End end) {
        if (!process.ended()) {
            process.end();
            ended(end);
        }
    }

    private void ended(End end) {
        cluster.trace.add(14, index, () -> id + " ended by " + end);
        crashEnd = End.POWER_LOSS;
        interruptedNanos = cluster.loop.nowNanos();
        if (end == End.POWER_LOSS) {
            disk.losePower();
            listener().powerLost(this);
        } else {
            disk.killProcess();
        }
        if (faults.folderDeleted) {
            loseDeletedFolder();
        }
        listener().ended(this);
        cluster.network.processEnded(this);
        int before = starts;
        cluster.after(
                RESTART_MILLIS,
                () -> {
                    if (starts == before) {
                        bootUnlessHeldDown();
                    }
                });
    }

    /** Ends the process and prevents a restart for at least {@code millis}. */
    public void endFor(End end, long millis) {
        heldDownUntilMillis = Math.max(heldDownUntilMillis, cluster.loop.nowMillis() + millis);
        end(end);
        cluster.after(millis, this::bootUnlessHeldDown);
    }

    private void bootUnlessHeldDown() {
        if (cluster.loop.nowMillis() >= heldDownUntilMillis) {
            boot();
        }
    }

    public void pause(long millis) {
        SimProcess current = process;
        if (!current.ended() && !current.paused()) {
            current.pause();
            interruptedNanos = cluster.loop.nowNanos();
            cluster.after(millis, () -> resume(current));
        }
    }

    public void resume() {
        if (paused()) {
            resume(process);
        }
    }

    private void resume(SimProcess paused) {
        interruptedNanos = cluster.loop.nowNanos();
        paused.resume(cluster.loop);
    }

    boolean paused() {
        return !process.ended() && process.paused();
    }

    /** Restarts with the newest {@code nodes.json}, unless the node already has it. */
    void takeNewestFile() {
        if (file < cluster.newestFile()) {
            file = cluster.newestFile();
            endFor(End.KILL, NEW_FILE_MILLIS);
        }
    }

    /** Restarts with another limit of the memory for keys, unless the node already has it. */
    void limitMemory(long bytes) {
        if (bytes != indexBytes) {
            indexBytes = bytes;
            end(End.KILL);
        }
    }

    /** Deletes the folder. A running process keeps its open files until it ends. */
    void deleteFolder() {
        faults.folderDeleted = true;
        if (process.ended()) {
            loseDeletedFolder();
        }
    }

    private void loseDeletedFolder() {
        faults.folderDeleted = false;
        listener().destroyed(this);
        disk.lose();
    }

    /** Stops this node, and starts a process with another folder in its place. */
    public void runInFolder(FolderCopy folder) {
        end(End.KILL);
        substitute = new SimNode(cluster, index, random.split());
        substitute.isSubstitute = true;
        folder.replace(substitute);
        substitute.boot();
    }

    public void returnToOwnFolder() {
        if (substitute != null) {
            substitute.goAway();
            substitute = null;
            bootUnlessHeldDown();
        }
    }

    /** Replaces the disk; the process must have ended. */
    void replaceDisk(SimDisk other) {
        disk = other;
    }

    SimDisk copyOfDisk() {
        return SimDisk.copyOf(disk, random.split());
    }

    void heal() {
        heldDownUntilMillis = 0;
        returnToOwnFolder();
        healed = true;
        late = false;
        clock.correct();
        faults.clear();
        disk.setCapacityBytes(Long.MAX_VALUE);
        limitMemory(StoreOptions.UNLIMITED_INDEX_BYTES);
        disk.setSyncMillis(0);
        workers().forEach(worker -> worker.delayNext(0));
        disk.crashAtOperation(Long.MAX_VALUE);
        if (wrongFile != null || file < cluster.newestFile()) {
            wrongFile = null;
            file = cluster.newestFile();
            end(End.KILL);
        }
        resume();
        if (opened() != null) {
            opened().antiEntropy().setEnabled(comparison().isOn());
        }
        boot();
    }

    /**
     * Returns the check that decides which batches of requests the node accepts. Must be called
     * only while the node is ready.
     */
    SimNodeFactory.Admission admission() {
        return Objects.requireNonNull(admission);
    }
}
