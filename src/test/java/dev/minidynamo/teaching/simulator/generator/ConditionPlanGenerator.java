package dev.minidynamo.teaching.simulator.generator;

import dev.minidynamo.teaching.simulator.ClientSteps;
import dev.minidynamo.teaching.simulator.ClientSteps.Recipe;
import dev.minidynamo.teaching.simulator.FaultGroup;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNodeOptions;
import dev.minidynamo.teaching.simulator.SimRandom;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Generates plans in which groups of clients contend for keys with conditional writes. The cluster,
 * most faults, and the requests for all other keys are those of a plan of another kind.
 */
public final class ConditionPlanGenerator {

    public static final long FIRST_SEED = 11_000_000_000L;

    /**
     * The kinds of plans on which these plans are based, each given by its first seed. One of them
     * is drawn.
     */
    private static final List<Long> KINDS =
            List.of(
                    0L,
                    0L,
                    0L,
                    PlanGenerator.MEMBERS,
                    PlanGenerator.FILES,
                    PlanGenerator.BACKUPS,
                    PlanGenerator.SPEEDS,
                    SmallLimitsPlanGenerator.FIRST_SEED,
                    OperatorPlanGenerator.FIRST_SEED,
                    UnequalNodesPlanGenerator.FIRST_SEED);

    /** For each additional key, the recipes from which its clients draw. */
    private static final List<List<Recipe>> RECIPES =
            List.of(List.of(Recipe.COUNTER), List.of(Recipe.LOCK), List.of(Recipe.values()));

    /** The faults that interrupt the coordinator of a client. None of them destroys data. */
    private static final List<FaultKind> INTERRUPTIONS =
            List.of(
                    FaultKind.KILL,
                    FaultKind.PAUSE,
                    FaultKind.ISOLATE,
                    FaultKind.CUT_ONE_WAY,
                    FaultKind.SLOW_LINK);

    /**
     * The id of the first added request. It is above the ids of the base plan's ordinary requests,
     * and below the ids of the requests that must succeed.
     */
    private static final int FIRST_ID = PlanStep.Request.SERVED / 2;

    /** The time that is added for the last clients, which start after a period without requests. */
    private static final int LAST_GROUPS_MILLIS = 4_000;

    /** The additional time in which full nodes remove the entries of keys with conditions. */
    private static final int HIDDEN_KEYS_MILLIS = 30_000;

    private final SimRandom random;
    private final SimClusterSpec base;
    private final Set<FaultKind> faultKinds;
    private final List<PlanStep> steps;
    private int nextId = FIRST_ID;

    private ConditionPlanGenerator(
            SimRandom random, SimulationPlan base, Set<FaultKind> faultKinds) {
        this.random = random;
        this.base = base.spec();
        this.faultKinds = faultKinds;
        this.steps = new ArrayList<>(base.steps());
    }

    static SimulationPlan of(long seed, Set<FaultKind> faultKinds) {
        SimRandom random = new SimRandom(seed);
        boolean unusualQuorums = random.nextInt(4) == 0;
        SimulationPlan base;
        do {
            long kind = KINDS.get(random.nextInt(KINDS.size()));
            base = SeedPlans.of(kind + random.nextInt((int) PlanGenerator.MEMBERS), faultKinds);
        } while (!canBeExtended(base) || (unusualQuorums && base.spec().r() == base.spec().w()));
        return new ConditionPlanGenerator(random, base, faultKinds).generate(seed);
    }

    /**
     * Whether conditional writes can be added to a plan. They need quorums that overlap. They also
     * come with further faults, which are not allowed in a plan that relies on hints alone or has
     * requests that must succeed.
     */
    private static boolean canBeExtended(SimulationPlan plan) {
        SimClusterSpec spec = plan.spec();
        return spec.r() + spec.w() > spec.n()
                && !operatorBreaksStrictness(plan)
                // Plans with small limits take six times as long as the others, so fewer are drawn.
                && (spec.sizes() != SimClusterSpec.Sizes.TIGHT || plan.seed() % 3 == 0)
                && spec.comparison() != SimClusterSpec.Comparison.NEVER
                && plan.steps().stream()
                        .noneMatch(step ->
                                step instanceof PlanStep.Request request
                                        && request.id() >= PlanStep.Request.SERVED);
    }

