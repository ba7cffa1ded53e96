package dev.minidynamo.teaching.simulator.generator;

import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.EnumSet;
import java.util.Set;

/** Returns the plan of any seed, from the generator to whose range the seed belongs. */
public final class SeedPlans {

    private SeedPlans() {}

    public static SimulationPlan of(long seed) {
        return of(seed, EnumSet.allOf(FaultKind.class));
    }

    /** Returns a plan whose random faults are all in {@code faultKinds}. */
    public static SimulationPlan of(long seed, Set<FaultKind> faultKinds) {
        if (seed >= ConditionPlanGenerator.FIRST_SEED) {
            return ConditionPlanGenerator.of(seed, faultKinds);
        }
        if (seed >= WaitingPlanGenerator.FIRST_SEED) {
            return WaitingPlanGenerator.of(seed, faultKinds);
        }
        if (seed >= UnequalNodesPlanGenerator.FIRST_SEED) {
            return UnequalNodesPlanGenerator.of(seed, faultKinds);
        }
        if (seed >= EarlyRemovalPlanGenerator.FIRST_SEED) {
            return EarlyRemovalPlanGenerator.of(seed, faultKinds);
        }
        if (seed >= BulkPlanGenerator.FIRST_SEED) {
            return BulkPlanGenerator.of(seed, faultKinds);
        }
        if (seed >= OperatorPlanGenerator.FIRST_SEED) {
            return OperatorPlanGenerator.of(seed, faultKinds);
        }
        return seed >= SmallLimitsPlanGenerator.FIRST_SEED
                ? SmallLimitsPlanGenerator.of(seed, faultKinds)
                : PlanGenerator.of(seed, faultKinds);
    }
}
