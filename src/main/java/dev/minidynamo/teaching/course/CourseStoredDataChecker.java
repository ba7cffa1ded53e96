package dev.minidynamo.teaching.course;

import static dev.minidynamo.teaching.course.CourseCluster.KEYS;
import static dev.minidynamo.teaching.course.CoursePromise.CONVERGENCE;
import static dev.minidynamo.teaching.course.CoursePromise.HANDOFF;
import static dev.minidynamo.teaching.course.CoursePromise.LAST_WRITE_WINS;
import static dev.minidynamo.teaching.course.CoursePromise.REAL_VALUES;
import static dev.minidynamo.teaching.course.CoursePromise.RIGHT_PLACES;

import dev.minidynamo.teaching.course.CourseNode.Copy;
import dev.minidynamo.teaching.course.CourseNode.Hint;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Checks the promises about what is on the disks, after each event and at the end of a run. */
final class CourseStoredDataChecker {

    private final CourseCluster cluster;
    private final Map<Slot, Copy> lastCopies = new HashMap<>();
    private final Map<CourseMachine, Map<Hint, Copy>> lastHints = new HashMap<>();

    private record Slot(CourseMachine machine, String key) {}

    CourseStoredDataChecker(CourseCluster cluster) {
        this.cluster = cluster;
    }

    /** Empties a disk, which breaks no promise. */
    void erase(CourseMachine machine) {
        machine.copies.clear();
        machine.hints.clear();
        lastCopies.keySet().removeIf(slot -> slot.machine == machine);
    }

    /** Returns the machines that have a write or a newer one, as a copy or in a hint. */
    List<CourseMachine> keepersOf(CheckedCourseRequest write) {
        return cluster.machines.stream().filter(machine -> keeps(machine, write)).toList();
    }

    private boolean keeps(CourseMachine machine, CheckedCourseRequest write) {
        checkChanges(machine); // a misplaced copy has a better sentence than a missing one
        Stream<Copy> hinted =
                machine.hints.entrySet().stream()
                        .filter(entry -> entry.getKey().key().equals(write.key))
                        .map(Map.Entry::getValue);
        return !cluster.history.isOlder(machine.valueOf(write.key), write)
                || hinted.anyMatch(copy -> !cluster.history.isOlder(copy.value(), write));
    }

    void checkChanges(CourseMachine machine) {
        for (String key : KEYS) {
            Copy copy = machine.copies.get(key);
            if (copy != null) {
                Copy before = lastCopies.put(new Slot(machine, key), copy);
                if (!copy.equals(before)) {
                    checkNewCopy(machine, key, copy, before);
                }
            }
        }
        Map<Hint, Copy> before = lastHints.getOrDefault(machine, Map.of());
        if (!before.equals(machine.hints)) {
            machine.hints.forEach((hint, copy) -> checkHint(machine, hint, copy));
            lastHints.put(machine, new LinkedHashMap<>(machine.hints));
            if (cluster.step == CourseStep.HINTS) { // later, an owner can lose its disk
                before.forEach((hint, copy) -> checkNotDropped(machine, hint, copy));
            }
        }
    }

    private void checkNewCopy(CourseMachine machine, String key, Copy copy, @Nullable Copy before) {
        checkReal(machine, key, copy);
        if (!cluster.owners(key).contains(machine)) {
            throw RIGHT_PLACES.broken(
                    "%s puts %s into its copies, but the owners of this key are %s.",
                    machine, key, cluster.owners(key));
        }
        // A tombstone cannot be traced to one delete, so its age is unknown.
        if (before != null
                && before.value() != null
                && cluster.history.isOlder(key, copy.value(), before.value())) {
            throw LAST_WRITE_WINS.broken(
                    "%s replaces %s with %s, which is older.",
                    machine, describe(before), describe(copy));
        }
    }

    private void checkHint(CourseMachine machine, @Nullable Hint hint, @Nullable Copy copy) {
        if (hint == null
                || !KEYS.contains("" + hint.key())
                || cluster.owners(hint.key()).stream()
                        .noneMatch(one -> one.name.equals(hint.owner()))) {
            throw RIGHT_PLACES.broken(
                    "%s keeps %s, but a hint must name an owner of a key, and then this key.",
                    machine, "" + hint);
        }
        checkReal(machine, hint.key(), copy);
    }

    private void checkReal(CourseMachine machine, String key, @Nullable Copy copy) {
        if (copy == null || !cluster.history.isReal(key, copy.value())) {
            throw REAL_VALUES.broken(
                    "%s stores %s for %s, but no client has written this value.",
                    machine, "" + copy, key);
        }
    }

    /** A hint may go only if its owner, or another hint for it, has this value or a newer one. */
    private void checkNotDropped(CourseMachine keeper, Hint hint, Copy copy) {
        Stream<@Nullable String> values =
                Stream.concat(
                        Stream.of(cluster.machine(hint.owner()).valueOf(hint.key())),
                        cluster.machines.stream()
                                .flatMap(machine -> Stream.ofNullable(machine.hints.get(hint)))
                                .map(Copy::value));
        if (values.allMatch(value -> cluster.history.isOlder(hint.key(), value, copy.value()))) {
            throw HANDOFF.broken(
                    "%s drops its hint with %s, although %s has neither this nor anything newer.",
                    keeper, describe(copy), hint.owner());
        }
    }

    /** Checks the disks after all faults have ended, and the nodes have had time to agree. */
    void checkEnd() {
        if (cluster.step.includes(CourseStep.VERSIONS)) {
            for (String key : cluster.history.writtenKeys()) {
                cluster.owners(key).forEach(owner -> checkConverged(owner, key));
            }
        }
        for (CourseMachine machine : cluster.machines) {
            if (cluster.step.includes(CourseStep.HINTS) && !machine.hints.isEmpty()) {
                throw HANDOFF.broken(
                        "%s still keeps a hint, although all nodes and links have worked for"
                                + " seconds.",
                        machine);
            }
        }
    }

    private void checkConverged(CourseMachine owner, String key) {
        // Hints alone cannot complete a write whose coordinator crashed before it had left them.
        boolean onlyHints = cluster.step == CourseStep.HINTS;
        String start =
                "Seconds later, the owner %s has %s for %s"
                        .formatted(owner, describe(owner.copies.get(key)), key);
        cluster.history
                .missedWrite(
                        key,
                        owner.valueOf(key),
                        write -> write.hasSucceeded() && (write.hadFullTime() || !onlyHints))
                .ifPresent(write -> {
                    throw CONVERGENCE.broken("%s, although %s has succeeded.", start, write);
                });
        CourseMachine first = cluster.owners(key).getFirst();
        if (!onlyHints && !Objects.equals(owner.valueOf(key), first.valueOf(key))) {
            throw CONVERGENCE.broken(
                    "%s, but %s has %s.", start, first, describe(first.copies.get(key)));
        }
    }

    static String describe(@Nullable Copy copy) {
        return copy == null ? "nothing" : Objects.requireNonNullElse(copy.value(), "a tombstone");
    }
}
