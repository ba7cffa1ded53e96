package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.coordinator.CoordinatorOptions;
import dev.minidynamo.store.model.SiblingLimits;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What tests have to know of a plan. */
public final class PlanQueries {

    /** The faults that replace the folder of a node. */
    public static final Set<FaultKind> LOST_FOLDERS =
            Set.of(
                    FaultKind.WIPE,
                    FaultKind.OLD_BACKUP,
                    FaultKind.MANUAL_BACKUP,
                    FaultKind.PLAIN_COPY,
                    FaultKind.FORMER_FOLDER,
                    FaultKind.BACKUP_COPIED_OVER,
                    FaultKind.FORKED_FOLDER,
                    FaultKind.FOLDER_DELETED);

    /** The faults after which a folder has old data, and nothing shows that. */
    private static final Set<FaultKind> SNAPSHOTS =
            Set.of(FaultKind.OLD_BACKUP, FaultKind.FORKED_FOLDER);

    private PlanQueries() {}

    private static Stream<PlanStep.Fault> faults(SimulationPlan plan) {
        return plan.steps().stream()
                .filter(PlanStep.Fault.class::isInstance)
                .map(PlanStep.Fault.class::cast);
    }

    private static Stream<PlanStep.Request> requests(SimulationPlan plan) {
        return plan.steps().stream()
                .filter(PlanStep.Request.class::isInstance)
                .map(PlanStep.Request.class::cast);
    }

    /** Whether a fault of this kind is among the steps. */
    public static boolean has(SimulationPlan plan, FaultKind kind) {
        return faults(plan).anyMatch(fault -> fault.kind() == kind);
    }

    public static boolean has(SimulationPlan plan, FaultKind kind, SimNode node) {
        return faults(plan).anyMatch(fault -> fault.kind() == kind && fault.node() == node.index);
    }

    /** Whether a node gets an old folder that it cannot tell from its own folder after a crash. */
    public static boolean restoresSnapshot(SimulationPlan plan, SimNode node) {
        return SNAPSHOTS.stream().anyMatch(kind -> has(plan, kind, node));
    }

    public static boolean hasSlowDiskThroughout(SimulationPlan plan, SimNode node) {
        return faults(plan)
                .anyMatch(fault ->
                        fault.kind() == FaultKind.SLOW_DISK
                                && fault.node() == node.index
                                && fault.atMillis() == 0);
    }

    /** Returns the number of nodes whose folder is wiped or replaced by a backup. */
    public static long lostFolders(SimulationPlan plan) {
        return faults(plan)
                .filter(fault -> LOST_FOLDERS.contains(fault.kind()))
                .map(PlanStep.Fault::node)
                .distinct()
                .count();
    }

    /**
     * Whether a node may count in reads although it has lost data (P13): W folders are lost, or all
     * nodes restart together with a snapshot, so that none remembers what the node had.
     */
    public static boolean hidesLostData(SimulationPlan plan) {
        Map<Long, Long> killedAt =
                faults(plan)
                        .filter(fault -> fault.kind() == FaultKind.KILL)
                        .collect(
                                Collectors.groupingBy(
                                        PlanStep.Fault::atMillis, Collectors.counting()));
        return lostFolders(plan) >= plan.spec().w()
                || mayMislead(plan)
                || (SNAPSHOTS.stream().anyMatch(kind -> has(plan, kind))
                        && killedAt.containsValue((long) plan.spec().nodes()));
    }

    /**
     * Whether healthy nodes may accept the state of a fork. This can happen if at least half of the
     * members get folders from the fork, or if nodes join.
     */
    public static boolean mayMislead(SimulationPlan plan) {
        long forked = faults(plan).filter(fault -> fault.kind() == FaultKind.FORKED_FOLDER).count();
        return forked > 0 && (plan.spec().spares() > 0 || 2 * forked >= plan.spec().nodes());
    }

    /** Whether promise P3 requires this request to succeed. */
    public static boolean mustBeServed(PlanStep.Request request) {
        return request.id() >= PlanStep.Request.SERVED;
    }

    /** Whether the plan has requests that promise P3 requires to succeed. */
    public static boolean asksTheHealthy(SimulationPlan plan) {
        return requests(plan).anyMatch(PlanQueries::mustBeServed);
    }

    /** Whether clients ask for more than nodes can hold. */
    public static boolean overloads(SimulationPlan plan) {
        return requests(plan)
                        .filter(request -> request.valueBytes() == SimulationPlan.LARGE_BYTES)
                        .count()
                >= SimulationPlan.BURST_PUTS;
    }

    /** Whether half of the nodes of the smallest ring may have wrong clocks. */
    public static boolean manyClocksAreWrong(SimulationPlan plan) {
        return nodesWithWrongClocks(plan) * 2 >= fewestMembers(plan);
    }

    /** How many nodes' clocks are tampered with at one time or another. */
    private static long nodesWithWrongClocks(SimulationPlan plan) {
        return faults(plan)
                .filter(fault -> fault.kind().name().startsWith("CLOCK"))
                .map(PlanStep.Fault::node)
                .distinct()
                .count();
    }

    private static int fewestMembers(SimulationPlan plan) {
        return plan.steps().stream()
                .mapToInt(step ->
                        switch (step) {
                            case PlanStep.NewRing change -> Long.bitCount(change.members());
                            case PlanStep.Members target -> Long.bitCount(target.members());
                            default -> Integer.MAX_VALUE;
                        })
                .reduce(plan.spec().nodes() - plan.spec().spares(), Math::min);
    }

    /** Returns the replication settings of each {@code nodes.json} in the plan. */
    private static Stream<PlanStep.Copies> copies(SimulationPlan plan) {
        Stream<PlanStep.Copies> later =
                plan.steps().stream()
                        .filter(PlanStep.NewRing.class::isInstance)
                        .map(step -> ((PlanStep.NewRing) step).copies())
                        .filter(Objects::nonNull);
        return Stream.concat(Stream.of(plan.spec().copies()), later);
    }

    /** Whether a later {@code nodes.json} in the plan has its own replication settings. */
    public static boolean changesCopies(SimulationPlan plan) {
        return copies(plan).count() > 1;
    }

    /** Returns how many times as long as usual the nodes may take to converge. */
    public static int slowness(SimulationPlan plan) {
        return plan.spec().sizes() == SimClusterSpec.Sizes.TIGHT ? 3 : 1;
    }

    /** Returns the highest N of any {@code nodes.json} in the plan. */
    public static int highestN(SimulationPlan plan) {
        return copies(plan).mapToInt(PlanStep.Copies::n).max().orElseThrow();
    }

    /** Returns the options of a node with other limits for keys that keep siblings. */
    public static NodeOptions withLimits(NodeOptions o, SiblingLimits limits) {
        CoordinatorOptions c = o.coordinator();
        return new NodeOptions(
                o.self(),
                o.cluster(),
                o.store(),
                o.hints(),
                o.antiEntropy(),
                new CoordinatorOptions(
                        c.fallbackAfterMillis(),
                        c.maxDriftMillis(),
                        c.maxInFlightBytes(),
                        c.youngMillis(),
                        c.maxOperationMillis(),
                        limits,
                        c.maxLargeReadBytes()),
                o.membership());
    }

    public static String describe(SimulationPlan plan) {
        StringBuilder out = new StringBuilder("seed " + plan.seed() + ", " + plan.spec() + "\n");
        plan.steps().forEach(step -> out.append("  ").append(step).append('\n'));
        return out.toString();
    }
}