    /**
     * Whether the plan's operator does something for which promise P5 does not hold. Such a plan is
     * recognised by having only sloppy requests.
     */
    private static boolean operatorBreaksStrictness(SimulationPlan plan) {
        return plan.seed() >= OperatorPlanGenerator.FIRST_SEED
                && plan.seed() < BulkPlanGenerator.FIRST_SEED
                && plan.spec().traffic() == SimClusterSpec.Traffic.SLOPPY;
    }

    private SimulationPlan generate(long seed) {
        List<PlanStep> changes =
                steps.stream().filter(step -> !(step instanceof PlanStep.Request)).toList();
        for (int i = 4 + random.nextInt(6); i > 0; i--) {
            addGroup(moment(changes), random.nextInt(RECIPES.size()));
        }
        long moreMillis = random.nextInt(3) == 0 && !endsQuietly() ? addGroupsAfterQuietTime() : 0;
        if (endsQuietly()) {
            moreMillis = prolongQuietTime();
        }
        SimClusterSpec spec = base.extendedBy(RECIPES.size(), moreMillis);
        if (random.nextInt(2) == 0) {
            // Lose some of the messages by which writers take turns. Writers that take turns rarely
            // collide, which would leave most of Paxos untested.
            add(
                    new PlanStep.Fault(
                            0,
                            FaultKind.LOST_TURNS,
                            0,
                            0,
                            spec.activeMillis(),
                            random.nextInt(2) == 0 ? 100 : 30));
        }
        if (random.nextInt(4) == 0
                && changes.stream().noneMatch(ConditionPlanGenerator::isFaultOfClock)) {
            setAllClocksAheadBriefly();
        }
        steps.sort(Comparator.comparingLong(PlanStep::atMillis));
        boolean removesEarly = random.nextInt(3) == 0 && base.sizes() == SimClusterSpec.Sizes.USUAL;
        return new SimulationPlan(
                seed,
                removesEarly ? spec.withSizes(SimClusterSpec.Sizes.NEARLY_FULL) : spec,
                steps);
    }

    private static boolean isFaultOfClock(PlanStep change) {
        return change instanceof PlanStep.Fault fault && fault.kind().group == FaultGroup.CLOCKS;
    }

    /**
     * Sets all clocks ahead for a moment, and adds clients that take locks meanwhile. After the
     * clocks are corrected, the stored versions lie in the future for some seconds. Locks must not
     * expire early because of that.
     */
    private void setAllClocksAheadBriefly() {
        long at = random.nextInt(1_500);
        long aheadMillis = 2_000L + random.nextInt(2_000);
        for (int node = 0; node < base.nodes(); node++) {
            add(new PlanStep.Fault(at, FaultKind.CLOCK_JUMP, node, 0, 800, aheadMillis));
        }
        addGroup(at + 500, RECIPES.indexOf(List.of(Recipe.LOCK)));
    }

    /**
     * Adds clients that start during or after the removal of dead entries. Returns the time by
     * which the plan must be extended.
     */
    private long addGroupsAfterQuietTime() {
        long quietMillis = SimNodeOptions.GRACE_MILLIS + random.nextInt(10_000);
        for (int key = 0; key < RECIPES.size(); key++) {
            addGroup(base.activeMillis() + quietMillis + random.nextInt(1_000), key);
        }
        return quietMillis + LAST_GROUPS_MILLIS;
    }

    /**
     * Extends the faults that last until the end of the plan, so that the disks stay full for
     * longer, and returns the added time. A dead key is removed only after its hidden keys and
     * their hints, which takes additional passes.
     */
    private long prolongQuietTime() {
        steps.replaceAll(step ->
                step instanceof PlanStep.Fault fault && fault.millis() >= base.activeMillis()
                        ? new PlanStep.Fault(
                                fault.atMillis(),
                                fault.kind(),
                                fault.node(),
                                fault.other(),
                                fault.millis() + HIDDEN_KEYS_MILLIS,
                                fault.amount())
                        : step);
        return HIDDEN_KEYS_MILLIS;
    }

