package dev.minidynamo.teaching.course;

import static dev.minidynamo.teaching.course.CoursePromise.CONVERGENCE;
import static dev.minidynamo.teaching.course.CoursePromise.HANDOFF;
import static dev.minidynamo.teaching.course.CoursePromise.LAST_WRITE_WINS;
import static dev.minidynamo.teaching.course.CoursePromise.NO_NEEDLESS_HINTS;
import static dev.minidynamo.teaching.course.CoursePromise.REAL_VALUES;
import static dev.minidynamo.teaching.course.CoursePromise.RIGHT_PLACES;

import dev.minidynamo.teaching.course.CourseNode.Copy;
import dev.minidynamo.teaching.course.CourseNode.Hint;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks the promises about what is on the disks, after each event and at the end of a run. */
final class CourseStoredDataChecker {

    private final CourseCluster cluster;
    private final Map<CourseMachine, Map<String, Copy>> lastCopies = new HashMap<>();
    private final Map<CourseMachine, Map<Hint, Copy>> lastHints = new HashMap<>();

    /** For each copy, the moment at which it first appeared on a disk. */
    private final Map<KeyedCopy, Long> firstSeen = new HashMap<>();

    /** The machines that have had a hint for a key. */
    private final Set<Slot> hinted = new HashSet<>();

    private boolean watching = true;

    private record Slot(CourseMachine machine, String key) {}

    private record KeyedCopy(String key, Copy copy) {}

    record HeldHint(CourseMachine holder, Hint hint, Copy copy) {}

