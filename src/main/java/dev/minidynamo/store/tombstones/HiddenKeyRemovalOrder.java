package dev.minidynamo.store.tombstones;

import dev.minidynamo.store.hints.TargetHints;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.storage.IndexedCellLog;
import dev.minidynamo.store.storage.index.IndexEntry;

import java.util.List;

/**
 * Determines the order in which the dead entries of a key with conditional writes are removed. The
 * key's own tombstone is removed last, after its ballot and its proposal.
 */
final class HiddenKeyRemovalOrder {

    private HiddenKeyRemovalOrder() {}

    /**
     * Whether this node has a ballot or a proposal of a key, as a copy or as a hint of any age.
     * Without the key's tombstone, an old proposal would look like the key's next cell (P18).
     *
     * <p>Example: Ann's v1 is proposed, and the key is deleted at v2. Bob has already read v1, and
     * proposes it again in the ballot v3, which reaches only a hint. If the tombstone v2 were
     * removed, that hint would bring v1 back.
     */
    static boolean hasHiddenKeys(Key key, IndexedCellLog cells, List<TargetHints> hints) {
        for (Key hidden : HiddenKey.allOf(key)) {
            if (cells.holdsOrWrites(hidden)
                    || hints.stream().anyMatch(target -> target.cells().holdsOrWrites(hidden))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the entry to remove next, given a dead entry that is old enough. Usually this is the
     * entry itself. For a ballot, it is the tombstone of the key's proposal, if that is not newer
     * than the ballot and yet seems too young to be removed.
     *
     * <p>A tombstone gets its age from its version, which is in the future if the clocks were
     * ahead. But the tombstone of a proposal is at least as old as the key's last ballot, and the
     * expiry of that ballot shows the real time.
     */
    static IndexEntry nextToRemove(IndexedCellLog cells, IndexEntry dead, long deadBeforeMillis) {
        if (HiddenKey.roleOf(dead.key()) != HiddenKey.BALLOT) {
            return dead;
        }
        IndexEntry proposal = cells.entry(HiddenKey.PROPOSAL.of(HiddenKey.clientKeyOf(dead.key())));
        return proposal != null
                        && proposal.tombstone()
                        && proposal.deadSinceMillis() >= deadBeforeMillis
                        && !proposal.version().isNewerThan(dead.version())
                ? proposal
                : dead;
    }
}
