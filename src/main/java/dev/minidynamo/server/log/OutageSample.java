package dev.minidynamo.server.log;

import dev.minidynamo.store.Node;
import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.store.NodeStatus;
import dev.minidynamo.store.antientropy.AntiEntropyStatus;
import dev.minidynamo.store.coordinator.CoordinatorStatus.ModeStatus;
import dev.minidynamo.store.hints.EndedHints;
import dev.minidynamo.store.hints.HintStatus;
import dev.minidynamo.store.membership.heartbeat.FailureDetector.Liveness;
import dev.minidynamo.store.membership.heartbeat.FailureDetectorStatus;
import dev.minidynamo.store.model.NodeId;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The part of a node's status that {@link OutageLog} reports.
 *
 * @param catchingUp whether the node's replica refuses the reads of some or all keys
 */
record OutageSample(
        List<Peer> peers,
        List<Hints> hints,
        List<Counter> counters,
        List<NodeProblem> problems,
        boolean catchingUp,
        boolean refusesNewKeys,
        long keys) {

    /**
     * Another member of the ring.
     *
     * @param whyUnreachable why the last failed request has failed; may be empty
     */
    record Peer(
            NodeId id,
            Liveness liveness,
            long silentMillis,
            long timesDown,
            String whyUnreachable) {

        /**
         * A peer is reported only after it has been silent for this long, so that nodes that are
         * stopped together do not report each other as unreachable.
         */
        private static final long STOP_MILLIS = 2_000;

        /** Whether the peer has been down for long enough to be worth a line. */
        boolean isAway() {
            return liveness == Liveness.DOWN && silentMillis >= STOP_MILLIS;
        }
    }

    /**
     * The hints for a member or a former member. {@code count} is the number of hints that are
     * still kept, and {@code ended} counts those that were delivered or have ended otherwise.
     */
    record Hints(NodeId target, long count, EndedHints ended) {}

    /**
     * A counter whose increases are logged.
     *
     * @param subject the beginning of the line, which also identifies the counter
     * @param underWay whether the counted work is still running; if so, the line is not logged yet
     */
    record Counter(Kind kind, String subject, long total, boolean underWay) {

        enum Kind {
            /** Each increase is a warning. */
            FAILURES,
            /** Work that only a node that lacks data has to do. */
            CATCHING_UP,
            /**
             * Work that a healthy cluster does too, when a write is slow. It is logged only after
             * an outage or a restart.
             */
            REPAIRS
        }

        static Counter ofFailures(String subject, long total) {
            return new Counter(Kind.FAILURES, subject, total, false);
        }
    }

    /** Returns how long a member has been {@linkplain Peer#isAway away}; 0 if it is not. */
    long awayMillis(NodeId node) {
        return peers.stream()
                .filter(peer -> peer.id().equals(node) && peer.isAway())
                .mapToLong(Peer::silentMillis)
                .sum();
    }

    static OutageSample of(Node node, long overloads) {
        NodeStatus status = node.status();
        AntiEntropyStatus repair = status.antiEntropy();
        boolean catchingUp = !status.synchronised() || repair.partitionsToSynchronise() > 0;
        List<Counter> counters = new ArrayList<>(ofRequests(status.coordinator().modes()));
        counters.add(
                Counter.ofFailures(
                        "Requests that failed because this node is overloaded", overloads));
        status.hints()
                .targets()
                .forEach(target ->
                        counters.addAll(ofHints(target, status.hints().overflowReason())));
        counters.add(
                new Counter(
                        Counter.Kind.CATCHING_UP,
                        "Copies received to catch up",
                        node.catchUp().cellsGained(),
                        catchingUp));
        counters.add(
                new Counter(
                        Counter.Kind.REPAIRS,
                        "Copies sent by read repair",
                        status.coordinator().repairs(),
                        false));
        counters.add(
                new Counter(
                        Counter.Kind.REPAIRS,
                        "Copies fetched by anti-entropy",
                        repair.totalPulled(),
                        catchingUp || repair.pullingMany()));
        return new OutageSample(
                status.failureDetector().peers().stream().map(peer -> peerOf(node, peer)).toList(),
                hintsOf(status.hints(), node.hints().ended()),
                counters,
                status.problems(),
                catchingUp,
                status.store().refusesNewKeys(),
                status.store().liveKeys());
    }

    private static Peer peerOf(Node node, FailureDetectorStatus.Peer peer) {
        return new Peer(
                peer.id(),
                peer.liveness(),
                peer.silentMillis(),
                peer.timesDown(),
                node.failureDetector().peer(peer.id()).lastFailureDetail());
    }

    private static List<Hints> hintsOf(HintStatus kept, Map<NodeId, EndedHints> ended) {
        Map<NodeId, Hints> all = new TreeMap<>();
        ended.forEach((id, counts) -> all.put(id, new Hints(id, 0, counts)));
        for (HintStatus.Target target : kept.targets()) {
            NodeId id = target.target();
            all.put(id, new Hints(id, target.count(), ended.getOrDefault(id, EndedHints.NONE)));
        }
        return List.copyOf(all.values());
    }

    private static List<Counter> ofRequests(List<ModeStatus> modes) {
        return List.of(
                Counter.ofFailures(
                        "Writes that failed for lack of memory for keys or disk space (507)",
                        modes.stream().mapToLong(ModeStatus::diskFull).sum()),
                Counter.ofFailures(
                        "Writes that were rejected",
                        modes.stream().mapToLong(ModeStatus::rejected).sum()),
                Counter.ofFailures(
                        "Writes that may or may not have taken effect (too few replicas responded,"
                                + " or a conditional write was interrupted)",
                        modes.stream().mapToLong(ModeStatus::indeterminate).sum()),
                Counter.ofFailures(
                        "Reads and lists that failed",
                        modes.stream()
                                .mapToLong(mode -> mode.unavailable() + mode.listsUnavailable())
                                .sum()));
    }

    private static List<Counter> ofHints(HintStatus.Target hints, String overflowReason) {
        String dropped = "Hints for " + hints.target() + " dropped because ";
        return List.of(
                Counter.ofFailures(dropped + overflowReason, hints.overflowed()),
                Counter.ofFailures(dropped + "they are too old", hints.expired()),
                Counter.ofFailures(dropped + "it cannot read them", hints.setAside()),
                Counter.ofFailures(dropped + "they are damaged", hints.damaged()));
    }
}
