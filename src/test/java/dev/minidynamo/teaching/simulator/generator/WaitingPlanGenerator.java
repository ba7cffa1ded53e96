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
 * Generates plans whose clients wait for keys and lists (P17), most of them at one node. Values are
 * written, deleted and expire meanwhile. In half of the plans, some keys that sort after the
 * watched pages are written all the time, so that the waiting lists are woken although their pages
 * have not changed.
 */
public final class WaitingPlanGenerator {

    public static final long FIRST_SEED = 10_000_000_000L;

    private static final int KEYS = 130;

    /**
     * The first of the keys that are written all the time. These keys, key-90 to key-99, come last
     * in a list, and the watched pages end before them.
     */
    private static final int FIRST_BUSY_KEY = 90;

    private static final int FIRST_LEASE_KEY = 95;
    private static final int KEYS_OF_A_ROLE = 5;
    private static final int FULL_PAGE = 100;

    /** The time by which the nodes have met, and the first values are written. */
    private static final int WRITE_MILLIS = 4_000;

    private static final int WAIT_MILLIS = 5_000;

    /**
     * The length of the plan. After the last lease has expired, more time remains than promise P17
     * allows for reporting a change.
     */
    private static final int ACTIVE_MILLIS = 20_000;

    private static final List<FaultKind> FAULTS =
            List.of(
                    FaultKind.KILL,
                    FaultKind.POWER_LOSS,
                    FaultKind.PAUSE,
                    FaultKind.ISOLATE,
                    FaultKind.CUT,
                    FaultKind.CUT_ONE_WAY);

    private final SimRandom random;
    private final int members;
    private final int spares;
    private final int crowdedNode;
    private final boolean busy;
    private final List<PlanStep> steps = new ArrayList<>();
    private int requests;

    private WaitingPlanGenerator(long seed) {
        this.random = new SimRandom(seed);
        this.members = Math.max(3, 2 + random.nextInt(4));
        this.spares = random.nextInt(6) == 0 ? 1 : 0;
        this.crowdedNode = random.nextInt(members);
        this.busy = random.nextInt(2) == 0;
    }

    /** Generates a plan that has only faults of the given kinds. */
    static SimulationPlan of(long seed, Set<FaultKind> faultKinds) {
        WaitingPlanGenerator generator = new WaitingPlanGenerator(seed);
        generator.addWrites();
        generator.addWaitingClients();
        generator.addFaults(faultKinds);
        generator.steps.sort(Comparator.comparingLong(PlanStep::atMillis));
        return new SimulationPlan(seed, generator.spec(), generator.steps);
    }

    private SimClusterSpec spec() {
        return new SimClusterSpec(
                members + spares,
                spares,
                3,
                2,
                2,
                SimClusterSpec.Traffic.MIXED,
                KEYS,
                ACTIVE_MILLIS,
                new SimNetwork.Rates(0, 5, 0, 100, 4_000),
                SimClusterSpec.Comparison.SELDOM,
                SyncMode.ALWAYS,
                SimClusterSpec.DEFAULT_VNODES,
                false,
                SimClusterSpec.Sizes.ROOMY);
    }

    private void addWrites() {
        for (int key = 0; key < KEYS; key++) {
            boolean lease = key >= FIRST_LEASE_KEY && key < FIRST_LEASE_KEY + KEYS_OF_A_ROLE;
            write(
                    WRITE_MILLIS + 5L * key,
                    Verb.PUT,
                    key,
                    lease ? 3_000 + random.nextInt(4_000) : 0);
        }
        // Busy plans change the watched pages seldom. Each change, like the end of a wait,
        // interrupts the series of needless wake-ups that these plans test.
        for (int i = busy ? random.nextInt(3) : 2 + random.nextInt(8); i > 0; i--) {
            int key = random.nextInt(KEYS_OF_A_ROLE);
            switch (random.nextInt(3)) {
                case 0 -> write(moment(), Verb.DELETE, key, 0);
                case 1 -> write(moment(), Verb.PUT, key, 500 + random.nextInt(3_000));
                default -> write(moment(), Verb.PUT, key, 0);
            }
        }
        if (busy) {
            for (long at = WAIT_MILLIS; at < ACTIVE_MILLIS; at += 40 + random.nextInt(50)) {
                write(at, Verb.PUT, FIRST_BUSY_KEY + random.nextInt(KEYS_OF_A_ROLE), 0);
            }
        }
    }

    private void addWaitingClients() {
        for (int i = 4 + random.nextInt(12); i > 0; i--) {
            int key = random.nextInt(2) * FIRST_LEASE_KEY + random.nextInt(KEYS_OF_A_ROLE);
            boolean strict = random.nextInt(3) == 0;
            follow(
                    new PlanStep.Request(
                            arrival(), ++requests, Verb.GET, node(), key, strict, 0, 0, 0, 0));
        }
        // A list that reads each key costs twenty times as much, so only some plans have such
        // lists.
        boolean readsKeys = random.nextInt(busy ? 6 : 2) == 0;
        for (int i = (busy ? 9 : 0) + random.nextInt(8); i > 0; i--) {
            follow(listing(crowdedNode, "", FULL_PAGE + i, readsKeys));
        }
        for (int i = random.nextInt(4); i > 0; i--) {
            follow(
                    listing(
                            node(),
                            "key-" + random.nextInt(KEYS_OF_A_ROLE),
                            1 + random.nextInt(8),
                            true));
        }
    }

    private ClientSteps.Listing listing(int node, String prefix, int limit, boolean mayReadKeys) {
        return new ClientSteps.Listing(
                arrival(),
                node,
                prefix,
                /* start= */ "",
                /* end= */ "",
                /* reverse= */ false,
                limit,
                /* strict= */ mayReadKeys && random.nextInt(2) == 0,
                /* quorum= */ 0,
                /* withValues= */ mayReadKeys && random.nextInt(2) == 0,
                /* complete= */ false);
    }

    private void addFaults(Set<FaultKind> faultKinds) {
        if (spares > 0) {
            steps.add(new PlanStep.Members(moment(), (1L << (members + spares)) - 1));
        }
        for (int i = random.nextInt(2) * (1 + random.nextInt(3)); i > 0; i--) {
            FaultKind kind = FAULTS.get(random.nextInt(FAULTS.size()));
            int node = random.nextInt(members);
            int other = (node + 1 + random.nextInt(members - 1)) % members;
            PlanStep fault =
                    new PlanStep.Fault(moment(), kind, node, other, 200 + random.nextInt(4_000), 0);
            if (faultKinds.contains(kind)) {
                steps.add(fault);
            }
        }
    }

    private void follow(PlanStep.OfClient read) {
        steps.add(
                new ClientSteps.Waiting(
                        read,
                        !busy && random.nextInt(3) == 0 ? 1_000 + random.nextInt(4_000) : 60_000));
    }

    private void write(long at, Verb verb, int key, long ttlMillis) {
        steps.add(
                new PlanStep.Request(
                        at,
                        ++requests,
                        verb,
                        random.nextInt(members),
                        key,
                        false,
                        0,
                        20,
                        ttlMillis,
                        0));
    }

    private int node() {
        return random.nextInt(3) == 0 ? random.nextInt(members) : crowdedNode;
    }

    private long arrival() {
        return (long) WAIT_MILLIS + random.nextInt(1_000);
    }

    private long moment() {
        return (long) WAIT_MILLIS + random.nextInt(ACTIVE_MILLIS - WAIT_MILLIS);
    }
}
