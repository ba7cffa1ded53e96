package dev.minidynamo.dashboard.control;

import dev.minidynamo.api.NodeReport;
import dev.minidynamo.client.NodeApi.LinkRule;
import dev.minidynamo.process.LinkFaultRequest;
import dev.minidynamo.store.model.NodeId;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The faults of links that this dashboard has ordered, and the processes that have received them.
 * {@link LinkFaultSender} sends what this class finds missing. Thread-safe.
 *
 * <p>A node keeps its faults only in memory, so each new process needs them again. The start time
 * in a node's report identifies its process. Example: the link between n1 and n2 is cut, and a
 * report of n1 lacks the cut. If n1 has a new process, it gets the cut again. If the process that
 * had confirmed the cut still runs, someone else has healed the link, and the cut is forgotten.
 */
final class WantedLinkFaults {

    private static final long NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

    /** The process of a node that has answered an order, and whether it has accepted the order. */
    private record Receipt(long startedMillis, boolean accepted) {}

    private record Order(LinkFaultRequest fault, long untilNanos, Map<NodeId, Receipt> receipts) {

        boolean concerns(NodeId node) {
            return fault.a().equals(node) || fault.b().equals(node);
        }

        NodeId peerOf(NodeId node) {
            return fault.a().equals(node) ? fault.b() : fault.a();
        }

        boolean isUnknownTo(NodeId node, NodeReport report) {
            Receipt receipt = receipts.get(node);
            return concerns(node)
                    && (receipt == null || receipt.startedMillis != report.startedMillis());
        }

        boolean hasVanishedFrom(NodeId node, NodeReport report) {
            if (!new Receipt(report.startedMillis(), true).equals(receipts.get(node))) {
                return false;
            }
            NodeReport.Link reported = report.links().get(peerOf(node).value());
            return reported == null
                    || reported.drop() != fault.drop()
                    || reported.delayMillis() != fault.delayMillis()
                    || reported.lossPercent() != fault.lossPercent();
        }
    }

    private final LongSupplier monotonicNanos;

    /** The orders, by the two nodes of their link. */
    private final Map<Set<NodeId>, Order> orders = new LinkedHashMap<>();

    /** The nodes that have not answered the last healing yet. */
    private final Set<NodeId> unhealed = new HashSet<>();

    WantedLinkFaults(LongSupplier monotonicNanos) {
        this.monotonicNanos = monotonicNanos;
    }

    /** Orders a fault, which replaces an earlier fault of its link. */
    synchronized void order(LinkFaultRequest fault) {
        long until = monotonicNanos.getAsLong() + fault.seconds() * NANOS_PER_SECOND;
        orders.put(Set.of(fault.a(), fault.b()), new Order(fault, until, new HashMap<>()));
    }

    synchronized void withdraw(LinkFaultRequest fault) {
        orders.remove(Set.of(fault.a(), fault.b()));
    }

    /** Withdraws all faults, and orders a healing of these nodes. */
    synchronized void orderHealing(Collection<NodeId> nodes) {
        orders.clear();
        unhealed.addAll(nodes);
    }

    /** Forgets all other nodes, so that a later node with the same name inherits no fault. */
    synchronized void retainNodes(Collection<NodeId> nodes) {
        orders.keySet().removeIf(link -> !nodes.containsAll(link));
        unhealed.retainAll(nodes);
    }

    /**
     * Forgets the faults that someone else has healed or replaced. The report must have been
     * requested after the node's last receipt.
     */
    synchronized void forgetVanished(NodeId node, NodeReport report) {
        current().removeIf(order -> order.hasVanishedFrom(node, report));
    }

    /** Whether a node has an order, so that its report is of interest. */
    synchronized boolean concerns(NodeId node) {
        return unhealed.contains(node)
                || current().stream().anyMatch(order -> order.concerns(node));
    }

    /** Whether a report shows that the node has nothing to be sent, and has lost no fault. */
    synchronized boolean agreesWith(NodeId node, NodeReport report) {
        return !unhealed.contains(node)
                && current().stream()
                        .noneMatch(order ->
                                order.isUnknownTo(node, report)
                                        || order.hasVanishedFrom(node, report));
    }

    synchronized boolean needsHealing(NodeId node) {
        return unhealed.contains(node);
    }

    synchronized void recordHealing(NodeId node) {
        unhealed.remove(node);
    }

    /** Returns the rules that a process has not answered yet, each with the time that is left. */
    synchronized List<LinkRule> missingRules(NodeId node, NodeReport report) {
        long now = monotonicNanos.getAsLong(); // read first, so that each order has time left
        return current().stream()
                .filter(order -> order.isUnknownTo(node, report))
                .map(order ->
                        new LinkRule(
                                order.peerOf(node),
                                order.fault.drop(),
                                order.fault.delayMillis(),
                                order.fault.lossPercent(),
                                (int) Math.ceilDiv(order.untilNanos - now, NANOS_PER_SECOND)))
                .toList();
    }

    /** Records that the process which has sent {@code report} has accepted or refused a rule. */
    synchronized void recordReceipt(
            NodeId node, NodeReport report, LinkRule rule, boolean accepted) {
        Order order = orders.get(Set.of(node, rule.peer()));
        if (order != null) {
            order.receipts.put(node, new Receipt(report.startedMillis(), accepted));
        }
    }

    synchronized List<LinkFaultRequest> faults() {
        return current().stream().map(Order::fault).toList();
    }

    /** Drops the orders that have ended, and returns a view of the others. */
    private Collection<Order> current() {
        long now = monotonicNanos.getAsLong();
        orders.values().removeIf(order -> now - order.untilNanos >= 0);
        return orders.values();
    }
}
