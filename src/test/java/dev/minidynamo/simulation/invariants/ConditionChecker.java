package dev.minidynamo.simulation.invariants;

import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.conditions.WriteCondition;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.storage.index.IndexEntry;
import dev.minidynamo.teaching.simulator.SimClock;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimProcess;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * P18: conditional writes. Such a write has taken effect once any store has held its cell.
 *
 * <ul>
 *   <li>Its condition holds for the cell before it. So each version has at most one successor.
 *   <li>It takes effect at most once, and never if it was refused or rejected.
 *   <li>It does not take effect after a retry was refused.
 *   <li>It is refused only if its condition was false.
 * </ul>
 *
 * <p>A conditional write may overlook a write without a condition, unless that write was strict,
 * and was acknowledged before the conditional write began. The rules for stores, hints and
 * tombstones apply to the hidden keys as to any other key.
 */
final class ConditionChecker {

    /** How far a node's idea of the time may be off, when it judges whether a value has expired. */
    private static final long CLOCK_ERROR_MILLIS = 500;

    /** A write that has replaced exactly the version that it named. */
    record Replacement(RecordedOperation write, Version expected, Version version) {}

    /**
     * A cell at the moment at which the first store held it.
     *
     * @param newest whether no store had held a newer cell of the key until then
     */
    private record Stored(IndexEntry cell, long nanos, boolean newest) {}

    /**
     * A conditional write.
     *
     * @param floor the newest version that a strict write had stored when it began, or null
     * @param retryOf the writes with the same condition that had ended with an unknown outcome
     */
    private record Attempt(
            RecordedOperation write,
            SimProcess process,
            Version floor,
            List<RecordedOperation> retryOf) {}

    private final SimCluster cluster;
    private final InvariantMonitor monitor;
    private final Map<Key, NavigableMap<Version, Stored>> stored = new HashMap<>();
    private final Map<Key, List<Attempt>> attempts = new TreeMap<>();
    private final List<RecordedOperation> unconditional = new ArrayList<>();

    ConditionChecker(SimCluster cluster, InvariantMonitor monitor) {
        this.cluster = cluster;
        this.monitor = monitor;
    }

    // ---- what happens

    /** A write has reached its coordinator; its condition may be null. */
    void began(RecordedOperation write, WriteCondition condition) {
        if (condition == null) {
            unconditional.add(write);
            return;
        }
        write.condition = condition;
        if (attempts.putIfAbsent(write.key, new ArrayList<>()) == null) {
            cluster.keys.addAll(HiddenKey.allOf(write.key));
            HiddenKey.allOf(write.key).forEach(monitor::follow);
        }
        List<RecordedOperation> retryOf =
                attempts.get(write.key).stream()
                        .filter(earlier -> earlier.write.hasEnded() || earlier.process.ended())
                        .map(Attempt::write)
                        .filter(earlier ->
                                earlier.mayBeStored() && earlier.condition.equals(condition))
                        .toList();
        attempts.get(write.key)
                .add(
                        new Attempt(
                                write,
                                cluster.nodes.get(write.request.node()).process(),
                                monitor.history().strictlyStored(write.key),
                                retryOf));
    }

    void stored(IndexEntry cell) {
        NavigableMap<Version, Stored> cells = cellsOf(cell.key());
        cells.putIfAbsent(
                cell.version(),
                new Stored(cell, cluster.loop.nowNanos(), cells.higherKey(cell.version()) == null));
    }

    private NavigableMap<Version, Stored> cellsOf(Key key) {
        return stored.computeIfAbsent(key, _ -> new TreeMap<>());
    }

    // ---- what must hold

    /** Checks the history so far, and returns its replacements for the check of linearizability. */
    List<Replacement> check() {
        List<Replacement> replacements = new ArrayList<>();
        if (!monitor.mayLackDataUnnoticed()) {
            attempts.forEach((key, ofKey) -> {
                cellsOf(key).values().forEach(cell -> checkEffect(cell, replacements));
                ofKey.forEach(this::checkRefusal);
            });
        }
        return replacements;
    }

    private void checkEffect(Stored effect, List<Replacement> replacements) {
        List<RecordedOperation> origins = originsOf(effect);
        if (!areConditional(origins)) {
            return;
        }
        require(
                origins.stream().anyMatch(write -> !write.rejected()),
                effect.nanos,
                () -> "took effect, although it was refused: " + origins);
        require(
                origins.stream().anyMatch(write -> conditionHeld(write, effect)),
                effect.nanos,
                () ->
                        effect.cell
                                + " follows "
                                + before(effect)
                                + " against its condition: "
                                + origins);
        if (origins.size() > 1) {
            return;
        }
        RecordedOperation write = origins.getFirst();
        require(
                !write.acknowledged() || write.version().equals(effect.cell.version()),
                effect.nanos,
                () -> "took effect a second time as " + effect.cell + ": " + write);
        Stored previous = before(effect);
        if (previous == null || mustBeSeen(previous, write)) {
            checkNotAfterRefusedRetry(write, effect);
            if (previous != null
                    && !write.condition.holdsFor(null)
                    && !overlookedUnstoredWrite(write, previous, effect)) {
                replacements.add(
                        new Replacement(write, previous.cell.version(), effect.cell.version()));
            }
        }
    }

