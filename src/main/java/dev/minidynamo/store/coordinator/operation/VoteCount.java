package dev.minidynamo.store.coordinator.operation;

/**
 * A count of answers: how many have come, how many may still come, and how many are needed.
 *
 * <p>For example, a write with W=2 to three replicas, of which one has stored it and one has
 * failed, is {@code new VoteCount(1, 1, 2)} and still pending.
 */
public record VoteCount(int filled, int open, int needed) {

    public enum State {
        PENDING,
        REACHED,
        IMPOSSIBLE
    }

    public State state() {
        if (filled >= needed) {
            return State.REACHED;
        }
        return filled + open >= needed ? State.PENDING : State.IMPOSSIBLE;
    }
}
