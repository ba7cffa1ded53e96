package dev.minidynamo.store.membership.catchup;

import dev.minidynamo.store.antientropy.merkle.PartitionSync.PeerResult;

import java.util.Collections;
import java.util.List;

/**
 * Decides whether a partition has been compared with enough of its other owners. {@link
 * SyncSourceSelector} explains why N-W+1 of them are enough.
 */
final class CatchUpRule {

    /**
     * What follows from a comparison. The first two become the {@link PartitionState.Event} of the
     * same name.
     */
    enum Verdict {
        /** N-W+1 owners may answer, so this node now has every acknowledged write. */
        COMPARED_WITH_ENOUGH,
        /** Fewer may answer, but this node has all that it can get from the owners. */
        COMPARED_WITH_FEW,
        /** Too few of the asked owners may answer, so the others have to be asked too. */
        ASK_ALL,
        /** The round with an owner ended early. */
        REPEAT;

        boolean isCaughtUp() {
            return this == COMPARED_WITH_ENOUGH || this == COMPARED_WITH_FEW;
        }
    }

    private CatchUpRule() {}

    /**
     * @param owners the result for each of the other owners
     * @param needed N-W+1
     * @param maySkipOwners see {@link SyncSourceSelector#maySkipOwners}
     */
    static Verdict decide(List<PeerResult> owners, int needed, boolean maySkipOwners) {
        if (Collections.frequency(owners, PeerResult.ANSWERS) >= needed) {
            return Verdict.COMPARED_WITH_ENOUGH;
        }
        if (maySkipOwners || owners.stream().allMatch(PeerResult::isCompared)) {
            return Verdict.COMPARED_WITH_FEW;
        }
        return owners.contains(PeerResult.UNFINISHED) ? Verdict.REPEAT : Verdict.ASK_ALL;
    }
}
