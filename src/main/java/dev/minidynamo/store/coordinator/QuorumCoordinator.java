package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.heartbeat.FailureDetector;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Reply.Reason;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport.Priority;
import dev.minidynamo.store.ring.Ring;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/**
 * The coordinator of a node. It carries out the puts, gets and deletes of its clients on the
 * replicas of each key (Dynamo, SOSP 2007, §4.5). {@link Put} and {@link Get} contain the steps.
 *
 * <p>All methods must be called on the event loop. They call their callbacks there too.
 */
public class QuorumCoordinator {

    private static final long LATENCY_WINDOW_MILLIS = 5_000;
    private static final int MAX_BACKGROUND_REPAIRS = 1_024;

    final NodeId self;
    final Ring ring;
    final CoordinatorPorts ports;
    final CoordinatorOptions options;
    final CoordinatorCounters counters = new CoordinatorCounters();
    final BytesInFlight inFlight;
    final DotChainCache chains;
    private Scheduler.Timer latencyTimer = () -> {};
    boolean stopped;

    public QuorumCoordinator(
            NodeId self, Ring ring, CoordinatorPorts ports, CoordinatorOptions options) {
        this.self = self;
        this.ring = ring;
        this.ports = ports;
        this.options = options;
        this.inFlight = new BytesInFlight(options.maxInFlightBytes());
        this.chains = new DotChainCache(ports.random(), options.siblingLimits());
    }

    public void start() {
        latencyTimer = ports.scheduler().every(LATENCY_WINDOW_MILLIS, counters::rollLatencies);
        ports.failureDetector()
                .onChange((peer, liveness) -> {
                    if (liveness == FailureDetector.Liveness.UP) {
                        chains.forgetHints(key -> ring.preferenceList(key).isPrimary(peer));
                    }
                });
    }

    /** Stops the checks for silent replicas. Requests that are under way continue to their end. */
    public void stop() {
        stopped = true;
        latencyTimer.cancel();
    }

    /** Stores a value; {@code done} is called once, on the event loop. */
    public void put(
            Key key, ValueToWrite value, OperationOptions options, Consumer<WriteOutcome> done) {
        write(key, value, options, done);
    }

    /** Deletes a key, whether or not it holds a value. */
    public void delete(Key key, OperationOptions options, Consumer<WriteOutcome> done) {
        write(key, null, options, done);
    }

    private void write(
            Key key,
            @Nullable ValueToWrite value,
            OperationOptions options,
            Consumer<WriteOutcome> done) {
        Supplier<RequiredQuorums> quorums =
                () ->
                        RequiredQuorums.ofWrite(
                                options, ring.members().config(), ring.keepsSiblings(key));
        int bytes = key.bytes().length + (value == null ? 0 : value.bytes().length);
        ObjLongConsumer<WriteOutcome> counted =
                (outcome, nanos) -> {
                    counters.wrote(options.mode(), outcome, nanos);
                    done.accept(outcome);
                };
        KeyOperation.Call<WriteOutcome> call =
                new KeyOperation.Call<>(key, options, quorums, counted);
        Put put =
                ring.keepsSiblings(key)
                        ? new SiblingPut(this, value, call)
                        : new Put(this, value, call);
        put.start(bytes);
    }

    public void get(Key key, OperationOptions options, Consumer<ReadOutcome> done) {
        Supplier<RequiredQuorums> quorums =
                () ->
                        RequiredQuorums.ofRead(
                                options, ring.members().config(), ring.keepsSiblings(key));
        ObjLongConsumer<ReadOutcome> counted =
                (outcome, nanos) -> {
                    counters.read(options.mode(), outcome, nanos);
                    done.accept(outcome);
                };
        new Get(this, new KeyOperation.Call<>(key, options, quorums, counted)).start(0);
    }

    /**
     * Sends the newest cell to a replica that lacks it, in the background. Does nothing if the
     * version is very young, because its write may still be under way, or if too many repairs are
     * under way.
     */
    void repair(NodeId stale, Request.Write newest, OperationOptions ofRead) {
        long age = wallMillis() - newest.cell().version().wallMillis();
        if (Math.abs(age) < options.youngMillis()) {
            return;
        }
        if (counters.backgroundRepairs >= MAX_BACKGROUND_REPAIRS) {
            counters.repairsSkipped++;
            return;
        }
        counters.repairs++;
        counters.backgroundRepairs++;
        Consumer<Reply> onReply = _ -> counters.backgroundRepairs--;
        ports.transport().send(stale, newest, Priority.CLIENT, ofRead.timeoutMillis(), onReply);
    }

    ReplicaSelector replicas(Key key, OperationOptions options) {
        return new ReplicaSelector(
                self,
                ring.preferenceList(key),
                ring.members().leaving(),
                options.mode() == QuorumMode.STRICT,
                ports.failureDetector());
    }

    /** Sends a request to several nodes; {@code done} gets all replies at once, sorted by node. */
    public void askAll(
            List<NodeId> nodes,
            Request request,
            long timeoutMillis,
            Consumer<Map<NodeId, Reply>> done) {
        ports.transport().sendAll(nodes, _ -> request, Priority.CLIENT, timeoutMillis, done);
    }

    /**
     * Assigns the version of a cart's write for a coordinator of an older release, which then sends
     * the returned siblings to all replicas.
     */
    public Reply answer(Request.Update update) {
        Siblings context = update.change().context();
        if (ports.stamps().isTooFarAhead(context.version())) {
            return new Reply.Refused(Reason.CONFLICT, SiblingPut.FOREIGN_CONTEXT);
        }
        ports.stamps().observe(context.version());
        Version stamp = ports.stamps().next();
        if (stamp == null) {
            return new Reply.Refused(Reason.CLOCK_AHEAD, "this node may not assign versions now");
        }
        Siblings named = chains.add(update.key(), context, stamp);
        for (Cell.Live sent : update.change().values()) {
            named = named.adding(sent.withVersion(named.version()));
        }
        return new Reply.Found(named);
    }

    public void list(Request.Scan page, OperationOptions options, Consumer<ListOutcome> done) {
        new ListOperation(this, page, options, done).start();
    }

    public CoordinatorStatus status() {
        return counters.status(inFlight.total());
    }

    long nanos() {
        return ports.clock().monotonicNanos();
    }

    long wallMillis() {
        return ports.clock().wallMillis();
    }

    /** Returns the majority's time, which decides when values expire. */
    long clusterMillis() {
        return ports.stamps().nowMillis();
    }
}
