package dev.minidynamo.store.coordinator.operation;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.ring.Ring;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The members that a complete read or list has not heard, and whose writes it may lack (P16). */
public final class UnheardMembers {

    private final Set<NodeId> nodes = new TreeSet<>();

    /** Those that cannot catch up before they get more space, so that no repetition hears them. */
    private final Set<NodeId> stuck = new TreeSet<>();

    /**
     * Records a member that was not heard.
     *
     * @param failure its reply; null if it was not asked
     */
    public void add(NodeId node, @Nullable Reply failure, boolean isFull) {
        nodes.add(node);
        if (isFull
                && failure instanceof Reply.Refused refused
                && refused.reason() == Reply.Reason.NOT_SYNCHRONISED) {
            stuck.add(node);
        }
    }

    public List<NodeId> toList() {
        return List.copyOf(nodes);
    }

    /**
     * Returns why the request has to fail, or null. A write is on W nodes, so W unheard members can
     * hide it. The request fails if a repetition can be expected to hear enough of them. That is
     * not so if a member is down, or if W of them are too full to catch up; the answer then names
     * them.
     */
    public @Nullable DecidingCause refusal(Ring ring, Predicate<NodeId> isUp) {
        int w = ring.members().config().w();
        if (nodes.size() < w || stuck.size() >= w || !ring.nodes().stream().allMatch(isUp)) {
            return null;
        }
        return asCause(ring);
    }

    public DecidingCause asCause(Ring ring) {
        return new DecidingCause.Unheard(toList(), ring.members().config().w());
    }
}
