package dev.minidynamo.simulation.story;

import dev.minidynamo.store.coordinator.operation.ReadOutcome;

import org.assertj.core.api.AbstractObjectAssert;
import org.assertj.core.api.Assertions;

/** Assertions on the answer to a get. */
public final class ReadOutcomeAssert extends AbstractObjectAssert<ReadOutcomeAssert, ReadOutcome> {

    ReadOutcomeAssert(ReadOutcome outcome) {
        super(outcome, ReadOutcomeAssert.class);
    }

    /** Expects the value of a key that keeps no siblings. */
    public void isFound() {
        isInstanceOf(ReadOutcome.Value.class);
    }

    /** Expects exactly these values, in any order. */
    public void hasValues(String... texts) {
        Assertions.assertThat(StoryTerms.textsOf(actual.values()))
                .as("%s", actual)
                .containsExactlyInAnyOrder(texts);
    }

    /** Expects the answer that there is no value (404). */
    public void isMissing() {
        isInstanceOf(ReadOutcome.NotFound.class);
    }

    /** Expects a refusal (503). */
    public void isUnavailable() {
        isInstanceOf(ReadOutcome.Unavailable.class);
    }
}
