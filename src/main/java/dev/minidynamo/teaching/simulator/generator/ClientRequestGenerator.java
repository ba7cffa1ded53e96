package dev.minidynamo.teaching.simulator.generator;

import static dev.minidynamo.teaching.simulator.PlanStep.Verb.*;
import static dev.minidynamo.teaching.simulator.generator.PlanTheme.*;

import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.PlanStep.Verb;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimRandom;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.List;

/**
 * The requests of a plan's clients. They are sent evenly, in bursts, or one after the other. In a
 * third of the plans, some requests have their own r or w.
 */
final class ClientRequestGenerator {

    private final SimRandom random;
    private final PlanTheme theme;
    private final SimClusterSpec spec;
    private final List<PlanStep> steps;
    private int nextId = 1;
    private int namedPercent;

    ClientRequestGenerator(
            SimRandom random, PlanTheme theme, SimClusterSpec spec, List<PlanStep> steps) {
        this.random = random;
        this.theme = theme;
        this.spec = spec;
        this.steps = steps;
    }

    void addAll() {
        int count = 20 + random.nextInt(100);
        int reads = 20 + random.nextInt(50);
        int deletes = random.nextInt(3) == 0 ? 0 : 5 + random.nextInt(25);
        int expiring = random.nextInt(3) == 0 ? 10 + random.nextInt(50) : 0;
        int bursts = random.nextInt(3);
        boolean awaiting = random.nextInt(3) == 0;
        if (theme == SKEWED_CLOCKS || theme == LATE_WRITES) {
            bursts = 1 + random.nextInt(2);
            awaiting = true;
            reads = theme == LATE_WRITES ? 100 : reads;
        } else if (theme == FORGETTING) {
            deletes = 20 + random.nextInt(20);
        } else if (theme == EXPIRING) {
            expiring = 100;
        } else if (theme.losesDisk()) {
            bursts = 0;
        }
        if (theme == LAST_HOLDER) {
            expiring = 0;
            bursts = 0;
        } else if (theme == SOME_DOWN || theme == FULL_DISK) {
            expiring = 0;
            deletes = 0;
        }
        awaiting &= theme != HINTS_ALONE && !theme.losesDisk();
        namedPercent = random.nextInt(3) == 0 ? 10 + random.nextInt(90) : 0;
        int clients = 2 + random.nextInt(3);
        int span = spanMillis();
        long at = 0;
        for (int i = 0; i < count; i++) {
            long even = random.nextInt(span);
            at = bursts == 0 || random.nextInt(4) == 0 ? even : at + random.nextInt(20);
            boolean expires = random.nextInt(100) < expiring;
            boolean writes = theme == LATE_WRITES && i % clients == 0;
            add(
                    Math.min(at, spec.activeMillis()),
                    writes ? PUT : verb(at, reads, deletes),
                    writes ? nonOwner() : coordinator(at),
                    expires ? 1 + random.nextInt(8_000) : 0,
                    awaiting && i >= clients ? nextId - clients : 0);
        }
    }

    /**
     * Adds reads and writes, most of them through a node that has just resumed. Some reach the node
     * before it can notice its pause.
     */
    void addAfterPause(long atMillis, int node) {
        for (int i = 0; i < 10; i++) {
            Verb verb = random.nextInt(3) == 0 ? PUT : GET;
            int coordinator = random.nextInt(3) == 0 ? coordinator(atMillis) : node;
            add(atMillis - 20 + random.nextInt(i < 5 ? 40 : 1_000), verb, coordinator, 0, 0);
        }
    }

    /** Adds many reads in a short time. */
    void addReads(long fromMillis, int millis) {
        for (int i = 0; i < 50; i++) {
            add(fromMillis + random.nextInt(millis), GET, any(), 0, 0);
        }
    }

    /** Adds reads, writes and deletes through any nodes, in a span of time. */
    void addMix(long fromMillis, int millis) {
        for (int i = 20 + random.nextInt(40); i > 0; i--) {
            long at = fromMillis + random.nextInt(millis);
            add(at, verb(at, 40, 20), any(), 0, 0);
        }
    }

    /** Adds writes through a node shortly before and after its restart. */
    void addWritesAround(long atMillis, int node) {
        for (int i = 0; i < 3; i++) {
            add(atMillis - 30L * i, PUT, node, 0, 0);
            add(atMillis + 10 + i, PUT, node, 0, 0);
        }
    }

    /** Adds a hundred large puts and some gets, almost at the same time. */
    void addBurst(long atMillis, int millis) {
        for (int i = 0; i < SimulationPlan.BURST_PUTS + 10; i++) {
            Verb verb = i < SimulationPlan.BURST_PUTS ? PUT : GET;
            int key = random.nextInt(spec.keys());
            long at = atMillis + random.nextInt(millis);
            int node = any();
            int bytes = SimulationPlan.LARGE_BYTES;
            steps.add(
                    new PlanStep.Request(at, nextId++, verb, node, key, strict(), 0, bytes, 0, 0));
        }
    }

    /**
     * Adds a request that must succeed, because the nodes that it needs are healthy (promise P3).
     */
    void addServed(long atMillis, Verb verb, int node, int key, boolean strict) {
        int id = PlanStep.Request.SERVED + nextId++;
        int bytes = 12 + random.nextInt(60);
        steps.add(new PlanStep.Request(atMillis, id, verb, node, key, strict, 0, bytes, 0, 0));
    }

    private void add(long atMillis, Verb verb, int node, long ttlMillis, int after) {
        int id = nextId++;
        int key = random.nextInt(spec.keys());
        boolean strict = strict();
        int quorum = random.nextInt(100) < namedPercent ? 1 + random.nextInt(spec.n()) : 0;
        int bytes = random.nextInt(10) == 0 ? SimulationPlan.LARGE_BYTES : 12 + random.nextInt(60);
        long ttl = verb == PUT ? ttlMillis : 0;
        steps.add(
                new PlanStep.Request(
                        atMillis, id, verb, node, key, strict, quorum, bytes, ttl, after));
    }

    private int spanMillis() {
        return switch (theme) {
            case AWAY, LAST_HOLDER, RESTORED -> 2 * TURN_MILLIS;
            case HINTS_ALONE -> PlanTheme.HINTED_WRITES_MILLIS;
            case FORGETTING -> 4_000;
            default -> (int) spec.activeMillis();
        };
    }

    private Verb verb(long atMillis, int reads, int deletes) {
        if (theme.losesDisk() || theme == LAST_HOLDER || theme == AWAY || theme == RESTORED) {
            Verb later = theme == AWAY || theme == RESTORED ? DELETE : GET;
            return atMillis < TURN_MILLIS ? PUT : later;
        }
        int draw = random.nextInt(100);
        return draw < reads ? GET : draw < reads + deletes ? DELETE : PUT;
    }

    private int coordinator(long atMillis) {
        if (theme == HINTS_ALONE) {
            return random.nextInt(spec.nodes() - 1);
        }
        return theme == LAST_HOLDER && atMillis < TURN_MILLIS ? owner() : any();
    }

    private int any() {
        return random.nextInt(spec.nodes());
    }

    /** Returns one of the first two owners of the first key. */
    private int owner() {
        return spec.byOwnership(0).get(random.nextInt(2));
    }

    /** Returns a node that does not own the only key. */
    private int nonOwner() {
        return spec.byOwnership(0).getLast();
    }

    private boolean strict() {
        return spec.traffic() == SimClusterSpec.Traffic.STRICT
                || (spec.traffic() == SimClusterSpec.Traffic.MIXED && random.nextInt(2) == 0);
    }
}
