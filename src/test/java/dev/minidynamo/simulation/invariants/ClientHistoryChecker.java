package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswer.Kind;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.batches.BatchListener;
import dev.minidynamo.store.extensions.batches.BatchOperation;
import dev.minidynamo.store.extensions.conditions.WriteCondition;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.teaching.simulator.ClientSteps;
import dev.minidynamo.teaching.simulator.PlanQueries;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimBulkClient;
import dev.minidynamo.teaching.simulator.SimClients;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimConditionalClient;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeOptions;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Records the requests of clients and their answers, and checks these rules:
 *
 * <ul>
 *   <li>I2: every value that is read was written to that key by a put that had begun before, and
 *       has not expired. Every tombstone that is read comes from a client's delete ({@link
 *       TombstoneOriginChecker}).
 *   <li>I5: no primary answers a read with something older than a delete that all owners held.
 *   <li>I6: {@link StrictHistoryChecker}.
 *   <li>P3: a key that all owners held is not reported as never written. A node that holds neither
 *       a copy nor a hint of the key is no evidence that the key is missing.
 *   <li>P5: every answer says correctly whether the request was strict, with quorums that overlap.
 *   <li>I9: the value of a rejected put is never read.
 *   <li>I11: every request ends within its timeout, as long as its coordinator runs.
 *   <li>P8: each version that a node assigns is higher than all versions of this node that were
 *       seen before, even across restarts.
 * </ul>
 */
