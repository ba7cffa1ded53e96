package dev.minidynamo.store.membership;

import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Tells the operator which process to stop if two run as one member.
 *
 * <p>All nodes must give the same advice, so it names a process only if the peers use the same one
 * as this node. It is given once it has been the same for a few seconds, in which the nodes follow
 * {@link AddressRule}, and again if it changes.
 */
public final class SecondProcessAdvisor {

    /**
     * The number of ticks for which advice must stay the same before it is given. A tick takes a
     * second. A node needs two ticks to adopt the address that its senior uses, and one more to
     * tell its peers.
     */
    private static final int SETTLE_TICKS = 4;

    /** A text, and the number of ticks for which it has not changed. */
    private record Advice(String text, int ticks) {}

    private final Ring ring;
    private final MemberAddresses addresses;
    private final FailureDetector failureDetector;
    private final Map<NodeId, Advice> advice = new TreeMap<>();
    private final List<Consumer<String>> listeners = new ArrayList<>();

    SecondProcessAdvisor(Ring ring, MemberAddresses addresses, FailureDetector failureDetector) {
        this.ring = ring;
        this.addresses = addresses;
        this.failureDetector = failureDetector;
    }

    /** Calls {@code listener} with the sentences of each advice. */
    public void onAdvice(Consumer<String> listener) {
        listeners.add(listener);
    }

    /** Whether a member runs twice. The advice then needs the current rings of all peers. */
    boolean isAdvising() {
        return !advice.isEmpty();
    }

    void tick() {
        List<NodeId> twice = ring.nodes().stream().filter(failureDetector::runsTwice).toList();
        advice.keySet().retainAll(twice);
        for (NodeId member : twice) {
            String text = textFor(member);
            Advice before = advice.get(member);
            int ticks = before != null && before.text.equals(text) ? before.ticks + 1 : 0;
            advice.put(member, new Advice(text, ticks));
            if (ticks == SETTLE_TICKS) {
                listeners.forEach(listener -> listener.accept(text));
            }
        }
    }

    private String textFor(NodeId member) {
        Map<NodeId, String> others = addresses.otherAddressesOf(member);
        if (others.isEmpty()) {
            return stopTheOther(ring.members().config().member(member));
        }
        StringBuilder text = new StringBuilder("Two processes run as " + member);
        text.append(", and the members disagree: this node uses ");
        text.append(addresses.addressOf(member));
        others.forEach((peer, address) -> text.append(", " + peer + " uses " + address));
        return text
                + ". Write the address of the machine that stays into every nodes.json, restart"
                + " the nodes that have one, and stop the other machine.";
    }

    /**
     * Returns the advice for the case that all members use the process at the address of {@code
     * member}: the operator should stop the other process.
     */
    public static String stopTheOther(Member member) {
        return "Two processes run as "
                + member.id()
                + ". The cluster uses the one at "
                + member.address()
                + ", so stop the other: a machine that was replaced, or a copy of the data folder."
                + " It can join with an empty folder and an id of its own.";
    }
}
