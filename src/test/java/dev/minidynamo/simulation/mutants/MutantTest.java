package dev.minidynamo.simulation.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.invariants.InvariantViolation;
import dev.minidynamo.simulation.support.SeedKind;
import dev.minidynamo.simulation.support.Simulation;
import dev.minidynamo.teaching.simulator.SimulationPlan;
import dev.minidynamo.teaching.simulator.generator.SeedPlans;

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
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tests the simulator itself: it must catch each planted bug within 500 seeds. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class MutantTest {

    /** Within how many seeds a mutant must be caught. */
    private static final int SEEDS = 500;

    /**
     * The kinds of seeds that a search tries in turn. Carts are left out because they have their
     * own mutants, and plans with addresses because they build their own nodes.
     */
    private static final List<SeedKind> KINDS =
            Stream.of(SeedKind.values())
                    .filter(kind -> !kind.usesCarts() && kind != SeedKind.ADDRESSES)
                    .toList();

    static List<MutantCatalog.Mutant> mutants() {
        return MutantCatalog.all();
    }

    /**
     * The seed that catches a mutant, and the violation that it shows.
     *
     * @param seed {@link Long#MAX_VALUE} if no seed catches the mutant
     */
    record Catch(long seed, InvariantViolation violation) {}

    /**
     * Tries the seed that caught the mutant last time. If that seed no longer catches it, searches
     * the other seeds.
     */
    private static Catch find(MutantCatalog.Mutant mutant) {
        Long before = lastCaughtBy().get(mutant.name());
        InvariantViolation again = before == null ? null : violation(mutant, SeedPlans.of(before));
        if (again != null) {
            return new Catch(before, again);
        }
        Catch found = hunt(mutant);
        System.out.println("for sim/mutants.txt: " + found.seed + " " + mutant);
        return found;
    }

    /**
     * Reads {@code sim/mutants.txt}, each line of which has a seed and the name of the mutant that
     * it catches.
     */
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

    /**
     * Runs seeds on all processors until one breaks a promise. If several do, returns the lowest.
     */
    private static Catch hunt(MutantCatalog.Mutant mutant) {
        AtomicReference<Catch> found = new AtomicReference<>(new Catch(Long.MAX_VALUE, null));
        IntStream.range(0, KINDS.size() * SEEDS)
                .mapToLong(i -> KINDS.get(i % KINDS.size()).seed(i / KINDS.size() + 1))
                .parallel()
                .filter(seed -> found.get().violation == null)
                .mapToObj(SeedPlans::of)
                .filter(mutant.mayShowIn())
                .map(plan -> new Catch(plan.seed(), violation(mutant, plan)))
                .filter(caught -> caught.violation != null)
                .forEach(caught ->
                        found.accumulateAndGet(caught, (a, b) -> a.seed < b.seed ? a : b));
        return found.get();
    }

    /**
     * Returns the violation that a plan shows with the planted bug but not without it, or null if
     * there is none.
     */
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
