package dev.minidynamo.teaching.course;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Performs actions on a cluster. An action that would change nothing is skipped. */
final class CourseActionRunner {

    private static final List<String> VALUES = List.of("pizza", "soup", "rice", "pasta", "salad");

    private final CourseCluster cluster;
    private final boolean randomDelays;
    private final Map<CourseMachine, Long> lastRequestMillis = new HashMap<>();
    private int puts;

    CourseActionRunner(CourseCluster cluster, boolean randomDelays) {
        this.cluster = cluster;
        this.randomDelays = randomDelays;
    }

    void perform(CourseRequestOrFault action) {
        cluster.advance(action.pauseMillis());
        if (randomDelays) {
            cluster.network.useRandomDelays(action.seed());
        }
        List<CourseMachine> order = cluster.preferenceList(CourseCluster.KEYS.getFirst());
        CourseMachine machine = order.get(action.node());
        if (action.kind().isRequest()) {
            request(action, machine);
        } else {
            applyFault(action.kind(), machine, order.get(action.other()));
        }
    }

    private void request(CourseRequestOrFault action, CourseMachine machine) {
        if (!machine.isUp()) {
            return;
        }
        if (lastRequestMillis.getOrDefault(machine, -1L) == cluster.loop.nowMillis()) {
            cluster.advance(1); // time and writer must tell all writes apart
        }
        lastRequestMillis.put(machine, cluster.loop.nowMillis());
        String value = action.kind() == CourseRequestOrFault.Kind.PUT ? nextValue() : null;
        boolean isWrite = action.kind() != CourseRequestOrFault.Kind.GET;
        CheckedCourseRequest request =
                new CheckedCourseRequest(machine, action.key(), isWrite, value);
        request.send();
        cluster.observer.acted("A client asks " + machine + " to " + request.command() + ".");
    }

    private String nextValue() {
        puts++;
        return puts <= VALUES.size() ? VALUES.get(puts - 1) : "dish" + puts;
    }

    private void applyFault(
            CourseRequestOrFault.Kind kind, CourseMachine one, CourseMachine other) {
        CourseNetwork network = cluster.network;
        String link = "The link between " + one + " and " + other;
        String sentence =
                switch (kind) {
                    case CRASH -> crash(one);
                    case START -> start(one);
                    case LOSE_DISK -> loseDisk(one);
                    case ISOLATE -> isolate(one);
                    case CUT -> network.cut(one, other) ? link + " is cut." : null;
                    case SLOW_DOWN -> network.slowDown(one, other) ? link + " becomes slow." : null;
                    case HEAL -> network.heal() ? "All links work again." : null;
                    case PUT, DELETE, GET ->
                            throw new IllegalArgumentException("no fault: " + kind);
                };
        if (sentence != null) {
            cluster.history.requests.forEach(CheckedCourseRequest::allowFailure);
            cluster.observer.acted(sentence);
        }
    }

    private static @Nullable String crash(CourseMachine machine) {
        if (!machine.isUp()) {
            return null;
        }
        machine.crash();
        return machine + " crashes.";
    }

    private static @Nullable String start(CourseMachine machine) {
        if (machine.isUp()) {
            return null;
        }
        machine.start();
        return machine + " starts again.";
    }

    private String loseDisk(CourseMachine machine) {
        cluster.disks.erase(machine);
        cluster.history.requests.forEach(CheckedCourseRequest::allowLostDisk);
        machine.start();
        return machine + " restarts with an empty disk.";
    }

    private @Nullable String isolate(CourseMachine machine) {
        boolean changed = false;
        for (CourseMachine other : cluster.machines) {
            changed |= cluster.network.cut(machine, other);
        }
        return changed ? "All links of " + machine + " are cut." : null;
    }
}
