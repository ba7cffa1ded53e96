package dev.minidynamo.dashboard.control;

import dev.minidynamo.api.MembersReport.Move;
import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.live.RingGeometry;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.ring.RingShares;

import java.util.List;
import java.util.Optional;

/**
 * The data that a planned change of the ring would move.
 *
 * @param dead whether the node is down, so that it is removed without handing over its data
 * @param arcs the lengths of dashes and gaps that mark the arcs whose first replica changes
 * @param warning a sentence if the new node does not make the data any safer, or else empty
 */
public record RingChangePreview(
        String node,
        boolean joins,
        boolean dead,
        String arcs,
        String sentence,
        String comparison,
        String warning) {

    /** The smallest N with which reads and writes go on while one node is down. */
    private static final int SAFE_COPIES = 3;

    /**
     * The preview estimates how many keys will move only if some node has at least this many keys.
     * With fewer keys, the number depends mostly on chance.
     */
    private static final int MIN_KEYS_TO_ESTIMATE = 50;

    static RingChangePreview join(ClusterSnapshot snapshot, NodeId id) {
        return of(
                snapshot, id, snapshot.ring().members().with(new Member(id, id + ":1", "", null)));
    }

    /**
     * Returns what would move if this member left. Throws an exception with the reason if it cannot
     * leave.
     */
    static RingChangePreview leave(ClusterSnapshot snapshot, NodeId id) {
        Membership members = snapshot.ring().members();
        NodeCondition condition =
                snapshot.node(id.value()).map(NodeSnapshot::condition).orElse(null);
        boolean dead = condition == NodeCondition.DOWN;
        return of(snapshot, id, dead ? members.without(id) : members.leaving(id));
    }

    /** Returns the preview for the removal of a node that has been started, but has not joined. */
    static RingChangePreview withdrawal(NodeId id) {
        return new RingChangePreview(
                id.value(),
                false,
                false,
                "",
                id + " has not joined the ring, so no data will move.",
                "Its process will be stopped.",
                "");
    }

    private static RingChangePreview of(ClusterSnapshot snapshot, NodeId id, Membership next) {
        Ring before = snapshot.ring();
        Ring after = new Ring(next);
        boolean joins = !before.members().contains(id);
        boolean dead = !next.contains(id);
        double modulo =
                RingShares.movedByModulo(before.members().staying().size(), next.staying().size());
        return new RingChangePreview(
                id.value(),
                joins,
                dead,
                RingGeometry.dashes((joins ? after : before).vnodes(), id),
                sentence(
                        snapshot,
                        id,
                        joins,
                        dead,
                        Move.between(before, after, from -> keysPerPartition(snapshot, from))),
                "The first replica changes for %s of the keys, on the marked arcs. With hash modulo number of nodes, it would change for %s."
                        .formatted(
                                wholePercent(RingShares.ofFirstOwner(joins ? after : before, id)),
                                wholePercent(modulo)),
                joins ? warning(snapshot.config().n()) : "");
    }

    /**
     * Returns a warning if N is too small for a new node to add safety. N never changes while a
     * cluster runs, so a cluster that began with one node keeps N=1.
     */
    private static String warning(int n) {
        return n >= SAFE_COPIES
                ? ""
                : "Each key stays on %s only, because this cluster began with N=%d. For three copies, export the keys, start a new cluster with --nodes=3 and another data folder, and import them."
                        .formatted(DisplayFormat.count(n, "node"), n);
    }

    private static String sentence(
            ClusterSnapshot snapshot, NodeId id, boolean joins, boolean dead, List<Move> moves) {
        double partitions = moves.stream().mapToInt(Move::partitions).sum();
        String copies = wholePercent(partitions / Ring.PARTITIONS / snapshot.config().n());
        if (dead) {
            return "%s is down and cannot hand over its data. The others restore its copies, about %s of all, from their own. Data that only this node had is lost."
                    .formatted(id, copies);
        }
        String share =
                "%s will %s about %s of all copies"
                        .formatted(id, joins ? "take" : "hand over", copies);
        if (snapshot.keys() == 0) {
            return share + ". There are no keys yet.";
        }
        List<String> parts =
                moves.stream()
                        .filter(move -> move.keys() > 0)
                        .map(move ->
                                DisplayFormat.count(move.keys(), "key")
                                        + (joins ? " from " + move.from() : " to " + move.to()))
                        .toList();
        return snapshot.keys() < MIN_KEYS_TO_ESTIMATE || parts.isEmpty()
                ? share + ". There are too few keys to estimate how many will move."
                : share + ": " + DisplayFormat.list(parts) + ".";
    }

    private static double keysPerPartition(ClusterSnapshot snapshot, NodeId id) {
        Optional<NodeSnapshot> from = snapshot.node(id.value());
        long liveKeys = from.map(node -> node.report().store().liveKeys()).orElse(0L);
        return (double) liveKeys / Math.max(1, snapshot.ring().ownedBy(id).cardinality());
    }

    private static String wholePercent(double share) {
        return Math.round(share * 100) + " %";
    }
}
