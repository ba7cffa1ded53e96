package dev.minidynamo.teaching.course;

import static dev.minidynamo.teaching.course.CoursePromise.CONVERGENCE;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.IntStream;

/** Checks that an owner gets all writes of an outage in time, however many hints they need. */
record ManyHintsCheck() implements CourseCheck {

    /**
     * The number of writes during the outage. It is higher than any limit that a student is likely
     * to set on the hints of one node.
     */
    private static final int WRITES = 1_100;

    /**
     * The number of keys from which the check picks those to write. It needs about {@link #WRITES}
     * keys that all have the crashed node as an owner and the same first fallback, so that this
     * fallback gets all the hints.
     */
    private static final int CANDIDATES = 8_000;

    @Override
    public void run(StudentCodeInvoker code, CourseRunObserver observer) {
        CourseCluster cluster = new CourseCluster(CourseStep.HINTS, CourseStep.HINTS.nodes(), code);
        cluster.disks.stopWatching();
        CourseMachine owner = cluster.machines.getFirst();
        List<String> keys = keysWithOneFallback(cluster, owner);
        observer.acted("While %s is down, clients write %s keys.".formatted(owner, keys.size()));
        owner.crash();
        List<CourseMachine> coordinators = cluster.machines.stream().skip(1).toList();
        List<String> missing = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            String key = keys.get(i);
            coordinators.get(i % coordinators.size()).write(key, "pizza", () -> missing.add(key));
            if (i % coordinators.size() == coordinators.size() - 1) {
                advance(cluster, 1);
            }
        }
        advance(cluster, CheckedCourseRequest.TIMEOUT_MILLIS);
        observer.acted(owner + " starts again.");
        owner.start();

        advance(cluster, CourseStep.REPAIR_MILLIS);
        missing.removeIf(owner.copies::containsKey);
        if (!missing.isEmpty()) {
            throw CONVERGENCE.broken(
                    "%s seconds later, %s still lacks %s keys whose writes have succeeded, such as"
                        + " %s. Does a node limit the number of its hints, or deliver only a few at"
                        + " a time?",
                    CourseStep.REPAIR_MILLIS / 1_000, owner, missing.size(), missing.getFirst());
        }
    }

    private static List<String> keysWithOneFallback(CourseCluster cluster, CourseMachine owner) {
        var byFallback =
                IntStream.range(0, CANDIDATES)
                        .mapToObj(i -> "key" + i)
                        .filter(key -> cluster.owners(key).contains(owner))
                        .collect(
                                groupingBy(
                                        key -> cluster.preferenceList(key).get(CourseNode.N),
                                        LinkedHashMap::new,
                                        toList()));
        return byFallback.values().stream()
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of())
                .stream()
                .limit(WRITES)
                .toList();
    }

    /**
     * Advances the time, and resets the count of messages in each millisecond. Nodes may offer each
     * hint ten times a second, and the grader must not mistake these many messages for an endless
     * loop.
     */
    private static void advance(CourseCluster cluster, int millis) {
        for (int i = 0; i < millis; i++) {
            cluster.network.resetMessageCount();
            cluster.advance(1);
        }
    }
}
