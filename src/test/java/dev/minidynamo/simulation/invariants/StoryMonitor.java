package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.conditions.WriteCondition;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimBulkClient;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimNode;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Checks the invariants in a story. Unlike a plan, a story chooses its keys, values and faults
 * while it runs.
 *
 * <p>A key is followed from its first request on. The rules for a healed cluster ({@link
 * ConvergenceChecker}) do not apply, because a story may end during a fault.
 */
public final class StoryMonitor extends InvariantMonitor {

    /**
     * The limit for keys that differ only in their digits. Each start of a node searches its disk
     * for every followed key, which is too slow for the thousands that only fill a store.
     */
    public static final int MAX_SIMILAR_KEYS = 200;

    private final SimCluster cluster;
    private final SimClusterListener story;
    private final StoryCartChecker carts = new StoryCartChecker();
    private final SiblingBoundsChecker cartBounds;
    private final Map<String, Set<Key>> similarKeys = new HashMap<>();

    /** The puts of each followed key that keeps no siblings. */
    private final Map<Key, Puts> puts = new HashMap<>();

    private final Set<Version> planted = new HashSet<>();
    private int requests;

    private record Puts(
            Map<Version, RecordedOperation> acknowledged, List<RecordedOperation> others) {}

    /**
     * @param story is told of messages, and of nodes that are ready or give up
     */
    public StoryMonitor(SimCluster cluster, SimClusterListener story) {
        super(cluster);
        this.cluster = cluster;
        this.story = story;
        this.cartBounds = new SiblingBoundsChecker(cluster, List.of());
        new HealthChecker(cluster).start();
    }

    // ---- keys

    private boolean isCart(Key key) {
        return cluster.ring(0).keepsSiblings(key);
    }

    /** Follows a key, unless there are too many like it; returns whether it is followed. */
    private boolean tryToFollow(Key key) {
        Set<Key> similar =
                similarKeys.computeIfAbsent(
                        key.toString().replaceAll("\\d", ""), _ -> new HashSet<>());
        if (similar.size() < MAX_SIMILAR_KEYS && similar.add(key)) {
            if (isCart(key)) {
                cartBounds.follow(key);
            } else {
                cluster.keys.add(key);
                puts.put(key, new Puts(new HashMap<>(), new ArrayList<>()));
                follow(key);
            }
        }
        return similar.contains(key);
    }

    @Override
    boolean follows(Key key) {
        return puts.containsKey(HiddenKey.clientKeyOf(key));
    }

    /** Records a cell that the story is about to put into a store. */
    public void planted(Key key, Cell cell) {
        if (!(cell instanceof Siblings) && tryToFollow(key)) {
            planted.add(cell.version());
        }
    }

    @Override
    boolean isPlanted(Version version) {
        return planted.contains(version);
    }

    @Override
    boolean valuesAreUnique() {
        return false;
    }

    /**
     * Returns the put that wrote a cell, or null. Of several puts with the same value, it prefers
     * the earliest that was not rejected.
     */
    @Override
    RecordedOperation putOf(Key key, Cell.Live cell) {
        RecordedOperation acknowledged = puts.get(key).acknowledged.get(cell.version());
        if (acknowledged != null || isPlanted(cell.version())) {
            return acknowledged;
        }
        int writer = SimClusterSpec.index(cell.version().writer());
        return puts.get(key).others.stream()
                .filter(put ->
                        put.request.node() == writer && Arrays.equals(put.value, cell.value()))
                .min(Comparator.comparing(RecordedOperation::rejected))
                .orElse(null);
    }

    @Override
    long minTombstoneAgeMillis(SimNode node) {
        return node.last().options().antiEntropy().minTombstoneAgeMillis();
    }

    /** Reads the folders in one pass, because a story may have many thousands of keys. */
    @Override
    Map<Key, Cell> readFolders(List<SimDisk> disks) {
        return FolderContents.of(disks, /* maxKeyBytes= */ 256 << 20);
    }

    // ---- requests of clients

