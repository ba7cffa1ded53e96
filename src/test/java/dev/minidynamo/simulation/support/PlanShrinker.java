package dev.minidynamo.simulation.support;

import dev.minidynamo.simulation.invariants.InvariantViolation;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Makes a failing plan small: it leaves out steps for as long as the same invariant still breaks
 * (Zeller and Hildebrandt, "Simplifying and isolating failure-inducing input", TSE 2002).
 */
public final class PlanShrinker {

    private final Function<SimulationPlan, InvariantViolation> run;
    private final String invariant;
    private int runsLeft;

    private PlanShrinker(
            Function<SimulationPlan, InvariantViolation> run, String invariant, int mostRuns) {
        this.run = run;
        this.invariant = invariant;
        this.runsLeft = mostRuns;
    }

    /** The smallest plan found within {@code mostRuns} that breaks the same invariant. */
    public static SimulationPlan shrink(
            SimulationPlan failing,
            InvariantViolation violation,
            Function<SimulationPlan, InvariantViolation> run,
            int mostRuns) {
        return new PlanShrinker(run, violation.invariant(), mostRuns).shrink(failing);
    }

    private SimulationPlan shrink(SimulationPlan failing) {
        SimulationPlan smallest = failing;
        int chunk = Math.max(1, failing.steps().size() / 2);
        while (runsLeft > 0) {
            SimulationPlan smaller = pass(smallest, chunk);
            boolean progress = smaller.steps().size() < smallest.steps().size();
            smallest = smaller;
            if (chunk == 1 && !progress) {
                return smallest;
            }
            chunk = Math.max(1, chunk / 2);
        }
        return smallest;
    }

    private SimulationPlan pass(SimulationPlan from, int chunk) {
        SimulationPlan current = from;
        int at = 0;
        while (at < current.steps().size() && runsLeft > 0) {
            List<PlanStep> fewer = new ArrayList<>(current.steps());
            fewer.subList(at, Math.min(at + chunk, fewer.size())).clear();
            SimulationPlan candidate = new SimulationPlan(current.seed(), current.spec(), fewer);
            if (stillFails(candidate)) {
                current = candidate;
            } else {
                at += chunk;
            }
        }
        return current;
    }

    private boolean stillFails(SimulationPlan candidate) {
        runsLeft--;
        InvariantViolation found = run.apply(candidate);
        return found != null && found.invariant().equals(invariant);
    }
}
