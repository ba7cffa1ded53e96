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
import dev.minidynamo.teaching.simulator.generator.SeedPlans;
import dev.minidynamo.teaching.simulator.generator.SmallLimitsPlanGenerator;
import dev.minidynamo.teaching.simulator.generator.UnequalNodesPlanGenerator;
import dev.minidynamo.teaching.simulator.generator.WaitingPlanGenerator;

/** The kinds of seeds. Each kind has its own range of numbers, and its own plans. */
public enum SeedKind {
    /** Any theme, with a few keys. In every eighth seed, the nodes use {@code sync=interval(T)}. */
    ANY(0),
    /** Nodes join and leave while the others run. */
    MEMBERS(PlanGenerator.MEMBERS),
    /** Nodes restart with another {@code nodes.json}, or while they are cut off. */
    FILES(PlanGenerator.FILES),
    /** A node is restored from a backup that is older than the grace period. */
    BACKUPS(PlanGenerator.BACKUPS),
    /** Each disk and link has its own speed, and single operations are very late. */
    SPEEDS(PlanGenerator.SPEEDS),
    /**
     * There are hundreds of keys, but a node copies only four a second. A cart is full with six
     * values.
     */
    TIGHT(SmallLimitsPlanGenerator.FIRST_SEED),
    /**
     * An operator chooses any N, R and W, and makes mistakes with files, backups and folders. If
     * more than W−1 disks are destroyed, the data in the backups must survive. If the nodes accept
     * data from a diverged copy of the cluster, the only rule about lost data is I14.
     */
    OPERATORS(OperatorPlanGenerator.FIRST_SEED),
    /**
     * A plan of another kind is extended: the clients also list keys, send batches, and abandon
     * writes.
     */
    BULK(BulkPlanGenerator.FIRST_SEED),
    /**
     * A plan of another kind is changed to remove tombstones and expired values early. Old hints,
     * absent nodes and backups can return after the removal.
     */
    EARLY(EarlyRemovalPlanGenerator.FIRST_SEED),
    /**
     * Nodes have unequal memory and disks, and keys keep expiring or being deleted. One node is
     * away, lost or restored.
     */
    UNEQUAL(UnequalNodesPlanGenerator.FIRST_SEED),
    /** Clients use long polling on keys and lists, while values change or expire and nodes fail. */
    WAITING(WaitingPlanGenerator.FIRST_SEED),
    /**
     * A plan of another kind is extended: clients contend for counters and locks with conditional
     * writes, and retry after unknown outcomes. Half of these plans lose messages about turns, so
     * that writers collide.
     */
    CONDITIONS(ConditionPlanGenerator.FIRST_SEED),
    /**
     * The plans of {@link #ANY} with keys that keep siblings. The next three kinds use other plans
     * with such keys.
     */
    CARTS(0),
    EARLY_CARTS(EarlyRemovalPlanGenerator.FIRST_SEED),
    TIGHT_CARTS(SmallLimitsPlanGenerator.FIRST_SEED),
    OPERATOR_CARTS(OperatorPlanGenerator.FIRST_SEED),
    /**
     * An operator moves members, swaps their addresses, replaces machines, removes members and adds
     * their names again, and changes the settings in {@code nodes.json}; see {@link AddressPlan}.
     */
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
                : Simulation.run(SeedPlans.of(seed), nodes, false).violation();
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
