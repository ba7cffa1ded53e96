package dev.minidynamo.simulation.story;

import dev.minidynamo.store.coordinator.operation.WriteOutcome;

import org.assertj.core.api.AbstractObjectAssert;

/** Assertions on the answer to a put or delete. */
public final class WriteOutcomeAssert
        extends AbstractObjectAssert<WriteOutcomeAssert, WriteOutcome> {

    WriteOutcomeAssert(WriteOutcome outcome) {
        super(outcome, WriteOutcomeAssert.class);
    }

    public void isWritten() {
        isInstanceOf(WriteOutcome.Written.class);
    }

    public void isRejected() {
        isInstanceOf(WriteOutcome.Rejected.class);
    }

    /** Expects the answer that the condition is false (412). */
    public void hasFailedItsCondition() {
        isInstanceOf(WriteOutcome.ConditionFailed.class);
    }

    public void isUnsettled() {
        isInstanceOf(WriteOutcome.Unsettled.class);
    }

    public void isIndeterminate() {
        isInstanceOf(WriteOutcome.Indeterminate.class);
    }
}
