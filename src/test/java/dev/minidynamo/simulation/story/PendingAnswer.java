package dev.minidynamo.simulation.story;

import dev.minidynamo.simulation.invariants.InvariantViolation;

import java.util.function.Consumer;

/** The answer to a request that is under way while its story goes on. */
public final class PendingAnswer<T> implements Consumer<T> {

    private T answer;

    @Override
    public void accept(T arrived) {
        InvariantViolation.check(answer == null, "I11", () -> "answered twice: " + arrived);
        answer = arrived;
    }

    public boolean hasArrived() {
        return answer != null;
    }

    /** Returns the answer, or null if it has not arrived. */
    public T answer() {
        return answer;
    }
}
