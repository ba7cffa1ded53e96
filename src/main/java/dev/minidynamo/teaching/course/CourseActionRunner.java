package dev.minidynamo.teaching.course;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Performs actions on a cluster. An action that would change nothing is skipped. */
final class CourseActionRunner {

    private static final List<String> VALUES = List.of("pizza", "soup", "rice", "pasta", "salad");

    /** Enough for more than 10,000 calls of deliverHints. */
    private static final int MINUTES = 20;

    /** Longer than any time after which a student may choose to forget something. */
    private static final long YEARS = 2;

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
        CourseMachine other = order.get(action.other());
        switch (action.kind()) {
            case PUT, DELETE, GET -> request(action, machine);
            case CRASH -> fault(crash(machine));
            case START -> fault(start(machine));
            case LOSE_DISK -> fault(loseDisk(machine));
            case ISOLATE -> fault(isolate(machine));
            case CUT -> fault(cut(machine, other));
            case SLOW_DOWN -> fault(slowDown(machine, other));
            case HEAL -> fault(cluster.network.heal() ? "All links work again." : null);
            case MINUTES_PASS -> passMinutes();
            case YEARS_PASS -> passYears();
        }
    }

    private void passMinutes() {
        cluster.observer.acted(MINUTES + " minutes pass.");
        for (int second = 0; second < MINUTES * 60; second++) {
            cluster.network.resetMessageCount(); // a hint may be offered again and again
            cluster.advance(1_000);
        }
    }

    /** The running requests end before the clocks jump, and the nodes get time to react to it. */
    private void passYears() {
        cluster.advance(CheckedCourseRequest.TIMEOUT_MILLIS);
        cluster.skip(Duration.ofDays(YEARS * 366));
        cluster.observer.acted(YEARS + " years pass.");
        cluster.advance(1_000);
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

    /** Takes the sentence about a change of nodes or links, or null if nothing has changed. */
    private void fault(@Nullable String sentence) {
        if (sentence != null) {
            cluster.noteFault();
            cluster.observer.acted(sentence);
        }
    }

    private @Nullable String cut(CourseMachine one, CourseMachine other) {
        return cluster.network.cut(one, other) ? link(one, other) + " is cut." : null;
    }

    private @Nullable String slowDown(CourseMachine one, CourseMachine other) {
        return cluster.network.slowDown(one, other) ? link(one, other) + " becomes slow." : null;
    }

    private static String link(CourseMachine one, CourseMachine other) {
        return "The link between " + one + " and " + other;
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
