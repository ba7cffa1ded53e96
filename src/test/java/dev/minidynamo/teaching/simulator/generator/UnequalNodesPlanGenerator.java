package dev.minidynamo.teaching.simulator.generator;

import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.ClientSteps;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.PlanStep.Verb;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNetwork;
import dev.minidynamo.teaching.simulator.SimRandom;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Generates plans in which nodes with unequal memory and disks get a steady flow of keys that
 * expire or are deleted. One node is away for a while, and may return with an empty or an old
 * folder. The limits last until the end of the plan, so room returns only by the removal of dead
 * entries.
 */
public final class UnequalNodesPlanGenerator {

    public static final long FIRST_SEED = 9_000_000_000L;

    /** The keys that are written first and stay alive. They fill about one segment. */
    private static final int LASTING_KEYS = 10;

    private static final int LASTING_VALUE_BYTES = 800;
    private static final int KEYS = 120;
    private static final int EXPORTS = 3;

    /** The time by which the nodes have met. */
    private static final int BEGIN_MILLIS = 4_000;

    /**
     * The length of the period in which new keys are written. It is longer than the minimum age of
     * a tombstone, so that removals and writes overlap.
     */
    private static final int FLOW_MILLIS = 22_000;

    /**
     * The length of the plan. After the last key has expired, its tombstone still has time to reach
     * the minimum age, and the reaper has time for several passes.
     */
    private static final int ACTIVE_MILLIS = 65_000;

    private final SimRandom random;
    private final Set<FaultKind> faultKinds;
    private final int nodes;
    private final List<PlanStep> steps = new ArrayList<>();
    private int requests;

    private UnequalNodesPlanGenerator(long seed, Set<FaultKind> faultKinds) {
        this.random = new SimRandom(seed);
        this.faultKinds = faultKinds;
        this.nodes = Math.max(3, 2 + random.nextInt(4));
    }

    /** Generates a plan that has only faults of the given kinds. */
    static SimulationPlan of(long seed, Set<FaultKind> faultKinds) {
        UnequalNodesPlanGenerator generator = new UnequalNodesPlanGenerator(seed, faultKinds);
        generator.addRequests();
        generator.addFaults();
        generator.addExports();
        generator.steps.sort(Comparator.comparingLong(PlanStep::atMillis));
        return new SimulationPlan(seed, generator.spec(), generator.steps);
    }

    private SimClusterSpec spec() {
        return new SimClusterSpec(
                nodes,
                0,
                3,
                2,
                2,
                SimClusterSpec.Traffic.SLOPPY,
                KEYS,
                ACTIVE_MILLIS,
                new SimNetwork.Rates(0, 5, 0, 100, 4_000),
                SimClusterSpec.Comparison.SELDOM,
                SyncMode.ALWAYS,
                SimClusterSpec.DEFAULT_VNODES,
                false,
                SimClusterSpec.Sizes.UNEQUAL);
    }

    private void addRequests() {
        int lasting = random.nextInt(2) * LASTING_KEYS;
        for (int key = 0; key < lasting; key++) {
            request(BEGIN_MILLIS, Verb.PUT, key, LASTING_VALUE_BYTES, 0);
        }
        for (int key = lasting; key < KEYS; key++) {
            long at = BEGIN_MILLIS + (long) FLOW_MILLIS * key / KEYS;
            long later = at + 500 + random.nextInt(3_000);
            int bytes = 20 + random.nextInt(600);
            switch (random.nextInt(6)) {
                case 0 -> {
                    request(at, Verb.PUT, key, bytes, 0);
                    request(later, Verb.DELETE, key, 0, 0);
                }
                case 1 -> {
                    request(at, Verb.PUT, key, bytes, random.nextInt(2) * 2_000L);
                    request(later, Verb.PUT, key, bytes, 1_000);
                }
                default -> request(at, Verb.PUT, key, bytes, 1_000);
            }
            request(later + random.nextInt(FLOW_MILLIS), Verb.GET, key, 0, 0);
        }
    }

    private void addFaults() {
        int away = random.nextInt(nodes);
        FaultKind absence =
                List.of(
                                FaultKind.LONG_ABSENCE,
                                FaultKind.WIPE,
                                FaultKind.WIPE,
                                FaultKind.MANUAL_BACKUP)
                        .get(random.nextInt(4));
        fault(
                BEGIN_MILLIS + random.nextInt(10_000),
                absence,
                away,
                1_000 + random.nextInt(20_000),
                0);
        for (int node = 0; node < nodes; node++) {
            if (random.nextInt(2) == 0) {
                fault(0, FaultKind.SMALL_MEMORY, node, 0, 1_000 + random.nextInt(16_000));
            }
            if (random.nextInt(2) == 0) {
                fault(
                        BEGIN_MILLIS - 1_000,
                        FaultKind.DISK_FULL,
                        node,
                        ACTIVE_MILLIS,
                        random.nextInt(4) * 9_000L);
            }
        }
        fault(
                FLOW_MILLIS + random.nextInt(10_000),
                FaultKind.POWER_LOSS,
                random.nextInt(nodes),
                500,
                0);
    }

    /** Lists all keys while hints wait for full nodes. */
    private void addExports() {
        for (int i = 0; i < EXPORTS; i++) {
            long at = (long) BEGIN_MILLIS + random.nextInt(FLOW_MILLIS);
            steps.add(
                    new ClientSteps.Listing(
                            at,
                            random.nextInt(nodes),
                            /* prefix= */ "",
                            /* start= */ "",
                            /* end= */ "",
                            /* reverse= */ false,
                            KEYS,
                            /* strict= */ false,
                            /* quorum= */ 0,
                            /* withValues= */ true,
                            /* complete= */ true));
        }
    }

    private void request(long at, Verb verb, int key, int bytes, long ttlMillis) {
        steps.add(
                new PlanStep.Request(
                        at,
                        ++requests,
                        verb,
                        random.nextInt(nodes),
                        key,
                        false,
                        0,
                        bytes,
                        ttlMillis,
                        0));
    }

    private void fault(long at, FaultKind kind, int node, long millis, long amount) {
        if (faultKinds.contains(kind)) {
            steps.add(new PlanStep.Fault(at, kind, node, 0, millis, amount));
        }
    }
}
