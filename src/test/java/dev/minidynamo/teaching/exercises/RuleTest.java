package dev.minidynamo.teaching.exercises;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.teaching.recording.Finding;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.stream.IntStream;
import dev.minidynamo.teaching.lessons.Change;

/** The store's own rules keep every promise in the runs that judge the rules of visitors. */
@Execution(ExecutionMode.CONCURRENT)
class RuleTest {

    @ParameterizedTest
    @EnumSource
    void theStoresOwnRulePassesTheFirstRuns(Rule rule) {
        assertThatRunsPass(rule, 1, 30);
    }

    @Tag("thorough")
    @ParameterizedTest
    @EnumSource
    void theStoresOwnRulePassesAllRuns(Rule rule) {
        assertThatRunsPass(rule, 31, 200);
    }

    private static void assertThatRunsPass(Rule rule, int first, int last) {
        IntStream.rangeClosed(first, last)
                .parallel()
                .forEach(run -> {
                    Finding finding = rule.run(run, Change.NOTHING).finding();
                    String address =
                            "http://localhost:8080/simulate?rule=%s&run=%d&event=%d"
                                    .formatted(rule.address(), run, finding.event());
                    assertThat(finding.text()).as("see %s", address).isEmpty();
                });
    }
}
