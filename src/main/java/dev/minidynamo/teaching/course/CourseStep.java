package dev.minidynamo.teaching.course;

import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.CRASH;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.CUT;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.DELETE;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.GET;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.HEAL;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.ISOLATE;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.LOSE_DISK;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.PUT;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.SLOW_DOWN;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.START;

import dev.minidynamo.teaching.course.CourseRequestOrFault.Kind;
import dev.minidynamo.teaching.simulator.SimRandom;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The six steps, each with its scripted checks and its random runs. */
enum CourseStep {
    RING("Ring"),
    QUORUM("Quorum"),
    VERSIONS("Versions and read repair"),
    DELETES("Deletes"),
    HINTS("Hints"),
    ANTI_ENTROPY("Anti-entropy");

    private static final int ACTIONS_PER_RUN = 30;

    final String title;

    CourseStep(String name) {
        title = "Step " + (ordinal() + 1) + ": " + name;
    }

    boolean includes(CourseStep other) {
        return compareTo(other) >= 0;
    }

    /** Three nodes have no fallback, so that their reads must be fresh. */
    int nodes() {
        return includes(HINTS) ? 5 : CourseNode.N;
    }

    /**
     * Returns the checks for the usual mistakes, including races that few random runs would hit.
     */
    List<CourseCheck> scriptedChecks() {
        return switch (this) {
            case RING ->
                    IntStream.range(3, 9).<CourseCheck>mapToObj(StudentRingCheck::new).toList();
            case QUORUM ->
                    List.of(
                            script(PUT.at(0)),
                            script(GET.at(0)),
                            script(CRASH.at(0), PUT.at(1), GET.at(2)),
                            script(CRASH.at(0), PUT.at(1), START.at(0), GET.at(0)),
                            script(CRASH.at(1), PUT.at(0), START.at(1), GET.at(0)),
                            script(ISOLATE.at(0), PUT.at(0)),
                            script(ISOLATE.at(0), GET.at(0)));
            case VERSIONS ->
                    List.of(
                            // A node misses a write, and then coordinates a read or a write.
                            script(PUT.at(0), CRASH.at(2), PUT.at(0), START.at(2), GET.at(2)),
                            script(PUT.at(0), CRASH.at(2), PUT.at(0), START.at(2), PUT.at(2)),
                            // The second write overtakes the first one on its way to node 2.
                            script(SLOW_DOWN.between(0, 2), PUT.at(0), PUT.at(1).after(15)),
                            // Two writes have the same time.
                            script(PUT.at(0), PUT.at(1).after(0)),
                            // The last read hears of the old copy after it has answered.
                            script(CRASH.at(2), PUT.at(0)),
                            script(CRASH.at(2), PUT.at(0), SLOW_DOWN.between(0, 2)));
            case DELETES ->
                    List.of(
                            script(PUT.at(0), DELETE.at(1), PUT.at(2)),
                            script(PUT.at(0), CRASH.at(2), DELETE.at(0), START.at(2), GET.at(2)),
                            script(SLOW_DOWN.between(0, 2), PUT.at(0), DELETE.at(1).after(15)));
            case HINTS ->
                    List.of(
                            script(PUT.at(3), GET.at(4)),
                            script(CRASH.at(0), PUT.at(1)),
                            script(PUT.at(1), CRASH.at(0), DELETE.at(1)),
                            script(CRASH.at(0), CRASH.at(1), PUT.at(2)),
                            script(CRASH.at(0), CRASH.at(1), CRASH.at(3), PUT.at(2)),
                            script(CRASH.at(0), CRASH.at(1), CRASH.at(2), PUT.at(3)),
                            script(CRASH.at(0), CRASH.at(3), CRASH.at(4), PUT.at(1)),
                            script(ISOLATE.at(3), PUT.at(3)),
                            // The second write overtakes the first one on its way to a fallback.
                            script(
                                    CRASH.at(0),
                                    SLOW_DOWN.between(1, 3),
                                    PUT.at(1),
                                    PUT.at(2).after(15)),
                            newHintDuringDelivery(400),
                            newHintDuringDelivery(450));
            case ANTI_ENTROPY ->
                    List.of(
                            script(PUT.at(0), LOSE_DISK.at(2)),
                            // The coordinator crashes before it has left a hint.
                            script(PUT.at(0), CRASH.at(2), PUT.at(0), CRASH.at(0).after(50)),
                            script(PUT.at(0), CRASH.at(2), DELETE.at(0), CRASH.at(0).after(50)),
                            new RepairCostCheck());
        };
    }

    /**
     * A second hint reaches a fallback while the first one is on its way to the owner. A delivery
     * takes 90 ms and begins about every 100 ms, so one of two starts that lie 50 ms apart hits it.
     */
    private CourseCheck newHintDuringDelivery(int startMillis) {
        return script(
                CUT.between(1, 0),
                SLOW_DOWN.between(3, 0),
                PUT.at(1).after(startMillis),
                PUT.at(1).after(95));
    }

    private CourseCheck script(CourseRequestOrFault... actions) {
        return new CourseConvergenceCheck(this, List.of(actions), false);
    }

    /** Returns runs of random actions, one for each seed from 0 on. */
    Stream<CourseCheck> randomChecks(int seeds) {
        return IntStream.range(0, this == RING ? 0 : seeds)
                .mapToObj(seed -> new CourseConvergenceCheck(this, randomActions(seed), true));
    }

    private List<CourseRequestOrFault> randomActions(long seed) {
        SimRandom random = new SimRandom(seed);
        List<Kind> kinds = randomKinds();
        List<CourseRequestOrFault> actions = new ArrayList<>();
        while (actions.size() < ACTIONS_PER_RUN) {
            Kind kind = kinds.get(random.nextInt(kinds.size()));
            String key = CourseCluster.KEYS.get(random.nextInt(CourseCluster.KEYS.size()));
            int node = random.nextInt(nodes());
            int other = (node + 1 + random.nextInt(nodes() - 1)) % nodes();
            int pause = random.nextInt(List.of(2, 30, 600, 600).get(random.nextInt(4)));
            CourseRequestOrFault next =
                    new CourseRequestOrFault(pause, kind, node, other, key, random.nextLong());
            if (actions.stream().noneMatch(earlier -> excludes(earlier, next))) {
                actions.add(next);
            }
        }
        return actions;
    }

    /** A kind that is listed twice is twice as likely. */
    private List<Kind> randomKinds() {
        return switch (this) {
            case RING, QUORUM -> List.of(PUT, GET, GET, CRASH, START, START, ISOLATE, CUT, HEAL);
            case VERSIONS -> List.of(PUT, PUT, PUT, GET, GET, CRASH, START, START, CUT, HEAL);
            case DELETES -> List.of(PUT, PUT, DELETE, GET, GET, CRASH, START, START, ISOLATE, HEAL);
            case HINTS ->
                    List.of(PUT, PUT, PUT, DELETE, GET, CRASH, START, ISOLATE, CUT, CUT, HEAL);
            case ANTI_ENTROPY -> List.of(PUT, PUT, DELETE, CRASH, START, ISOLATE, HEAL, LOSE_DISK);
        };
    }

    /** With W = 2, only one disk may be lost. Without versions, a key is written only once. */
    private boolean excludes(CourseRequestOrFault earlier, CourseRequestOrFault next) {
        return earlier.kind() == next.kind()
                && (next.kind() == LOSE_DISK
                        || (this == QUORUM
                                && next.kind() == PUT
                                && earlier.key().equals(next.key())));
    }
}
