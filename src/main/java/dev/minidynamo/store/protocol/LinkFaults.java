package dev.minidynamo.store.protocol;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Injected faults on the links between a node and its peers, for scenarios and tests. Each link can
 * lose or delay messages in both directions, and heals after some time. Thread-safe.
 */
public final class LinkFaults {

    /** A fault that somebody has forgotten ends by itself. */
    private static final int MAX_SECONDS = 3600;

    /** No client waits longer, so more delay would only cut the link. */
    private static final int MAX_DELAY_MILLIS = 60_000;

    /**
     * The faults of one link. Until the monotonic time {@code untilNanos}, the link loses all
     * messages or a percentage of them, and delays the others.
     */
    public record Rule(boolean drop, int delayMillis, int lossPercent, long untilNanos) {

        /** Whether a message is lost; {@code draw} is a random number from 0 to 99. */
        public boolean loses(int draw) {
            return drop || draw < lossPercent;
        }
    }

    private final boolean enabled;
    private final LongSupplier monotonicNanos;
    private final Map<NodeId, Rule> rules = new ConcurrentHashMap<>();

    public LinkFaults(boolean enabled, LongSupplier monotonicNanos) {
        this.enabled = enabled;
        this.monotonicNanos = monotonicNanos;
    }

    public boolean enabled() {
        return enabled;
    }

    /** Returns the active rule for the link to {@code peer}, or null. */
    public @Nullable Rule rule(NodeId peer) {
        Rule rule = rules.get(peer);
        return rule == null || monotonicNanos.getAsLong() - rule.untilNanos() >= 0 ? null : rule;
    }

    /**
     * Sets the rule for the link to {@code peer}, and replaces an earlier one.
     *
     * @throws IllegalArgumentException if fault injection is disabled or a value is not valid; the
     *     message says why
     */
    public void put(NodeId peer, boolean drop, int delayMillis, int lossPercent, int seconds) {
        if (!enabled) {
            throw new IllegalArgumentException(
                    "fault injection is disabled on this node, so its links cannot be cut");
        }
        requireWithin("seconds", seconds, 1, MAX_SECONDS);
        requireWithin("delayMillis", delayMillis, 0, MAX_DELAY_MILLIS);
        requireWithin("lossPercent", lossPercent, 0, 100);
        long until = monotonicNanos.getAsLong() + seconds * 1_000_000_000L;
        rules.put(peer, new Rule(drop, delayMillis, lossPercent, until));
    }

    public void heal() {
        rules.clear();
    }

    public void heal(NodeId peer) {
        rules.remove(peer);
    }

    /** Returns the time until a rule ends, in milliseconds; at least 0. */
    public long millisLeft(Rule rule) {
        return Math.max(0, rule.untilNanos() - monotonicNanos.getAsLong()) / Clock.NANOS_PER_MILLI;
    }

    /** Returns the active rules, sorted by peer. */
    public Map<NodeId, Rule> inForce() {
        Map<NodeId, Rule> live = new TreeMap<>(rules);
        live.keySet().removeIf(peer -> rule(peer) == null);
        return live;
    }

    private static void requireWithin(String field, int value, int min, int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(
                    field + " is " + value + "; it must be " + min + " to " + max);
        }
    }
}
