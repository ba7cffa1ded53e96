package dev.minidynamo.store.membership.heartbeat;

import dev.minidynamo.store.model.NodeId;

import java.util.List;

/** A snapshot of what the failure detector knows. */
public record FailureDetectorStatus(long clockOffsetMillis, long ownStalls, List<Peer> peers) {

    /**
     * The state of one peer.
     *
     * @param phi the level of suspicion as Cassandra computes it: the silence, counted in heartbeat
     *     intervals, times log10(e)
     * @param clockOffsetMillis the peer's wall clock minus this node's; 0 before the first answer
     *     to a heartbeat
     * @param blank whether the peer has no data and has not yet synchronised, according to its last
     *     answer to a heartbeat
     * @param runsTwice whether two processes with copies of one data folder send messages under
     *     this peer's name
     */
    public record Peer(
            NodeId id,
            FailureDetector.Liveness liveness,
            double phi,
            long silentMillis,
            long sinceMillis,
            double roundTripMillis,
            long clockOffsetMillis,
            boolean synchronised,
            boolean blank,
            long timesDown,
            String lastFailure,
            boolean runsTwice) {}
}
