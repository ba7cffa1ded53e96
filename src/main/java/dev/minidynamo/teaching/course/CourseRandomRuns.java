package dev.minidynamo.teaching.course;

import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.CRASH;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.CUT;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.DELETE;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.GET;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.HEAL;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.ISOLATE;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.LOSE_COPIES;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.LOSE_DISK;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.LOSE_MESSAGES;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.PUT;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.PUT_MANY;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.SLOW_DOWN;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.START;
import static dev.minidynamo.teaching.course.CourseRequestOrFault.Kind.YEARS_PASS;

import dev.minidynamo.teaching.course.CourseRequestOrFault.Kind;
import dev.minidynamo.teaching.simulator.SimRandom;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The runs of a step that consist of random requests and faults. Each run first draws its own
 * number of keys, sort of values and kinds of faults, because a mistake often shows only if one
 * kind of action is frequent and another kind is absent.
 */
final class CourseRandomRuns {

    /**
     * The number of requests and faults in a run. They are enough for faults to overlap, and few
     * enough that a failed run can be shortened quickly.
     */
    private static final int ACTIONS_PER_RUN = 30;

    /**
     * One in this many runs has no fault, because some promises hold only until the first fault.
     */
    private static final int RUNS_PER_FAULTLESS_RUN = 10;

    /**
     * One in this many runs has a hundred keys. Such a run takes about as long as all the others
     * together.
     */
    private static final int RUNS_PER_LARGE_RUN = 20;

    /**
     * The upper limits of short pauses. They let an action happen in the same millisecond as the
     * previous action, while a message is in transit, or before a timeout.
     */
    private static final List<Integer> OVERLAP_MILLIS = List.of(1, 20, 130);

    private static final int MAX_PAUSE_MILLIS = 600;

    private enum Values {
        DIFFERENT,
        REPEATED,
        UNUSUAL
    }

    private final CourseStep step;
    private final SimRandom random;
    private final int keys;
    private final Values values;

    /** The node that gets more faults than the others, so that several faults hit the same node. */
    private final int unlucky;

    private final List<Kind> kinds;
    private final List<Integer> up;
    private final List<Integer> down = new ArrayList<>();
    private final List<CourseRequestOrFault> actions = new ArrayList<>();

    private CourseRandomRuns(CourseStep step, int seed) {
        this.step = step;
        random = new SimRandom(seed);
        keys = oneOf(step == CourseStep.CARTS ? List.of(1, 1, 3) : List.of(1, 2, 8));
        values =
                oneOf(List.of(Values.DIFFERENT, Values.DIFFERENT, Values.REPEATED, Values.UNUSUAL));
        up = new ArrayList<>(IntStream.range(0, step.nodes()).boxed().toList());
        unlucky = oneOf(up);
        kinds = new ArrayList<>(requests());
        if (seed % RUNS_PER_FAULTLESS_RUN != RUNS_PER_FAULTLESS_RUN - 1) {
            kinds.addAll(List.of(START, START, HEAL));
            faults().stream().filter(_ -> random.nextInt(3) > 0).forEach(kinds::add);
        }
        if (step.includes(CourseStep.HINTS)
                && seed % RUNS_PER_LARGE_RUN == RUNS_PER_LARGE_RUN / 2) {
            kinds.addAll(List.of(PUT_MANY, PUT_MANY));
        }
    }

    /** Returns one run for each seed from 0 on. */
    static Stream<CourseCheck> of(CourseStep step, int seeds) {
        return IntStream.range(0, step == CourseStep.RING ? 0 : seeds)
                .mapToObj(seed -> new CourseRandomRuns(step, seed).run());
    }

    /**
     * Returns the kinds of requests in this step. A kind that is listed twice is drawn twice as
     * often.
     */
    private List<Kind> requests() {
        return switch (step) {
            case RING, QUORUM -> List.of(PUT, PUT, GET, GET, GET);
            case VERSIONS -> List.of(PUT, PUT, PUT, GET, GET);
            case DELETES -> List.of(PUT, PUT, DELETE, DELETE, GET, GET);
            case HINTS -> List.of(PUT, PUT, PUT, PUT, DELETE, GET);
            case ANTI_ENTROPY -> List.of(PUT, PUT, PUT, DELETE, GET);
            case CARTS -> List.of(PUT, PUT, PUT, DELETE, GET, GET, GET, GET);
        };
    }

