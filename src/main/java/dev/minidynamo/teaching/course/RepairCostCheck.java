package dev.minidynamo.teaching.course;

import static dev.minidynamo.teaching.course.CoursePromise.CHEAP_REPAIR;
import static dev.minidynamo.teaching.course.CoursePromise.CONVERGENCE;

import dev.minidynamo.teaching.course.CourseNode.Copy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Checks that anti-entropy finds one missing key among many without sending them all, and that it
 * sends no copies once the owners agree.
 *
 * @param origin how the nodes have come to their equal copies
 */
record RepairCostCheck(int nodes, Origin origin) implements CourseCheck {

    static final List<CourseCheck> HARDEST =
            List.of(
                    new RepairCostCheck(3, Origin.OWN_ORDER),
                    new RepairCostCheck(5, Origin.OVERWRITTEN));

    /**
     * The number of keys in the cluster. With so many, sending all keys costs far more than walking
     * down a Merkle tree.
     */
    private static final int KEYS = 2_000;

    /**
     * The number of keys that clients overwrite or delete. They reveal a node whose stored hashes
     * still include the replaced copies.
     */
    private static final int OVERWRITTEN_KEYS = 200;

    /**
     * The time that the nodes get for the repair. In this time, each node begins several
     * comparisons.
     */
    private static final int SECONDS = 3;

    private static final String MISSING = "key7";

    /**
     * The time after the repair of the missing key in which comparisons that were already running
     * may still send copies.
     */
    private static final int WALK_MILLIS = 400;

    enum Origin {
        SAME_ORDER("all in the same order"),
        OWN_ORDER("each in another order"),
        OVERWRITTEN("and clients then overwrite or delete some of them");

        private final String phrase;

        Origin(String phrase) {
            this.phrase = phrase;
        }
    }

    @Override
    public void run(StudentCodeInvoker code, CourseRunObserver observer) {
        CourseCluster cluster = new CourseCluster(CourseStep.ANTI_ENTROPY, nodes, code);
        cluster.disks.stopWatching();
        CourseMachine damaged = cluster.owners(MISSING).getLast();
        observer.acted(
                "%s nodes start with filled disks: their copies already have %s keys, %s."
                        .formatted(nodes, KEYS, origin.phrase));
        observer.acted("%s loses %s from its disk, and starts again.".formatted(damaged, MISSING));
        cluster.machines.forEach(machine -> fill(cluster, machine));
        if (origin == Origin.OVERWRITTEN) {
            overwrite(cluster);
        }
        damaged.copies.remove(MISSING);
        damaged.start();
        watchRepair(cluster, damaged);
    }

    /**
     * Returns the next easier variant of this check if that fails too, so that the error message
     * points to the real cause.
     */
    @Override
    public CourseCheck shortened(StudentCodeInvoker code) {
        CourseCheck easier =
                new RepairCostCheck(
                        nodes, origin == Origin.OVERWRITTEN ? Origin.OWN_ORDER : Origin.SAME_ORDER);
        return easier.fails(code) ? easier : this;
    }

    private void watchRepair(CourseCluster cluster, CourseMachine damaged) {
        long before = cluster.network.characters();
        int millisSinceRepair = 0;
        for (int millis = 0; millis < SECONDS * 1_000; millis++) {
            if (damaged.copies.containsKey(MISSING) && ++millisSinceRepair == WALK_MILLIS) {
                cluster.observer = new NoMoreCopies();
            }
            cluster.advance(1);
            if (cluster.network.characters() - before > maxCharacters()) {
                throw CHEAP_REPAIR.broken(
                        "Your nodes may send messages of at most %s characters in %s seconds, but"
                                + " exceed that after %s ms. %s",
                        maxCharacters(), SECONDS, millis, question());
            }
        }
        if (!damaged.copies.containsKey(MISSING)) {
            throw CONVERGENCE.broken(
                    "After %s seconds, %s still lacks it. Do the hashes cover the copies that a"
                            + " node finds on its disk when it starts?",
                    SECONDS, damaged);
        }
    }

    private final class NoMoreCopies implements CourseRunObserver {
        @Override
        public Runnable sent(CourseNetwork.Transfer transfer) {
            if (transfer.content().firstCopy().isPresent()) {
                throw CHEAP_REPAIR.broken(
                        "All owners agree by now, but %s still sends copies to %s: %s. %s",
                        transfer.from(), transfer.to(), transfer.content(), question());
            }
            return () -> {};
        }
    }

    /**
     * Returns the limit for the total length of all messages. It is twice as high for five nodes as
     * for three, because they begin about twice as many comparisons.
     */
    private int maxCharacters() {
        return nodes == CourseNode.N ? 40_000 : 80_000;
    }

    private String question() {
        return switch (origin) {
            case SAME_ORDER -> "Do they send keys only where the hashes of a small range differ?";
            case OWN_ORDER ->
                    nodes == CourseNode.N
                            ? "Does a hash depend on the order of the keys?"
                            : "Do both nodes hash only the keys that both own?";
            case OVERWRITTEN -> "Does a hash depend on copies that the node has replaced?";
        };
    }

    private void fill(CourseCluster cluster, CourseMachine machine) {
        List<Integer> numbers = new ArrayList<>(IntStream.range(0, KEYS).boxed().toList());
        if (origin != Origin.SAME_ORDER) {
            Collections.shuffle(numbers, new Random(machine.number));
        }
        for (int number : numbers) {
            if (cluster.owners("key" + number).contains(machine)) {
                machine.copies.put("key" + number, new Copy("value" + number, 1, "n1"));
            }
        }
        machine.start(); // a constructor may read the disk
    }

    /**
     * Overwrites and deletes some keys. If the nodes do not update their stored hashes correctly,
     * the stored hashes differ from the hashes that the restarted node computes from its disk.
     */
    private static void overwrite(CourseCluster cluster) {
        cluster.advance(600); // past the first comparison
        for (int number = KEYS - OVERWRITTEN_KEYS; number < KEYS; number++) {
            CourseMachine machine = cluster.machines.get(number % cluster.machines.size());
            String key = "key" + number;
            machine.write(key, number % 4 == 0 ? null : "new " + key, () -> {});
            cluster.advance(1);
        }
        cluster.advance(500); // past the writes, and one more comparison
        cluster.network.resetMessageCount();
    }
}
