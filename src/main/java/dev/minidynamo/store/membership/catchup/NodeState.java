package dev.minidynamo.store.membership.catchup;

import dev.minidynamo.store.replica.ReadEligibility;

/**
 * Whether a node can trust its data folder as a whole. The documentation of this package has a
 * diagram, and {@link NodeStateTracker} holds the current state.
 */
enum NodeState {
    /** The folder looks current, but may be a snapshot. The node asks its peers. */
    UNCHECKED(ReadEligibility.UNCHECKED),
    /** The node still asks its peers, because too few have answered. It may answer sloppy reads. */
    CUT_OFF(ReadEligibility.CUT_OFF),
    /** The node began with an empty folder, and has to catch up. */
    BLANK(ReadEligibility.BLANK),
    /** The log is damaged, and the node cannot tell which keys are affected. It catches up. */
    DAMAGED(ReadEligibility.DAMAGED),
    /**
     * The folder is outdated, after a long absence, or is a copy. It may lack writes and hold
     * deleted values, so the node catches up.
     */
    AWAY(ReadEligibility.AWAY),
    /** The node trusts its folder. Each {@link PartitionState} decides about reads. */
    CAUGHT_UP(ReadEligibility.YES);

    /** What can change the state of a running node. */
    enum Event {
        /** A peer has seen this node with more data. */
        FOLDER_IS_OLD,
        /** Enough peers have answered, and none has seen this node with more data. */
        FOLDER_IS_CURRENT,
        /** Three seconds after the start, the node still waits for the answers of peers. */
        PEERS_ARE_SILENT,
        /**
         * The cluster has removed tombstones. Every member records its consent before a removal,
         * and this folder has no such record, so it is older and may hold deleted values.
         */
        MISSED_A_REMOVAL,
        /** A peer has seen this node answer reads with a later folder than this one. */
        FOLDER_WAS_REPLACED,
        /**
         * The node has compared all partitions for which it has space, and has recorded that on
         * disk.
         */
        COMPARED_ALL
    }

    /**
     * What a node finds in its folder when it starts.
     *
     * @param blank whether the folder was created without data
     * @param synchronised whether the node had caught up when it last wrote its clock file; false
     *     if that file is missing, or if the folder is a copy
     * @param damaged whether the log has damage that may affect any key
     * @param awayTooLong whether the node was down for longer than the grace period
     */
    record Folder(boolean blank, boolean synchronised, boolean damaged, boolean awayTooLong) {}

    private final ReadEligibility eligibility;

    NodeState(ReadEligibility eligibility) {
        this.eligibility = eligibility;
    }

    static NodeState atStart(Folder folder) {
        if (folder.blank() && !folder.synchronised()) {
            return BLANK;
        }
        if (folder.damaged()) {
            return DAMAGED;
        }
        return folder.awayTooLong() || !folder.synchronised() ? AWAY : UNCHECKED;
    }

    /** Returns the next state. An event that does not concern this state leaves it unchanged. */
    NodeState after(Event event) {
        return switch (this) {
            case UNCHECKED, CUT_OFF ->
                    switch (event) {
                        case FOLDER_IS_CURRENT -> CAUGHT_UP;
                        case FOLDER_IS_OLD, MISSED_A_REMOVAL, FOLDER_WAS_REPLACED -> AWAY;
                        case PEERS_ARE_SILENT -> CUT_OFF;
                        case COMPARED_ALL -> this;
                    };
            case BLANK, DAMAGED, AWAY -> event == Event.COMPARED_ALL ? CAUGHT_UP : this;
            case CAUGHT_UP ->
                    event == Event.MISSED_A_REMOVAL || event == Event.FOLDER_WAS_REPLACED
                            ? AWAY
                            : this;
        };
    }

    /** Whether the node has yet to learn from its peers if it had more data before its start. */
    boolean isAskingPeers() {
        return this == UNCHECKED || this == CUT_OFF;
    }

    /** Whether the node has to compare all its partitions with their other owners. */
    boolean mustCompareAll() {
        return this == BLANK || this == DAMAGED || this == AWAY;
    }

    /** Whether the node may answer reads at all. */
    ReadEligibility eligibility() {
        return eligibility;
    }

    /** Whether the node may answer reads in a partition. The stricter of the two states decides. */
    ReadEligibility eligibilityIn(PartitionState partition) {
        boolean partitionDecides =
                this == CAUGHT_UP
                        || (this == CUT_OFF
                                && partition.eligibility() == ReadEligibility.NOT_COMPARED);
        return partitionDecides ? partition.eligibility() : eligibility;
    }
}
