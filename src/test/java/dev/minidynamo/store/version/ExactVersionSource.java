package dev.minidynamo.store.version;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.Clock;

/** Versions of a node whose clock is always right. */
public record ExactVersionSource(
        NodeId self, Clock clock, HybridLogicalClock hlc, boolean knowsMajority)
        implements VersionSource {

    public ExactVersionSource(NodeId self, Clock clock) {
        this(self, clock, true);
    }

    public ExactVersionSource(NodeId self, Clock clock, boolean knowsMajority) {
        this(self, clock, new HybridLogicalClock(clock, 0), knowsMajority);
    }

    public ExactVersionSource(NodeId self, Clock clock, HybridLogicalClock hlc) {
        this(self, clock, hlc, true);
    }

    @Override
    public Version next() {
        return new Version(hlc.next(), self, 1);
    }

    @Override
    public ClockLead refusal() {
        return null;
    }

    @Override
    public void observe(Version seen) {
        hlc.observe(seen.timestamp());
    }

    @Override
    public boolean isTooFarAhead(Version version) {
        return false;
    }

    @Override
    public long nowMillis() {
        return clock.wallMillis();
    }

    @Override
    public long versionMillis() {
        return hlc.peek() >>> Version.COUNTER_BITS;
    }
}
