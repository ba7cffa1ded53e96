package dev.minidynamo.teaching.simulator.generator;

import dev.minidynamo.teaching.simulator.ClientSteps;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.PlanStep.Verb;
import dev.minidynamo.teaching.simulator.SimBulkClient;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimRandom;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Generates plans whose clients also list keys, send batches, and give up writes with a deadline.
 * The cluster, its faults and its other requests are those of a plan of another kind.
 */
public final class BulkPlanGenerator {

    public static final long FIRST_SEED = 7_000_000_000L;

    /**
     * The kinds of plans on which these plans are based, each given by its first seed. They are
     * used in turn.
     */
    private static final List<Long> KINDS =
            List.of(
                    0L,
                    PlanGenerator.MEMBERS,
                    SmallLimitsPlanGenerator.FIRST_SEED,
                    PlanGenerator.SPEEDS,
                    PlanGenerator.FILES);

    /**
     * The id of the first added request. It is above the ids of the base plan's ordinary requests,
     * and below the ids of the requests that must succeed.
     */
    private static final int FIRST_ID = PlanStep.Request.SERVED / 2;

    private static final List<String> PREFIXES = List.of("", "", "key-", "key-1");

    private final SimRandom random;
    private final SimRandom ranges;
    private final SimClusterSpec spec;
    private int nextId = FIRST_ID;

    private BulkPlanGenerator(long seed, SimClusterSpec spec) {
        this.random = new SimRandom(seed);
        this.ranges = new SimRandom(~seed);
        this.spec = spec;
    }

    static SimulationPlan of(long seed, Set<FaultKind> faultKinds) {
        long number = seed - FIRST_SEED;
        long kind = KINDS.get((int) (number % KINDS.size()));
        SimulationPlan base = SeedPlans.of(kind + number, faultKinds);
        BulkPlanGenerator generator = new BulkPlanGenerator(seed, base.spec());
        List<PlanStep> steps = new ArrayList<>(base.steps());
        generator.addTo(steps, faultKinds);
        steps.sort(Comparator.comparingLong(PlanStep::atMillis));
        return new SimulationPlan(seed, base.spec(), steps);
    }

    private void addTo(List<PlanStep> steps, Set<FaultKind> faultKinds) {
        // If the base plan has requests that must succeed, it also depends on the values of the
        // keys, so no writes may be added.
        boolean mayWrite =
                steps.stream()
                        .noneMatch(step ->
                                step instanceof PlanStep.Request request
                                        && request.id() >= PlanStep.Request.SERVED);
        List<PlanStep> changes =
                steps.stream().filter(step -> !(step instanceof PlanStep.Request)).toList();
        for (int i = 10 + random.nextInt(30); i > 0; i--) {
            steps.add(
                    listing(moment(changes), random.nextInt(spec.nodes()), /* complete= */ false));
        }
        for (int i = random.nextInt(8); i > 0; i--) {
            steps.add(batch(timeOfWrite(moment(changes)), mayWrite));
        }
        for (int i = mayWrite ? random.nextInt(5) : 0; i > 0; i--) {
            addAbandonedWrites(
                    steps, timeOfWrite(moment(changes)), faultKinds.contains(FaultKind.PAUSE));
        }
        if (mayWrite && faultKinds.contains(FaultKind.SLOW_LINK)) {
            for (int i = random.nextInt(4); i > 0; i--) {
                addListOfALateOwner(
                        steps, timeOfWrite(random.nextInt((int) spec.activeMillis() - 500)));
            }
        }
        for (int i = 2 + random.nextInt(4); i > 0; i--) {
            steps.add(listing(moment(changes), random.nextInt(spec.nodes()), /* complete= */ true));
        }
    }

    /**
     * Writes a key twice, and lists it through an owner that gets the second write late. Hints and
     * repairs end such a difference so soon that a list at a random time rarely meets one.
     */
    private void addListOfALateOwner(List<PlanStep> steps, long atMillis) {
        int key = random.nextInt(spec.keys());
        List<Integer> order = spec.byOwnership(key);
        int place = random.nextInt(spec.n());
        int late = order.get(place);
        int writer = writer(order.get((place + 1) % order.size()));
        steps.add(line(atMillis, Verb.PUT, writer, key, strict(), 20));
        steps.add(new PlanStep.Fault(atMillis + 200, FaultKind.SLOW_LINK, writer, late, 50, 800));
        steps.add(line(atMillis + 200, writingVerb(), writer, key, strict(), 20));
        steps.add(listing(atMillis + 260 + random.nextInt(200), late, /* complete= */ false));
    }

