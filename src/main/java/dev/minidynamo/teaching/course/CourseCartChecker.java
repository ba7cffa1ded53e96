package dev.minidynamo.teaching.course;

import static dev.minidynamo.teaching.course.CoursePromise.CONVERGENCE;
import static dev.minidynamo.teaching.course.CoursePromise.NO_LOST_WRITES;
import static dev.minidynamo.teaching.course.CoursePromise.NO_OLD_SIBLINGS;
import static dev.minidynamo.teaching.course.CoursePromise.REAL_VALUES;
import static dev.minidynamo.teaching.course.CoursePromise.UNIQUE_COUNTERS;
import static dev.minidynamo.teaching.course.CourseValues.shown;

import dev.minidynamo.teaching.course.CartNode.Cart;
import dev.minidynamo.teaching.course.CartNode.Sibling;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks the promises about the carts of step 7. It does not rely on the student's vector clocks. A
 * value replaces another value only if the shopper who wrote it had read the other value, or a
 * value that replaces the other value.
 */
final class CourseCartChecker {

    private final CourseCluster cluster;
    private final Map<Slot, Cart> lastCarts = new HashMap<>();
    private final Map<Dot, String> valuesByDot = new HashMap<>();

    private record Slot(CourseMachine machine, String key) {}

    private record Dot(String key, String writer, long counter) {}

    CourseCartChecker(CourseCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the given values, and all values that they may have replaced. */
    Set<String> coveredBy(String key, List<String> values) {
        Set<String> covered = replacedBy(key, values);
        covered.addAll(values);
        return covered;
    }

    private Set<String> replacedBy(String key, List<String> values) {
        Set<String> replaced = new HashSet<>();
        for (String value : values) {
            writesOf(key, value).forEach(write -> replaced.addAll(write.basis.mayReplace()));
        }
        return replaced;
    }

    /**
     * Returns the writes of the given values, and all writes that these writes must replace. Skips
     * a value that was written more than once, because its write cannot be identified.
     */
    Set<CheckedCartRequest> tracedFrom(String key, List<String> values) {
        Set<CheckedCartRequest> traced = new HashSet<>();
        for (String value : values) {
            List<CheckedCartRequest> writes = writesOf(key, value);
            if (writes.size() == 1) {
                traced.addAll(writes);
                traced.addAll(writes.getFirst().basis.mustReplace());
            }
        }
        return traced;
    }

    private List<CheckedCartRequest> writesOf(String key, @Nullable String value) {
        return cluster.history.writesOf(key, value).map(CheckedCartRequest.class::cast).toList();
    }

    /** Returns the machines that have the value of a write, or one that replaces it. */
    List<CourseMachine> holdersOf(CheckedCartRequest write) {
        checkChanges(write.coordinator);
        return cluster.machines.stream()
                .filter(one -> coveredBy(write.key, valuesOf(one, write.key)).contains(write.value))
                .toList();
    }

    /**
     * Checks the siblings that a read has returned or that a disk holds.
     *
     * @param who the beginning of the error message, such as "n1 reads"
     */
    void checkSiblings(String who, String key, List<String> values) {
        for (String value : values) {
            List<CheckedCartRequest> writes = writesOf(key, value);
            if (writes.isEmpty()) {
                throw REAL_VALUES.broken(
                        "%s %s for %s, but no client has written that.",
                        who, JavaRecordFieldReader.json(value), key);
            }
            if (Collections.frequency(values, value) > writes.size()) {
                throw NO_OLD_SIBLINGS.broken(
                        "%s %s more often than it was written.", who, shown(value));
            }
            for (String old : values) {
                List<CheckedCartRequest> oldWrites = writesOf(key, old);
                if (!oldWrites.isEmpty()
                        && writes.stream().allMatch(one -> replaces(one, oldWrites))) {
                    throw NO_OLD_SIBLINGS.broken(
                            "%s both %s and %s, although %s wrote the second to replace the first.",
                            who, shown(old), shown(value), writes.getLast().shopper.name);
                }
            }
        }
    }

    private static boolean replaces(CheckedCartRequest write, List<CheckedCartRequest> others) {
        return write.basis.mustReplace().containsAll(others);
    }

    void checkChanges(CourseMachine machine) {
        for (String key : cluster.usedKeys()) {
            Cart cart = cartOf(machine, key);
            Cart before = lastCarts.put(new Slot(machine, key), cart);
            if (!cart.equals(before)) {
                checkSiblings(machine + " stores", key, valuesOf(cart));
                cart.siblings().forEach(sibling -> checkCounter(key, sibling));
                if (before != null) {
                    checkNothingLost(machine, key, before, cart);
                }
            }
        }
    }

    private void checkCounter(String key, Sibling sibling) {
        Dot dot = new Dot(key, sibling.writer(), sibling.counter());
        String first = valuesByDot.putIfAbsent(dot, sibling.value());
        if (first != null && !first.equals(sibling.value())) {
            throw UNIQUE_COUNTERS.broken(
                    "Both %s and %s have the writer %s and the counter %s. So a clock that has seen"
                            + " one of these writes seems to have seen the other one too.",
                    shown(first), shown(sibling.value()), dot.writer, dot.counter);
        }
    }

    private void checkNothingLost(CourseMachine machine, String key, Cart before, Cart cart) {
        Set<String> replaced = replacedBy(key, valuesOf(cart));
        for (Sibling old : before.siblings()) {
            if (!cart.siblings().contains(old) && !replaced.contains(old.value())) {
                throw NO_LOST_WRITES.broken(
                        "%s drops %s and keeps %s, although no shopper has read it before writing"
                                + " one of these.",
                        machine, describe(old), describe(cart.siblings()));
            }
        }
    }

    /**
     * Checks that all owners of a cart have the same siblings.
     *
     * @param when the beginning of the error message, which says how long the nodes have had to
     *     converge
     */
    void checkConverged(String key, String when) {
        CourseMachine first = cluster.machines.getFirst();
        List<Sibling> expected = cartOf(first, key).siblings();
        for (CourseMachine owner : cluster.machines) {
            List<Sibling> siblings = cartOf(owner, key).siblings();
            if (!Set.copyOf(siblings).equals(Set.copyOf(expected))) {
                throw CONVERGENCE.broken(
                        "%s, the owner %s has %s for %s, but %s has %s.",
                        when, owner, describe(siblings), key, first, describe(expected));
            }
        }
    }

    static String describe(List<Sibling> siblings) {
        return siblings.stream().map(CourseCartChecker::describe).toList().toString();
    }

    private static String describe(Sibling sibling) {
        return "%s (%s=%s)"
                .formatted(shown("" + sibling.value()), sibling.writer(), sibling.counter());
    }

    static Cart cartOf(CourseMachine machine, String key) {
        Cart cart = machine.carts.get(key);
        return cart == null ? Cart.EMPTY : cart;
    }

    private static List<String> valuesOf(CourseMachine machine, String key) {
        return valuesOf(cartOf(machine, key));
    }

    private static List<String> valuesOf(Cart cart) {
        return cart.siblings().stream().map(Sibling::value).toList();
    }
}
