package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ReplicaAnswersReport;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.ContextCodec;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.PlanQueries;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimClock;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeOptions;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Sends and records the requests for keys that keep siblings. Their writes have no total order, so
 * these keys have their own rules.
 *
 * <p>A client repeats a write after a 503, with the context of that answer. Some clients write a
 * value that another one has written before.
 *
 * <ul>
 *   <li>S1: no acknowledged value is gone unless a write had seen it.
 *   <li>S2: once a write has taken effect, the values that it has replaced are gone. So a client
 *       that reads before it writes makes no siblings of its own values.
 *   <li>S3: every value was written to this key, and was not rejected; a value that one client
 *       wrote is there once, however often it was repeated.
 *   <li>S4: no client is shown a value that has expired according to the true time.
 *   <li>S5: no context is longer than its limit; {@link SiblingBoundsChecker} checks the stored
 *       copies.
 * </ul>
 */
public final class SiblingHistoryChecker {

    private static final long TIMEOUT_MILLIS = 1_000;
    private static final long REPEAT_AFTER_MILLIS = 200;
    private static final int MAX_ATTEMPTS = 4;

    /**
     * The allowed error of a node's estimate of the time. The node computes it from the clocks of
     * the other nodes, whose messages can be late.
     */
    private static final long CLOCK_ERROR_MILLIS = 2_000;

    /** A put or a delete. The value of a put is its own id, or the value of an earlier write. */
    private static final class Write {

        private final int id;
        private final int value;
        private final QuorumMode mode;
        private final Key key;
        private final boolean deletes;
        private final long ttlMillis;
        private final Set<Integer> saw;
        private final Set<Version> sawVersions;
        private int attempts;
        private boolean mayHaveTakenPlace;
        private WriteOutcome outcome;
        private long answeredMillis;

        /** The nodes that lost their power before they had to sync this write. */
        private final BitSet unsyncedOn = new BitSet();

        Write(PlanStep.Request request, Key key, int value, boolean deletes, Siblings read) {
            this.id = request.id();
            this.value = value;
            this.mode = mode(request);
            this.key = key;
            this.deletes = deletes;
            this.ttlMillis = request.ttlMillis();
            this.saw = numbers(read);
            this.sawVersions = versions(read);
        }

        boolean isAcknowledged() {
            return outcome instanceof WriteOutcome.Written;
        }

        boolean neverTookPlace() {
            return !mayHaveTakenPlace
                    && (outcome instanceof WriteOutcome.Rejected
                            || outcome instanceof WriteOutcome.Conflict);
        }

        @Override
        public String toString() {
            return (deletes ? "delete " : "put " + value + " by ")
                    + id
                    + " of "
                    + key
                    + " after "
                    + saw;
        }
    }

    private final SimCluster cluster;
    private final AnswerTimeChecker answers;
    private final int maxContextChars;
    private final Map<Integer, Write> writes = new TreeMap<>();
    private final Set<Integer> writtenTwice = new HashSet<>();
    private final BitSet lostDisks = new BitSet();
    private int acknowledged;
    private int reads;
    private int siblings;

    public SiblingHistoryChecker(SimCluster cluster) {
        this.cluster = cluster;
        this.answers = new AnswerTimeChecker(cluster);
        this.maxContextChars = SimNodeOptions.siblingLimits(cluster.spec).maxContextChars();
    }

    public AnswerTimeChecker answers() {
        return answers;
    }

    public int acknowledged() {
        return acknowledged;
    }

    int reads() {
        return reads;
    }

    /** How many reads found more than one value. */
    public int siblings() {
        return siblings;
    }

    private static QuorumMode mode(PlanStep.Request request) {
        return request.strict() ? QuorumMode.STRICT : QuorumMode.SLOPPY;
    }

    public static Key key(int index) {
        return Key.utf8(SimClusterSpec.SIBLINGS + index);
    }

    /**
     * Lets a client carry out a request. Some puts are sent without a read; all other writes read
     * the key first.
     */
    public void invoke(PlanStep.Request request) {
        SimNode target = cluster.nodes.get(request.node());
        if (target.node() == null) {
            return;
        }
        QuorumCoordinator coordinator = target.node().coordinator();
        cluster.loop.at(
                cluster.loop.nowNanos(), target.process(), () -> begin(coordinator, request));
    }

    private void begin(QuorumCoordinator coordinator, PlanStep.Request request) {
        Key key = key(request.key());
        if (request.isBlind()) {
            int value = request.id() % 5 == 0 ? anotherValueOf(key, request.id()) : request.id();
            Write write = new Write(request, key, value, false, Siblings.NONE);
            write(coordinator, write, null, request.node());
            return;
        }
        cluster.listener()
                .requested(single(request.id(), PlanStep.Verb.GET, request.node(), 0), key, false);
        coordinator.get(
                key,
                OperationOptions.of(cluster.spec.r(), mode(request), TIMEOUT_MILLIS),
                answers.expect(
                        cluster.nodes.get(request.node()),
                        request,
                        outcome -> read(coordinator, request, outcome)));
    }

