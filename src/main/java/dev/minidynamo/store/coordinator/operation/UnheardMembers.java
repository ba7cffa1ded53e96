package dev.minidynamo.store.coordinator.operation;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The members that a complete read or list has not heard, and whose writes it may lack (P16). */
public final class UnheardMembers {

    private final Set<NodeId> nodes = new TreeSet<>();

    public void addAll(Collection<NodeId> more) {
        nodes.addAll(more);
    }

    public List<NodeId> toList() {
        return List.copyOf(nodes);
    }

    /**
     * Returns why the request has to fail, or null. A write is on W nodes, so W unheard members can
     * hide it. If all members are up, a repetition will hear them. Otherwise, the answer names
     * them.
     */
    public @Nullable String refusal(Ring ring, Predicate<NodeId> isUp) {
        if (nodes.size() < ring.members().config().w() || !ring.nodes().stream().allMatch(isUp)) {
            return null;
        }
        return "all members are up, but "
                + String.join(" and ", nodes.stream().map(NodeId::value).toList())
                + " could not answer yet";
    }
}
