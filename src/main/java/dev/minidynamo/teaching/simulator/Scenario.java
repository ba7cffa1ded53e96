package dev.minidynamo.teaching.simulator;

import java.util.List;

/**
 * The complete input of a simulation: a seed, a shape, and a list of timed steps.
 *
 * <p>All randomness during the run comes from the seed. Requests and faults are listed as steps, so
 * that a failing scenario can be shrunk by leaving out steps.
 */
public record Scenario(long seed, Shape shape, List<Step> steps) {

    public static final int LARGE_BYTES = 3_000;

    public static final int BURST_PUTS = 100;

    public Scenario {
        steps = List.copyOf(steps);
    }

    /** Returns the duration of the phase with faults and requests, including long pauses. */
    public long activeMillis() {
        return steps.stream()
                .filter(step -> step instanceof Step.Fault f && f.kind() == FaultKind.LONG_PAUSE)
                .mapToLong(step -> step.atMillis() + ((Step.Fault) step).millis() + 2_000)
                .reduce(shape.activeMillis(), Math::max);
    }
}