public final class ClientHistoryChecker
        implements SimClients.Invoker, SimConditionalClient.Observer {

    private static final long TIMEOUT_MILLIS = 1_000;
    static final long SLACK_MILLIS = 700;

    /**
     * The allowed error of a node's estimate of the time. The node computes it from the clocks of
     * the other nodes, whose messages can be late.
     */
    private static final long CLOCK_ERROR_MILLIS = 2_000;

    /** How long a request may take at the most. */
    public static final long MAX_MILLIS = TIMEOUT_MILLIS + SLACK_MILLIS;

    private final SimCluster cluster;
    private final InvariantMonitor monitor;
    private final SimClients clients;
    private final TombstoneOriginChecker deletes;
    private final Map<Integer, RecordedOperation> operations = new LinkedHashMap<>();
    private final Map<Key, Version> acknowledged = new TreeMap<>();
    private final Map<Key, Version> returned = new TreeMap<>();
    private final Map<Key, Version> strictlyStored = new TreeMap<>();
    private final StrictHistoryChecker strict;
    private long moment;
    private int written;
    private int values;

    ClientHistoryChecker(SimCluster cluster, InvariantMonitor monitor) {
        this.cluster = cluster;
        this.monitor = monitor;
        this.clients = new SimClients(cluster, this);
        this.deletes = new TombstoneOriginChecker(cluster);
        this.strict = new StrictHistoryChecker(monitor);
    }

    SimClients clients() {
        return clients;
    }

    RecordedOperation operation(int id) {
        return operations.get(id);
    }

    TombstoneOriginChecker deletes() {
        return deletes;
    }

    @Override
    public boolean isUnanswered(int id) {
        RecordedOperation operation = operations.get(id);
        return operation != null && !operation.hasEnded();
    }

    public int written() {
        return written;
    }

    public int values() {
        return values;
    }

    /**
     * Returns an upper bound for the number of gets on which a node may still be working as their
     * coordinator.
     */
    long getsUnderWay(SimNode node) {
        long since =
                Math.min(
                        cluster.loop.nowNanos() - 2 * MAX_MILLIS * 1_000_000,
                        node.interruptedNanos());
        return operations.values().stream()
                .filter(o -> o.request.verb() == PlanStep.Verb.GET)
                .filter(o -> o.invokedNanos >= since || o.endedNanos >= since || !o.hasEnded())
                .filter(o -> o.request.node() == node.index)
                .count();
    }

    /** The highest version of a key that was acknowledged or read; null if none. */
    Version surfaced(Key key) {
        return higher(acknowledged.get(key), returned.get(key));
    }

    /** The highest version of a key that a strict write has stored; null if none. */
    Version strictlyStored(Key key) {
        return strictlyStored.get(key);
    }

    /** Whether this version of a key, or a newer one, may have been deleted or may have expired. */
    boolean mayHaveEnded(Key key, Version version) {
        return operations.values().stream()
                .filter(write -> write.key.equals(key) && !write.rejected())
                .filter(write ->
                        write.request.verb() == PlanStep.Verb.DELETE || mayHaveExpired(write))
                .anyMatch(write -> !write.acknowledged() || !version.isNewerThan(write.version()));
    }

    private boolean mayHaveExpired(RecordedOperation put) {
        long ageMillis = (cluster.loop.nowNanos() - put.invokedNanos) / 1_000_000;
        return put.request.ttlMillis() > 0
                && (ageMillis + CLOCK_ERROR_MILLIS >= put.request.ttlMillis()
                        || PlanQueries.manyClocksAreWrong(monitor.plan()));
    }

    /** Sends a batch. Each of its lines is checked like a single request. */
    public void invoke(ClientSteps.Batch batch) {
        new SimBulkClient(cluster)
                .send(batch, (arrived, attempt) -> new BatchOutcomes(arrived, attempt));
    }

    private final class BatchOutcomes implements BatchListener {

        private final List<RecordedOperation> lines = new ArrayList<>();

        BatchOutcomes(ClientSteps.Batch batch, SimBulkClient.Attempt attempt) {
            for (PlanStep.Request request : batch.lines()) {
                RecordedOperation line = begin(request);
                line.attempt = attempt;
                line.maxMillis = BatchOperation.MAX_MILLIS + 2 * MAX_MILLIS;
                reached(cluster.nodes.get(batch.node()), line);
                lines.add(line);
            }
        }

        @Override
        public void onWritten(int index, WriteOutcome outcome) {
            wrote(lines.get(index), outcome);
            checkOrder(index);
        }

        @Override
        public void onRead(int index, ReadOutcome outcome) {
            read(lines.get(index), outcome);
            checkOrder(index);
        }

        @Override
        public void onSkipped(int index, Skip reason) {
            lines.get(index).skipped = true;
            ended(lines.get(index));
        }

        /** P2: a line runs only after the earlier lines of its key have succeeded. */
        private void checkOrder(int index) {
            RecordedOperation line = lines.get(index);
            for (RecordedOperation earlier : lines.subList(0, index)) {
                InvariantViolation.check(
                        !earlier.key.equals(line.key) || precedes(earlier, line),
                        "P2",
                        () -> line + " has overtaken " + earlier);
            }
        }

        private static boolean precedes(RecordedOperation earlier, RecordedOperation line) {
            if (earlier.acknowledged()) {
                return !line.acknowledged() || line.version().isNewerThan(earlier.version());
            }
            return earlier.read != null && !(earlier.read instanceof ReadOutcome.Unavailable);
        }

        @Override
        public void onEnd() {
            InvariantViolation.check(
                    lines.stream().allMatch(RecordedOperation::hasEnded),
                    "I11",
                    () -> "a batch has ended before its lines: " + lines);
        }
    }

    @Override
    public void invoke(PlanStep.Request request) {
        SimNode target = cluster.nodes.get(request.node());
        Node node = target.node();
        RecordedOperation operation = begin(request);
        cluster.loop.at(
                cluster.loop.nowNanos(), target.process(), () -> ask(target, node, operation));
    }

    @Override
    public Consumer<ReadOutcome> beginRead(PlanStep.Request request) {
        RecordedOperation operation = begin(request);
        reached(cluster.nodes.get(request.node()), operation);
        return outcome -> read(operation, outcome);
    }

    @Override
    public Consumer<WriteOutcome> beginWrite(PlanStep.Request request, WriteCondition condition) {
        RecordedOperation operation = begin(request);
        operation.condition = condition;
        reached(cluster.nodes.get(request.node()), operation);
        monitor.conditions().began(operation, condition);
        return outcome -> wrote(operation, outcome);
    }

    private RecordedOperation begin(PlanStep.Request request) {
        return begin(request, cluster.keys.get(request.key()), request.value());
    }

    RecordedOperation begin(PlanStep.Request request, Key key, byte[] value) {
        SimNode target = cluster.nodes.get(request.node());
        Node node = target.node();
        RecordedOperation operation =
                new RecordedOperation(request, key, value, cluster.loop.nowNanos());
        operation.began = ++moment;
        // A version that all owners on the first ring held must still be found after the ring has
        // changed.
        operation.heldEverywhere =
                higher(
                        monitor.heldByAll().held(target.ring(), key),
                        node.ring().members().changes() > 0
                                ? monitor.heldByAll().heldBeforeFirstChange(key)
                                : null);
        operation.deletedEverywhere = monitor.heldByAll().deleted(target.ring(), key);
        operation.stampFloor = monitor.timestampChecker().lastOf(target);
        operations.put(request.id(), operation);
        if (PlanQueries.mustBeServed(request)) {
            cluster.nodes.stream()
                    .filter(one -> one.node() != null)
                    .forEach(one ->
                            operation.hintLogs.put(one.id, one.node().hints().logs().keySet()));
        }
        if (request.verb() == PlanStep.Verb.DELETE) {
            deletes.asked(operation);
        }
        cluster.trace.add(20, request.id(), () -> "client: " + request);
        return operation;
    }

    void reached(SimNode target, RecordedOperation operation) {
        operation.ring = target.ring();
        operation.cluster = target.node().ring().members().config();
        operation.quorum = operation.request.quorum(operation.cluster);
        checkQuorums(target);
        cluster.listener().requested(operation.request, operation.key, operation.condition != null);
    }

    private void ask(SimNode target, Node node, RecordedOperation operation) {
        QuorumCoordinator coordinator = node.coordinator();
        reached(target, operation);
        QuorumMode mode = operation.request.strict() ? QuorumMode.STRICT : QuorumMode.SLOPPY;
        OperationOptions options = OperationOptions.of(operation.quorum, mode, TIMEOUT_MILLIS);
        switch (operation.request.verb()) {
            case PUT ->
                    coordinator.put(
                            operation.key,
                            new ValueToWrite(
                                    operation.value,
                                    Cell.DEFAULT_CONTENT_TYPE,
                                    operation.request.ttlMillis()),
                            options,
                            outcome -> wrote(operation, outcome));
            case DELETE ->
                    coordinator.delete(
                            operation.key, options, outcome -> wrote(operation, outcome));
            case GET ->
                    coordinator.get(operation.key, options, outcome -> read(operation, outcome));
        }
    }

    private void ended(RecordedOperation operation) {
        InvariantViolation.check(
                !operation.hasEnded(), "I11", () -> "answered twice: " + operation);
        operation.ended = ++moment;
        operation.endedNanos = cluster.loop.nowNanos();
        SimNode node = cluster.nodes.get(operation.request.node());
        long millis = (cluster.loop.nowNanos() - operation.invokedNanos) / 1_000_000;
        InvariantViolation.check(
                millis <= operation.maxMillis || node.interruptedNanos() >= operation.invokedNanos,
                "I11",
                () -> "took " + millis + " ms: " + operation);
        cluster.trace.add(21, operation.request.id(), () -> "client: " + operation);
        cluster.loop.at(cluster.loop.nowNanos(), () -> clients.ended(operation.request.id()));
    }

    void wrote(RecordedOperation operation, WriteOutcome outcome) {
        operation.written = outcome;
        cluster.listener().wrote(operation.request.id(), outcome);
        operation.waitedForHintLog =
                outcome.replicas().stream()
                        .anyMatch(answer -> isCreatingHintLog(operation, answer));
        ended(operation);
        saysWhatItWas(operation, outcome.rounds().strict());
        if (outcome instanceof WriteOutcome.ConditionFailed refused && refused.current() != null) {
            strict.succeeded(operation, outcome.rounds());
        }
        if (outcome instanceof WriteOutcome.Written done) {
            written++;
            Version version = done.version();
            checkStamp(operation, version);
            acknowledged.merge(operation.key, version, ClientHistoryChecker::higher);
            monitor.erasedValues().acknowledged(operation);
            monitor.lostWrites().acknowledged(operation.key, version, operation.quorum);
            if (outcome.rounds().strict()) {
                strictlyStored.merge(operation.key, version, ClientHistoryChecker::higher);
                strict.succeeded(operation, outcome.rounds());
            }
        }
    }

    /**
     * Whether the answer comes from a fallback with a slow disk that is still creating its log of
     * hints for an owner. Creating a log takes about ten syncs, so creating several logs can exceed
     * the request's timeout.
     */
    private boolean isCreatingHintLog(RecordedOperation operation, ReplicaAnswer answer) {
        SimNode node = cluster.nodes.get(SimClusterSpec.index(answer.node()));
        Set<NodeId> logs = operation.hintLogs.get(node.id);
        return answer.fallbackFor() != null
                && logs != null
                && !logs.contains(answer.fallbackFor())
                && node.isSyncing()
                && PlanQueries.hasSlowDiskThroughout(monitor.plan(), node);
    }

    /** P5: all nodes that have agreed on a ring have the same r and w. */
    private void checkQuorums(SimNode node) {
        Membership ring = node.node().ring().members();
        for (SimNode other : cluster.nodes) {
            Membership theirs = other.node() == null ? ring : other.node().ring().members();
            InvariantViolation.check(
                    ring.epoch() < 0
                            || theirs.epoch() < 0
                            || (theirs.config().r() == ring.config().r()
                                    && theirs.config().w() == ring.config().w())
                            || Ring.fingerprintOf(theirs) != Ring.fingerprintOf(ring),
                    "P5",
                    () -> "%s and %s have other r and w".formatted(node.id, other.id));
        }
    }

    /**
     * P5: checks that an answer says correctly whether the request was strict, with quorums that
     * overlap. The ring at the start of the request or the ring at its answer may decide this.
     */
    private void saysWhatItWas(RecordedOperation operation, boolean strict) {
        SimNode node = cluster.nodes.get(operation.request.node());
        ClusterConfig now = node.node().ring().members().config();
        InvariantViolation.check(
                strict == operation.isStrictIn(operation.cluster)
                        || strict == operation.isStrictIn(now)
                        || (operation.ring != node.ring() && passedAnotherRing(operation, strict)),
                "P5",
                () -> "says that strict was " + strict + ": " + operation);
    }

    /**
     * Whether the answer is correct for any ring of the run. During the request, a new node with a
     * newer {@code nodes.json} may briefly have had the ring that the other nodes still had.
     */
    private boolean passedAnotherRing(RecordedOperation operation, boolean strict) {
        return IntStream.range(0, cluster.rings())
                .mapToObj(ring -> cluster.ring(ring).members().config())
                .anyMatch(config -> strict == operation.isStrictIn(config));
    }

    /**
     * Whether a node has lost power since the request began, so that writes which the request
     * should have found may be gone.
     */
    private boolean lostPower(RecordedOperation operation) {
        return monitor.unsynced().lastLossNanos() >= operation.invokedNanos;
    }

    private void checkStamp(RecordedOperation operation, Version version) {
        monitor.deadlines().versioned(operation, version);
        InvariantViolation.check(
                version.timestamp() > operation.stampFloor || monitor.anyDestroyed(),
                "P8",
                () ->
                        version
                                + " is below "
                                + operation.stampFloor
                                + " of the same node: "
                                + operation);
    }

    /**
     * P8: checks that a put's version is higher than all versions that its coordinator was seen to
     * assign before the put began.
     */
    void sawPut(Key key, Cell.Live cell) {
        RecordedOperation source = monitor.putOf(key, cell);
        if (source != null) {
            checkStamp(source, cell.version());
        }
    }

    void read(RecordedOperation operation, ReadOutcome outcome) {
        operation.read = outcome;
        cluster.listener().read(operation.request.id(), outcome);
        ended(operation);
        saysWhatItWas(operation, outcome.rounds().strict());
        Cell cell = operation.found();
        if (cell != null) {
            values++;
            check(operation, cell, outcome);
        }
        if (outcome.rounds().strict() && !(outcome instanceof ReadOutcome.Unavailable)) {
            strict.succeeded(operation, outcome.rounds());
        }
        if (outcome instanceof ReadOutcome.NotFound && cell == null) {
            Version held = operation.heldEverywhere;
            InvariantViolation.check(
                    held == null
                            || mayBeReaped(operation.key, held)
                            || lostPower(operation)
                            || comesFromHiddenLoss(outcome)
                            || monitor.snapshots().hasMisled(operation.key, outcome.rounds()),
                    "P3",
                    () -> "never there, though all owners held " + held + ": " + operation);
        }
        if (cell != null) {
            returned.merge(operation.key, cell.version(), ClientHistoryChecker::higher);
            monitor.lostWrites().surfaced(operation.key, cell.version());
        }
    }

    private boolean mayBeReaped(Key key, Version version) {
        return monitor.versions().isDeadSince(key, version, SimNodeOptions.GRACE_MILLIS - 1_500);
    }

    /** Whether the answer "missing" came from a node that has lost data and cannot know this. */
    private boolean comesFromHiddenLoss(ReadOutcome outcome) {
        return PlanQueries.hidesLostData(monitor.plan())
                && outcome.replicas().stream()
                        .filter(answer -> answer.answer() == Kind.MISSING)
                        .anyMatch(answer ->
                                monitor.isLost(
                                        cluster.nodes.get(SimClusterSpec.index(answer.node()))));
    }

    private void check(RecordedOperation operation, Cell cell, ReadOutcome outcome) {
        monitor.saw(operation.key, cell);
        if (cell instanceof Cell.Tombstone && !monitor.isPlanted(cell.version())) {
            deletes.saw(operation.key, cell.version());
        }
        if (cell instanceof Cell.Live live) {
            checkExpiry(operation, live, outcome instanceof ReadOutcome.NotFound);
            wasWritten(operation.key, live);
            Version deleted = operation.deletedEverywhere;
            boolean older = deleted != null && !live.version().isNewerThan(deleted);
            InvariantViolation.check(
                    !older || monitor.anyDestroyed() || !fromPrimary(outcome),
                    "I5",
                    () -> "older than the delete " + deleted + ": " + operation);
        }
    }

    /**
     * I2: a value is gone once it has expired by the majority's time, and not before, whatever the
     * clock of the node that was asked says.
     */
    private void checkExpiry(RecordedOperation operation, Cell.Live cell, boolean gone) {
        Node asked = cluster.nodes.get(operation.request.node()).node();
        boolean knowsTheTime = asked != null && asked.failureDetector().knownClocks() >= 1;
        long late = monitor.timestampChecker().nowMillis() - cell.deadSinceMillis();
        InvariantViolation.check(
                !knowsTheTime
                        || PlanQueries.manyClocksAreWrong(monitor.plan())
                        || (gone ? late >= -CLOCK_ERROR_MILLIS : late <= CLOCK_ERROR_MILLIS),
                "I2",
                () ->
                        (gone ? "gone" : "there")
                                + " though it expires at "
                                + cell.expiresAtMillis()
                                + ": "
                                + operation);
    }

    /** I2 and I9: the cell is what a put wrote to this key. */
    void wasWritten(Key key, Cell.Live cell) {
        if (key.isHidden() || !monitor.follows(key) || monitor.isPlanted(cell.version())) {
            return;
        }
        RecordedOperation source = monitor.putOf(key, cell);
        InvariantViolation.check(
                source != null
                        && source.key.equals(key)
                        && source.request.verb() == PlanStep.Verb.PUT
                        && Arrays.equals(source.value, cell.value()),
                "I2",
                () -> cell + " of " + key + " was never written");
        InvariantViolation.check(
                source == null || !source.rejected(),
                "I9",
                () -> cell + " of " + key + " was rejected: " + source);
    }

    private static boolean fromPrimary(ReadOutcome outcome) {
        return outcome.replicas().stream()
                .anyMatch(
                        (ReplicaAnswer a) -> a.answer() == Kind.NEWEST && a.fallbackFor() == null);
    }

    public StrictHistoryChecker strict() {
        return strict;
    }

    /**
     * I11 at the end: checks that every request was answered, unless its coordinator was
     * interrupted.
     */
    void checkAllEnded() {
        for (RecordedOperation operation : operations.values()) {
            SimNode node = cluster.nodes.get(operation.request.node());
            InvariantViolation.check(
                    operation.hasEnded() || node.interruptedNanos() >= operation.invokedNanos,
                    "I11",
                    () -> "never answered: " + operation);
        }
    }

    /**
     * P3: checks that the requests which must succeed have succeeded. A sloppy read may find
     * nothing.
     */
    public void checkServed() {
        for (RecordedOperation operation : operations.values()) {
            InvariantViolation.check(
                    !PlanQueries.mustBeServed(operation.request)
                            || operation.acknowledged()
                            || operation.waitedForHintLog
                            || operation.read instanceof ReadOutcome.Value
                            || (!operation.request.strict()
                                    && operation.read instanceof ReadOutcome.NotFound),
                    "P3",
                    () -> "not served by healthy nodes: " + operation);
        }
    }

    public static Version higher(Version a, Version b) {
        return a == null || (b != null && b.isNewerThan(a)) ? b : a;
    }
}
