package dev.minidynamo.simulation.support;

import static dev.minidynamo.teaching.simulator.PlanRunner.POLL_MILLIS;

import dev.minidynamo.simulation.invariants.ClientHistoryChecker;
import dev.minidynamo.simulation.invariants.ConvergenceChecker;
import dev.minidynamo.simulation.invariants.HealthChecker;
import dev.minidynamo.simulation.invariants.InvariantMonitor;
import dev.minidynamo.simulation.invariants.InvariantViolation;
import dev.minidynamo.simulation.invariants.ListChecker;
import dev.minidynamo.simulation.invariants.ResourceBoundsChecker;
import dev.minidynamo.simulation.invariants.RoomChecker;
import dev.minidynamo.simulation.invariants.StarvationChecker;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.ClientSteps;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanQueries;
import dev.minidynamo.teaching.simulator.PlanRunner;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimClock;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimConditionalClient;
import dev.minidynamo.teaching.simulator.SimCrashError;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeFactory;
import dev.minidynamo.teaching.simulator.SimNodeOptions;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One run of one plan: the active phase with faults and requests, then healing, then the wait for
 * convergence, then the last checks.
 *
 * <p>Safety is checked after every event, liveness after the heal (as TigerBeetle's simulator
 * does).
 */
public final class Simulation {

    private static final long QUIET_MILLIS = 60_000;
    private static final long REAPED_MILLIS = 12_000;
    private static final long SETTLED_MILLIS = 30_000;
    private static final int LAST_IDS = 2 * PlanStep.Request.SERVED;

    /** How long nodes that have just come back may take to know each other. */
    private static final long MEETING_MILLIS = 3_500;

    /**
     * How a run ended.
     *
     * @param violation the promise that was broken, or null
     * @param traceHash over everything that happened
     * @param lines the last events as text, if they were asked for
     */
    public record Verdict(
            SimulationPlan scenario,
            InvariantViolation violation,
            long traceHash,
            long events,
            int written,
            int values,
            long virtualMillis,
            List<String> lines) {

        boolean passed() {
            return violation == null;
        }
    }

    private final SimulationPlan plan;
    private final SimCluster cluster;
    private final InvariantMonitor monitor;
    private final TraceHash trace;
    private final PlanRunner runner;
    private final ConvergenceChecker finalCheck;

    private Simulation(SimulationPlan plan, SimNodeFactory nodeFactory, boolean verbose) {
        this.plan = plan;
        this.cluster = new SimCluster(plan, nodeFactory);
        this.trace = new TraceHash(cluster.loop, verbose);
        cluster.trace = trace;
        this.monitor = new InvariantMonitor(cluster);
        cluster.setListener(monitor);
        this.runner = new PlanRunner(cluster, this::perform);
        this.finalCheck = new ConvergenceChecker(cluster, monitor);
    }

    public static Verdict run(SimulationPlan plan, SimNodeFactory nodeFactory, boolean verbose) {
        return new Simulation(plan, nodeFactory, verbose).run();
    }

    /** Runs a plan after {@code prepare} has added a listener to its cluster. */
    static Verdict run(
            SimulationPlan plan, SimNodeFactory nodeFactory, Consumer<SimCluster> prepare) {
        Simulation simulation = new Simulation(plan, nodeFactory, false);
        prepare.accept(simulation.cluster);
        return simulation.run();
    }

    public static Verdict run(SimulationPlan plan) {
        return run(plan, SimNodeFactory.PRODUCTION, false);
    }

    private Verdict run() {
        InvariantViolation violation = null;
        try {
            runPhases();
        } catch (InvariantViolation found) {
            violation = found;
        } catch (RuntimeException | SimCrashError thrown) {
            violation = new InvariantViolation("exception", describe(thrown));
        }
        ClientHistoryChecker history = monitor.history();
        return new Verdict(
                plan,
                violation,
                trace.hash(),
                trace.events(),
                history.written(),
                history.values(),
                cluster.loop.nowMillis(),
                trace.lines());
    }

    private static String describe(Throwable thrown) {
        StringBuilder out = new StringBuilder(thrown.toString());
        for (StackTraceElement at : thrown.getStackTrace()) {
            if (at.getClassName().startsWith("dev.minidynamo")) {
                out.append("\n      at ").append(at);
            }
        }
        return out.toString();
    }

    private void runPhases() {
        runner.boot();
        new FolderOperator(cluster, runner, monitor.erasedValues()::movedAway).start();
        new HealthChecker(cluster).start();
        runner.playSteps(() -> {
            finalCheck.checkBounds();
            monitor.lostWrites().checkHints();
        });
        monitor.clients().abandonAll();
        monitor.history().checkServed();
        monitor.history().strict().check();
        RoomChecker.check(cluster);
        runner.heal();
        runner.runFor(ClientHistoryChecker.MAX_MILLIS);
        converge();
        outlastHeldMessages();
        awaitHiddenKeyRemoval();
        awaitTombstoneRemoval();
        // A value may have expired in the meantime, and only some of its owners may have removed it
        // yet.
        converge();
        monitor.deadlines().checkOrder();
        finalCheck.check();
        serveAgain();
        listAgain();
        new StarvationChecker(cluster, monitor).check(runner::runFor);
        converge();
        finalCheck.check();
        new ResourceBoundsChecker(cluster).compactAll();
    }

