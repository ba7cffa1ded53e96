package dev.minidynamo.store.model;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * The concurrent values of one key, and a summary of all writes that this copy has seen: a dotted
 * version vector set (Almeida, Baquero, Gonçalves, Preguiça, Fonte, "Scalable and accurate
 * causality tracking for eventually consistent stores", DAIS 2014).
 *
 * <p>The writes of a coordinator to a key form <b>chains</b>, in which each write replaces the one
 * before. All writes of a chain have the same {@link Version#writer} and {@link
 * Version#incarnation}. So the summary needs only the latest write of each chain: a copy that has
 * seen it holds, or has replaced, all earlier writes of the chain.
 *
 * @param floor the version up to which all writes of all chains have been seen. An ordinary write,
 *     for which the last write wins, counts as having seen all writes before it
 * @param seen for each chain, its latest write that has been seen, if it is above the floor; in the
 *     order of {@link Version#BY_WRITER}
 * @param values the values that no seen write has replaced, in the order of their versions
 */
public record Siblings(Version floor, List<Version> seen, List<Cell.Live> values) implements Cell {

    /** A version that is lower than the version of every write. */
    public static final Version NOTHING = new Version(0, new NodeId("-"), 0);

    /** The context of a client that has seen no write. */
    public static final Siblings NONE = new Siblings(NOTHING, List.of(), List.of());

    public Siblings {
        seen = List.copyOf(seen);
        values = List.copyOf(values);
    }

    /**
     * Converts a cell to siblings. An ordinary value or tombstone counts as having replaced
     * everything before it.
     */
    public static Siblings of(Cell cell) {
        return switch (cell) {
            case Siblings siblings -> siblings;
            case Cell.Live live -> new Siblings(live.version(), List.of(), List.of(live));
            case Cell.Tombstone(Version version) -> new Siblings(version, List.of(), List.of());
        };
    }

    /**
     * Returns the context for a client that has read these siblings: the writes seen, without their
     * values.
     */
    public Siblings context() {
        return new Siblings(floor, seen, List.of());
    }

    /**
     * Returns this context with a new value. The value replaces all writes that the context
     * includes.
     */
    public Siblings adding(Cell.Live value) {
        return new Siblings(floor, seen, List.of(value));
    }

    /**
     * Returns this context with one more write. The context then also includes all earlier writes
     * of the same chain.
     */
    public Siblings including(Version write) {
        return new Siblings(floor, latest(floor, seen, List.of(write)), values);
    }

    /** Returns the latest write of each chain in both lists, if it is above the floor. */
    public static List<Version> latest(Version floor, List<Version> a, List<Version> b) {
        TreeMap<Version, Version> latest = new TreeMap<>(Version.BY_WRITER);
        for (List<Version> side : List.of(a, b)) {
            for (Version write : side) {
                if (write.isNewerThan(floor)) {
                    latest.merge(write, write, (x, y) -> x.isNewerThan(y) ? x : y);
                }
            }
        }
        return new ArrayList<>(latest.values());
    }

    /** Whether this copy has seen a write, even if the write's value has been replaced since. */
    public boolean hasSeen(Version write) {
        if (!write.isNewerThan(floor)) {
            return true;
        }
        Version entry = entryOf(write);
        for (Version latest : seen) {
            boolean later = latest.isOfSameWriter(write) && !write.isNewerThan(latest);
            if (later || latest.equals(entry)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the entry of {@link #seen} that older releases used for a write. Such an entry stands
     * for this one write only, and not for the earlier writes of its writer. Stored data and
     * clients' contexts may still contain such entries.
     */
    private static Version entryOf(Version write) {
        int incarnation = (int) ((write.timestamp() * 0x9E3779B97F4A7C15L) >>> 32);
        return new Version(write.timestamp(), write.writer(), incarnation);
    }

    /** Whether this copy still has the value of a write. */
    public boolean holds(Version write) {
        return values.stream().anyMatch(value -> value.version().equals(write));
    }

    /**
     * Returns these siblings without duplicates. A value is left out if a later value has the same
     * content and does not expire earlier.
     */
    Siblings withoutDuplicates() {
        return new Siblings(
                floor, seen, values.stream().filter(value -> !isRepeated(value)).toList());
    }

    private boolean isRepeated(Cell.Live value) {
        return values.stream()
                .filter(later -> later.version().isNewerThan(value.version()))
                .anyMatch(later -> later.hasSameContent(value) && !value.livesLongerThan(later));
    }

    /**
     * Returns these siblings with a higher floor, which replaces the entries up to it. This copy
     * must have seen all writes up to that version, or they are lost.
     */
    public Siblings prunedUpTo(Version higher) {
        return higher.isNewerThan(floor)
                ? new Siblings(higher, latest(higher, seen, List.of()), values)
                : this;
    }

    /**
     * Whether an entry of {@link #seen} stands for the write of a value that these siblings still
     * hold.
     */
    public boolean isEntryOfAValue(Version entry) {
        return values.stream()
                .map(Cell.Live::version)
                .anyMatch(write -> entry.isOfSameWriter(write) || entry.equals(entryOf(write)));
    }

    /** Returns these siblings without the values that have expired by {@code wallMillis}. */
    public Siblings withoutExpired(long wallMillis) {
        return new Siblings(floor, seen, aliveAt(wallMillis));
    }

    /** Returns the values that have not expired by {@code wallMillis}. */
    public List<Cell.Live> aliveAt(long wallMillis) {
        return values.stream().filter(value -> !value.isDeadAt(wallMillis)).toList();
    }

    /**
     * Returns the values that a reader sees at {@code wallMillis}. If two writes have the same
     * value and content type, only the value that expires last is returned. The siblings keep both,
     * because a later write may have seen only one of them.
     */
    public List<Cell.Live> shownAt(long wallMillis) {
        List<Cell.Live> shown = new ArrayList<>();
        for (Cell.Live value : aliveAt(wallMillis)) {
            Cell.Live same = shown.stream().filter(value::hasSameContent).findFirst().orElse(null);
            if (same == null || value.livesLongerThan(same)) {
                shown.remove(same);
                shown.add(value);
            }
        }
        return List.copyOf(shown);
    }

    @Override
    public Version version() {
        return seen.stream().reduce(floor, (a, b) -> b.isNewerThan(a) ? b : a);
    }

    @Override
    public boolean hasValue() {
        return !values.isEmpty();
    }

    @Override
    public int valueBytes() {
        return values.stream().mapToInt(Cell.Live::valueBytes).sum();
    }

    @Override
    public boolean isDeadAt(long wallMillis) {
        return aliveAt(wallMillis).isEmpty();
    }

    @Override
    public long deadSinceMillis() {
        long written = version().wallMillis();
        return values.stream().mapToLong(Cell::deadSinceMillis).reduce(written, Math::max);
    }
}
