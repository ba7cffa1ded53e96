package dev.minidynamo.simulation.support;

import dev.minidynamo.simulation.invariants.CauseChecker;
import dev.minidynamo.simulation.invariants.FolderContents;
import dev.minidynamo.simulation.invariants.InvariantViolation;
import dev.minidynamo.simulation.invariants.ResourceBoundsChecker;
import dev.minidynamo.simulation.invariants.SiblingBoundsChecker;
import dev.minidynamo.simulation.invariants.SiblingHistoryChecker;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.teaching.simulator.PlanQueries;
import dev.minidynamo.teaching.simulator.PlanRunner;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimCrashError;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeFactory;
import dev.minidynamo.teaching.simulator.SimNodeOptions;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** One run of one plan in which clients use keys that keep siblings. */
public final class SiblingSimulation implements SimClusterListener {

    private static final long QUIET_MILLIS = 90_000;
    private static final long MAX_MILLIS = 3_000;

    /** The size of the largest cart that the plans can produce. */
    private static final long CART_BYTES = 64 << 10;

    /**
     * One in this many seeds runs until the tombstones are removed, which takes most of the time of
     * a run.
     */
    private static final int FORGETTING = 5;

    /** How a run ended; {@code violation} is null if all was well. */
    public record Verdict(
            SimulationPlan scenario,
            InvariantViolation violation,
            int written,
            int siblings,
            long traceHash,
            List<String> lines) {}

    private final SimulationPlan plan;
    final SimCluster cluster;
    private final SiblingHistoryChecker history;
    private final TraceHash trace;
    private final PlanRunner runner;
    private final ResourceBoundsChecker upkeep;
    private final SiblingBoundsChecker bounds;
    private final CauseChecker causes;
    private final List<SimDisk> movedAway = new ArrayList<>();

    SiblingSimulation(SimulationPlan plan, SimNodeFactory nodeFactory, boolean verbose) {
        this.plan = plan;
        this.cluster = new SimCluster(plan, nodeFactory);
        this.trace = new TraceHash(cluster.loop, verbose);
        cluster.trace = trace;
        this.history = new SiblingHistoryChecker(cluster);
        this.bounds = new SiblingBoundsChecker(cluster, keys());
        this.causes = new CauseChecker(cluster);
        cluster.setListener(this);
        this.runner = new PlanRunner(cluster, step -> history.invoke((PlanStep.Request) step));
        this.upkeep = new ResourceBoundsChecker(cluster);
    }

    public static Verdict run(SimulationPlan plan, SimNodeFactory nodeFactory, boolean verbose) {
        return new SiblingSimulation(plan, nodeFactory, verbose).run();
    }

    /** Runs a plan after {@code prepare} has added a listener to its cluster. */
    static Verdict run(
            SimulationPlan plan, SimNodeFactory nodeFactory, Consumer<SimCluster> prepare) {
        SiblingSimulation simulation = new SiblingSimulation(plan, nodeFactory, false);
        prepare.accept(simulation.cluster);
        return simulation.run();
    }

    Verdict run() {
        InvariantViolation violation = null;
        try {
            live();
        } catch (InvariantViolation found) {
            violation = found;
        } catch (RuntimeException | SimCrashError thrown) {
            StackTraceElement[] at = thrown.getStackTrace();
            violation =
                    new InvariantViolation(
                            "exception", thrown + (at.length > 0 ? " at " + at[0] : ""));
        }
        return new Verdict(
                plan,
                violation,
                history.acknowledged(),
                history.siblings(),
                trace.hash(),
                trace.lines());
    }

    @Override
    public void afterEvent() {
        bounds.afterEvent();
    }

    @Override
    public void opened(SimNode node, Node assembled) {
        bounds.opened(node, assembled);
    }

    @Override
    public void powerLost(SimNode node) {
        history.powerLost(node);
    }

    @Override
    public void destroyed(SimNode node) {
        history.diskLost(node);
    }

    @Override
    public void damaged(SimNode node) {
        history.diskLost(node);
    }

    @Override
    public void removed(SimNode node) {
        history.diskLost(node);
    }

    private void live() {
        runner.boot();
        new FolderOperator(
                        cluster, runner, node -> movedAway.add(FolderContents.copyOf(node.disk())))
                .start();
        runner.playSteps(this::checkBounds);
        runner.heal();
        runner.runFor(MAX_MILLIS);
        converge();
        history.answers().checkAllEnded();
        upkeep.checkNothingInFlight();
        upkeep.compactAll();
        check();
        if (plan.seed() % FORGETTING == 0) {
            runner.runFor(SimNodeOptions.graceMillis(plan.spec().comparison()));
            converge();
            check();
            forgets();
        }
    }

