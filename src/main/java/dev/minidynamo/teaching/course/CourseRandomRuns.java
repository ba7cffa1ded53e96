package dev.minidynamo.teaching.course;

import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.CRASH;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.CUT;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.DELETE;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.GET;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.HEAL;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.ISOLATE;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.LOSE_DISK;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.PUT;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.START;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.YEARS_PASS;

import dev.minidynamo.teaching.course.CourseRequestOrFault.Kind;
import dev.minidynamo.teaching.simulator.SimRandom;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The runs of a step that consist of random requests and faults. */
final class CourseRandomRuns {

    /** Enough for faults to overlap, and few enough to shorten a failed run quickly. */
    private static final int ACTIONS_PER_RUN = 30;

    /** One run of so many has no fault, because some promises hold only until the first one. */
    private static final int RUNS_PER_FAULTLESS_RUN = 10;

    private CourseRandomRuns() {}

    /** Returns one run for each seed from 0 on. */
    static Stream<CourseCheck> of(CourseStep step, int seeds) {
        return IntStream.range(0, step == CourseStep.RING ? 0 : seeds)
                .mapToObj(seed -> run(step, seed));
    }

    private static CourseCheck run(CourseStep step, int seed) {
        SimRandom random = new SimRandom(seed);
        boolean faultless = seed % RUNS_PER_FAULTLESS_RUN == RUNS_PER_FAULTLESS_RUN - 1;
        List<Kind> kinds = new ArrayList<>(requests(step));
        if (!faultless) {
            kinds.addAll(faults(step));
        }
        int nodes = step.nodes();
        List<CourseRequestOrFault> actions = new ArrayList<>();
        while (actions.size() < ACTIONS_PER_RUN) {
            Kind kind = kinds.get(random.nextInt(kinds.size()));
            String key = CourseCluster.KEYS.get(random.nextInt(CourseCluster.KEYS.size()));
            int node = random.nextInt(nodes);
            int other = (node + 1 + random.nextInt(nodes - 1)) % nodes;
            int pause = random.nextInt(List.of(2, 30, 600, 600).get(random.nextInt(4)));
            CourseRequestOrFault next =
                    new CourseRequestOrFault(pause, kind, node, other, key, random.nextLong());
            if (actions.stream().noneMatch(earlier -> excludes(step, earlier, next))) {
                actions.add(next);
            }
        }
        return new CourseConvergenceCheck(step, actions, true, random.nextInt(nodes));
    }

    /** A kind that is listed twice is twice as likely. */
    private static List<Kind> requests(CourseStep step) {
        return switch (step) {
            case RING, QUORUM -> List.of(PUT, GET, GET);
            case VERSIONS -> List.of(PUT, PUT, PUT, GET, GET);
            case DELETES -> List.of(PUT, PUT, DELETE, GET, GET);
            case HINTS -> List.of(PUT, PUT, PUT, DELETE, GET, GET);
            case ANTI_ENTROPY -> List.of(PUT, PUT, PUT, DELETE, GET);
        };
    }

    private static List<Kind> faults(CourseStep step) {
        return switch (step) {
            case RING, QUORUM -> List.of(CRASH, START, START, ISOLATE, CUT, HEAL);
            case VERSIONS -> List.of(CRASH, START, START, CUT, HEAL, YEARS_PASS);
            case DELETES -> List.of(CRASH, START, START, ISOLATE, HEAL, YEARS_PASS);
            case HINTS -> List.of(CRASH, START, ISOLATE, CUT, CUT, HEAL, YEARS_PASS);
            case ANTI_ENTROPY -> List.of(CRASH, START, ISOLATE, CUT, HEAL, LOSE_DISK, YEARS_PASS);
        };
    }

    /**
     * With W = 2, only one disk may be lost. One long time is enough for a run. Without versions, a
     * key is written only once.
     */
    private static boolean excludes(
            CourseStep step, CourseRequestOrFault earlier, CourseRequestOrFault next) {
        return earlier.kind() == next.kind()
                && switch (next.kind()) {
                    case LOSE_DISK, YEARS_PASS -> true;
                    case PUT -> step == CourseStep.QUORUM && earlier.key().equals(next.key());
                    default -> false;
                };
    }
}
