package dev.minidynamo.store.ports;

/** Checks that are always enabled. A failed check means a bug. */
public final class Invariants {

    private Invariants() {}

    /** Throws {@link IllegalStateException} if {@code holds} is false. */
    public static void check(boolean holds, String message) {
        if (!holds) {
            throw new IllegalStateException("invariant broken: " + message);
        }
    }
}
