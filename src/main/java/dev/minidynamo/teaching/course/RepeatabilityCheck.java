package dev.minidynamo.teaching.course;

import static dev.minidynamo.teaching.course.CoursePromise.REPEATABILITY;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.PUT;

import dev.minidynamo.teaching.course.CourseNode.Copy;

import java.util.List;
import java.util.Objects;

/**
 * Checks that the same write gives the same copy in two runs. A student's node that takes its
 * versions from the real clock would pass most other checks, because all nodes run on one computer.
 */
record RepeatabilityCheck() implements CourseCheck {

    static final String ADVICE = "Use now() for the time, and no random numbers or threads.";

    @Override
    public void run(StudentCodeInvoker code, CourseRunObserver observer) {
        observer.acted("The same write is tried in two new clusters.");
        List<Copy> first = copiesOfOneWrite(code);
        long millis = System.currentTimeMillis();
        while (System.currentTimeMillis() == millis) {
            Thread.onSpinWait();
        }
        List<Copy> second = copiesOfOneWrite(code);
        if (!first.equals(second)) {
            throw REPEATABILITY.broken(
                    "The owners store %s in one, but %s in the other. %s", first, second, ADVICE);
        }
    }

    /**
     * Returns 0, so that this failure is shown before all others. Code that uses the real clock
     * makes other checks fail by chance.
     */
    @Override
    public int length() {
        return 0;
    }

    private static List<Copy> copiesOfOneWrite(StudentCodeInvoker code) {
        CourseRequestOrFault write = PUT.at(0);
        CourseCluster cluster;
        try {
            cluster = new CourseCluster(CourseStep.QUORUM, CourseNode.N, code);
            new CourseActionRunner(cluster, false).perform(write);
            cluster.advance(CheckedCourseRequest.TIMEOUT_MILLIS);
        } catch (CourseCheckFailedError broken) {
            if (broken.canBeRepeated) {
                // Another check reports this failure, together with the actions that lead to it.
                return List.of();
            }
            throw broken;
        }
        String key = cluster.key(write.key());
        return cluster.machines.stream()
                .map(machine -> machine.copies.get(key))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }
}
