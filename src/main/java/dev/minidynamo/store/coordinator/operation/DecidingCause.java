package dev.minidynamo.store.coordinator.operation;

import dev.minidynamo.store.context.ClusterStart;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.version.ClockLead;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * What has decided the outcome of a request. The code that decides also supplies the cause, and
 * {@code CauseText} words it for all interfaces.
 */
public sealed interface DecidingCause {

    /** Returns what keeps a node from serving clients at its start, or else this cause. */
    default DecidingCause orObstacleOf(ClusterStart start) {
        ClusterStart.Obstacle obstacle =
                start.refusal() == null ? start.obstacle() : start.refusal();
        return obstacle == null ? this : new Starting(obstacle);
    }

    /** Returns how many nodes have stored a conditional write that has failed for this cause. */
    default int committedCopies() {
        return this instanceof Quorum quorum && quorum.stage() == Stage.COMMIT
                ? quorum.counted().size()
                : 0;
    }

    /** The purpose for which a request counts nodes. */
    enum Stage {

        /** A strict write asks N-W+1 owners for their newest version. */
        VERSIONS,
        /** W nodes store a write. */
        WRITE,

        /** R nodes answer a read. */
        READ,
        /** A strict read that finds no copy needs W answers, even if its R is lower. */
        READ_OF_NOTHING,
        /** A strict request brings W owners up to date with the value that it has read. */
        WRITE_BACK,
        /** A conditional write reads its key, or the state of the agreement about it. */
        AGREEMENT_READ,
        /** A conditional write stores its ballot or its proposal. */
        AGREEMENT_STORE,
        /** A conditional write stores the cell on which the owners have agreed. */
        COMMIT,
        /** A conditional write stores the cell of an earlier one, which was left unfinished. */
        EARLIER_COMMIT,
        /** A list asks R owners of each partition; the votes are those of the worst partition. */
        LIST;

        /** Whether the nodes are asked to store something. */
        public boolean stores() {
            return switch (this) {
                case WRITE, WRITE_BACK, AGREEMENT_STORE, COMMIT, EARLIER_COMMIT -> true;
                case VERSIONS, READ, READ_OF_NOTHING, AGREEMENT_READ, LIST -> false;
            };
        }
    }

    /**
     * A count of nodes has reached its quorum, or has missed it.
     *
     * @param owners the only nodes that may count, in strict mode; empty in sloppy mode, and for a
     *     quorum that was reached
     * @param timeoutMillis the timeout of the request; 0 for a quorum that was reached
     */
    record Quorum(
            Stage stage,
            State state,
            int needed,
            List<Vote> votes,
            List<NodeId> owners,
            long timeoutMillis)
            implements DecidingCause {

        public enum State {
            REACHED,
            /** The nodes were asked, and too few of them count. */
            MISSED,
            /**
             * The coordinator knew that too many nodes are down. A node counts if it can be
             * reached.
             */
            OUT_OF_REACH
        }

        /** Returns the cause of a success, which costs nothing until somebody asks for it. */
        static Quorum reachedIn(Stage stage, ReplicaAnswersReport.Round round) {
            return new Quorum(stage, State.REACHED, round.required(), round.votes(), List.of(), 0);
        }

        public List<NodeId> counted() {
            return votes.stream().filter(Vote::counts).map(Vote::node).toList();
        }
    }

    /** A change of the ring has lowered N below the quorum of a request that was under way. */
    record QuorumAboveN(int needed, int n) implements DecidingCause {}

    /**
     * The condition of a write is false.
     *
     * @param current the version of the key's value, or null if the key has no value
     * @param read the answers that have shown it
     */
    record ConditionFalse(@Nullable Version current, Quorum read) implements DecidingCause {}

    /** A write cannot have a condition, because it would not be strict (P5). */
    record NotStrict(Reason reason, ClusterConfig cluster) implements DecidingCause {

        public enum Reason {
            KEEPS_SIBLINGS,
            SLOPPY_MODE,
            QUORUMS_DO_NOT_OVERLAP,
            W_TOO_LOW
        }
    }

    /** The coordinator assigns no version, because its clock is too far ahead (P8). */
    record ClockAhead(ClockLead lead) implements DecidingCause {}

    /** The version of a write would be later than the deadline that its client has set. */
    record DeadlinePassed(long lateMillis) implements DecidingCause {}

    /** A complete read or list has not heard W members that are up, and could miss a write. */
    record Unheard(List<NodeId> members, int w) implements DecidingCause {}

    /** A list has failed because the read of one of its keys has failed. */
    record OfKey(Key key, DecidingCause cause) implements DecidingCause {}

    /** The coordinator is empty or a copy, and waits for its cluster. */
    record Starting(ClusterStart.Obstacle obstacle) implements DecidingCause {}

    /**
     * The coordinator is overloaded: it is at one of its limits (P12).
     *
     * @param max the value of the limit
     */
    record AtLimit(Limit limit, long max) implements DecidingCause {

        public enum Limit {
            /** The number of reads and writes of single keys that are under way. */
            REQUESTS,
            /** The number of short lists that are under way. */
            SHORT_LISTS,
            /** The number of batches and long lists that wait for their turn. */
            QUEUE_LENGTH,
            /** The milliseconds for which a batch or a long list may wait for its turn. */
            QUEUE_MILLIS,
            /** The number of clients that wait for a change. */
            WAITING_CLIENTS,
            /** The bytes in the bodies of unfinished requests. */
            BODY_BYTES,
            /** The bytes in the responses that clients have not received yet. */
            RESPONSE_BYTES
        }
    }

    /** The causes that have no figures. */
    enum Plain implements DecidingCause {
        /** The values of the coordinator's unfinished requests fill their memory (P12). */
        OVERLOADED,
        /** The coordinator is stopping, and begins no further request. */
        STOPPING,
        /** The coordinator has stopped before the request had an outcome. */
        STOPPED,
        /** The client gave up while its write waited at a paused coordinator. */
        CLIENT_GONE,
        /** The request timed out before the write had a version. */
        TIMED_OUT_UNSENT,
        /** The coordinator has just started, and may not assign a version yet. */
        NO_VERSION_YET,
        /** The context of a write names versions that this cluster cannot have assigned. */
        FOREIGN_CONTEXT,
        /** No owner of a cart can be reached, and the hints that wait for them would fill it. */
        HINTS_FILL_CART,
        /** Other conditional writes of the key have taken the time of the request. */
        CONTENDED,
        /** An earlier conditional write of the key has waited for the owners all the time. */
        EARLIER_WRITE_UNANSWERED,
        /** Later writes hide whether the proposal of a conditional write was decided. */
        OVERTAKEN,
        /** The value that a conditional write was to replace has expired after its proposal. */
        EXPIRED_AFTER_PROPOSAL,
        /** The ring has changed during a list, and the time is too short to begin again. */
        RING_CHANGED
    }
}
