package dev.minidynamo.teaching.exercises;

import static dev.minidynamo.teaching.simulator.FaultKind.CUT;
import static dev.minidynamo.teaching.simulator.FaultKind.ISOLATE;
import static dev.minidynamo.teaching.simulator.FaultKind.KILL;
import static dev.minidynamo.teaching.simulator.FaultKind.PAUSE;
import static dev.minidynamo.teaching.simulator.FaultKind.SLOW_LINK;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.lessons.LessonScript;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.PlanStep.Verb;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimClusterSpec.Comparison;
import dev.minidynamo.teaching.simulator.SimNetwork;
import dev.minidynamo.teaching.simulator.SimRandom;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Generates short random plans with one key and a few writes, whose result depends on a {@link
 * RuleExercise}. They are small, so that a person can follow what went wrong.
 */
final class RuleExercisePlanGenerator {

    /**
     * The usual size of a value. It is small, because the exercises are about versions, not about
     * sizes.
     */
    private static final int VALUE_BYTES = 13;

    private final long seed;
    private final SimRandom random;
    private final SimClusterSpec spec;
    private final List<PlanStep> steps = new ArrayList<>();
    private int requests;

    private RuleExercisePlanGenerator(long seed, SimClusterSpec spec) {
        this.seed = seed;
        this.random = new SimRandom(seed);
        this.spec = spec;
    }

    private static SimClusterSpec spec(
            int nodes, int r, int w, long activeMillis, Comparison comparison) {
        return new SimClusterSpec(
                nodes,
                0,
                3,
                r,
                w,
                SimClusterSpec.Traffic.SLOPPY,
                1,
                activeMillis,
                new SimNetwork.Rates(0, 0, 0, 100, 300),
                comparison,
                SyncMode.ALWAYS,
                3,
                false);
    }

    private SimulationPlan plan() {
        steps.sort(Comparator.comparingLong(PlanStep::atMillis));
        return new SimulationPlan(seed, spec, steps);
    }

    private int request(long at, Verb verb, int node, int bytes, int after) {
        steps.add(new PlanStep.Request(at, ++requests, verb, node, 0, false, 0, bytes, 0, after));
        return requests;
    }

    private void fault(long at, FaultKind kind, int node, int other, long millis) {
        long amount = kind == SLOW_LINK ? 450 + random.nextInt(150) : 1;
        steps.add(new PlanStep.Fault(at, kind, node, other, millis, amount));
    }

    private int another(int node) {
        return (node + 1 + random.nextInt(spec.nodes() - 1)) % spec.nodes();
    }

    /**
     * Clients write while a node is slow or unreachable and after it has recovered, sometimes
     * through two nodes at once. Anti-entropy is disabled, so the copies become equal only if the
     * visitor's rule chooses the same version on every node.
     */
    static SimulationPlan writes(long seed) {
        RuleExercisePlanGenerator generator =
                new RuleExercisePlanGenerator(seed, spec(3, 2, 2, 3_000, Comparison.NEVER));
        long at = 50;
        for (int round = 0; round < 3; round++) {
            int node = generator.random.nextInt(3);
            long millis = 200L + generator.random.nextInt(500);
            generator.fault(at, generator.linkFault(), node, generator.another(node), millis);
            generator.oneOrTwoWrites(at + 20 + generator.random.nextInt(100));
            generator.oneOrTwoWrites(at + 130 + generator.random.nextInt(100));
            generator.oneOrTwoWrites(at + millis + generator.random.nextInt(60));
            at += millis + 100;
        }
        return generator.plan();
    }

    private FaultKind linkFault() {
        return List.of(ISOLATE, CUT, SLOW_LINK, SLOW_LINK).get(random.nextInt(4));
    }

    private void oneOrTwoWrites(long at) {
        int node = random.nextInt(3);
        int clients = random.nextInt(3); // can be 0
        for (int i = 0; i < clients; i++) {
            boolean deletes = requests > 0 && random.nextInt(4) == 0;
            int bytes = VALUE_BYTES + 10 * random.nextInt(3); // values often have the same size
            request(at, deletes ? Verb.DELETE : Verb.PUT, (node + i) % 3, bytes, 0);
        }
    }

    /** Clients write while one owner is slow or dead, and sometimes another one is unreachable. */
    static SimulationPlan slowOwners(long seed) {
        RuleExercisePlanGenerator generator =
                new RuleExercisePlanGenerator(seed, spec(4, 1, 3, 4_000, Comparison.ALWAYS));
        long at = 50;
        for (int write = 0; write < 4; write++) {
            List<Integer> owners = generator.owners();
            int coordinator = owners.remove(/* index */ generator.random.nextInt(3));
            int faults = generator.random.nextInt(4);
            if (faults == 0) {
                generator.fault(at, KILL, owners.getFirst(), coordinator, 600);
            } else {
                generator.fault(at, SLOW_LINK, coordinator, owners.getFirst(), 900);
            }
            if (faults > 1) {
                generator.fault(at, CUT, coordinator, owners.getLast(), 900);
            }
            generator.request(at + 20, Verb.PUT, coordinator, VALUE_BYTES, 0);
            at += 1_000 + generator.random.nextInt(500);
        }
        return generator.plan();
    }

    private List<Integer> owners() {
        List<Integer> order =
                SimClusterSpec.order(SimCluster.ring(spec.config()), Key.utf8(LessonScript.KEY));
        return new ArrayList<>(order.subList(0, spec.n()));
    }

    /**
     * A node misses a delete, and returns when the others may already have removed the tombstone.
     */
    static SimulationPlan longAbsence(long seed) {
        RuleExercisePlanGenerator generator =
                new RuleExercisePlanGenerator(seed, spec(3, 2, 1, 30_000, Comparison.ALWAYS));
        // The first owner is never the absent node, because it decides when a tombstone is removed.
        int away = generator.owners().get(1 + generator.random.nextInt(2));
        int coordinator = generator.another(away);
        FaultKind kind = List.of(KILL, ISOLATE, PAUSE).get(generator.random.nextInt(3));
        generator.request(50, Verb.PUT, coordinator, VALUE_BYTES, 0);
        generator.fault(400, kind, away, coordinator, 20_000 + generator.random.nextInt(6_000));
        generator.request(
                600 + generator.random.nextInt(1_000), Verb.DELETE, coordinator, VALUE_BYTES, 0);
        return generator.plan();
    }

    /** Clients read a cart and write it back, often two of them at the same time. */
    static SimulationPlan carts(long seed) {
        RuleExercisePlanGenerator generator =
                new RuleExercisePlanGenerator(seed, spec(3, 2, 2, 3_000, Comparison.NEVER));
        long at = 50;
        for (int round = 0; round < 3; round++) {
            int node = generator.random.nextInt(3);
            int clients = 1 + generator.random.nextInt(2);
            for (int i = 0; i < clients; i++) {
                int coordinator = (node + i) % 3;
                int read = generator.request(at, Verb.GET, coordinator, VALUE_BYTES, 0);
                generator.request(at + 5, Verb.PUT, coordinator, VALUE_BYTES, read);
            }
            if (generator.random.nextBoolean()) {
                int bad = generator.random.nextInt(3);
                long millis = 200L + generator.random.nextInt(500);
                generator.fault(at, generator.linkFault(), bad, generator.another(bad), millis);
            }
            at += 100 + generator.random.nextInt(600);
        }
        return generator.plan();
    }
}
