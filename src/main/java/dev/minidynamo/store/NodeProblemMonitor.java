package dev.minidynamo.store;

import dev.minidynamo.store.antientropy.AntiEntropyScheduler;
import dev.minidynamo.store.antientropy.AntiEntropyStatus;
import dev.minidynamo.store.context.ClusterStart;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.hints.HintStatus;
import dev.minidynamo.store.membership.MemberAddresses;
import dev.minidynamo.store.membership.RingChangeCoordinator;
import dev.minidynamo.store.membership.catchup.CatchUpManager;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.membership.heartbeat.FailureDetector.Liveness;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.StoreStatus;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.tombstones.SpaceAdvice;
import dev.minidynamo.store.tombstones.TombstoneReaper;
import dev.minidynamo.store.tombstones.horizon.PurgeHorizon;
import dev.minidynamo.store.version.ClockLead;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Finds the failures of a node that last. The parts of a node repeat what has failed, and most
 * failures pass by themselves. One that does not is logged once, and is a {@link NodeProblem} for
 * as long as it lasts.
 */
public final class NodeProblemMonitor {

    /** For a state that needs the operator, but that also occurs briefly after a start. */
    private static final long SHORT_MILLIS = 3_000;

    /** Longer than copies that start together need to get their branch. */
    private static final long WAITING_MILLIS = 5_000;

    /** Longer than a node waits for silent peers, and than a restart of a peer takes. */
    private static final long LONG_MILLIS = 15_000;

    private final NodeId self;
    private final Ring ring;
    private final WalStore store;
    private final PurgeHorizon horizon;
    private final CatchUpManager catchUp;
    private final AntiEntropyScheduler antiEntropy;
    private final FailureDetector failureDetector;
    private final TimestampGuard timestampGuard;
    private final RingChangeCoordinator ringChanges;
    private final MemberAddresses addresses;
    private final TombstoneReaper reaper;
    private final Clock clock;
    private final String dataFolder;

    private final List<Consumer<NodeProblem>> listeners = new ArrayList<>();

    /** The failures at the last check, by subject. */
    private Map<String, Failure> failures = new LinkedHashMap<>();

    /** The failures at the check before the last one, by subject. */
    private Map<String, Failure> earlier = new LinkedHashMap<>();

    /**
     * @param progress a number that changes whenever the work advances
     * @param sinceMillis the time since which the failure has been seen without progress
     */
    private record Failure(NodeProblem problem, long progress, long sinceMillis, boolean lasts) {}

    NodeProblemMonitor(NodeContext nodeContext, NodeParts parts, String dataFolder) {
        this.dataFolder = dataFolder;
        this.self = nodeContext.self();
        this.ring = nodeContext.ring();
        this.store = parts.store();
        this.horizon = parts.horizon();
        this.catchUp = parts.catchUp();
        this.antiEntropy = parts.antiEntropy();
        this.failureDetector = nodeContext.failureDetector();
        this.timestampGuard = parts.timestampGuard();
        this.ringChanges = parts.ringChanges();
        this.addresses = parts.gossip().addresses();
        this.reaper = parts.reaper();
        this.clock = nodeContext.clock();
    }

    /** Calls {@code listener} once when a problem is found. */
    public void listen(Consumer<NodeProblem> listener) {
        listeners.add(listener);
    }

    /** Returns the problems at the last check; causes come before their effects. */
    public List<NodeProblem> problems() {
        return failures.values().stream().filter(Failure::lasts).map(Failure::problem).toList();
    }

    /** Looks at all parts; called about once a second. */
    void check(StoreStatus storage, HintStatus hints, AntiEntropyStatus repair) {
        earlier = failures;
        failures = new LinkedHashMap<>();
        checkStorage(storage);
        checkSecret();
        checkRing();
        checkCatchUp(repair);
        checkPeers(hints);
        checkHintLimits(hints);
        notifyOfNewProblems();
    }

    private void notifyOfNewProblems() {
        failures.forEach((subject, failure) -> {
            Failure before = earlier.get(subject);
            if (failure.lasts && (before == null || !before.lasts)) {
                listeners.forEach(listener -> listener.accept(failure.problem));
            }
        });
    }

    /** Removes the path of the data folder from an error, because anyone can read the problems. */
    private String withRelativePaths(String error) {
        return dataFolder.isEmpty() ? error : error.replace(dataFolder, ".");
    }

