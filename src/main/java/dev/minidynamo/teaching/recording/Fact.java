package dev.minidynamo.teaching.recording;

import dev.minidynamo.store.membership.heartbeat.FailureDetector.Liveness;
import dev.minidynamo.teaching.simulator.OptionalStoreFeature;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Something that is true in a recording. Facts are compared as values.
 *
 * <p>Nodes, keys, versions and messages are given by their indexes in the recording. A fact that
 * names no key is about the first one.
 */
public sealed interface Fact {

    /** A fact that holds at an event. */
    sealed interface State extends Fact {}

    // ---- nodes and their data

    record Condition(int node, RecordedCondition condition) implements State {}

    record Copy(int node, int key, HeldValue value) implements State {}

    /** A node's ballot or proposal; {@code version} can be {@link RecordedNodeState#NOTHING}. */
    record HiddenCopy(int node, int key, int version) implements State {}

    /** The hint that a node keeps for {@code target}; its value is nothing if there is none. */
    record Hint(int node, int key, int target, HeldValue value) implements State {}

    /** The link between two nodes, of which {@code node} has the lower index. */
    record Link(int node, int other, boolean cut) implements State {}

    record Clock(int node, long aheadMillis) implements State {

        /** Returns a text such as "0.4 s ahead", or "right". */
        public String error() {
            long size = Math.abs(aheadMillis);
            String much =
                    size >= 3_000_000
                            ? Math.round(size / 3_600_000.0) + " h"
                            : size >= 60_000
                                    ? Math.round(size / 60_000.0) + " min"
                                    : DecimalText.of(size / 1_000.0) + " s";
            return size == 0 ? "right" : much + (aheadMillis > 0 ? " ahead" : " behind");
        }
    }

    /** What a node thinks of a peer; null if it has no opinion, for example because it is down. */
    record Belief(int node, int peer, @Nullable Liveness liveness) implements State {}

    record Feature(OptionalStoreFeature feature, boolean enabled) implements State {}

    // ---- the ring

    record Member(int node, boolean member) implements State {}

    record Owners(int key, List<Integer> nodes) implements State {}

    /** A node's share of all copies or, without {@code ofCopies}, of the length of the ring. */
    record Share(int node, boolean ofCopies, int percent) implements State {}

    /** The other nodes whose arcs directly follow the arcs of a node. */
    record Successors(int node, List<Integer> nodes) implements State {}

    // ---- repairs, versions and conditional writes

    /** The latest comparison of two Merkle trees, and how many of its hashes or keys differ. */
    record Compared(int asker, int level, int differences) implements State {}

    /** A node's own counter in the vector clock of its copy; 0 unless it has exactly one. */
    record Counter(int node, int count) implements State {}

    /** Whether the last write of {@code value} has a later timestamp than that of {@code other}. */
    record Later(HeldValue value, HeldValue other, boolean later) implements State {}

    /** Whether at least W nodes hold the ballot with this number, which {@code node} has opened. */
    record Ballot(int node, int number, boolean accepted) implements State {}

    /** Whether at least W nodes hold a proposal of this value. */
    record Proposal(HeldValue value, boolean accepted) implements State {}

    // ---- the log

    /** The last intact record of a node's log, and whether a torn record follows it. */
    record LogEnd(int node, HeldValue value, boolean synced, boolean torn) implements State {}

    /** The number of records in a node's log, of keys in its memory, and of covered records. */
    record LogSize(int node, int records, int keys, int inSnapshot) implements State {}

    /** What a node did at its last start; {@code records} is -1 if it has not found a log. */
    record Replayed(int node, int records, boolean droppedTorn) implements State {}

    // ---- facts that happen at an event

    /**
     * Something that a lesson or a visitor does to the cluster.
     *
     * @param subject a node or, for {@link Verb#SHOW_KEY}, a key
     * @param other the other end of a link, or the receiver of a message; otherwise -1
     */
    record Action(Verb verb, int subject, int other) implements Fact {}

    enum Verb {
        KILL,
        START,
        PAUSE,
        RESUME,
        WIPE,
        LOSE_POWER,
        SKEW_CLOCK,
        CORRECT_CLOCK,
        JOIN,
        LEAVE,
        CUT,
        SLOW,
        MEND,
        LOSE,
        SHOW_KEY
    }

    /**
     * The end of a client's request to {@code node}.
     *
     * @param value the value of a write, or the result of a successful read; otherwise nothing
     */
    record Answer(String client, int node, int key, boolean write, Outcome outcome, HeldValue value)
            implements Fact {}

    enum Outcome {
        SUCCESS,
        /** The request has failed, and has changed nothing. */
        REFUSAL,
        /** The write has failed, but may still take effect. */
        UNCERTAIN,
        CONDITION_FAILED,
        SILENCE
    }

    /**
     * An answer, with what distinguishes it from equal ones.
     *
     * @param request the index of the request among {@link ClientObservations#requests}
     */
    record RequestEnd(Answer answer, int request, boolean byVisitor, long micros) implements Fact {}

    /** The time from a client's request until the coordinator sends the answer. */
    record Latency(long micros) implements Fact {}

    /** A node sends at least one message with this purpose. */
    record Sends(int node, MessagePurpose purpose) implements Fact {}

    /** A message leaves its sender, or arrives. */
    record Transfer(int message, boolean arrives) implements Fact {}

    /** The nodes do not change their ring; {@code reason} is a complete clause. */
    record RingUnchanged(String reason) implements Fact {}

    /** A line for the list of events, on which no sentence of a lesson relies. */
    record Remark(String text) implements Fact {}
}
