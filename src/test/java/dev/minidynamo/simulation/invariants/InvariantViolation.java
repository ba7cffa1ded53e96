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
     * Creates a violation that became visible at a known time.
     *
     * @param invariant the name of the invariant, such as {@code I7}
     * @param millis the simulated time at which the violation became visible
     */
    InvariantViolation(String invariant, String what, long millis) {
        super(invariant + ": " + what, null, false, false);
        this.invariant = invariant;
        this.millis = millis;
    }

    /** Creates a violation that became visible at the moment at which it was detected. */
    public InvariantViolation(String invariant, String what) {
        this(invariant, what, Long.MAX_VALUE);
    }

    /**
     * Returns the time at which the violation became visible, in a run that lasted {@code lived}
     * milliseconds.
     */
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

    /**
     * Throws a violation unless {@code holds} is true or the invariant is excused. {@code what} is
     * evaluated only for a violation.
     */
    public static void check(boolean holds, String invariant, Supplier<String> what) {
        if (!holds && !isExcused(invariant)) {
            throw new InvariantViolation(invariant, what.get());
        }
    }
}