    private void checkStorage(StoreStatus storage) {
        if (storage.isMemoryShort()) {
            String state = storage.refusesNewKeys() ? "full" : "nearly full";
            add(
                    NodeProblem.MEMORY,
                    0,
                    "The memory for keys is "
                            + state
                            + SpaceAdvice.of(store, reaper).forMemory()
                            + ".");
        }
        String snapshot = withRelativePaths(store.upkeep().snapshotFailure());
        if (store.upkeep().isDiskFull()) {
            add(
                    NodeProblem.DISK_SPACE,
                    0,
                    "The disk is full, so writes are refused"
                            + SpaceAdvice.of(store, reaper).forDisk()
                            + ".");
        } else if (!snapshot.isEmpty()) {
            add(
                    NodeProblem.SNAPSHOT,
                    LONG_MILLIS,
                    "The snapshot of the index fails (" + snapshot + ").");
        }
        if (store.writingNanos() > SHORT_MILLIS * Clock.NANOS_PER_MILLI) {
            add(NodeProblem.DISK_HANGS, SHORT_MILLIS, "The disk does not finish a write.");
        }
        add(NodeProblem.CLUSTER, 0, catchUp.clusterIdentity().problem());
        add(NodeProblem.FOLDER, SHORT_MILLIS, catchUp.folderProblem());
        String notSetAside = withRelativePaths(store.setAside().failure());
        if (horizon.isBehind() && !notSetAside.isEmpty()) {
            add(
                    NodeProblem.SETTING_ASIDE,
                    SHORT_MILLIS,
                    storage.setAside().values(),
                    "Old values cannot be set aside ("
                            + notSetAside
                            + "), so this node keeps them, and refuses reads.");
        }
        ClockLead wrongClock = timestampGuard.refusal();
        if (wrongClock != null) {
            add(
                    NodeProblem.CLOCK,
                    SHORT_MILLIS,
                    "Writes are refused, because " + wrongClock.describe() + ".");
        }
    }

    private void checkSecret() {
        List<NodeId> refusing =
                ring.peersOf(self).stream()
                        .filter(peer -> failureDetector.peer(peer).refusesSecret())
                        .toList();
        if (!refusing.isEmpty()) {
            add(
                    NodeProblem.SECRET,
                    0,
                    "The secret of "
                            + self
                            + " is refused by "
                            + NodeId.list(refusing)
                            + ". Give all nodes the same secret.");
        }
    }

    private void checkRing() {
        add(NodeProblem.ADDRESS, SHORT_MILLIS, addresses.bypassProblem());
        add(NodeProblem.LISTED_ADDRESS, SHORT_MILLIS, addresses.listedAddressProblem());
        // A node that waits for its id refuses the heartbeats of some members, although they
        // arrive.
        if (!catchUp.clusterIdentity().isWaiting()) {
            add(NodeProblem.UNREACHED, LONG_MILLIS, addresses.unreachedProblem());
        }
        // The refusal of a file can end when an earlier change of the ring has ended.
        add(NodeProblem.NODES_FILE, SHORT_MILLIS, ringChanges.fileRefusal());
        String objection = ringChanges.objection();
        if (!objection.isEmpty()) { // It names how much is left, so it changes with any progress.
            String text = "The ring cannot change: " + objection + ".";
            add(NodeProblem.RING_CHANGE, LONG_MILLIS, objection.hashCode(), text);
        }
        ClusterConfig config = ring.members().config();
        long up = ring.nodes().stream().filter(failureDetector::isUp).count();
        int needed = Math.max(config.r(), config.w());
        if (!ring.contains(self)) {
            String why = ringChanges.objectionToJoin();
            String text = "This node is not a member of the ring" + (why.isEmpty() ? "" : ": ");
            add(NodeProblem.MEMBERSHIP, LONG_MILLIS, text + why + ".");
        } else if (up < needed) {
            String text =
                    "A quorum needs "
                            + needed
                            + " nodes, and this node reaches "
                            + up
                            + ", counting itself.";
            add(NodeProblem.QUORUM, LONG_MILLIS, text);
        }
    }

    private static String namesOf(List<NodeId> nodes) {
        return String.join(", ", nodes.stream().map(NodeId::value).toList());
    }

