package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;

import java.util.List;

/**
 * What happens in one run of {@link CartModel}.
 *
 * @param kinds the writes of each client
 * @param at the coordinator of each write
 * @param repeats how many writes may get a 503 and be repeated through the next coordinator
 * @param prunings how often the version vector may be shortened
 * @param shortContexts whether a context has only the entries of the values that were read
 */
record CartSetting(
        List<List<Kind>> kinds,
        List<List<Integer>> at,
        Fault fault,
        int repeats,
        int prunings,
        boolean shortContexts) {

    CartSetting(
            List<List<Kind>> kinds,
            List<List<Integer>> at,
            Fault fault,
            int repeats,
            int prunings) {
        this(kinds, at, fault, repeats, prunings, false);
    }

    CartSetting withShortContexts() {
        return new CartSetting(kinds, at, fault, repeats, prunings, true);
    }

    /** Returns the context of a read. A short one is the least that a real context includes. */
    Siblings contextOf(Siblings held) {
        List<Version> seen =
                held.seen().stream()
                        .filter(version -> !shortContexts || held.isEntryOfAValue(version))
                        .toList();
        return new Siblings(held.floor(), seen, List.of());
    }

    /** What a client does: it writes without a read, or reads and replaces what it has read. */
    enum Kind {
        ADD,
        REPLACE
    }

    enum Fault {
        NONE,
        LOST_MESSAGE,
        RESTART,
        DAMAGED_RECORD,
        LOST_DISK
    }
}
