package dev.minidynamo.store.extensions.conditions;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Version;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/**
 * The cell that a {@link ConditionalPut} has proposed, and the evidence of what has become of it.
 *
 * <p>Another request may finish a proposal, so a changed key does not prove that the cell has lost.
 * Example: Ann proposes v2 on v1, and is paused. Bob stores v2 for her, and then replaces it with
 * v3. Ann finds v3 in the key. She knows that her write has won only because Bob's ballot builds on
 * v2. If that ballot built on v1, she would have lost, because a version has only one successor.
 */
final class ProposedCell {

    enum Fate {
        /** The key is unchanged, so the cell can still win. */
        OPEN,
        /** The cell has been in the key. */
        WON,
        /** Another cell has followed the same version, so this cell will never appear. */
        LOST,
        /** The key has changed several times, and the cell may have been one of the changes. */
        UNKNOWN
    }

    private final Cell cell;
    private final @Nullable Version base;

    /** The versions that are known to have been in the key. */
    private final Set<Version> stored = new HashSet<>();

    /** The versions of the ballots and cells that build on the same version as this cell. */
    private final Set<Version> rivals = new HashSet<>();

    /**
     * @param base the version of the key when the cell was proposed; null if it had no cell
     */
    ProposedCell(Cell cell, @Nullable Version base) {
        this.cell = cell;
        this.base = base;
    }

    Cell cell() {
        return cell;
    }

    /** Records a version that a strict read has found in the key. */
    void observeKey(@Nullable Version version) {
        if (version != null) {
            stored.add(version);
        }
    }

    /** Records that a ballot, or a decided cell, builds on a version of the key. */
    void observeSuccessor(Version successor, @Nullable Version itsBase) {
        observeKey(itsBase);
        if (Objects.equals(itsBase, base)) {
            rivals.add(successor);
        }
    }

    /** Returns what the evidence proves, given the version that was last read from the key. */
    Fate fate(@Nullable Version current) {
        if (Objects.equals(current, base)) {
            return Fate.OPEN;
        }
        if (stored.contains(cell.version())) {
            return Fate.WON;
        }
        return rivals.stream().anyMatch(stored::contains) ? Fate.LOST : Fate.UNKNOWN;
    }
}
