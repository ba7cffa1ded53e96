package dev.minidynamo.store.catchup;

import dev.minidynamo.store.merkle.PartitionSync.PeerResult;

import java.util.Collections;
import java.util.List;

/**
 * Decides whether a partition has been compared with enough of its other owners. {@link
 * SyncSourceSelector} explains why N-W+1 of them are enough.
 */
final class CatchUpRule {

    /** What follows from a comparison. */
    enum Verdict {
        /** N-W+1 owners may answer, so this node now has every acknowledged write. */
        HAS_ALL_WRITES,
        /** Fewer may answer, but this node has all that it can get from the owners. */
        HAS_WHAT_OWNERS_HAVE,
        /** Too few of the asked owners may answer, so the others have to be asked too. */
        ASK_ALL,
        /** The round with an owner ended early. */
        REPEAT;

        boolean isCaughtUp() {
            return this == HAS_ALL_WRITES || this == HAS_WHAT_OWNERS_HAVE;
        }
    }

    private CatchUpRule() {}

    /**
     * @param owners the result for each of the other owners
     * @param needed N-W+1
     * @param mayDoWithout see {@link SyncSourceSelector#mayDoWithout}
     */
    static Verdict decide(List<PeerResult> owners, int needed, boolean mayDoWithout) {
        if (Collections.frequency(owners, PeerResult.ANSWERS) >= needed) {
            return Verdict.HAS_ALL_WRITES;
        }
        if (mayDoWithout || owners.stream().allMatch(PeerResult::isCompared)) {
            return Verdict.HAS_WHAT_OWNERS_HAVE;
        }
        return owners.contains(PeerResult.UNFINISHED) ? Verdict.REPEAT : Verdict.ASK_ALL;
    }
}
