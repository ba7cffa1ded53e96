package dev.minidynamo.teaching.simulator;

import dev.minidynamo.store.coordinator.CoordinatorOptions;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.model.SiblingLimits;

import java.util.Objects;
import java.util.stream.Stream;

/** What tests have to know of a scenario. */
public final class Scenarios {

    private Scenarios() {}

    private static Stream<Step.Fault> faults(Scenario scenario) {
        return scenario.steps().stream()
                .filter(Step.Fault.class::isInstance)
                .map(Step.Fault.class::cast);
    }

    private static Stream<Step.Request> requests(Scenario scenario) {
        return scenario.steps().stream()
                .filter(Step.Request.class::isInstance)
                .map(Step.Request.class::cast);
    }

    /** Whether a fault of this kind is among the steps. */
    public static boolean has(Scenario scenario, FaultKind kind) {
        return faults(scenario).anyMatch(fault -> fault.kind() == kind);
    }

    /** Whether P3 has the request served. */
    public static boolean mustBeServed(Step.Request request) {
        return request.id() >= Step.Request.SERVED;
    }

    /** Whether healthy nodes are asked for what P3 has them do. */
    public static boolean asksTheHealthy(Scenario scenario) {
        return requests(scenario).anyMatch(Scenarios::mustBeServed);
    }

    /** Whether clients ask for more than nodes can hold. */
    public static boolean overloads(Scenario scenario) {
        return requests(scenario)
                        .filter(request -> request.valueBytes() == Scenario.LARGE_BYTES)
                        .count()
                >= Scenario.BURST_PUTS;
    }

    public static boolean anyClockIsWrong(Scenario scenario) {
        return nodesWithWrongClocks(scenario) > 0;
    }

    /** Whether half of the nodes of the smallest ring may have wrong clocks. */
    public static boolean manyClocksAreWrong(Scenario scenario) {
        return nodesWithWrongClocks(scenario) * 2 >= fewestMembers(scenario);
    }

    /** How many nodes' clocks are tampered with at one time or another. */
    private static long nodesWithWrongClocks(Scenario scenario) {
        return faults(scenario)
                .filter(fault -> fault.kind().name().startsWith("CLOCK"))
                .map(Step.Fault::node)
                .distinct()
                .count();
    }

    private static int fewestMembers(Scenario scenario) {
        return scenario.steps().stream()
                .mapToInt(step ->
                        switch (step) {
                            case Step.NewRing change -> Long.bitCount(change.members());
                            case Step.Members wish -> Long.bitCount(wish.members());
                            default -> Integer.MAX_VALUE;
                        })
                .reduce(scenario.shape().nodes() - scenario.shape().spares(), Math::min);
    }

    /** What each nodes.json says of the copies. */
    private static Stream<Step.Copies> copies(Scenario scenario) {
        Stream<Step.Copies> later =
                scenario.steps().stream()
                        .filter(Step.NewRing.class::isInstance)
                        .map(step -> ((Step.NewRing) step).copies())
                        .filter(Objects::nonNull);
        return Stream.concat(Stream.of(scenario.shape().copies()), later);
    }

    /** Whether nodes.json says something else of the copies at one time. */
    public static boolean changesCopies(Scenario scenario) {
        return copies(scenario).count() > 1;
    }

    /** Returns how many times as long as usual the nodes may take to converge. */
    public static int slowness(Scenario scenario) {
        return scenario.shape().sizes() == Shape.Sizes.TIGHT ? 3 : 1;
    }

    /** The highest N that it has. */
    public static int highestN(Scenario scenario) {
        return copies(scenario).mapToInt(Step.Copies::n).max().orElseThrow();
    }

    /** The highest W that it has. */
    public static int highestW(Scenario scenario) {
        return copies(scenario).mapToInt(Step.Copies::w).max().orElseThrow();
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
                        c.maxLargeReadBytes()));
    }

    public static String describe(Scenario scenario) {
        StringBuilder out =
                new StringBuilder("seed " + scenario.seed() + ", " + scenario.shape() + "\n");
        scenario.steps().forEach(step -> out.append("  ").append(step).append('\n'));
        return out.toString();
    }
}