    /**
     * Whether the plan ends with a period without writes, after which all dead entries must be
     * gone.
     */
    private boolean endsQuietly() {
        return base.sizes() == SimClusterSpec.Sizes.UNEQUAL;
    }

    /** Returns any time of the plan, or one around the start or the end of a change. */
    private long moment(List<PlanStep> changes) {
        int latest = endsQuietly() ? 20_000 : (int) base.activeMillis() - 500;
        if (changes.isEmpty() || random.nextInt(3) == 0) {
            return random.nextInt(latest);
        }
        PlanStep change = changes.get(random.nextInt(changes.size()));
        long lasts = change instanceof PlanStep.Fault fault ? fault.millis() : 0;
        long at = change.atMillis() + (random.nextInt(2) == 0 ? 0 : lasts) - random.nextInt(200);
        return Math.max(0, Math.min(latest, at));
    }

    /**
     * Adds conditional clients that begin together. Also adds a list request at a time when the
     * ballot and the proposal of their key exist.
     */
    private void addGroup(long atMillis, int key) {
        List<Recipe> recipes = RECIPES.get(key);
        for (int i = 1 + random.nextInt(4); i > 0; i--) {
            int node = random.nextInt(base.nodes());
            int requests = 4 + random.nextInt(16);
            steps.add(
                    new ClientSteps.ConditionalClient(
                            atMillis + random.nextInt(5),
                            nextId,
                            requests,
                            node,
                            base.keys() + key,
                            recipes.get(random.nextInt(recipes.size()))));
            nextId += requests;
            if (random.nextInt(4) == 0) {
                interrupt(atMillis + random.nextInt(100), node);
                interruptSweeper(atMillis);
            }
        }
        steps.add(
                new ClientSteps.Listing(
                        atMillis + random.nextInt(100),
                        random.nextInt(base.nodes()),
                        /* prefix= */ "",
                        /* start= */ "",
                        /* end= */ "",
                        /* reverse= */ random.nextInt(2) == 0,
                        /* limit= */ 100,
                        /* strict= */ true,
                        /* quorum= */ 0,
                        /* withValues= */ false,
                        /* complete= */ random.nextInt(2) == 0));
    }

    /**
     * Whether the plan restores an old copy of a disk. Such a plan gets no further kills, because
     * only a peer that has kept running can recognise the copy as old (P13).
     */
    private boolean restoresSnapshot() {
        return steps.stream()
                .anyMatch(step ->
                        step instanceof PlanStep.Fault fault
                                && fault.kind() == FaultKind.OLD_BACKUP);
    }

    /**
     * Sometimes adds a loss of messages while the owners settle an abandoned proposal, which they
     * do after five to ten seconds.
     */
    private void interruptSweeper(long abandonedMillis) {
        if (random.nextInt(3) == 0
                && abandonedMillis + 10_000 < base.activeMillis()
                && !endsQuietly()
                && !restoresSnapshot()) {
            add(new PlanStep.Fault(abandonedMillis + 5_000, FaultKind.LOSS, 0, 0, 5_000, 30));
        }
    }

    private void add(PlanStep.Fault fault) {
        if (faultKinds.contains(fault.kind())) {
            steps.add(fault);
        }
    }

    private void interrupt(long atMillis, int node) {
        FaultKind kind = INTERRUPTIONS.get(random.nextInt(INTERRUPTIONS.size()));
        int other = (node + 1 + random.nextInt(base.nodes() - 1)) % base.nodes();
        long millis = 200L + random.nextInt(1_000);
        long delayMillis = kind == FaultKind.SLOW_LINK ? 20 + random.nextInt(500) : 0;
        if (!(kind == FaultKind.KILL && restoresSnapshot())) {
            add(new PlanStep.Fault(atMillis, kind, node, other, millis, delayMillis));
        }
    }
}
