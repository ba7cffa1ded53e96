package dev.minidynamo.simulation.support;

import dev.minidynamo.simulation.SiblingSimulationTest;
import dev.minidynamo.simulation.invariants.InvariantViolation;
import dev.minidynamo.store.membership.AddressPlan;
import dev.minidynamo.teaching.simulator.SimNodeFactory;
import dev.minidynamo.teaching.simulator.generator.BulkPlanGenerator;
import dev.minidynamo.teaching.simulator.generator.ConditionPlanGenerator;
import dev.minidynamo.teaching.simulator.generator.EarlyRemovalPlanGenerator;
import dev.minidynamo.teaching.simulator.generator.OperatorPlanGenerator;
import dev.minidynamo.teaching.simulator.generator.PlanGenerator;
import dev.minidynamo.teaching.simulator.generator.SmallLimitsPlanGenerator;
import dev.minidynamo.teaching.simulator.generator.UnequalNodesPlanGenerator;
import dev.minidynamo.teaching.simulator.generator.WaitingPlanGenerator;

/** The kinds of seeds. Each kind has its own range of numbers, and its own plans. */
public enum SeedKind {
    ANY(0),
    MEMBERS(PlanGenerator.MEMBERS),
    FILES(PlanGenerator.FILES),
    BACKUPS(PlanGenerator.BACKUPS),
    SPEEDS(PlanGenerator.SPEEDS),
    TIGHT(SmallLimitsPlanGenerator.FIRST_SEED),
    OPERATORS(OperatorPlanGenerator.FIRST_SEED),
    BULK(BulkPlanGenerator.FIRST_SEED),
    EARLY(EarlyRemovalPlanGenerator.FIRST_SEED),
    UNEQUAL(UnequalNodesPlanGenerator.FIRST_SEED),
    WAITING(WaitingPlanGenerator.FIRST_SEED),
    CONDITIONS(ConditionPlanGenerator.FIRST_SEED),
    CARTS(0),
    EARLY_CARTS(EarlyRemovalPlanGenerator.FIRST_SEED),
    TIGHT_CARTS(SmallLimitsPlanGenerator.FIRST_SEED),
    OPERATOR_CARTS(OperatorPlanGenerator.FIRST_SEED),
    ADDRESSES(0);

    /** The number of seeds of each kind. */
    public static final long RANGE = 1_000_000_000;

    private final long firstSeed;

    SeedKind(long firstSeed) {
        this.firstSeed = firstSeed;
    }

    public long seed(long number) {
        return firstSeed + number;
    }

    /** Returns the kind's share of the time of a search. Plans with lists take long. */
    int timeShare() {
        return this == BULK ? 6 : 1;
    }

    /** Whether the clients write keys that keep siblings, with the plans of another kind. */
    public boolean usesCarts() {
        return this == CARTS
                || this == EARLY_CARTS
                || this == TIGHT_CARTS
                || this == OPERATOR_CARTS;
    }

    /**
     * Runs a seed; returns the broken promise, or null. Plans with addresses build their own nodes.
     */
    public InvariantViolation run(long seed, SimNodeFactory nodes) {
        if (this == ADDRESSES) {
            return AddressPlan.run(seed);
        }
        return usesCarts()
                ? SiblingSimulation.run(SiblingSimulationTest.scenario(seed), nodes, false)
                        .violation()
                : Simulation.run(PlanGenerator.of(seed), nodes, false).violation();
    }

    /** Returns the command that runs one seed and prints everything that happens. */
    public String replayCommand(long seed) {
        if (this == ADDRESSES) {
            return "./mvnw test -Dtest=AddressPlanTest \"-Ddynamo.addresses.seed=%d\""
                    .formatted(seed);
        }
        return usesCarts()
                ? "./mvnw test -Dtest=SiblingSimulationTest \"-Ddynamo.siblings.seed=%d\""
                        .formatted(seed)
                : "./mvnw test -Dtest=SimulationTest \"-Ddynamo.seed=%d\"".formatted(seed);
    }
}
