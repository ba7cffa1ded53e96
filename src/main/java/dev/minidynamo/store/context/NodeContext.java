package dev.minidynamo.store.context;

import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.ring.Ring;

/**
 * What nearly every part of a node needs in order to work with the other nodes. It has nothing to
 * do with the context of a write, which names the versions that a client has seen.
 *
 * <p>Nothing else belongs in this record, so that a constructor still shows which other parts its
 * class works with. A pure rule takes plain values instead.
 *
 * @param ring the current ring; the object stays the same when the members change
 * @param transport sends requests to any node of the ring, including this one
 */
public record NodeContext(
        NodeId self,
        Ring ring,
        Clock clock,
        Scheduler scheduler,
        Transport transport,
        FailureDetector failureDetector) {

    /** Returns this context with another transport, for example one that counts the requests. */
    public NodeContext withTransport(Transport other) {
        return new NodeContext(self, ring, clock, scheduler, other, failureDetector);
    }
}
