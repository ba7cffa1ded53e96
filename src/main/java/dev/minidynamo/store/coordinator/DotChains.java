package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.model.SiblingLimits;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * The chains of writes that a coordinator has begun for one key, and the rule by which it assigns
 * versions to writes of a key that keeps {@link Siblings} (Dynamo §4.4).
 *
 * <p>An entry of a version vector stands for all earlier writes of a chain. So a write may continue
 * a chain only if the last write of the chain has been replaced: by this write, because its client
 * had read the last one, or by another write that W owners have stored. Otherwise the write begins
 * a new chain.
 *
 * <p>Example: two clients write "milk" and "bread" through n1, and neither has read the other's
 * value. The writes are in different chains, so a copy that has seen "bread" is still known to lack
 * "milk". A client that has read both values then writes "cake", which continues the chain of
 * "milk".
 *
 * <p>Chains let any node coordinate a write. The cost is that each concurrent write without a read
 * adds 15 bytes to the vector, until {@code VectorPruner} drops the entry.
 *
 * @param firstNumber the {@link Version#incarnation} of the first chain; the others follow
 * @param begun how many chains have been begun, including forgotten ones
 * @param all the chains that may be continued later, the oldest first
 */
public record DotChains(int firstNumber, int begun, List<Chain> all) {

    /**
     * How many chains are kept, for each value that a key may have. Each value and each write under
     * way needs a chain of its own, and a node works on up to 512 requests. With fewer chains, a
     * busy key would forget them all the time, and each new one is an entry of its vector.
     */
    private static final int CHAINS_PER_VALUE = 10;

    /**
     * One chain of writes.
     *
     * @param last the last write of the chain
     * @param replaced whether W owners are known to have replaced the last write
     * @param replacing whether the last write may be the only one that replaces the write before it
     * @param hintedBytes the size of the last write if it was sent as hints although no owner had
     *     accepted it; otherwise null
     */
    public record Chain(
            Version last, boolean replaced, boolean replacing, @Nullable Integer hintedBytes) {

        private boolean mayContinue(Siblings context) {
            return replaced || context.hasSeen(last);
        }

        private Chain learn(List<Siblings> copies, int w) {
            long without = copies.stream().filter(this::isReplacedIn).count();
            return new Chain(last, replaced || without >= w, replacing, hintedBytes);
        }

        /**
         * Whether a copy has replaced all writes of the chain. After pruning, a copy has also
         * "seen" a write that no owner has stored, and still holds the write before it.
         */
        private boolean isReplacedIn(Siblings copy) {
            return copy.hasSeen(last)
                    && copy.values().stream()
                            .noneMatch(other -> other.version().isOfSameWriter(last));
        }
    }

    /**
     * Adds the next write. It continues a chain if possible.
     *
     * @param context the writes that the client has read
     * @param version a version of this node that is above all versions in the context
     */
    public DotChains next(Siblings context, Version version) {
        Chain continued =
                all.stream().filter(other -> other.mayContinue(context)).findFirst().orElse(null);
        List<Chain> others = new ArrayList<>(all);
        others.remove(continued);

        int number = continued == null ? firstNumber + begun : continued.last.incarnation();
        Version write = new Version(version.timestamp(), version.writer(), number);
        others.add(new Chain(write, false, continued != null && !continued.replaced, null));
        return new DotChains(firstNumber, begun + (continued == null ? 1 : 0), List.copyOf(others));
    }

    /**
     * Notes that no replica has stored a write, so that its chain is free again. If the write was
     * to replace the one before it, the chain is forgotten instead: that one is still there.
     */
    public DotChains withdraw(Version write) {
        List<Chain> updated =
                all.stream()
                        .filter(other -> !(other.last.equals(write) && other.replacing))
                        .map(other ->
                                other.last.equals(write)
                                        ? new Chain(write, true, false, null)
                                        : other)
                        .toList();
        return new DotChains(firstNumber, begun, updated);
    }

    /** Returns the version of the write that was added last. */
    public Version last() {
        return all.getLast().last;
    }

    /**
     * Forgets the oldest chain if there are too many. A forgotten chain is never continued. Chains
     * that {@link #hasRoomForHint} counts are kept.
     */
    DotChains limitedBy(SiblingLimits limits) {
        if (all.size() <= CHAINS_PER_VALUE * limits.maxValues()) {
            return this;
        }
        List<Chain> kept = new ArrayList<>(all);
        all.stream().filter(other -> other.hintedBytes == null).findFirst().ifPresent(kept::remove);
        return new DotChains(firstNumber, begun, List.copyOf(kept));
    }

    /** Whether there are many chains, and the next write could continue none of them. */
    public boolean areTooMany(Siblings context, SiblingLimits limits) {
        return all.size() > limits.maxValues() / 6
                && all.stream().noneMatch(chain -> chain.mayContinue(context));
    }

    /**
     * Whether a write fits into one key together with the values that this coordinator has sent as
     * hints without an owner's consent, and that nothing is known to have replaced.
     */
    public boolean hasRoomForHint(Siblings write, SiblingLimits limits) {
        int values = write.values().size();
        long bytes = write.valueBytes();
        for (Chain other : all) {
            if (other.hintedBytes != null && !other.mayContinue(write)) {
                values++;
                bytes += other.hintedBytes;
            }
        }
        return limits.allow(values, bytes);
    }

    /** Notes that a write is sent as hints although no owner has accepted it. */
    public DotChains hinted(Siblings write) {
        Version version = write.version();
        List<Chain> updated =
                all.stream()
                        .map(other ->
                                other.last.equals(version)
                                        ? new Chain(
                                                version,
                                                other.replaced,
                                                other.replacing,
                                                write.valueBytes())
                                        : other)
                        .toList();
        return new DotChains(firstNumber, begun, updated);
    }

    /** Notes that an owner can take the hints, so that they no longer count as waiting. */
    DotChains withoutHints() {
        return new DotChains(
                firstNumber,
                begun,
                all.stream()
                        .map(other -> new Chain(other.last, other.replaced, other.replacing, null))
                        .toList());
    }

    boolean hasHints() {
        return all.stream().anyMatch(other -> other.hintedBytes != null);
    }

    /** Finds out which last writes have been replaced on W owners, whose copies are given. */
    public DotChains learn(List<Siblings> copies, int w) {
        return new DotChains(
                firstNumber, begun, all.stream().map(chain -> chain.learn(copies, w)).toList());
    }
}
