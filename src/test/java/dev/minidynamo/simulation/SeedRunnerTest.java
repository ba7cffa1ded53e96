package dev.minidynamo.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.parallel.ResourceAccessMode.READ;
import static org.junit.jupiter.api.parallel.ResourceLockTarget.CHILDREN;

import dev.minidynamo.simulation.invariants.InvariantViolation;
import dev.minidynamo.simulation.mutants.MutantCatalog;
import dev.minidynamo.simulation.support.PlanShrinker;
import dev.minidynamo.simulation.support.SavedRun;
import dev.minidynamo.simulation.support.SeedKind;
import dev.minidynamo.simulation.support.SeedRunner;
import dev.minidynamo.simulation.support.SeedSearch;
import dev.minidynamo.simulation.support.Simulation;
import dev.minidynamo.teaching.recording.ClientObservations;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.replay.Replay;
import dev.minidynamo.teaching.simulator.SimNodeFactory;
import dev.minidynamo.teaching.simulator.SimulationPlan;
import dev.minidynamo.teaching.simulator.generator.SeedPlans;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

import tools.jackson.databind.json.JsonMapper;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Tests the report of a failing seed. It uses planted bugs, because the real code has no failing
 * seed.
 */
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock(value = "target/seeds", mode = READ, target = CHILDREN)
@Tag("slow")
class SeedRunnerTest {

    private static final Pattern REPORT =
            Pattern.compile(
                    "(?s)(\\w+): .*\n"
                            + "  replay: \\./mvnw test -Dtest=SimulationTest"
                            + " \"-Ddynamo\\.seed=(\\d+)\"\n"
                            + "  watch: .* open target.seeds.\\2\\.json as a saved replay .*\n"
                            + "  shrunk from (\\d+) to (\\d+) steps:\n"
                            + "seed \\2, .*");

    private static SimNodeFactory mutant(String name) {
        return MutantCatalog.all().stream()
                .filter(mutant -> mutant.name().equals(name))
                .findFirst()
                .orElseThrow()
                .nodeFactory();
    }

    private static Matcher reportOf(SimNodeFactory mutant) {
        List<Long> seeds = LongStream.rangeClosed(1, 50).boxed().toList();
        SeedRunner.Result result = new SeedRunner(SeedPlans::of, mutant, 1).run(seeds);
        Matcher report = REPORT.matcher(result.failures().getFirst());
        assertThat(report.matches()).as(result.failures().getFirst()).isTrue();
        return report;
    }

    @Test
    void aFailurePrintsOneCommandAndASmallPlan() {
        Matcher report =
                reportOf(mutant("a write that failed or was refused counts as acknowledged"));
        int before = Integer.parseInt(report.group(3));
        int after = Integer.parseInt(report.group(4));
        assertThat(before).isGreaterThan(20);
        assertThat(after).isLessThan(before / 2);
    }

    @Test
    void theSeedOfAFailureBreaksTheSamePromiseInTheSameWayAgain() {
        SimNodeFactory mutant = mutant("nothing is ever synced");
        Matcher report = reportOf(mutant);
        SimulationPlan plan = SeedPlans.of(Long.parseLong(report.group(2)));
        Simulation.Verdict once = Simulation.run(plan, mutant, true);
        Simulation.Verdict again = Simulation.run(plan, mutant, false);
        assertThat(once.violation().invariant()).isEqualTo(report.group(1));
        assertThat(again.violation().getMessage()).isEqualTo(once.violation().getMessage());
        assertThat(again.traceHash()).isEqualTo(once.traceHash());
        assertThat(once.lines()).isNotEmpty();
    }

