package dev.minidynamo.store.version;

import dev.minidynamo.store.model.Version;

import org.jspecify.annotations.Nullable;

/**
 * Assigns versions to a node's writes, and decides which versions of other nodes the node accepts
 * (P8).
 */
public interface VersionSource {

    /**
     * Returns a version above all versions that this node has assigned or seen; null if the node
     * may not assign any version now, for example because its clock is wrong.
     */
    @Nullable Version next();

    /**
     * Returns how far the node's clock is ahead of the majority's, if that keeps the node from
     * assigning versions; otherwise, returns null.
     */
    @Nullable ClockLead refusal();

    /** Ensures that all later versions from {@link #next} are above {@code seen}. */
    void observe(Version seen);

    /** Whether a version is so far ahead of the cluster's time that it must not be stored. */
    boolean isTooFarAhead(Version version);

    /** Returns the time by the majority's clocks, in milliseconds since 1970. */
    long nowMillis();

    /**
     * Returns {@link #nowMillis}, or the time of the newest version that this node has assigned or
     * seen if that is later. Versions stay ahead if the clocks were set back.
     */
    long versionMillis();

    /** Whether the clocks of more than half of the nodes are known. */
    boolean knowsMajority();
}
