package dev.minidynamo.teaching.simulator.generator;

import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimRandom;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.List;
import java.util.Set;

/**
 * Generates plans in which dead entries are removed early. The faults and requests are those of a
 * plan of another kind. So its hints, absences and backups last longer than the tombstones, but not
 * as long as the grace.
 */
public final class EarlyRemovalPlanGenerator {

    public static final long FIRST_SEED = 8_000_000_000L;

    /** The first seeds of the other kinds, one of which is drawn. */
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
        SimulationPlan base = PlanGenerator.of(kind + seed % PlanGenerator.MEMBERS, faultKinds);
        return new SimulationPlan(
                seed, base.spec().withSizes(SimClusterSpec.Sizes.NEARLY_FULL), base.steps());
    }
}