    private void checkBounds() {
        long copies = PlanQueries.highestN(plan);
        upkeep.checkBounds(
                CART_BYTES, node -> copies * history.answers().openAt(node) * CART_BYTES);
    }

    private void converge() {
        InvariantViolation.check(
                runner.runUntil(() -> pending().isEmpty(), quietMillis()),
                "I3",
                () -> "after healing: " + pending());
    }

    private long quietMillis() {
        return QUIET_MILLIS * PlanQueries.slowness(plan);
    }

    /**
     * Describes why the owners do not hold the same siblings yet; returns an empty text if they do.
     */
    private String pending() {
        if (!cluster.hasDesiredRing()) {
            return "the ring is not yet as wished";
        }
        for (SimNode member : cluster.members()) {
            Node node = member.node();
            if (node == null || node.catchUp().readEligibility() != ReadEligibility.YES) {
                return member.id + " is not there yet";
            }
            if (node.horizon().doubtedRemoval() > 0) {
                return member.id + " refuses a folder";
            }
            node.antiEntropy().setEnabled(true);
            if (node.hints().status().count() > 0) {
                return member.id + " holds hints";
            }
            if (node.antiEntropy().status().strays() > 0) {
                return member.id + " has yet to hand over copies";
            }
        }
        for (Key key : keys()) {
            List<Reply> copies = copies(key);
            if (copies.stream().distinct().count() > 1) {
                return "owners of " + key + " hold " + copies;
            }
        }
        return "";
    }

    private List<Key> keys() {
        List<Key> keys = new ArrayList<>();
        for (int i = 0; i < plan.spec().keys(); i++) {
            keys.add(SiblingHistoryChecker.key(i));
        }
        return keys;
    }

    private List<Reply> copies(Key key) {
        return cluster.owners(cluster.newestRing(), key).stream()
                .map(owner -> owner.node().store().read(key))
                .toList();
    }

    /**
     * Checks the carts at the end of the run. If healthy nodes may have accepted the state of a
     * fork, a value only has to be in some folder (I14).
     */
    private void check() {
        List<SimDisk> disks = new ArrayList<>(movedAway);
        cluster.nodes.forEach(node -> disks.add(node.disk()));
        Map<Key, List<Cell.Live>> inFolders =
                PlanQueries.mayMislead(plan) ? FolderContents.unmerged(disks) : null;
        for (Key key : keys()) {
            Siblings held =
                    copies(key).getFirst() instanceof Reply.Found(Cell cell)
                            ? Siblings.of(cell)
                            : Siblings.NONE;
            if (inFolders == null) {
                history.checkEnd(key, held);
            } else {
                history.check(key, held);
                history.checkNothingLost(key, inFolders.getOrDefault(key, List.of()));
            }
        }
    }

    /**
     * P7: checks that the tombstones are removed in time, and that the version vectors of the
     * remaining values are pruned.
     */
    private void forgets() {
        long end = cluster.loop.nowMillis() + quietMillis();
        for (Key key : keys()) {
            InvariantViolation.check(
                    runner.runUntil(
                            () -> copies(key).stream().noneMatch(this::remembers),
                            end - cluster.loop.nowMillis()),
                    "P7",
                    () -> key + ": " + copies(key));
        }
        check();
    }

    private boolean remembers(Reply copy) {
        boolean graceIsOver = plan.spec().sizes() != SimClusterSpec.Sizes.NEARLY_FULL;
        return copy instanceof Reply.Found(Cell cell)
                && (!cell.hasValue()
                        || (graceIsOver
                                && cell instanceof Siblings siblings
                                && !siblings.seen().isEmpty()));
    }

    @Override
    public void requested(PlanStep.Request request, Key key, boolean hasCondition) {
        causes.requested(request, key);
    }

    @Override
    public void read(int requestId, ReadOutcome outcome) {
        causes.read(requestId, outcome);
    }

    @Override
    public void wrote(int requestId, WriteOutcome outcome) {
        causes.wrote(requestId, outcome);
    }

    @Override
    public void travels(SimNode from, SimNode to, Request request, Reply reply, long arrivesNanos) {
        causes.travels(from, to, request, reply, arrivesNanos);
    }

    @Override
    public void ended(SimNode node) {
        causes.ended(node);
    }
}