    private void checkCatchUp(AntiEntropyStatus repair) {
        if (!ring.contains(self)) {
            return;
        }
        ClusterStart.Obstacle obstacle = catchUp.clusterStart().obstacle();
        if (obstacle != null) {
            long patience = catchUp.clusterIdentity().isWaiting() ? WAITING_MILLIS : LONG_MILLIS;
            add(NodeProblem.CATCHING_UP, patience, catchUp.progress(), obstacle.sentence());
        } else if (!catchUp.awaitedToSwitch().isEmpty()) {
            add(
                    NodeProblem.REPLACEMENT,
                    SHORT_MILLIS,
                    "The process at "
                            + ring.members().config().member(self).address()
                            + " cannot catch up while these members use another address for "
                            + self
                            + ": "
                            + namesOf(catchUp.awaitedToSwitch())
                            + ".");
        } else if (!repair.synchronised() || repair.partitionsToSynchronise() > 0) {
            add(
                    NodeProblem.CATCHING_UP,
                    LONG_MILLIS,
                    catchUp.progress(),
                    "This node makes no progress in catching up, and refuses "
                            + (repair.synchronised() ? "some reads" : "reads")
                            + (repair.waitsFor().isEmpty() ? "" : "; it needs " + repair.waitsFor())
                            + ".");
        } else if (repair.strays() > 0) {
            add(
                    NodeProblem.HANDOVER,
                    LONG_MILLIS + repair.intervalMillis(),
                    repair.straysHandedOver(),
                    "Copies that this node no longer owns cannot be handed over to their owners.");
        }
    }

    /** A peer that is down is no failure of this node, as long as a quorum is left. */
    private void checkPeers(HintStatus hints) {
        for (NodeId peer : ring.peersOf(self)) {
            String failure = antiEntropy.failureWith(peer);
            long theirRing = failureDetector.peer(peer).ringFingerprint();
            if (isUp(peer) && theirRing != 0 && theirRing != ring.fingerprint()) {
                add(
                        NodeProblem.RING_OF + peer,
                        LONG_MILLIS,
                        "The ring of " + peer + " stays different.");
            } else if (!failure.isEmpty()) {
                String text = "Anti-entropy with " + peer + " fails (" + failure + ").";
                add(
                        NodeProblem.ANTI_ENTROPY_WITH + peer,
                        LONG_MILLIS,
                        antiEntropy.pulledFrom(peer),
                        text);
            }
        }
        for (HintStatus.Target target : hints.targets()) {
            NodeId peer = target.target();
            String why = target.lastProblem();
            if (target.count() > 0 && !why.isEmpty() && isUp(peer) && !hints.paused()) {
                String text = "Hints cannot be delivered to " + peer + " (" + why + ").";
                add(NodeProblem.HINTS_FOR + peer, LONG_MILLIS, target.delivered(), text);
            }
        }
    }

    /** With more than N-W members down, some writes need the hint of a fallback. */
    private void checkHintLimits(HintStatus hints) {
        ClusterConfig config = ring.members().config();
        List<NodeId> down =
                ring.nodes().stream().filter(member -> !failureDetector.isUp(member)).toList();
        List<NodeId> full = down.stream().filter(hints::isFullFor).toList();
        if (!full.isEmpty()
                && down.size() > config.n() - config.w()
                && ring.nodes().size() > config.n()) {
            add(
                    NodeProblem.HINT_LIMIT,
                    0,
                    "The hints for "
                            + full
                            + (hints.off() ? " are switched off" : " are at their limit")
                            + ", so writes of some keys can fail; start these nodes, or remove them"
                            + " from the ring.");
        }
    }

    private boolean isUp(NodeId peer) {
        return failureDetector.liveness(peer) == Liveness.UP;
    }

    private void add(String subject, long patienceMillis, String text) {
        add(subject, patienceMillis, 0, text);
    }

    /**
     * Records a failure, unless the text is empty. It becomes a problem once {@code progress} has
     * been the same for {@code patienceMillis}.
     */
    private void add(String subject, long patienceMillis, long progress, String text) {
        if (text.isEmpty()) {
            return;
        }
        long now = clock.monotonicMillis();
        Failure before = earlier.get(subject);
        long since = before != null && before.progress == progress ? before.sinceMillis : now;
        boolean lasts = now - since >= patienceMillis;
        failures.put(subject, new Failure(new NodeProblem(subject, text), progress, since, lasts));
    }
}
