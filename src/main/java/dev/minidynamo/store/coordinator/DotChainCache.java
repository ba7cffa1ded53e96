package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.SiblingLimits;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * The {@link DotChains} of the keys that were last written through this node. A chain is a series
 * of writes in which each replaces the one before, and it is identified by a number; see {@link
 * Siblings}. The chains are only in memory. If the cache has forgotten a key, the next write of
 * that key begins a new chain, with a number that the key has not had.
 *
 * <p>The numbers of the chains are random, but many keys use the same number for their first chain.
 * This keeps the index of the store small, because the index has a table of all numbers in use.
 */
public final class DotChainCache {

    private final RandomGenerator random;
    private final SiblingLimits limits;
    private final Map<Key, DotChains> byKey = new LinkedHashMap<>();
    private int firstNumber;
    private int size;

    public DotChainCache(RandomGenerator random, SiblingLimits limits) {
        this.random = random;
        this.limits = limits;
        this.firstNumber = random.nextInt();
    }

    SiblingLimits limits() {
        return limits;
    }

    public DotChains of(Key key) {
        DotChains known = byKey.get(key);
        return known == null ? new DotChains(firstNumber, 0, List.of()) : known;
    }

    /** Changes what is known about the chains of a key, unless they are forgotten. */
    public void update(Key key, UnaryOperator<DotChains> change) {
        DotChains before = byKey.get(key);
        if (before != null) {
            put(key, change.apply(before));
        }
    }

    /**
     * Resets, for these keys, the count of the values that this node has sent as hints while no
     * owner could take them; see {@link SiblingWriteRound}. It is called when an owner of the keys
     * is up again.
     */
    void forgetHints(Predicate<Key> ofKeys) {
        byKey.replaceAll((key, chains) ->
                chains.hasHints() && ofKeys.test(key) ? chains.withoutHints() : chains);
    }

    /**
     * Assigns the version of a write. Returns the context with this write; the write has the newest
     * version in it.
     */
    public Siblings add(Key key, Siblings context, Version version) {
        DotChains chains = of(key).next(context, version);
        put(key, chains.limitedBy(limits));
        return context.including(chains.last());
    }

    /** Remembers the chains of a key, and forgets the keys that were not written lately. */
    private void put(Key key, DotChains chains) {
        DotChains before = byKey.remove(key);
        size += sizeOf(chains) - (before == null ? 0 : sizeOf(before));
        byKey.put(key, chains);
        while (size > limits.maxCachedChains()) {
            Iterator<DotChains> oldest = byKey.values().iterator();
            DotChains forgotten = oldest.next();
            oldest.remove();
            size -= sizeOf(forgotten);
            if (forgotten.firstNumber() == firstNumber) {
                firstNumber = random.nextInt();
            }
        }
    }

    /**
     * Returns how much a key counts toward the size of the cache: the number of its chains, but at
     * least 1. A key whose chains were all withdrawn still takes memory.
     */
    private static int sizeOf(DotChains chains) {
        return Math.max(1, chains.all().size());
    }
}