    /**
     * Adds writes that wait on a slow link or at a paused node, and their repetition at another
     * node. Some writes arrive just before their deadline, and their node is paused before it has
     * assigned their versions. Soon after the client has given up, another client writes one of the
     * keys.
     */
    private void addAbandonedWrites(List<PlanStep> steps, long atMillis, boolean mayPause) {
        int node = writer(random.nextInt(spec.nodes()));
        int other = writer((node + 1 + random.nextInt(spec.nodes() - 1)) % spec.nodes());
        long linkMillis =
                switch (random.nextInt(3)) {
                    case 0 -> 2;
                    case 1 -> SimBulkClient.DEADLINE_MILLIS - random.nextInt(4);
                    default -> 1_500 + random.nextInt(3_500);
                };
        if (mayPause && linkMillis == 2) {
            steps.add(pause(atMillis + 1, node, 2_000 + random.nextInt(3_000)));
        } else if (mayPause && random.nextInt(2) == 0) {
            steps.add(pause(atMillis + linkMillis + 1, node, 100 + random.nextInt(900)));
        }

        boolean strict = strict();
        long againMillis = atMillis + SimBulkClient.GIVE_UP_MILLIS;
        List<PlanStep.Request> first = new ArrayList<>();
        List<PlanStep.Request> again = new ArrayList<>();
        for (int i = random.nextInt(2) == 0 ? 1 : 2 + random.nextInt(10); i > 0; i--) {
            Verb verb = writingVerb();
            int key = random.nextInt(spec.keys());
            first.add(line(atMillis, verb, node, key, strict, 20));
            again.add(line(againMillis, verb, other, key, strict, 20));
        }
        ClientSteps.Batch repetition =
                new ClientSteps.Batch(
                        againMillis, other, again, new ClientSteps.ClientDeadline(0, null));
        steps.add(
                new ClientSteps.Batch(
                        atMillis,
                        node,
                        first,
                        new ClientSteps.ClientDeadline(linkMillis, repetition)));

        long laterMillis = againMillis + random.nextInt(200);
        if (laterMillis <= spec.activeMillis()) {
            int any = writer(random.nextInt(spec.nodes()));
            steps.add(line(laterMillis, writingVerb(), any, first.getFirst().key(), strict(), 20));
        }
    }

    /** Whether the base plan has the theme {@link PlanTheme#HINTS_ALONE}. */
    private boolean reliesOnHints() {
        return spec.comparison() == SimClusterSpec.Comparison.NEVER;
    }

    /**
     * Returns the coordinator for a write, which is usually {@code node}. A plan that relies on
     * hints may kill its last node at any time, so the first node is used instead of the last.
     */
    private int writer(int node) {
        return reliesOnHints() && node == spec.nodes() - 1 ? 0 : node;
    }

    /**
     * Returns the time for a write, which is usually {@code atMillis}. A plan that relies on hints
     * gets an earlier time, so that the hints are stored before the nodes that hold them restart.
     */
    private long timeOfWrite(long atMillis) {
        return reliesOnHints() ? atMillis % PlanTheme.HINTED_WRITES_MILLIS : atMillis;
    }

    private Verb writingVerb() {
        return random.nextInt(2) == 0 ? Verb.DELETE : Verb.PUT;
    }

    private PlanStep pause(long atMillis, int node, long millis) {
        long latest = Math.min(atMillis, spec.activeMillis());
        return new PlanStep.Fault(latest, FaultKind.PAUSE, node, node, millis, 0);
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

    private PlanStep listing(long atMillis, int node, boolean complete) {
        int limit = Math.max(1, spec.keys() / (1 + random.nextInt(4))) + random.nextInt(2);
        return new ClientSteps.Listing(
                atMillis,
                node,
                PREFIXES.get(random.nextInt(PREFIXES.size())),
                /* start= */ bound(),
                /* end= */ bound(),
                /* reverse= */ ranges.nextInt(3) == 0,
                limit,
                strict(),
                random.nextInt(4) == 0 ? 1 + random.nextInt(spec.n()) : 0,
                /* withValues= */ random.nextInt(3) == 0,
                complete);
    }

    /**
     * Returns a bound for the range of a list: usually none, and sometimes a key or a text between
     * two keys.
     */
    private String bound() {
        String key = SimClusterSpec.key(ranges.nextInt(spec.keys())).toString();
        return switch (ranges.nextInt(8)) {
            case 0 -> key;
            case 1 -> key + "!";
            default -> "";
        };
    }

    private PlanStep batch(long atMillis, boolean mayWrite) {
        int node = writer(random.nextInt(spec.nodes()));
        boolean strict = strict();
        List<PlanStep.Request> lines = new ArrayList<>();
        for (int i = 1 + random.nextInt(20); i > 0; i--) {
            int draw = mayWrite ? random.nextInt(4) : 0;
            Verb verb = draw == 0 ? Verb.GET : draw == 1 ? Verb.DELETE : Verb.PUT;
            int key = random.nextInt(spec.keys());
            int bytes = random.nextInt(10) == 0 ? SimulationPlan.LARGE_BYTES : 20;
            lines.add(line(atMillis, verb, node, key, strict, bytes));
        }
        return new ClientSteps.Batch(atMillis, node, lines, null);
    }

    private PlanStep.Request line(
            long atMillis, Verb verb, int node, int key, boolean strict, int bytes) {
        return new PlanStep.Request(atMillis, nextId++, verb, node, key, strict, 0, bytes, 0, 0);
    }

    private boolean strict() {
        return spec.traffic() == SimClusterSpec.Traffic.STRICT
                || (spec.traffic() == SimClusterSpec.Traffic.MIXED && random.nextInt(2) == 0);
    }
}
