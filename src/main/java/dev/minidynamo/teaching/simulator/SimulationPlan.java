package dev.minidynamo.teaching.simulator;

import java.util.List;

/**
 * The complete input of a simulation: a seed, a specification of the cluster, and a list of timed
 * steps.
 *
 * <p>All randomness during the run comes from the seed. Requests and faults are listed as steps, so
 * that a failing plan can be shrunk by leaving out steps.
 */
public record SimulationPlan(long seed, SimClusterSpec spec, List<PlanStep> steps) {

    /**
     * The size of a large value. It spans several sectors, so that a power loss can tear its
     * record.
     */
    public static final int LARGE_BYTES = 3_000;

    /**
     * The number of puts in a burst. It is high enough to reach the limits for requests in flight.
     */
    public static final int BURST_PUTS = 100;

    public SimulationPlan {
        steps = List.copyOf(steps);
    }

    /** Returns the duration of the phase with faults and requests, including long pauses. */
    public long activeMillis() {
        return steps.stream()
                .filter(step ->
                        step instanceof PlanStep.Fault f && f.kind() == FaultKind.LONG_PAUSE)
                .mapToLong(step -> step.atMillis() + ((PlanStep.Fault) step).millis() + 2_000)
                .reduce(spec.activeMillis(), Math::max);
    }
}
