package dev.minidynamo.teaching.simulator.generator;

import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimRandom;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.List;
import java.util.Set;

/**
 * Generates plans in which dead entries are removed early. The faults and requests are those of a
 * plan of another kind. So hints, absent nodes and backups can be older than a removed tombstone,
 * although they are younger than the grace period.
 */
public final class EarlyRemovalPlanGenerator {

    public static final long FIRST_SEED = 8_000_000_000L;

    /**
     * The kinds of plans on which these plans are based, each given by its first seed. One of them
     * is drawn.
     */
    private static final List<Long> KINDS =
            List.of(
                    0L,
                    PlanGenerator.MEMBERS,
                    PlanGenerator.BACKUPS,
                    PlanGenerator.SPEEDS,
                    OperatorPlanGenerator.FIRST_SEED);

    private EarlyRemovalPlanGenerator() {}

    static SimulationPlan of(long seed, Set<FaultKind> faultKinds) {
        long kind = KINDS.get(new SimRandom(seed).nextInt(KINDS.size()));
        SimulationPlan base = SeedPlans.of(kind + seed % PlanGenerator.MEMBERS, faultKinds);
        return new SimulationPlan(
                seed, base.spec().withSizes(SimClusterSpec.Sizes.NEARLY_FULL), base.steps());
    }
}
