package dev.minidynamo.teaching.course;

import static dev.minidynamo.teaching.course.CoursePromise.CHEAP_REPAIR;
import static dev.minidynamo.teaching.course.CoursePromise.CONVERGENCE;

import dev.minidynamo.teaching.course.CourseNode.Copy;

/** Checks that anti-entropy finds one missing key among many, without sending them all. */
record RepairCostCheck() implements CourseCheck {

    private static final int KEYS = 2_000;
    private static final int SECONDS = 3;
    private static final int MAX_CHARACTERS = 40_000;
    private static final String MISSING = "key7";

    @Override
    public void run(StudentCodeInvoker code, CourseRunObserver observer) {
        CourseCluster cluster = new CourseCluster(CourseStep.ANTI_ENTROPY, CourseNode.N, code);
        for (CourseMachine machine : cluster.machines) {
            for (int key = 0; key < KEYS; key++) {
                machine.copies.put("key" + key, new Copy("value" + key, 1, "n1"));
            }
        }
        CourseMachine damaged = cluster.machines.getLast();
        damaged.copies.remove(MISSING);
        observer.acted(
                "Three nodes have the same %s keys, except that %s lacks %s."
                        .formatted(KEYS, damaged, MISSING));
        cluster.machines.forEach(CourseMachine::start); // a constructor may read the disk
        cluster.advance(SECONDS * 1_000);
        if (!damaged.copies.containsKey(MISSING)) {
            throw CONVERGENCE.broken("After %s seconds, %s still lacks it.", SECONDS, damaged);
        }
        if (cluster.network.characters() > MAX_CHARACTERS) {
            throw CHEAP_REPAIR.broken(
                    "In %s seconds your nodes send messages of %s characters, but at most %s are"
                            + " allowed.",
                    SECONDS, cluster.network.characters(), MAX_CHARACTERS);
        }
    }
}
