package dev.minidynamo.teaching.simulator.generator;

import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimRandom;

import java.util.List;

/** Adds steps that restart all nodes with another {@code nodes.json}. */
record NodesFileStepGenerator(
        SimRandom random,
        SimClusterSpec spec,
        List<PlanStep> steps,
        ClientRequestGenerator requests) {

    /**
     * Changes the {@code nodes.json} of all nodes once or twice, and sometimes adds all spare nodes
     * at once. W always stays higher than the number of destroyed disks.
     */
    void add(int destroyed) {
        long members = spec.firstMembers();
        PlanStep.Copies copies = spec.copies();
        long at = 1_000;
        for (int change = 1 + random.nextInt(2); change > 0; change--) {
            at += random.nextInt((int) spec.activeMillis() / 3);
            members |= random.nextInt(2) == 0 ? (1L << spec.nodes()) - 1 : 0;
            copies = otherCopies(copies, destroyed, Long.bitCount(members));
            long millis = random.nextInt(2) == 0 ? 0 : random.nextInt(6_000);
            steps.add(new PlanStep.NewRing(at, members, copies, millis));
            long changed = at + millis + 1_000; // about when the ring changes
            requests.addReads(changed, 3_000);
            long left = spec.activeMillis() - changed;
            if (left > 0) {
                slowDown(random.nextInt(spec.nodes()), changed - 500, Math.min(3_000, left));
            }
        }
    }

    /** Delays all messages that a node sends, so that new owners get its copies late. */
    private void slowDown(int late, long at, long millis) {
        for (int node = 0; node < spec.nodes(); node++) {
            if (node != late) {
                long amount = random.nextInt(500);
                steps.add(new PlanStep.Fault(at, FaultKind.SLOW_LINK, late, node, millis, amount));
            }
        }
    }

    private PlanStep.Copies otherCopies(PlanStep.Copies before, int destroyed, int nodes) {
        int vnodes = random.nextInt(3) == 0 ? 13 - before.vnodes() : before.vnodes();
        int spare = Math.min(nodes, 5) - destroyed;
        int n = random.nextInt(3) == 0 ? destroyed + 1 + random.nextInt(spare) : before.n();
        PlanStep.Copies next;
        do {
            int w = destroyed + 1 + random.nextInt(n - destroyed);
            next = new PlanStep.Copies(vnodes, n, 1 + random.nextInt(n), w);
        } while (!overlap(next, next) || !overlap(next, before) || !overlap(before, next));
        return next;
    }

    /**
     * Whether the read quorums of one {@code nodes.json} overlap with the write quorums of another.
     * Strict requests need this while some nodes have the old file and some the new one.
     */
    private boolean overlap(PlanStep.Copies reads, PlanStep.Copies writes) {
        return spec.traffic() == SimClusterSpec.Traffic.SLOPPY
                || reads.r() + writes.w() > Math.min(reads.n(), writes.n());
    }
}
