package dev.minidynamo.simulation.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.invariants.InvariantViolation;
import dev.minidynamo.simulation.support.Simulation;
import dev.minidynamo.teaching.simulator.SimulationPlan;
import dev.minidynamo.teaching.simulator.generator.BulkPlanGenerator;
import dev.minidynamo.teaching.simulator.generator.EarlyRemovalPlanGenerator;
import dev.minidynamo.teaching.simulator.generator.OperatorPlanGenerator;
import dev.minidynamo.teaching.simulator.generator.PlanGenerator;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A simulator is worth what it finds: each planted bug is caught within 500 seeds. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class MutantTest {

    /** Within how many seeds a mutant must be caught. */
    private static final int SEEDS = 500;

    /** The seed offset of each kind of plan. A search takes the kinds in turn. */
    private static final List<Long> KINDS =
            List.of(
                    0L,
                    PlanGenerator.MEMBERS,
                    PlanGenerator.FILES,
                    PlanGenerator.BACKUPS,
                    PlanGenerator.SPEEDS,
                    OperatorPlanGenerator.FIRST_SEED,
                    BulkPlanGenerator.FIRST_SEED,
                    EarlyRemovalPlanGenerator.FIRST_SEED);

    /** So few seeds catch these that the search takes long. */
    private static final Set<String> RARE =
            Set.of(
                    "a node without data claims to be synchronised",
                    "a gained partition counts as whole at the peers",
                    "a tombstone is reaped though not all owners hold it",
                    "a value expires by the clock of the node that is asked",
                    "an old backup passes for the last data");

    static List<MutantCatalog.Mutant> mutants() {
        return MutantCatalog.all().stream()
                .filter(mutant -> !RARE.contains(mutant.name()))
                .toList();
    }

    static List<MutantCatalog.Mutant> rareMutants() {
        return MutantCatalog.all().stream().filter(mutant -> RARE.contains(mutant.name())).toList();
    }

    @Tag("soak")
    @ParameterizedTest
    @MethodSource("rareMutants")
    void isCaughtInTheEnd(MutantCatalog.Mutant mutant) {
        isCaught(mutant);
    }

    /**
     * What catches a mutant first.
     *
     * @param seed the first that catches it, {@link Long#MAX_VALUE} if none does
     */
    record Catch(long seed, InvariantViolation violation) {}

    /** Tries the seed that caught the mutant last. If it does not any more, tries all others. */
    private static Catch find(MutantCatalog.Mutant mutant) {
        Long before = lastCaughtBy().get(mutant.name());
        InvariantViolation again =
                before == null ? null : violation(mutant, PlanGenerator.of(before));
        if (again != null) {
            return new Catch(before, again);
        }
        Catch found = hunt(mutant);
        System.out.println("for sim/mutants.txt: " + found.seed + " " + mutant);
        return found;
    }

    /** A file with a seed and the name of a mutant in each line. */
    private static Map<String, Long> lastCaughtBy() {
        try (InputStream in = MutantTest.class.getResourceAsStream("/sim/mutants.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.split(" ", 2))
                    .collect(Collectors.toMap(pair -> pair[1], pair -> Long.parseLong(pair[0])));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs seeds on all processors until one breaks a promise; the lowest of those found. */
    private static Catch hunt(MutantCatalog.Mutant mutant) {
        AtomicReference<Catch> found = new AtomicReference<>(new Catch(Long.MAX_VALUE, null));
        IntStream.range(0, KINDS.size() * SEEDS)
                .mapToLong(i -> KINDS.get(i % KINDS.size()) + i / KINDS.size() + 1)
                .parallel()
                .filter(seed -> found.get().violation == null)
                .mapToObj(PlanGenerator::of)
                .filter(mutant.mayShowIn())
                .map(plan -> new Catch(plan.seed(), violation(mutant, plan)))
                .filter(caught -> caught.violation != null)
                .forEach(caught ->
                        found.accumulateAndGet(caught, (a, b) -> a.seed < b.seed ? a : b));
        return found.get();
    }

    /** What breaks with the planted bug, and not without it; null if nothing does. */
    private static InvariantViolation violation(MutantCatalog.Mutant mutant, SimulationPlan plan) {
        InvariantViolation found = Simulation.run(plan, mutant.nodeFactory(), false).violation();
        return found != null && Simulation.run(plan).violation() == null ? found : null;
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void isCaught(MutantCatalog.Mutant mutant) {
        Catch caught = find(mutant);
        assertThat(caught.violation).as(mutant + " survived " + SEEDS + " seeds").isNotNull();
        assertThat(caught.violation.invariant()).isNotEqualTo("exception");
    }

    @Test
    void thereAreAtLeastThirty() {
        assertThat(mutants()).hasSizeGreaterThanOrEqualTo(30);
    }
}
