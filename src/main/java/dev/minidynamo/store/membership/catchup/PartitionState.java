package dev.minidynamo.store.membership.catchup;

import dev.minidynamo.store.replica.ReadEligibility;

/**
 * What a node still has to do before it may answer for one partition. The documentation of this
 * package has a diagram, and {@link PartitionStateTracker} holds the current states.
 *
 * @param isNew whether the node has not had the whole partition since it became an owner, so that
 *     it may lack any key
 */
record PartitionState(Phase phase, boolean isNew) {

    static final PartitionState NOT_OWNED = new PartitionState(Phase.NOT_OWNED, false);
    static final PartitionState READY = new PartitionState(Phase.READY, false);

    enum Phase {
        /** The node is no owner. {@link OwnershipHandoff} hands over the keys that it still has. */
        NOT_OWNED,
        /** Nothing is left to do. */
        READY,
        /** The ring has changed, and the node has to copy from the earlier owners. */
        TO_COPY,
        /** The node may have lost writes, and has to compare itself with the other owners. */
        TO_COMPARE,
        /** Both are needed. The comparison comes first, and can make the copy unnecessary. */
        TO_COMPARE_AND_COPY
    }

    /** What can change the state of a partition. */
    enum Event {
        /** The node has become an owner, or has started without a record of having everything. */
        GAINED,
        /** The node is no longer an owner. */
        GIVEN_UP,
        /** A record is damaged, or the node cannot trust its folder as a whole. */
        DATA_LOST,
        /** The node has copied from too few earlier owners; see {@link PartitionCopyProgress}. */
        COPY_NEEDED,
        /** The earlier rings require no copy, usually because the node was an owner on them. */
        COPY_NOT_NEEDED,
        /** The node has copied from enough earlier owners, or the ring change has ended. */
        COPIED,
        /** The node was compared with N-W+1 owners that may answer, so it has every write. */
        COMPARED_WITH_ENOUGH,
        /** The node has all that the other owners can give, but fewer than N-W+1 may answer. */
        COMPARED_WITH_FEW
    }

    /** Returns the next state. An event that does not concern this state leaves it unchanged. */
    PartitionState after(Event event) {
        if (event == Event.GIVEN_UP) {
            return NOT_OWNED;
        }
        return switch (phase) {
            case NOT_OWNED ->
                    event == Event.GAINED ? new PartitionState(Phase.TO_COPY, true) : this;
            case READY ->
                    switch (event) {
                        case DATA_LOST -> in(Phase.TO_COMPARE);
                        case COPY_NEEDED -> in(Phase.TO_COPY);
                        default -> this;
                    };
            case TO_COPY ->
                    switch (event) {
                        case COPIED -> READY;
                        case COPY_NOT_NEEDED -> in(Phase.READY);
                        case DATA_LOST -> in(Phase.TO_COMPARE_AND_COPY);
                        default -> this;
                    };
            case TO_COMPARE ->
                    switch (event) {
                        case COMPARED_WITH_ENOUGH, COMPARED_WITH_FEW -> READY;
                        case COPY_NEEDED -> in(Phase.TO_COMPARE_AND_COPY);
                        default -> this;
                    };
            case TO_COMPARE_AND_COPY ->
                    switch (event) {
                        case COMPARED_WITH_ENOUGH -> READY;
                        case COMPARED_WITH_FEW -> in(Phase.TO_COPY);
                        case COPIED, COPY_NOT_NEEDED -> in(Phase.TO_COMPARE);
                        default -> this;
                    };
        };
    }

    private PartitionState in(Phase next) {
        return new PartitionState(next, isNew);
    }

    boolean mustCompare() {
        return phase == Phase.TO_COMPARE || phase == Phase.TO_COMPARE_AND_COPY;
    }

    boolean mustCopy() {
        return phase == Phase.TO_COPY || phase == Phase.TO_COMPARE_AND_COPY;
    }

    boolean isPending() {
        return mustCompare() || mustCopy();
    }

    /** Whether a node that has caught up may answer reads in this partition. */
    ReadEligibility eligibility() {
        return switch (phase) {
            case NOT_OWNED, READY -> ReadEligibility.YES;
            case TO_COPY -> isNew ? ReadEligibility.NOT_COMPARED : ReadEligibility.FEWER_READS;
            case TO_COMPARE, TO_COMPARE_AND_COPY -> ReadEligibility.NOT_COMPARED;
        };
    }
}