    CourseStoredDataChecker(CourseCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Turns off the checks after each event. This is for runs whose writes are not recorded in the
     * history of requests.
     */
    void stopWatching() {
        watching = false;
    }

    /**
     * Returns whether a machine may have data about a key: it owns the key, or has had a hint for
     * it.
     */
    boolean canKnow(CourseMachine machine, String key) {
        return cluster.owners(key).contains(machine) || hinted.contains(new Slot(machine, key));
    }

    /** Empties a disk, which breaks no promise. */
    void erase(CourseMachine machine) {
        machine.copies.clear();
        machine.hints.clear();
        lastCopies.remove(machine);
        lastHints.remove(machine);
    }

    /** Returns the machines that have a write or a newer one, as a copy or in a hint. */
    List<CourseMachine> holdersOf(CheckedCourseRequest write) {
        return cluster.machines.stream().filter(machine -> keeps(machine, write)).toList();
    }

    private boolean keeps(CourseMachine machine, CheckedCourseRequest write) {
        // This check comes first, because "the copy is on the wrong node" helps the student more
        // than "the copy is missing". Below, a missing copy counts as a tombstone. A student who
        // stores no tombstones then fails in a run in which the deleted value returns, which is
        // easier to understand.
        checkChanges(machine);
        boolean inCopies =
                cluster.owners(write.key).contains(machine)
                        && !isOlder(machine.copies.get(write.key), write);
        return inCopies
                || machine.hints.entrySet().stream()
                        .filter(entry -> entry.getKey().key().equals(write.key))
                        .anyMatch(entry -> !isOlder(entry.getValue(), write));
    }

    /**
     * Whether a copy is certainly older than a write. The copy cannot come from a write that began
     * after the copy had first appeared on a disk, even if that write has the same value.
     */
    private boolean isOlder(@Nullable Copy copy, CheckedCourseRequest write) {
        if (copy == null) {
            return cluster.history.isOlder(null, write);
        }
        long seen = firstSeen.getOrDefault(new KeyedCopy(write.key, copy), Long.MAX_VALUE);
        return cluster.history
                .writesOf(write.key, copy.value())
                .allMatch(own -> own.began > seen || own.succeededBefore(write));
    }

    void checkChanges(CourseMachine machine) {
        if (!watching) {
            return;
        }
        Map<String, Copy> last = lastCopies.computeIfAbsent(machine, _ -> new HashMap<>());
        machine.copies.forEach((key, copy) -> {
            if (copy != null && !copy.equals(last.get(key)) && cluster.usedKeys().contains(key)) {
                checkNewCopy(machine, key, copy, last.put(key, copy));
            }
        });
        Map<Hint, Copy> before = lastHints.getOrDefault(machine, Map.of());
        if (!before.equals(machine.hints)) {
            machine.hints.forEach((hint, copy) -> {
                if (copy == null || !copy.equals(before.get(hint))) {
                    checkHint(machine, hint, copy);
                }
            });
            lastHints.put(machine, new LinkedHashMap<>(machine.hints));
            // In the next step of the course, an owner can lose its disk, so this check would be
            // wrong there.
            if (cluster.step == CourseStep.HINTS) {
                before.forEach((hint, copy) -> {
                    if (!copy.equals(machine.hints.get(hint))) {
                        checkNotDropped(machine, hint, copy);
                    }
                });
            }
        }
    }

    private void checkNewCopy(CourseMachine machine, String key, Copy copy, @Nullable Copy before) {
        checkReal(machine, key, copy);
        if (!cluster.owners(key).contains(machine)) {
            throw RIGHT_PLACES
                    .broken(
                            "%s puts %s into its copies, but the owners of this key are %s.",
                            machine, key, cluster.owners(key))
                    .about(key);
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
                || !cluster.usedKeys().contains(hint.key())
                || cluster.owners(hint.key()).stream()
                        .noneMatch(one -> one.name.equals(hint.owner()))) {
            throw RIGHT_PLACES.broken(
                    "%s keeps %s, but a hint must name an owner of a key, and then this key.",
                    machine, "" + hint);
        }
        checkReal(machine, hint.key(), copy);
        hinted.add(new Slot(machine, hint.key()));
        // Even without a fault, a coordinator or an owner may store a write as hints until the
        // owners have confirmed it.
        if (!cluster.hadFault()
                && !cluster.owners(hint.key()).contains(machine)
                && !cluster.history.hasCoordinated(machine, hint.key())) {
            throw NO_NEEDLESS_HINTS.broken(
                    "The fallback %s gets a hint for %s, although no node has been silent.",
                    machine, hint.owner());
        }
    }

    private void checkReal(CourseMachine machine, String key, @Nullable Copy copy) {
        if (copy == null || !cluster.history.isReal(key, copy.value())) {
            throw REAL_VALUES.broken(
                    "%s stores %s for %s, but no client has written this value.",
                    machine, "" + copy, key);
        }
        firstSeen.putIfAbsent(new KeyedCopy(key, copy), cluster.history.nextMoment());
    }

    /**
     * Checks that a hint was removed or replaced only if its owner, or another hint for the same
     * owner and key, has this value or a newer one.
     */
    private void checkNotDropped(CourseMachine holder, Hint hint, Copy copy) {
        Stream<@Nullable String> values =
                Stream.concat(
                        Stream.of(cluster.machine(hint.owner()).valueOf(hint.key())),
                        cluster.machines.stream()
                                .flatMap(machine -> Stream.ofNullable(machine.hints.get(hint)))
                                .map(Copy::value));
        if (values.allMatch(value -> cluster.history.isOlder(hint.key(), value, copy.value()))) {
            Copy successor = holder.hints.get(hint);
            throw successor == null
                    ? HANDOFF.broken(
                            "%s drops its hint with %s, although %s has neither this nor anything"
                                    + " newer.",
                            holder, describe(copy), hint.owner())
                    : HANDOFF.broken(
                            "%s overwrites %s in its hint for %s with %s, which is older.",
                            holder, describe(copy), hint.owner(), describe(successor));
        }
    }

    /** Returns the hints whose holder and owner are up, and have a link without faults. */
    List<HeldHint> deliverableHints() {
        List<HeldHint> deliverable = new ArrayList<>();
        for (CourseMachine holder : cluster.machines) {
            lastHints
                    .getOrDefault(holder, Map.of())
                    .forEach((hint, copy) -> {
                        CourseMachine owner = cluster.machine(hint.owner());
                        if (holder.isUp()
                                && owner.isUp()
                                && cluster.network.isReliable(holder, owner)
                                && !cluster.network.isSlow(holder, owner)) {
                            deliverable.add(new HeldHint(holder, hint, copy));
                        }
                    });
        }
        return deliverable;
    }

    void checkDelivered(HeldHint held) {
        String key = held.hint.key();
        CourseMachine owner = cluster.machine(held.hint.owner());
        if (cluster.history.isOlder(key, owner.valueOf(key), held.copy.value())) {
            throw HANDOFF.broken(
                            "For %s seconds, %s has had a hint with %s for %s and a link to it that"
                                    + " works, but %s still has %s for %s.",
                            CourseStep.REPAIR_MILLIS / 1_000,
                            held.holder,
                            describe(held.copy),
                            owner,
                            owner,
                            describe(owner.copies.get(key)),
                            key)
                    .about(key);
        }
    }

    /**
     * Checks that no hint is left. Is called after all faults have ended and the nodes have had
     * time to deliver their hints.
     */
    void checkNoHints() {
        for (CourseMachine machine : cluster.machines) {
            if (machine.hints.isEmpty()) {
                continue;
            }
            if (cluster.step.includes(CourseStep.HINTS)) {
                throw HANDOFF.broken(
                        "%s still keeps a hint, although all nodes and links have worked for at"
                                + " least 4 seconds.",
                        machine);
            }
            if (!cluster.hadFault()) {
                throw NO_NEEDLESS_HINTS.broken(
                        "%s is left with a hint, although no node has been silent.", machine);
            }
        }
    }

    /**
     * Checks that hints have brought each complete write to all owners of a key. Hints cannot do so
     * for a write that has failed, or whose coordinator crashed before it had stored the hints.
     */
    void checkHandedOff(String key, String when) {
        checkOwnersHave(key, CheckedCourseRequest::isComplete, when);
        if (cluster.history.allWritesAreComplete(key)) {
            checkOwnersAgree(key, when);
        }
    }

    /**
     * Checks that all owners of a key have the same, newest value.
     *
     * @param when the beginning of the error message, which says how long the nodes have had to
     *     converge
     */
    void checkConverged(String key, String when) {
        checkOwnersHave(key, CheckedCourseRequest::hasSucceeded, when);
        checkOwnersAgree(key, when);
    }

    private void checkOwnersHave(String key, Predicate<CheckedCourseRequest> writes, String when) {
        for (CourseMachine owner : cluster.owners(key)) {
            cluster.history
                    .missedWrite(key, owner.valueOf(key), writes)
                    .ifPresent(write -> {
                        throw CONVERGENCE
                                .broken(
                                        "%s, the owner %s has %s for %s, although %s has"
                                                + " succeeded.%s",
                                        when,
                                        owner,
                                        describe(owner.copies.get(key)),
                                        key,
                                        write,
                                        remarkOn(key))
                                .about(key);
                    });
        }
    }

    private void checkOwnersAgree(String key, String when) {
        CourseMachine first = cluster.owners(key).getFirst();
        Copy expected = first.copies.get(key);
        for (CourseMachine owner : cluster.owners(key)) {
            Copy copy = owner.copies.get(key);
            if (!Objects.equals(owner.valueOf(key), first.valueOf(key))) {
                boolean tie = copy != null && expected != null && copy.time() == expected.time();
                throw CONVERGENCE
                        .broken(
                                "%s, the owner %s has %s for %s, but %s has %s.%s",
                                when,
                                owner,
                                describe(copy),
                                key,
                                first,
                                describe(expected),
                                tie
                                        ? " Both copies have the same time. All nodes must notice"
                                                + " such a tie, and choose the same winner."
                                        : remarkOn(key))
                        .about(key);
            }
        }
    }

    private String remarkOn(String key) {
        int border = CourseCluster.BORDER_KEYS.indexOf(key);
        if (border < 0 || cluster.step != CourseStep.ANTI_ENTROPY) {
            return "";
        }
        return " The key has the position %s, at the border of two ranges%s."
                .formatted(
                        CourseNode.position(key),
                        border < 2 ? ", and another key has the same position" : "");
    }

    static String describe(@Nullable Copy copy) {
        if (copy == null) {
            return "nothing";
        }
        return copy.value() == null ? "a tombstone" : CourseValues.shown(copy.value());
    }
}