    /**
     * Records a write that has reached its coordinator, and returns the receiver of its outcome.
     *
     * @param value null for a delete
     * @param queuedMillis how long it may wait for other lines of its batch
     */
    public Consumer<WriteOutcome> beginWrite(
            SimNode node,
            Key key,
            ValueToWrite value,
            OperationOptions options,
            long queuedMillis) {
        return beginWrite(node, key, value, null, options, queuedMillis);
    }

    /** Records a write that may have a condition. */
    public Consumer<WriteOutcome> beginWrite(
            SimNode node,
            Key key,
            ValueToWrite value,
            WriteCondition condition,
            OperationOptions options,
            long queuedMillis) {
        if (!tryToFollow(key)) {
            return _ -> {};
        }
        if (isCart(key)) {
            return carts.beginWrite(key, value, options.context());
        }
        PlanStep.Verb verb = value == null ? PlanStep.Verb.DELETE : PlanStep.Verb.PUT;
        RecordedOperation write = begin(node, verb, key, value, options, queuedMillis);
        conditions().began(write, condition);
        Puts ofKey = puts.get(key);
        if (value != null) {
            ofKey.others.add(write);
        }
        return outcome -> {
            if (outcome instanceof WriteOutcome.Written written && ofKey.others.remove(write)) {
                ofKey.acknowledged.put(written.version(), write);
            }
            history().wrote(write, outcome);
        };
    }

    /** Records a read like {@link #beginWrite}. */
    public Consumer<ReadOutcome> beginRead(
            SimNode node, Key key, OperationOptions options, long queuedMillis) {
        if (!tryToFollow(key)) {
            return _ -> {};
        }
        if (isCart(key)) {
            return outcome -> carts.checkRead(key, outcome.values());
        }
        RecordedOperation read = begin(node, PlanStep.Verb.GET, key, null, options, queuedMillis);
        return outcome -> history().read(read, outcome);
    }

    private RecordedOperation begin(
            SimNode node,
            PlanStep.Verb verb,
            Key key,
            ValueToWrite value,
            OperationOptions options,
            long queuedMillis) {
        byte[] bytes = value == null ? new byte[0] : value.bytes();
        PlanStep.Request request =
                new PlanStep.Request(
                        cluster.loop.nowMillis(),
                        ++requests,
                        verb,
                        node.index,
                        cluster.keys.indexOf(key),
                        options.mode() == QuorumMode.STRICT,
                        options.quorum(),
                        bytes.length,
                        value == null ? 0 : value.ttlMillis(),
                        /* after= */ 0);
        RecordedOperation operation = history().begin(request, key, bytes);
        operation.maxMillis =
                queuedMillis + options.timeoutMillis() + ClientHistoryChecker.SLACK_MILLIS;
        operation.attempt = new SimBulkClient.Attempt(options.deadlineMillis(), Long.MAX_VALUE);
        history().reached(node, operation);
        return operation;
    }

    // ---- events of the cluster

    @Override
    public void opened(SimNode node, Node assembled) {
        super.opened(node, assembled);
        cartBounds.opened(node, assembled);
    }

    @Override
    public void ready(SimNode node) {
        super.ready(node);
        story.ready(node);
    }

    @Override
    public void givesUp(SimNode node, String why) {
        super.givesUp(node, why);
        story.givesUp(node, why);
    }

    @Override
    public void asked(SimNode from, SimNode to, Request request) {
        if (isChecked(request)) {
            super.asked(from, to, request);
        }
        story.asked(from, to, request);
    }

    @Override
    public void answered(SimNode node, Request request, Reply reply) {
        if (isChecked(request)) {
            super.answered(node, request, reply);
        }
    }

    private boolean isChecked(Request request) {
        return switch (request) {
            case Request.Write write -> follows(write.key());
            case Request.Read read -> follows(read.key());
            default -> true;
        };
    }

    @Override
    public void afterEvent() {
        super.afterEvent();
        cartBounds.afterEvent();
    }

    /** Checks the rules that need the whole history, or the contents of all folders. */
    public void checkEnd() {
        lostWrites().checkHints();
        history().strict().check();
        erasedValues().check();
        if (disksLost() < cluster.spec.w() && unsynced().lastLossNanos() < 0) {
            carts.checkNothingLost(cluster.nodes.stream().map(SimNode::disk).toList());
        }
    }
}
