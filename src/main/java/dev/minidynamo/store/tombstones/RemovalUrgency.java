package dev.minidynamo.store.tombstones;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.DeadEntryCost;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.WalStore;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What the members say about the cost of their dead entries, and whether these go early. */
final class RemovalUrgency {

    private final NodeId self;
    private final Ring ring;
    private final WalStore store;

    /** The cost in the last message of each peer. */
    private final Map<NodeId, DeadEntryCost> peerCosts = new TreeMap<>();

    RemovalUrgency(NodeId self, Ring ring, WalStore store) {
        this.self = self;
        this.ring = ring;
        this.store = store;
    }

    void observe(NodeId member, DeadEntryCost cost) {
        peerCosts.put(member, cost);
    }

    private DeadEntryCost costAt(NodeId member) {
        return member.equals(self)
                ? store.upkeep().deadEntryCost()
                : peerCosts.getOrDefault(member, DeadEntryCost.UNKNOWN);
    }

    private boolean needsSpace(NodeId member) {
        return costAt(member) == DeadEntryCost.HIGH;
    }

    /** Returns a member that reports no cost, because its release removes nothing early. */
    Optional<NodeId> olderMember() {
        return ring.nodes().stream()
                .filter(member -> costAt(member) == DeadEntryCost.UNKNOWN)
                .findFirst();
    }

    boolean isEarly() {
        return ring.nodes().stream().anyMatch(this::needsSpace) && olderMember().isEmpty();
    }
}