    private void read(
            QuorumCoordinator coordinator, PlanStep.Request request, ReadOutcome outcome) {
        cluster.listener().read(request.id(), outcome);
        Siblings held = held(outcome);
        if (held == null) {
            return;
        }
        reads++;
        Key key = key(request.key());
        Set<Integer> found = check(key, held);
        siblings += found.size() > 1 ? 1 : 0;
        if (outcome instanceof ReadOutcome.Several several) {
            checkExpiry(cluster.nodes.get(request.node()), several);
        }
        if (request.verb() != PlanStep.Verb.GET) {
            boolean deletes = request.verb() == PlanStep.Verb.DELETE;
            Siblings context = sentBack(key, contexts(request.node()).ofRead(key, held));
            Write write = new Write(request, key, request.id(), deletes, replacedBy(context, held));
            write(coordinator, write, context, request.node());
        }
    }

    /** Describes one of the requests that a client sends for a step of the plan. */
    private static PlanStep.Request single(int id, PlanStep.Verb verb, int node, long ttlMillis) {
        return new PlanStep.Request(0, id, verb, node, 0, false, 0, 0, ttlMillis, 0);
    }

    private ContextCodec contexts(int node) {
        return new ContextCodec(
                cluster.nodes
                        .get(node)
                        .last()
                        .options()
                        .coordinator()
                        .siblingLimits()
                        .maxContextChars());
    }

    /**
     * S5: checks the length of a context that a client has received, and returns it as a node would
     * decode it.
     */
    private Siblings sentBack(Key key, String context) {
        InvariantViolation.check(
                context.length() <= maxContextChars,
                "S5",
                () -> "a context of " + key + " has " + context.length() + " characters");
        return ContextCodec.decode(key, context);
    }

    /**
     * Returns the values that a write with this context replaces. Checks that these are all values
     * that were read, unless there are more than a key may have.
     */
    private Siblings replacedBy(Siblings context, Siblings held) {
        List<Cell.Live> replaced =
                held.values().stream().filter(value -> context.hasSeen(value.version())).toList();
        int owed =
                Math.min(
                        held.values().size(),
                        SimNodeOptions.siblingLimits(cluster.spec).maxValues());
        InvariantViolation.check(
                replaced.size() >= owed, "S2", () -> context + " lacks values of " + held);
        return new Siblings(held.floor(), held.seen(), replaced);
    }

    /**
     * S4: checks that no expired value is returned, provided that most clocks are right and the
     * node knows at least one of them.
     */
    private void checkExpiry(SimNode asked, ReadOutcome.Several found) {
        boolean knowsTheTime =
                asked.node() != null && asked.node().failureDetector().knownClocks() >= 1;
        if (!knowsTheTime || PlanQueries.manyClocksAreWrong(cluster.plan)) {
            return;
        }
        long now = SimClock.START_MILLIS + cluster.loop.nowMillis();
        for (Cell.Live value : found.alive()) {
            InvariantViolation.check(
                    !value.isDeadAt(now - CLOCK_ERROR_MILLIS),
                    "S4",
                    () -> value + " has expired, and " + asked.id + " still returns it");
        }
    }

    private static Siblings held(ReadOutcome outcome) {
        return switch (outcome) {
            case ReadOutcome.Several several -> several.held();
            case ReadOutcome.NotFound(Cell winner, var _) when winner != null ->
                    Siblings.of(winner);
            default -> null;
        };
    }

    /** Returns a value that was written to the key before, or {@code id} if there is none. */
    private int anotherValueOf(Key key, int id) {
        for (Write earlier : writes.values()) {
            if (earlier.key.equals(key) && !earlier.deletes) {
                writtenTwice.add(earlier.value);
                return earlier.value;
            }
        }
        return id;
    }

    private void write(QuorumCoordinator coordinator, Write write, Siblings context, int node) {
        write.attempts++;
        writes.put(write.id, write);
        PlanStep.Verb verb = write.deletes ? PlanStep.Verb.DELETE : PlanStep.Verb.PUT;
        cluster.listener()
                .requested(single(write.id, verb, node, write.ttlMillis), write.key, false);
        Consumer<WriteOutcome> done =
                answers.expect(
                        cluster.nodes.get(node), write, outcome -> wrote(write, outcome, node));
        OperationOptions options =
                OperationOptions.of(cluster.spec.w(), write.mode, TIMEOUT_MILLIS)
                        .withContext(context);
        if (write.deletes) {
            coordinator.delete(write.key, options, done);
        } else {
            ValueToWrite value =
                    new ValueToWrite(
                            bytes(write.value), Cell.DEFAULT_CONTENT_TYPE, write.ttlMillis);
            coordinator.put(write.key, value, options, done);
        }
    }

    /**
     * Returns the bytes of the value with this number. They are its digits, followed by many spaces
     * in every tenth value.
     */
    private static byte[] bytes(int number) {
        String padding = number % 10 == 7 ? " ".repeat(SimulationPlan.LARGE_BYTES) : "";
        return (number + padding).getBytes(StandardCharsets.US_ASCII);
    }

