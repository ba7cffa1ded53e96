package dev.minidynamo.core.coordinator;

import dev.minidynamo.model.Key;
import dev.minidynamo.model.Siblings;
import dev.minidynamo.model.Version;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * The {@link Chains} of the keys that were last written through this node. They are only in memory.
 * The next write of a forgotten key begins a new chain, with a number that the key has not had.
 *
 * <p>The numbers are random, but many keys begin with the same one. So the index of the store,
 * which has a table of all numbers, stays small.
 */
final class ChainMemory {

    /** They take about 10 MB. Most keys have one or two chains. */
    private static final int MOST_CHAINS = 50_000;

    private final RandomGenerator random;
    private final Map<Key, Chains> byKey = new LinkedHashMap<>();
    private int firstNumber;
    private int size;

    ChainMemory(RandomGenerator random) {
        this.random = random;
        this.firstNumber = random.nextInt();
    }

    Chains of(Key key) {
        Chains known = byKey.get(key);
        return known == null ? new Chains(firstNumber, 0, List.of()) : known;
    }

    /** Changes what is known about the chains of a key, unless they are forgotten. */
    void update(Key key, UnaryOperator<Chains> change) {
        byKey.computeIfPresent(key, (_, chains) -> change.apply(chains));
    }

    /**
     * Assigns the version of a write. Returns the context with this write; the write has the newest
     * version in it.
     */
    Siblings add(Key key, Siblings context, Version stamp) {
        Chains chains = of(key).next(context, stamp);
        put(key, chains);
        return context.including(chains.last());
    }

    /** Remembers the chains of a key, and forgets the keys that were not written lately. */
    private void put(Key key, Chains chains) {
        Chains before = byKey.remove(key);
        size += chains.all().size() - (before == null ? 0 : before.all().size());
        byKey.put(key, chains);
        while (size > MOST_CHAINS) {
            Iterator<Chains> oldest = byKey.values().iterator();
            Chains forgotten = oldest.next();
            oldest.remove();
            size -= forgotten.all().size();
            if (forgotten.firstNumber() == firstNumber) {
                firstNumber = random.nextInt();
            }
        }
    }
}