    /**
     * Runs alone, because another planted bug can fail with the same seed, and replace the file.
     */
    @Test
    @ResourceLock("target/seeds")
    void theSavedReplayOfAFailureHasTheRequestsOfItsTraceAndOpensAtTheWrongAnswer() {
        SimNodeFactory mutant =
                mutant("a strict write is stamped by its coordinator's clock alone");
        long seed = Long.parseLong(reportOf(mutant).group(2));
        SimulationPlan plan = SeedPlans.of(seed);
        Simulation.Verdict failed = Simulation.run(plan, mutant, true);

        Recording saved =
                JsonMapper.shared().readValue(SavedRun.fileOf(seed), Replay.class).recording();

        List<Long> answeredMicros =
                saved.messages().stream()
                        .filter(message -> message.to() == Recording.CLIENT)
                        .map(message -> saved.events().get(message.sent()).micros())
                        .toList();
        List<Long> tracedMicros =
                failed.lines().stream()
                        .filter(line -> line.matches("(?s).* client: .* of key-.*"))
                        .map(line -> Long.valueOf(line.strip().split(" ")[0].replace(".", "")))
                        .toList();
        assertThat(tracedMicros).isNotEmpty();
        assertThat(answeredMicros).endsWith(tracedMicros.toArray(Long[]::new));
        assertThat(failed.violation().getMessage()).startsWith(saved.finding().text());
        long seenMillis = failed.violation().seenAt(failed.virtualMillis());
        assertThat(seenMillis).isLessThan(plan.activeMillis());
        assertThat(saved.events().get(saved.finding().event()).micros() / 1_000)
                .isBetween(seenMillis - 2, seenMillis);
    }

    @Test
    void aSavedRunWithConditionsShowsBallotsAndProposalsByName() {
        long seed = SeedKind.CONDITIONS.seed(0);
        SavedRun.save(Simulation.run(SeedPlans.of(seed)), SimNodeFactory.PRODUCTION);

        Recording recording =
                JsonMapper.shared().readValue(SavedRun.fileOf(seed), Replay.class).recording();

        assertThat(recording.versions())
                .extracting(Recording.Version::value)
                .contains("cleared proposal")
                .anyMatch(value -> value.startsWith("ballot by n"))
                .anyMatch(value -> value.startsWith("proposal: "));
        assertThat(recording.messages())
                .anyMatch(message -> message.text().endsWith(", with a condition"));
        assertThat(recording.told().contradictions())
                .noneMatch(ClientObservations.Contradiction::broken);
    }

    @Test
    void aRunThatDiffersWhenItIsRepeatedIsNotSaved() {
        Simulation.Verdict run = Simulation.run(SeedPlans.of(51));

        assertThat(SavedRun.save(run, mutant("nothing is ever synced")))
                .startsWith("The run was not saved");
    }

    @Test
    void aShrunkScenarioStillBreaksTheSamePromise() {
        SimNodeFactory mutant = mutant("nothing is ever synced");
        SimulationPlan plan = SeedPlans.of(Long.parseLong(reportOf(mutant).group(2)));
        InvariantViolation violation = Simulation.run(plan, mutant, false).violation();
        SimulationPlan small =
                PlanShrinker.shrink(
                        plan,
                        violation,
                        candidate -> Simulation.run(candidate, mutant, false).violation(),
                        100);
        assertThat(small.steps()).hasSizeLessThan(plan.steps().size());
        assertThat(Simulation.run(small, mutant, false).violation().invariant())
                .isEqualTo(violation.invariant());
    }

    @Test
    void seedsThatFailedBeforeRunFirst() {
        List<Long> old = SimulationTest.oldFailures();
        assertThat(old).isNotEmpty();
        assertThat(SimulationTest.seedsOfARun()).startsWith(old.toArray(Long[]::new));
        assertThat(SimulationTest.seedsOfARun()).hasSizeGreaterThan(old.size());
    }

    @Test
    void aSearchGoesOnAfterAFailureAndListsEachSeedWithItsPromise() {
        SimNodeFactory mutant =
                mutant("a replica acknowledges a write or a hint before it is durable");
        List<SeedKind> kinds = List.of(SeedKind.ANY, SeedKind.CARTS);
        List<String> printed = new ArrayList<>();

        List<SeedSearch.Failure> failures =
                new SeedSearch(kinds, mutant, 1, printed::add).run(Duration.ofHours(1), 8);

        assertThat(failures)
                .hasSizeGreaterThan(1)
                .allSatisfy(failure -> {
                    assertThat(failure.kind().run(failure.seed(), mutant).invariant())
                            .isEqualTo(failure.promise());
                    assertThat(printed).contains(failure.toString());
                });
        assertThat(printed.getLast())
                .startsWith("8 seeds from number 1 on, " + failures.size() + " failed");
    }
}
