package dev.minidynamo.api;

import com.fasterxml.jackson.annotation.JsonValue;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;

/** How a node's copy of a key compares with the other copies and with the hints. */
public enum CopyState {
    /** The copy includes every known write. */
    CURRENT("newest"),
    /** Another copy or a hint replaces the copy. */
    OLD("old"),
    /**
     * The copy lacks a write, but has another write that the others lack. This happens only in a
     * cart.
     */
    CONCURRENT("incomplete"),
    /** The node owns the key and has no copy, although there is a value elsewhere. */
    MISSING("missing"),
    /** The node lacks a write that was made a moment ago, and that is probably on its way. */
    PENDING("lacks a write of a moment ago"),
    /** The node has no copy and needs none. */
    ABSENT("no copy"),
    /** The node has a record, but cannot read it. */
    UNREADABLE("unreadable"),
    /** The node has not said what it has. */
    UNKNOWN("unknown"),
    UNREACHABLE("unreachable");

    private final String word;

    CopyState(String word) {
        this.word = word;
    }

    /**
     * Compares a copy with the others.
     *
     * @param copy null if the node has none
     * @param all the readable copies and hints of all nodes
     */
    public static CopyState of(@Nullable CellPreview copy, boolean owner, List<CellPreview> all) {
        if (copy == null) {
            // The nodes remove a tombstone one after the other, so a missing tombstone does not
            // count as a missing write.
            boolean needed = owner && all.stream().anyMatch(cell -> cell.hasValueAmong(all));
            return needed ? MISSING : ABSENT;
        }
        if (copy.unreadable()) {
            return UNREADABLE;
        }
        if (all.stream().allMatch(copy::includes)) {
            return CURRENT;
        }
        return copy.isReplacedAmong(all) ? OLD : CONCURRENT;
    }

    /** Returns the name of this state in JSON and in the attributes of pages. */
    @JsonValue
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns this state as pages and commands word it. */
    public String word() {
        return word;
    }

    /** Returns the word to show beside the copy's value; empty if the value says enough. */
    public String note() {
        return this == CURRENT || this == UNREADABLE ? "" : word;
    }

    /** Whether the node is known to lack a write. */
    public boolean lacksWrite() {
        return this == OLD || this == CONCURRENT || this == MISSING;
    }

    /** Whether the node may have a write that no other node has reported. */
    public boolean isUncertain() {
        return this == UNREADABLE || this == UNKNOWN || this == UNREACHABLE;
    }
}
