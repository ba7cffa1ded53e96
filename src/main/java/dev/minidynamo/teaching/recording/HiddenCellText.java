package dev.minidynamo.teaching.recording;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Proposal;

import org.jspecify.annotations.Nullable;

/**
 * Names the cells of {@link HiddenKey}s in recordings. Shown like other cells, a ballot would look
 * like an expired value, a proposal like binary data, and a cleared proposal like a delete.
 */
public final class HiddenCellText {

    private HiddenCellText() {}

    /**
     * Returns the proposal in a cell; null if the key holds no proposals, or the cell is cleared or
     * damaged.
     */
    public static @Nullable Proposal proposalIn(Key key, @Nullable Cell cell) {
        try {
            return HiddenKey.roleOf(key) == HiddenKey.PROPOSAL ? Proposal.in(cell) : null;
        } catch (IllegalArgumentException damaged) {
            return null;
        }
    }

    /** Returns "ballot" or "proposal". */
    static String role(Key hidden) {
        HiddenKey role = HiddenKey.roleOf(hidden);
        return role == null ? "hidden key" : role.word();
    }

    /**
     * Returns a text such as "ballot by n1", "proposal: Ann" or "cleared proposal".
     *
     * @param cell null if only its version is known
     */
    static String label(Key hidden, Version version, @Nullable Cell cell) {
        if (cell instanceof Cell.Tombstone) {
            return "cleared " + role(hidden);
        }
        Proposal proposal = proposalIn(hidden, cell);
        if (proposal == null) {
            return role(hidden) + " by " + version.writer();
        }
        return proposal.cell().hasValue()
                ? "proposal: " + RecordedVersionTable.label(proposal.cell())
                : "proposal to delete";
    }

    /** Returns a label as a part of a sentence, such as "the ballot by n1 (for seat)". */
    static String phrase(Key hidden, String label) {
        return "the " + label + " (for " + HiddenKey.clientKeyOf(hidden) + ")";
    }

    static String phrase(Key hidden, Cell cell) {
        return phrase(hidden, label(hidden, cell.version(), cell));
    }
}
