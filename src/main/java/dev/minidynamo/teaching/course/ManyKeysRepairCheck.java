package dev.minidynamo.teaching.course;

import static dev.minidynamo.teaching.course.CoursePromise.CONVERGENCE;
import static dev.minidynamo.teaching.course.CoursePromise.RIGHT_PLACES;
import static dev.minidynamo.teaching.course.CourseStoredDataChecker.describe;

import dev.minidynamo.teaching.course.CourseNode.Copy;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** Checks that anti-entropy repairs differences all over the ring, among keys that are equal. */
record ManyKeysRepairCheck(Difference difference) implements CourseCheck {

    /**
     * Keys where ranges meet when the ring is halved. The first two have the same position, 2^30;
     * the others have 2^31 - 1 and 3 * 2^30.
     */
    static final List<String> BORDER_KEYS =
            List.of("key4-afiriqm", "key0-dihigol", "key0-ahqhnpo", "key1-amxlasy");

    /** Ten for each different key, so that ranges contain both kinds. */
    private static final int EQUAL_KEYS = 120;

    /** Enough to lie in several branches of a tree. */
    private static final int DIFFERENT_KEYS = 12;

    private static final Copy OLD = new Copy("pizza", 1, "n1");

    /** How one owner of a key differs from the others. */
    enum Difference {
        MISSING("only one owner has a copy"),
        NEWER("one owner has a newer value"),
        DELETED("one owner has a newer tombstone"),
        TIE("one owner has another value with the same time");

        private final String phrase;

        Difference(String phrase) {
            this.phrase = phrase;
        }

        private Copy ofOneOwner() {
            return switch (this) {
                case MISSING, NEWER -> new Copy("soup", 2, "n1");
                case DELETED -> new Copy(null, 2, "n1");
                case TIE -> new Copy("soup", 1, "n2");
            };
        }

        private @Nullable Copy ofOtherOwners() {
            return this == MISSING ? null : OLD;
        }
    }

    @Override
    public void run(StudentCodeInvoker code, CourseRunObserver observer) {
        CourseStep step = CourseStep.ANTI_ENTROPY;
        CourseCluster cluster = new CourseCluster(step, step.nodes(), code);
        cluster.disks.stopWatching();
        List<String> different = new ArrayList<>(keys(0, DIFFERENT_KEYS));
        different.addAll(BORDER_KEYS);
        List<String> equal = keys(DIFFERENT_KEYS, EQUAL_KEYS);
        observer.acted(
                "The owners agree on %s keys. For each of %s other keys, %s."
                        .formatted(equal.size(), different.size(), difference.phrase));
        for (String key : equal) {
            cluster.owners(key).forEach(owner -> owner.copies.put(key, copyFor(key, OLD)));
        }
        different.forEach(key -> plantDifference(cluster, key));
        cluster.skip(Duration.ofSeconds(1)); // so that no copy is from the future
        cluster.machines.forEach(CourseMachine::start); // a constructor may read the disk

        while (cluster.loop.nowMillis() < CourseStep.ANTI_ENTROPY_MILLIS
                && !different.stream().allMatch(key -> isEqualOnOwners(cluster, key))) {
            cluster.advance(100);
        }
        different.forEach(key -> checkRepaired(cluster, key));
        different.forEach(key -> checkPlaces(cluster, key));
        equal.forEach(key -> checkPlaces(cluster, key));
    }

    private static List<String> keys(int first, int count) {
        return IntStream.range(first, first + count).mapToObj(i -> "key" + i).toList();
    }

    /** Gives each key values of its own, as clients do in the other runs. */
    private static Copy copyFor(String key, Copy pattern) {
        long time = 2 * (CourseNode.position(key) % 400) + pattern.time();
        String value = pattern.value() == null ? null : pattern.value() + " of " + key;
        return new Copy(value, time, pattern.writer());
    }

    private void plantDifference(CourseCluster cluster, String key) {
        List<CourseMachine> owners = cluster.owners(key);
        Copy usual = difference.ofOtherOwners();
        if (usual != null) {
            owners.forEach(owner -> owner.copies.put(key, copyFor(key, usual)));
        }
        CourseMachine special = owners.get((int) (CourseNode.position(key) % owners.size()));
        special.copies.put(key, copyFor(key, difference.ofOneOwner()));
    }

    private static boolean isEqualOnOwners(CourseCluster cluster, String key) {
        return cluster.owners(key).stream().map(owner -> owner.copies.get(key)).distinct().count()
                == 1;
    }

    private void checkRepaired(CourseCluster cluster, String key) {
        if (difference == Difference.TIE) {
            cluster.disks.checkOwnersAgree(key); // the student chooses the winner
            return;
        }
        Copy newest = copyFor(key, difference.ofOneOwner());
        for (CourseMachine owner : cluster.owners(key)) {
            if (!Objects.equals(owner.valueOf(key), newest.value())) {
                throw CONVERGENCE.broken(
                        "Seconds later, the owner %s has %s for %s, but the newest copy is %s."
                                + " The key has the position %s%s.",
                        owner,
                        describe(owner.copies.get(key)),
                        key,
                        describe(newest),
                        CourseNode.position(key),
                        remarkOn(key));
            }
        }
    }

    private static String remarkOn(String key) {
        return switch (BORDER_KEYS.indexOf(key)) {
            case -1 -> "";
            case 0, 1 -> ", at the border of two ranges, and another key has the same position";
            default -> ", at the border of two ranges";
        };
    }

    private static void checkPlaces(CourseCluster cluster, String key) {
        for (CourseMachine machine : cluster.machines) {
            if (machine.copies.containsKey(key) && !cluster.owners(key).contains(machine)) {
                throw RIGHT_PLACES.broken(
                        "%s puts %s into its copies, but the owners of this key are %s.",
                        machine, key, cluster.owners(key));
            }
        }
    }
}
