package dev.minidynamo.teaching.simulator.generator;

import static dev.minidynamo.teaching.simulator.FaultKind.*;

import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimRandom;

import java.util.List;

/**
 * Gives each disk and each link its own speed, and makes a few single operations take about a
 * hundred times as long (Emmi, Qadeer, Rakamarić, "Delay-bounded scheduling", POPL 2011).
 *
 * <p>If everything is equally fast, most messages arrive in the order in which they were sent. Then
 * a plan never shows what happens if, for example, a write is stored by one replica long after the
 * ring has changed at the others.
 */
record DiskAndLinkDelayGenerator(SimRandom random, SimClusterSpec spec, List<PlanStep> steps) {

    /**
     * The maximum number of delayed operations in a plan. It is small, because most races need only
     * one or two delays.
     */
    private static final int MAX_LATE = 5;

    /** Draws a speed for each disk and each link. */
    void add() {
        for (int node = 0; node < spec.nodes(); node++) {
            fault(0, SLOW_DISK, node, node, 1 + random.nextInt(30));
            for (int other = 0; other < spec.nodes(); other++) {
                if (other != node && random.nextInt(3) == 0) {
                    fault(0, SLOW_LINK, node, other, random.nextInt(60));
                }
            }
        }
    }

    /** Delays up to five single messages or jobs of a disk. */
    void addLateOperations() {
        for (int late = random.nextInt(MAX_LATE + 1); late > 0; late--) {
            int node = random.nextInt(spec.nodes());
            int other = (node + 1 + random.nextInt(spec.nodes() - 1)) % spec.nodes();
            FaultKind kind = random.nextInt(2) == 0 ? LATE_MESSAGE : LATE_JOB;
            long at = random.nextInt((int) spec.activeMillis());
            fault(at, kind, node, other, 100 + random.nextInt(3_000));
        }
    }

    private void fault(long at, FaultKind kind, int node, int other, long amount) {
        steps.add(new PlanStep.Fault(at, kind, node, other, spec.activeMillis() - at, amount));
    }
}
