package dev.minidynamo.teaching.simulator.generator;

import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.PlanStep.Verb;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimRandom;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Generates plans whose clients also list keys and send batches. The cluster, its faults and its
 * other requests are those of a plan of another kind.
 */
public final class BulkPlanGenerator {

    public static final long FIRST_SEED = 7_000_000_000L;

    /** The first seeds of the other kinds, which are taken in turn. */
    private static final List<Long> KINDS =
            List.of(
                    0L,
                    PlanGenerator.MEMBERS,
                    SmallLimitsPlanGenerator.FIRST_SEED,
                    PlanGenerator.SPEEDS,
                    PlanGenerator.FILES);

    /** Above the ids of the other requests, and below those that must be served. */
    private static final int FIRST_ID = PlanStep.Request.SERVED / 2;

    private static final List<String> PREFIXES = List.of("", "", "key-", "key-1");

    private final SimRandom random;
    private final SimClusterSpec spec;
    private int nextId = FIRST_ID;

    private BulkPlanGenerator(SimRandom random, SimClusterSpec spec) {
        this.random = random;
        this.spec = spec;
    }

    static SimulationPlan of(long seed, Set<FaultKind> faultKinds) {
        long number = seed - FIRST_SEED;
        long kind = KINDS.get((int) (number % KINDS.size()));
        SimulationPlan base = PlanGenerator.of(kind + number, faultKinds);
        BulkPlanGenerator generator = new BulkPlanGenerator(new SimRandom(seed), base.spec());
        List<PlanStep> steps = new ArrayList<>(base.steps());
        generator.addTo(steps);
        steps.sort(Comparator.comparingLong(PlanStep::atMillis));
        return new SimulationPlan(seed, base.spec(), steps);
    }

    private void addTo(List<PlanStep> steps) {
        // A plan that says which requests must succeed also depends on what the keys hold.
        boolean mayWrite =
                steps.stream()
                        .noneMatch(step ->
                                step instanceof PlanStep.Request request
                                        && request.id() >= PlanStep.Request.SERVED);
        List<PlanStep> changes =
                steps.stream().filter(step -> !(step instanceof PlanStep.Request)).toList();
        for (int i = 10 + random.nextInt(30); i > 0; i--) {
            steps.add(listing(moment(changes)));
        }
        for (int i = random.nextInt(8); i > 0; i--) {
            steps.add(batch(moment(changes), mayWrite));
        }
    }

    /** Returns any time of the plan, or one shortly after a fault or a change of the ring. */
    private long moment(List<PlanStep> changes) {
        if (changes.isEmpty() || random.nextInt(3) == 0) {
            return random.nextInt((int) spec.activeMillis());
        }
        PlanStep change = changes.get(random.nextInt(changes.size()));
        long lasts = change instanceof PlanStep.Fault fault ? fault.millis() : 0;
        long from = change.atMillis() + (random.nextInt(2) == 0 ? 0 : lasts);
        return Math.min(spec.activeMillis(), from + random.nextInt(3_000));
    }

    private PlanStep listing(long atMillis) {
        int limit = Math.max(1, spec.keys() / (1 + random.nextInt(4))) + random.nextInt(2);
        return new PlanStep.Listing(
                atMillis,
                random.nextInt(spec.nodes()),
                PREFIXES.get(random.nextInt(PREFIXES.size())),
                limit,
                strict(),
                random.nextInt(4) == 0 ? 1 + random.nextInt(spec.n()) : 0,
                /* withValues= */ random.nextInt(3) == 0);
    }

    private PlanStep batch(long atMillis, boolean mayWrite) {
        int node = random.nextInt(spec.nodes());
        boolean strict = strict();
        List<PlanStep.Request> lines = new ArrayList<>();
        for (int i = 1 + random.nextInt(20); i > 0; i--) {
            int draw = mayWrite ? random.nextInt(4) : 0;
            Verb verb = draw == 0 ? Verb.GET : draw == 1 ? Verb.DELETE : Verb.PUT;
            int key = random.nextInt(spec.keys());
            int bytes = random.nextInt(10) == 0 ? SimulationPlan.LARGE_BYTES : 20;
            lines.add(
                    new PlanStep.Request(
                            atMillis, nextId++, verb, node, key, strict, 0, bytes, 0, 0));
        }
        return new PlanStep.Batch(atMillis, node, lines);
    }

    private boolean strict() {
        return spec.traffic() == SimClusterSpec.Traffic.STRICT
                || (spec.traffic() == SimClusterSpec.Traffic.MIXED && random.nextInt(2) == 0);
    }
}
