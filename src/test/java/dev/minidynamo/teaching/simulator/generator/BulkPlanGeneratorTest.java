package dev.minidynamo.teaching.simulator.generator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.teaching.simulator.ClientSteps;
import dev.minidynamo.teaching.simulator.FaultKind;
import dev.minidynamo.teaching.simulator.PlanStep;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimulationPlan;

import org.junit.jupiter.api.Test;

import java.util.EnumSet;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

class BulkPlanGeneratorTest {

    @Test
    void withoutAntiEntropyNoCoordinatorDiesBeforeItHasStoredItsHints() {
        List<SimulationPlan> plans =
                LongStream.range(0, 300)
                        .mapToObj(i ->
                                BulkPlanGenerator.of(
                                        BulkPlanGenerator.FIRST_SEED + i,
                                        EnumSet.allOf(FaultKind.class)))
                        .filter(plan -> plan.spec().comparison() == SimClusterSpec.Comparison.NEVER)
                        .toList();

        assertThat(plans).isNotEmpty();
        for (SimulationPlan plan : plans) {
            assertThat(plan.steps().stream().flatMap(BulkPlanGeneratorTest::requestsIn))
                    .filteredOn(request -> request.verb() != PlanStep.Verb.GET)
                    .allMatch(write -> write.node() < plan.spec().nodes() - 1)
                    .allMatch(write -> write.atMillis() < PlanTheme.HOLDERS_RESTART_MILLIS - 2_000);
        }
    }

    private static Stream<PlanStep.Request> requestsIn(PlanStep step) {
        return switch (step) {
            case PlanStep.Request request -> Stream.of(request);
            case ClientSteps.Batch batch -> batch.lines().stream();
            default -> Stream.of();
        };
    }
}
