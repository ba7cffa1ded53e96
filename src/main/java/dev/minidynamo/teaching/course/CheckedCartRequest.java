package dev.minidynamo.teaching.course;

import static dev.minidynamo.teaching.course.CoursePromise.FRESH_READS;
import static dev.minidynamo.teaching.course.CoursePromise.SMALL_CONTEXTS;
import static dev.minidynamo.teaching.course.CourseValues.shown;

import dev.minidynamo.teaching.course.CourseShoppers.Shopper;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** One request of a shopper, in step 7. */
final class CheckedCartRequest extends CheckedCourseRequest implements CartNode.CartClient {

    /**
     * The answer to a read, and the values that a later write with its context replaces. {@code
     * mayReplace} and {@code mustReplace} describe the same writes, unless several writes have the
     * same value. Then the grader cannot tell which of these writes was read.
     *
     * @param mayReplace the values that were read, and all values that they may have replaced
     * @param mustReplace the writes that were certainly read, and all writes that they must replace
     */
    record Reading(
            List<String> siblings,
            Map<String, Long> context,
            Set<String> mayReplace,
            Set<CheckedCartRequest> mustReplace) {

        static final Reading NONE = new Reading(List.of(), Map.of(), Set.of(), Set.of());
    }

    final Shopper shopper;

    /** What the shopper had read when this request began. */
    final Reading basis;

    private final String subject;

    /**
     * Creates a request that is based on the shopper's last read.
     *
     * @param value the value to write, or null for a read
     * @param subject the words before "asks n1 to" in the story
     */
    CheckedCartRequest(
            CourseMachine coordinator,
            String key,
            @Nullable String value,
            Shopper shopper,
            String subject) {
        super(coordinator, key, value != null, value);
        this.shopper = shopper;
        this.subject = subject;
        basis = shopper.reading;
    }

    @Override
    String sentence() {
        String start = subject + " asks " + coordinator + " to " + command();
        return isWrite ? start + ", with the context " + basis.context + "." : start + ".";
    }

    @Override
    void passTo(CourseNode node) {
        if (value == null) {
            ((CartNode) node).getCart(key, this);
        } else {
            ((CartNode) node).putCart(key, value, new TreeMap<>(basis.context), this);
        }
    }

    @Override
    List<CourseMachine> holders() {
        return cluster.carts.holdersOf(this);
    }

    @Override
    public void found(Collection<String> siblings, Map<String, Long> context) {
        cluster.code.serve(() -> checkFound(List.copyOf(siblings), new TreeMap<>(context)));
    }

    private void checkFound(List<String> siblings, Map<String, Long> context) {
        if (!accept(true, siblings.isEmpty() ? "nothing" : String.join(", ", siblings))) {
            return;
        }
        cluster.carts.checkSiblings(coordinator + " reads", key, siblings);
        Set<String> covered = cluster.carts.coveredBy(key, siblings);
        for (CheckedCourseRequest write : cluster.history.writesOf(key)) {
            if (write.succeededBefore(this) && !covered.contains(write.value)) {
                throw FRESH_READS.broken(
                        "%s reads %s, although %s had succeeded before, and no sibling replaces"
                                + " it.",
                        coordinator, shown(siblings), write);
            }
        }
        if (!cluster.names.containsAll(context.keySet())) {
            throw SMALL_CONTEXTS.broken(
                    "%s returns the context %s, but it may name only nodes.", coordinator, context);
        }
        checkReadQuorum();
        shopper.remember(
                new Reading(siblings, context, covered, cluster.carts.tracedFrom(key, siblings)));
        cluster.observer.acted(
                shopper.name + " gets " + shown(siblings) + ", with the context " + context + ".");
    }
}
