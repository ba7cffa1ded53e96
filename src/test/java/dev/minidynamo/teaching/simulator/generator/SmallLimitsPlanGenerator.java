package dev.minidynamo.teaching.simulator.generator;

import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.PlanStep.Verb;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNetwork;
import dev.minidynamo.teaching.simulator.SimNodeOptions;
import dev.minidynamo.teaching.simulator.SimRandom;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Generates the plans in which sizes matter ({@link SimClusterSpec.Sizes#TIGHT}). Copying the keys
 * of a node takes many seconds, so the next event comes while a node still catches up. A few writes
 * fill a key that keeps siblings.
 *
 * <p>Each plan writes all keys, and then has one of three themes:
 *
 * <ul>
 *   <li>The ring changes twice within a few seconds. The second change may remove a node.
 *   <li>Two nodes take writes while they are cut off, and are then down for longer than the grace.
 *   <li>All links of one node after the other are slow, and nodes restart. Clients write the first
 *       key without a rest.
 * </ul>
 */
public final class SmallLimitsPlanGenerator {

    /** The first seed of these plans. */
    public static final long FIRST_SEED = PlanGenerator.OF_TESTS;

    /**
     * The number of keys that each plan writes first. With so many, copying them takes many
     * seconds.
     */
    private static final int KEYS = 200;

    /** The time by which all keys have been written. */
    private static final int FILLED_MILLIS = 3_000;

    /**
     * The time between two writes of the first key. It is short, so that there are requests in each
     * phase of a fault.
     */
    private static final int BUSY_PERIOD_MILLIS = 40;

    private enum Style {
        STRICT,
        SLOPPY,
        /**
         * Sloppy; if the key keeps siblings, the client replaces the values that it reads first.
         */
        READING_FIRST
    }

    private final SimRandom random;
    private final Set<FaultKind> faultKinds;
    private final List<PlanStep> steps = new ArrayList<>();
    private int requests;

    private SmallLimitsPlanGenerator(long seed, Set<FaultKind> faultKinds) {
        this.random = new SimRandom(seed);
        this.faultKinds = faultKinds;
    }

    /** Generates a plan that has only faults of the given kinds. */
    static SimulationPlan of(long seed, Set<FaultKind> faultKinds) {
        SmallLimitsPlanGenerator generator = new SmallLimitsPlanGenerator(seed, faultKinds);
        SimClusterSpec spec =
                switch ((int) (seed % 3)) {
                    case 0 -> generator.changeRingTwice();
                    case 1 -> generator.cutOffThenStayAway();
                    default -> generator.slowDownAndRestart();
                };
        generator.steps.sort(Comparator.comparingLong(PlanStep::atMillis));
        return new SimulationPlan(seed, spec, generator.steps);
    }

    private SimClusterSpec changeRingTwice() {
        SimClusterSpec spec = begin(7, 4, SimClusterSpec.Traffic.STRICT, 18_000);
        long first = random.nextInt(4) == 0 ? 0b1111 : 0b11111;
        long second =
                ((1L << spec.nodes()) - 1)
                        & ~(random.nextInt(4) == 0 ? 0 : 1L << random.nextInt(3));
        long at = FILLED_MILLIS + 1_500L + random.nextInt(2_000);
        steps.add(new PlanStep.NewRing(FILLED_MILLIS, first, 0));
        steps.add(new PlanStep.NewRing(at, second, 0));
        for (int busy = 0; busy < 3; busy++) { // the first members, from which all others copy
            long late = random.nextInt(100);
            for (int node = 3; node < spec.nodes(); node++) {
                fault(
                        FILLED_MILLIS,
                        FaultKind.SLOW_LINK,
                        busy,
                        node,
                        spec.activeMillis() - FILLED_MILLIS,
                        late);
            }
        }
        for (int key = 0; key < 2 * KEYS; key++) {
            request(
                    spec,
                    at + 2_000 + random.nextInt(5_000),
                    Verb.GET,
                    random.nextInt(spec.nodes()),
                    key % KEYS);
        }
        return spec;
    }

    private SimClusterSpec cutOffThenStayAway() {
        SimClusterSpec spec = begin(4 + random.nextInt(2), 0, SimClusterSpec.Traffic.MIXED, 40_000);
        int one = random.nextInt(spec.nodes());
        int other = another(spec, one);
        long down = FILLED_MILLIS + 5_000;
        fault(FILLED_MILLIS, FaultKind.SPLIT, 0, 0, down - FILLED_MILLIS, 1L << one | 1L << other);
        for (int node : List.of(one, other)) {
            fault(
                    down,
                    FaultKind.LONG_ABSENCE,
                    node,
                    0,
                    SimNodeOptions.GRACE_MILLIS + 1_000 + random.nextInt(15_000),
                    0);
        }
        for (int key = KEYS; key < spec.keys(); key++) { // keys that only these two have
            request(spec, down - 200 - random.nextInt(1_000), Verb.PUT, one, key);
        }
        // The two absent nodes miss these writes. Another owner keeps the hints, which expire
        // before the two nodes return. So these nodes have to copy the keys.
        for (int key = 0; key < KEYS; key++) {
            int owner =
                    spec.byOwnership(key).stream()
                            .filter(node -> node != one && node != other)
                            .findFirst()
                            .orElseThrow();
            add(down + random.nextInt(1_000), Verb.PUT, owner, key, Style.STRICT);
        }
        return spec;
    }

    private SimClusterSpec slowDownAndRestart() {
        SimClusterSpec spec = begin(5, 0, SimClusterSpec.Traffic.SLOPPY, 40_000);
        for (long at = FILLED_MILLIS; at < spec.activeMillis(); ) {
            int slow = random.nextInt(spec.nodes());
            long millis = 5_000L + random.nextInt(20_000);
            long late = 150L + random.nextInt(200);
            for (int node = 0; node < spec.nodes(); node++) {
                if (node != slow) {
                    fault(at, FaultKind.SLOW_LINK, slow, node, millis, late);
                    fault(at, FaultKind.SLOW_LINK, node, slow, millis, late);
                }
            }
            fault(
                    at + random.nextInt((int) Math.min(millis, spec.activeMillis() - at)),
                    FaultKind.KILL,
                    another(spec, slow),
                    0,
                    100L + random.nextInt(3_000),
                    0);
            at += millis;
        }
        for (long at = FILLED_MILLIS; at < spec.activeMillis(); at += 2 * BUSY_PERIOD_MILLIS) {
            request(spec, at, Verb.PUT, random.nextInt(spec.nodes()), random.nextInt(KEYS));
        }
        keepFirstKeyBusy(spec);
        return spec;
    }

    /**
     * Returns the specification of the cluster, and adds a write for each of the first {@link
     * #KEYS} keys.
     */
    private SimClusterSpec begin(
            int nodes, int spares, SimClusterSpec.Traffic traffic, long activeMillis) {
        SimNetwork.Rates rates =
                new SimNetwork.Rates(0, 5, 0, 100, 300 + random.nextInt(2) * 4_000);
        SimClusterSpec spec =
                new SimClusterSpec(
                        nodes,
                        spares,
                        3,
                        2,
                        2,
                        traffic,
                        KEYS + KEYS / 10,
                        activeMillis,
                        rates,
                        SimClusterSpec.Comparison.ALWAYS,
                        SyncMode.ALWAYS,
                        SimClusterSpec.DEFAULT_VNODES,
                        false,
                        SimClusterSpec.Sizes.TIGHT);
        for (int key = 0; key < KEYS; key++) {
            request(
                    spec,
                    1_500L + random.nextInt(1_000),
                    Verb.PUT,
                    random.nextInt(nodes - spares),
                    key);
        }
        return spec;
    }

    /** Writes the first key all the time. In half of the plans, no client reads it first. */
    private void keepFirstKeyBusy(SimClusterSpec spec) {
        int readingPercent = random.nextInt(2) == 0 ? 0 : 5 + random.nextInt(50);
        for (long at = 1_500; at < spec.activeMillis(); at += BUSY_PERIOD_MILLIS) {
            Style style = random.nextInt(100) < readingPercent ? Style.READING_FIRST : Style.SLOPPY;
            add(at, Verb.PUT, random.nextInt(spec.nodes()), 0, style);
        }
    }

    private void request(SimClusterSpec spec, long at, Verb verb, int node, int key) {
        add(
                at,
                verb,
                node,
                key,
                spec.traffic() == SimClusterSpec.Traffic.STRICT ? Style.STRICT : Style.SLOPPY);
    }

    private void add(long at, Verb verb, int node, int key, Style style) {
        int id = 3 * ++requests + (style == Style.READING_FIRST ? 1 : 0); // see Request.isBlind
        steps.add(
                new PlanStep.Request(at, id, verb, node, key, style == Style.STRICT, 0, 20, 0, 0));
    }

    private void fault(long at, FaultKind kind, int node, int other, long millis, long amount) {
        if (faultKinds.contains(kind)) {
            steps.add(new PlanStep.Fault(at, kind, node, other, millis, amount));
        }
    }

    private int another(SimClusterSpec spec, int node) {
        return (node + 1 + random.nextInt(spec.nodes() - 1)) % spec.nodes();
    }
}