    private void wrote(Write write, WriteOutcome outcome, int node) {
        cluster.listener().wrote(write.id, outcome);
        write.outcome = outcome;
        write.answeredMillis = cluster.loop.nowMillis();
        acknowledged += write.isAcknowledged() ? 1 : 0;
        cluster.trace.add(60, write.id, () -> write + ": " + outcome);
        Siblings failed = repeatWith(outcome);
        if (failed != null) {
            Siblings context = sentBack(write.key, contexts(node).ofFailedWrite(write.key, failed));
            write.mayHaveTakenPlace = true;
            if (write.attempts < MAX_ATTEMPTS) {
                int next = (node + 1) % cluster.nodes.size();
                cluster.after(REPEAT_AFTER_MILLIS, () -> repeat(write, context, next));
            }
        }
    }

    private static Siblings repeatWith(WriteOutcome outcome) {
        return switch (outcome) {
            case WriteOutcome.Indeterminate failed -> failed.repeatWith();
            case WriteOutcome.DiskFull failed -> failed.repeatWith();
            default -> null;
        };
    }

    private void repeat(Write write, Siblings context, int at) {
        SimNode target = cluster.nodes.get(at);
        if (target.node() != null) {
            QuorumCoordinator coordinator = target.node().coordinator();
            cluster.loop.at(
                    cluster.loop.nowNanos(),
                    target.process(),
                    () -> write(coordinator, write, context, at));
        }
    }

    public void powerLost(SimNode node) {
        if (cluster.spec.sync() instanceof SyncMode.Interval(long millis)) {
            long since = cluster.loop.nowMillis() - millis;
            for (Write write : writes.values()) {
                if (write.outcome == null || write.answeredMillis >= since) {
                    write.unsyncedOn.set(node.index);
                }
            }
        }
    }

    public void diskLost(SimNode node) {
        lostDisks.set(node.index);
    }

    /**
     * P1: with {@code sync=interval(T)}, a power loss takes a node's copy of the writes of the last
     * T. Such a write may be gone only if W nodes have lost their copy or their disk.
     */
    private boolean mustSurvive(Write write) {
        BitSet lostCopies = (BitSet) write.unsyncedOn.clone();
        lostCopies.or(lostDisks);
        return write.outcome instanceof WriteOutcome.Written(_, ReplicaAnswersReport rounds)
                && (write.unsyncedOn.isEmpty()
                        || lostCopies.cardinality() < rounds.stored().required());
    }

    /**
     * S2 and S3: checks siblings that were found at any time of the run, and returns the numbers of
     * their values.
     */
    public Set<Integer> check(Key key, Siblings held) {
        List<Integer> ids = new ArrayList<>();
        held.values().forEach(value -> ids.add(number(value)));
        Set<Integer> found = new HashSet<>();
        for (int id : ids) {
            InvariantViolation.check(
                    found.add(id) || writtenTwice.contains(id),
                    "S3",
                    () -> key + " has one twice: " + ids);
            Write write = writes.get(id);
            InvariantViolation.check(
                    write != null
                            && write.key.equals(key)
                            && (!write.neverTookPlace() || writtenTwice.contains(id)),
                    "S3",
                    () -> key + " has " + id + ", which was not written there: " + write);
            InvariantViolation.check(
                    writtenTwice.contains(id)
                            || Collections.disjoint(versions(held), write.sawVersions),
                    "S2",
                    () -> key + " has " + held + " though " + write + " had seen some of it");
        }
        return found;
    }

    private static int number(Cell.Live value) {
        return Integer.parseInt(new String(value.value(), StandardCharsets.US_ASCII).trim());
    }

    private static Set<Integer> numbers(Siblings held) {
        return held.values().stream()
                .map(SiblingHistoryChecker::number)
                .collect(Collectors.toSet());
    }

    private static Set<Version> versions(Siblings held) {
        return held.values().stream().map(Cell.Live::version).collect(Collectors.toSet());
    }

    /** S1 and S2: checks the siblings that all owners hold in the end. */
    public void checkEnd(Key key, Siblings held) {
        check(key, held);
        for (Write write : writes.values()) {
            boolean replaces = write.key.equals(key) && mustSurvive(write);
            InvariantViolation.check(
                    !replaces || Collections.disjoint(versions(held), write.sawVersions),
                    "S2",
                    () -> key + " has " + held + " again after " + write);
        }
        checkNothingLost(key, held.values());
    }

    /**
     * S1: checks that the values which are left of a key in the end include all that must survive.
     */
    public void checkNothingLost(Key key, List<Cell.Live> left) {
        Set<Integer> found =
                left.stream().map(SiblingHistoryChecker::number).collect(Collectors.toSet());
        Set<Integer> seen = new HashSet<>();
        for (Write write : writes.values()) {
            if (write.key.equals(key) && !write.neverTookPlace()) {
                seen.addAll(write.saw);
            }
        }
        for (Write write : writes.values()) {
            boolean stays = !write.deletes && write.ttlMillis == 0;
            boolean owed = write.key.equals(key) && stays && mustSurvive(write);
            InvariantViolation.check(
                    !owed || found.contains(write.value) || seen.contains(write.value),
                    "S1",
                    () -> key + " has lost " + write + "; left is " + found);
        }
    }
}