    /** P3: once all is well, every node writes and reads. */
    private void serveAgain() {
        runner.runFor(MEETING_MILLIS);
        ClientHistoryChecker history = monitor.history();
        SimClusterSpec spec = plan.spec();
        List<SimNode> members = cluster.members();
        for (int i = 0; i < members.size(); i++) {
            int key = i % spec.keys();
            int node = members.get(i).index;
            history.invoke(request(LAST_IDS + 2 * i, PlanStep.Verb.PUT, node, key));
            runner.runFor(POLL_MILLIS);
            int other = members.get((i + 1) % members.size()).index;
            history.invoke(request(LAST_IDS + 2 * i + 1, PlanStep.Verb.GET, other, key));
            runner.runFor(POLL_MILLIS);
        }
        history.checkServed();
        history.strict().check();
    }

    /** P15: once all is well, every node lists. Only plans with lists do this. */
    private void listAgain() {
        if (plan.steps().stream().noneMatch(ClientSteps.Listing.class::isInstance)) {
            return;
        }
        ListChecker lists = monitor.lists();
        for (SimNode node : cluster.members()) {
            int before = lists.answered();
            lists.list(
                    new ClientSteps.Listing(
                            0,
                            node.index,
                            "",
                            "",
                            "",
                            node.index % 2 == 1,
                            1_000,
                            true,
                            0,
                            false,
                            false));
            runner.runFor(ClientHistoryChecker.MAX_MILLIS);
            InvariantViolation.check(
                    lists.answered() > before, "P15", () -> node.id + " lists nothing");
        }
        lists.checkAllEnded();
    }

    private static PlanStep.Request request(int id, PlanStep.Verb verb, int node, int key) {
        return new PlanStep.Request(0, id, verb, node, key, true, 0, 20, 0, 0);
    }

    private void perform(PlanStep.OfClient step) {
        switch (step) {
            case PlanStep.Request request -> monitor.clients().submit(request);
            case ClientSteps.Batch batch -> monitor.history().invoke(batch);
            case ClientSteps.Listing listing -> monitor.lists().list(listing);
            case ClientSteps.Waiting waiting -> monitor.waiting().follow(waiting);
            case ClientSteps.ConditionalClient client ->
                    new SimConditionalClient(cluster, client, monitor.history()).start();
            default -> throw new IllegalArgumentException("no client for " + step);
        }
    }

    private void converge() {
        runner.runFor(POLL_MILLIS);
        long limitMillis = QUIET_MILLIS * PlanQueries.slowness(plan) - POLL_MILLIS;
        if (!runner.runUntil(this::hasConverged, limitMillis)) {
            String pending = finalCheck.pending();
            throw new InvariantViolation(invariantOf(pending), "after healing: " + pending);
        }
    }

    private boolean hasConverged() {
        monitor.lostWrites().checkHints();
        return finalCheck.pending().isEmpty();
    }

    private static String invariantOf(String pending) {
        return pending.contains("hints") ? "I4" : pending.contains("own it") ? "I10" : "I3";
    }

    /**
     * Runs until the messages that the network has held back have arrived, and lets the cluster
     * converge again.
     */
    private void outlastHeldMessages() {
        if (PlanQueries.has(plan, FaultKind.HOLD)) {
            runner.runFor(SimNodeOptions.GRACE_MILLIS + 12_000);
            converge();
        }
    }

    /** P18: all proposals are settled, and then the hidden keys go like other dead entries. */
    private void awaitHiddenKeyRemoval() {
        awaitNone("P18", SETTLED_MILLIS, finalCheck::unsettledProposal);
        long dead = SimClock.START_MILLIS + cluster.loop.nowMillis();
        awaitNone("P18", removalMillis(), () -> finalCheck.unreaped(Key::isHidden, dead));
    }

    /**
     * P7: checks that all tombstones and expired values are removed once their grace period is
     * over.
     */
    private void awaitTombstoneRemoval() {
        long dead = SimClock.START_MILLIS + cluster.loop.nowMillis();
        awaitNone("P7", removalMillis(), () -> finalCheck.unreaped(_ -> true, dead));
    }

    private long removalMillis() {
        return SimNodeOptions.graceMillis(plan.spec().comparison()) + REAPED_MILLIS;
    }

    /** Runs until the description of what is left is empty. */
    private void awaitNone(String promise, long limitMillis, Supplier<String> left) {
        InvariantViolation.check(
                runner.runUntil(() -> left.get().isEmpty(), limitMillis),
                promise,
                () -> "long after the heal, " + left.get());
    }
}
