package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.ports.Clock;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Plays the plan of a cluster. The checks of the tests and the recorder of the player listen to it
 * as {@link SimClusterListener}s. A caller runs the phases in this order: {@link #boot}, {@link
 * #playSteps}, {@link #heal}, and then {@link #runUntil} the copies are equal.
 */
public final class PlanRunner {

    /**
     * How often a caller looks at the cluster. With this interval, few looks are needed, and a run
     * ends soon after its condition holds.
     */
    public static final long POLL_MILLIS = 500;

    /** The time before the first step of the plan, in which the nodes open their stores. */
    private static final long BOOT_MILLIS = 200;

    private final SimCluster cluster;
    private final FaultInjector injector;
    private final Consumer<PlanStep.OfClient> clients;

    /**
     * @param clients carries out the steps of clients
     */
    public PlanRunner(SimCluster cluster, Consumer<PlanStep.OfClient> clients) {
        this.cluster = cluster;
        this.injector = new FaultInjector(cluster);
        this.clients = clients;
    }

    /** Starts the nodes. No time passes. */
    public void boot() {
        cluster.nodes.forEach(SimNode::boot);
        cluster.listener().booted();
    }

    /** Runs until the time of the plan is over, and calls {@code poll} at each interval. */
    public void playSteps(Runnable poll) {
        runFor(BOOT_MILLIS);
        for (PlanStep step : cluster.plan.steps()) {
            cluster.after(step.atMillis(), () -> perform(step));
        }
        long end = cluster.loop.nowMillis() + cluster.plan.activeMillis() + 1;
        while (cluster.loop.nowMillis() < end) {
            runFor(Math.min(POLL_MILLIS, end - cluster.loop.nowMillis()));
            poll.run();
        }
    }

    /** Carries out a step now. It does not have to be a part of the plan. */
    public void perform(PlanStep step) {
        cluster.listener().performs(step);
        switch (step) {
            case PlanStep.OfClient client -> clients.accept(client);
            case PlanStep.Fault fault -> injector.inject(fault);
            case PlanStep.NewRing change -> cluster.restartWith(change);
            case PlanStep.Members target -> cluster.operator.setDesiredMembers(target.members());
        }
    }

    /** Ends all faults. */
    public void heal() {
        injector.heal();
        cluster.listener().healed();
    }

    /** Runs until a condition holds; returns false if it does not hold within the time limit. */
    public boolean runUntil(BooleanSupplier condition, long limitMillis) {
        long end = cluster.loop.nowMillis() + limitMillis;
        while (!condition.getAsBoolean()) {
            if (cluster.loop.nowMillis() >= end) {
                return false;
            }
            runFor(POLL_MILLIS);
        }
        return true;
    }

    public void runFor(long millis) {
        long end = cluster.loop.nowNanos() + millis * Clock.NANOS_PER_MILLI;
        while (cluster.loop.runNextUntil(end)) {
            cluster.listener().afterEvent();
        }
    }
}
