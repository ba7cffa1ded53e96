package dev.minidynamo.simulation.invariants;

import java.util.Set;
import java.util.function.Supplier;

/** A promise that a simulation found broken. */
public final class InvariantViolation extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private static final ScopedValue<Set<String>> EXCUSED = ScopedValue.newInstance();

    private final String invariant;
    private final long millis;

    /**
     * @param invariant its number, such as {@code I7}
     * @param millis when one sees it
     */
    InvariantViolation(String invariant, String what, long millis) {
        super(invariant + ": " + what, null, false, false);
        this.invariant = invariant;
        this.millis = millis;
    }

    /** One that is seen as soon as it is found. */
    public InvariantViolation(String invariant, String what) {
        this(invariant, what, Long.MAX_VALUE);
    }

    /** When one sees it in a life of so many milliseconds. */
    public long seenAt(long lived) {
        return Math.min(millis, lived);
    }

    public String invariant() {
        return invariant;
    }

    /** Runs code during which the given invariants may be broken. */
    public static void excusing(Set<String> invariants, Runnable code) {
        ScopedValue.where(EXCUSED, invariants).run(code);
    }

    static boolean isExcused(String invariant) {
        return EXCUSED.orElse(Set.of()).contains(invariant);
    }

    /** Throws unless the promise holds; {@code what} is asked only then. */
    public static void check(boolean holds, String invariant, Supplier<String> what) {
        if (!holds && !isExcused(invariant)) {
            throw new InvariantViolation(invariant, what.get());
        }
    }
}
