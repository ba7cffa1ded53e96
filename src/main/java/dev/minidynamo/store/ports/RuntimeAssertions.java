package dev.minidynamo.store.ports;

/** Checks that are always enabled. A failed check means a bug. */
public final class RuntimeAssertions {

    private RuntimeAssertions() {}

    /** Throws {@link IllegalStateException} if {@code holds} is false. */
    public static void check(boolean holds, String message) {
        if (!holds) {
            throw new IllegalStateException("invariant broken: " + message);
        }
    }
}
