package dev.minidynamo.store.ports;

/** Checks that are always enabled. A failed check means a bug. */
public final class RuntimeAssertions {

    private RuntimeAssertions() {}

    /** Throws {@link IllegalStateException} if {@code condition} is false. */
    public static void check(boolean condition, String message) {
        if (!condition) {
            throw new IllegalStateException("invariant broken: " + message);
        }
    }
}