    /**
     * Whether a concurrent write without a condition has a version between the two cells. Such a
     * write is acknowledged even if no store ever holds it, because each owner already has the
     * newer cell.
     */
    private boolean overlookedUnstoredWrite(
            RecordedOperation write, Stored previous, Stored effect) {
        return unconditional.stream()
                .anyMatch(plain ->
                        plain.key.equals(write.key)
                                && plain.acknowledged()
                                && plain.ended > write.began
                                && plain.version().isNewerThan(previous.cell.version())
                                && effect.cell.version().isNewerThan(plain.version()));
    }

    private boolean conditionHeld(RecordedOperation write, Stored effect) {
        for (Stored base = before(effect); base != null; base = before(base)) {
            if ((mayBeAlive(base, write.invokedNanos)
                            && write.condition.holdsFor(base.cell.version()))
                    || (mayBeDead(base, effect.nanos) && write.condition.holdsFor(null))) {
                return true;
            }
            if (mustBeSeen(base, write)) {
                return false;
            }
        }
        return write.condition.holdsFor(null);
    }

    private void checkNotAfterRefusedRetry(RecordedOperation write, Stored effect) {
        for (Attempt retry : attempts.get(write.key)) {
            if (retry.write.written instanceof WriteOutcome.ConditionFailed
                    && retry.retryOf.contains(write)
                    && !disagreesOnExpiry(retry.write, before(effect))) {
                require(
                        !effect.newest || effect.nanos <= retry.write.endedNanos,
                        effect.nanos,
                        () -> write + " took effect after its retry was refused: " + retry.write);
            }
        }
    }

    /**
     * Whether wrong clocks may explain the result of a retry: the first attempt regarded a value as
     * expired, but the retry found the same value alive.
     */
    private boolean disagreesOnExpiry(RecordedOperation retry, Stored base) {
        return monitor.deadlines().anyClockWasWrong()
                && base != null
                && !base.cell.isPermanent()
                && base.cell.version().equals(retry.version());
    }

    /**
     * Checks that a write was refused only if its condition was false. A refusal that names a
     * version is also checked as a strict read (I6).
     */
    private void checkRefusal(Attempt attempt) {
        RecordedOperation write = attempt.write;
        if (write.written instanceof WriteOutcome.ConditionFailed refused) {
            boolean possible =
                    refused.current() != null
                            || attempt.floor == null
                            || cellsOf(write.key).tailMap(attempt.floor).values().stream()
                                    .anyMatch(cell ->
                                            cell.nanos <= write.endedNanos
                                                    && mayBeDead(cell, write.endedNanos));
            require(
                    possible && !write.condition.holdsFor(refused.current()),
                    write.endedNanos,
                    () -> "refused without a reason: " + write);
        }
    }

    private static void require(boolean holds, long nanos, Supplier<String> what) {
        if (!holds && !InvariantViolation.isExcused("P18")) {
            throw new InvariantViolation("P18", what.get(), nanos / 1_000_000 + 1);
        }
    }

    // ---- what is known of a cell

    private Stored before(Stored later) {
        Map.Entry<Version, Stored> entry =
                cellsOf(later.cell.key()).lowerEntry(later.cell.version());
        return entry == null ? null : entry.getValue();
    }

    /**
     * Returns the writes that may have created a cell. There can be several, because the deletes of
     * one coordinator cannot always be told apart.
     */
    private List<RecordedOperation> originsOf(Stored effect) {
        Key key = effect.cell.key();
        if (effect.cell.tombstone()) {
            return monitor.history().deletes().possibleOrigins(key, effect.cell.version()).stream()
                    .filter(delete -> delete.invokedNanos <= effect.nanos)
                    .toList();
        }
        return monitor.versions().cell(key, effect.cell.version()) instanceof Cell.Live live
                ? Stream.ofNullable(monitor.putOf(key, live)).toList()
                : List.of();
    }

    private static boolean areConditional(List<RecordedOperation> origins) {
        return !origins.isEmpty() && origins.stream().allMatch(write -> write.condition != null);
    }

    private boolean mustBeSeen(Stored earlier, RecordedOperation write) {
        List<RecordedOperation> origins = originsOf(earlier);
        return areConditional(origins)
                || origins.stream()
                        .anyMatch(plain ->
                                plain.acknowledged()
                                        && plain.written.rounds().strict()
                                        && plain.ended < write.began);
    }

    private boolean mayBeAlive(Stored value, long nanos) {
        return !value.cell.tombstone()
                && wallMillis(nanos) - clockErrorMillis() <= value.cell.deadSinceMillis();
    }

    private boolean mayBeDead(Stored value, long nanos) {
        return value.cell.tombstone()
                || wallMillis(nanos) + clockErrorMillis() >= value.cell.deadSinceMillis();
    }

    private long clockErrorMillis() {
        // A node that is cut off, or has just started, has to trust its own clock.
        return monitor.deadlines().anyClockWasWrong() ? Long.MAX_VALUE / 2 : CLOCK_ERROR_MILLIS;
    }

    private static long wallMillis(long nanos) {
        return SimClock.START_MILLIS + nanos / 1_000_000;
    }
}