    /**
     * Returns the kinds of faults in this step. The step about anti-entropy has no slow links,
     * because they would leave too little time to compare a deep Merkle tree.
     */
    private List<Kind> faults() {
        List<Kind> faults = new ArrayList<>(List.of(CRASH, CRASH, ISOLATE, CUT, LOSE_MESSAGES));
        faults.addAll(
                switch (step) {
                    case RING, QUORUM -> List.of(SLOW_DOWN);
                    case VERSIONS, DELETES, CARTS -> List.of(SLOW_DOWN, YEARS_PASS);
                    case HINTS -> List.of(SLOW_DOWN, YEARS_PASS, LOSE_COPIES, CUT);
                    case ANTI_ENTROPY -> List.of(LOSE_DISK, LOSE_DISK, YEARS_PASS, LOSE_COPIES);
                });
        return faults;
    }

    private CourseCheck run() {
        while (actions.size() < ACTIONS_PER_RUN) {
            Kind kind = oneOf(kinds);
            if (kind == START ? down.isEmpty() : kind == CRASH && up.size() == 1) {
                continue;
            }
            CourseRequestOrFault next = action(kind);
            if (actions.stream().noneMatch(earlier -> excludes(earlier, next))) {
                add(next);
            }
        }
        return new CourseConvergenceCheck(step, actions, true, random.nextInt(step.nodes()));
    }

    /**
     * Draws an action of this kind. Half of the actions overlap the previous action: they follow
     * after a short pause, use the same key, and sometimes concern the same node.
     */
    private CourseRequestOrFault action(Kind kind) {
        int node = oneOf(kind == START ? down : up);
        if (kind != START && !kind.isRequest() && up.contains(unlucky) && random.nextInt(2) == 0) {
            node = unlucky;
        }
        int key = random.nextInt(keys);
        int pause = random.nextInt(MAX_PAUSE_MILLIS);
        if (!actions.isEmpty() && random.nextInt(2) == 0) {
            CourseRequestOrFault last = actions.getLast();
            pause = random.nextInt(oneOf(OVERLAP_MILLIS));
            key = last.key();
            if (kind != START && up.contains(last.node()) && random.nextInt(3) == 0) {
                node = last.node();
            }
        }
        int other = (node + 1 + random.nextInt(step.nodes() - 1)) % step.nodes();
        if (step == CourseStep.CARTS && kind.isRequest()) {
            other = random.nextInt(2);
        }
        String value = kind == PUT || kind == DELETE ? value() : null;
        return new CourseRequestOrFault(pause, kind, node, other, key, value, random.nextLong());
    }

    private @Nullable String value() {
        return switch (values) {
            case DIFFERENT -> null;
            case REPEATED -> CourseValues.plain(step, random.nextInt(2));
            case UNUSUAL -> oneOf(CourseValues.UNUSUAL);
        };
    }

    /**
     * Whether {@code next} must not be in the same run as {@code earlier}. With W = 2, only one
     * disk may be lost. One jump in time, one slow link and one write of many keys are enough for a
     * run. Before the step that introduces versions, each key is written only once.
     */
    private boolean excludes(CourseRequestOrFault earlier, CourseRequestOrFault next) {
        return earlier.kind() == next.kind()
                && switch (next.kind()) {
                    case LOSE_DISK, YEARS_PASS, SLOW_DOWN, PUT_MANY -> true;
                    case PUT -> step == CourseStep.QUORUM && earlier.key() == next.key();
                    default -> false;
                };
    }

    private void add(CourseRequestOrFault action) {
        actions.add(action);
        Integer node = action.node();
        if (action.kind() == CRASH) {
            up.removeIf(node::equals);
            down.add(node);
        } else if (action.kind() == START) {
            down.removeIf(node::equals);
            up.add(node);
        }
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
