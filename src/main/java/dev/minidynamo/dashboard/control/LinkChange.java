package dev.minidynamo.dashboard.control;

import dev.minidynamo.api.ControlRequests;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.process.ControlException;
import dev.minidynamo.process.LinkFaultRequest;
import dev.minidynamo.store.model.NodeId;

import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * The faults that one request orders: the same fault for each link from one group of nodes to
 * another. The factories throw {@link ControlException} if the request is not valid.
 *
 * @param faults at least one
 */
public record LinkChange(Kind kind, List<LinkFaultRequest> faults) {

    public enum Kind {
        CUT,
        SLOW,
        SPLIT
    }

    /**
     * The default delay of a slow link. It is visible in the charts, but too short to make requests
     * time out.
     */
    private static final int DEFAULT_DELAY_MILLIS = 200;

    /**
     * The default duration of a link's fault. It is long enough for the nodes to notice the fault,
     * and for the user to see its effect.
     */
    private static final int DEFAULT_SECONDS = 30;

    /**
     * Returns the fault of one link, or of all links of a node. Slowing a node leaves out its cut
     * links, because that would end a split that the user has not mentioned.
     */
    static LinkChange of(
            ControlRequests.Link request,
            List<NodeId> members,
            BiPredicate<NodeId, NodeId> alreadyCut) {
        boolean cuts = isCut(request);
        if (request.a() == null || request.a().isEmpty()) {
            throw ControlException.badRequest("a is missing; it must be the id of a node.");
        }
        NodeId a = ControlForms.nodeId(request.a());
        List<NodeId> peers;
        if (request.b() != null) {
            peers = List.of(ControlForms.nodeId(request.b()));
        } else {
            peers =
                    others(List.of(a), members).stream()
                            .filter(peer -> cuts || !alreadyCut.test(a, peer))
                            .toList();
            if (peers.isEmpty()) {
                throw new ControlException(
                        "All links of " + a + " are cut, so none can be slowed.");
            }
        }
        int delay =
                Objects.requireNonNullElse(
                        request.delayMillis(),
                        request.lossPercent() == null ? DEFAULT_DELAY_MILLIS : 0);
        int loss = Objects.requireNonNullElse(request.lossPercent(), 0);
        int seconds = Objects.requireNonNullElse(request.seconds(), DEFAULT_SECONDS);
        return new LinkChange(
                cuts ? Kind.CUT : Kind.SLOW,
                peers.stream()
                        .map(b -> new LinkFaultRequest(a, b, cuts, delay, loss, seconds))
                        .toList());
    }

    private static boolean isCut(ControlRequests.Link request) {
        return switch (Objects.requireNonNullElse(request.kind(), "")) {
            case "cut" -> true;
            case "slow" -> false;
            case "" -> request.delayMillis() == null && request.lossPercent() == null;
            default ->
                    throw ControlException.badRequest(
                            "kind is \"" + request.kind() + "\"; it must be cut or slow.");
        };
    }

    /** Returns the cuts that separate some members from all others. */
    public static LinkChange split(ControlRequests.Split request, List<NodeId> members) {
        List<NodeId> side =
                request.nodes() == null
                        ? members.subList(0, members.size() / 2)
                        : request.nodes().stream().map(ControlForms::nodeId).distinct().toList();
        List<NodeId> others = others(side, members);
        if (side.isEmpty() || others.isEmpty()) {
            throw ControlException.badRequest(
                    "A split needs a node on each side, so name some of the nodes, but not all.");
        }
        int seconds = Objects.requireNonNullElse(request.seconds(), LinkFaultRequest.MAX_SECONDS);
        return new LinkChange(
                Kind.SPLIT,
                side.stream()
                        .flatMap(a ->
                                others.stream()
                                        .map(b -> new LinkFaultRequest(a, b, true, 0, 0, seconds)))
                        .toList());
    }

    private static List<NodeId> others(List<NodeId> chosen, List<NodeId> members) {
        for (NodeId node : chosen) {
            if (!members.contains(node)) {
                throw ControlException.notFound("The cluster has no node " + node + ".");
            }
        }
        if (members.size() == 1) {
            throw new ControlException("The cluster has only one node, so it has no links.");
        }
        return members.stream().filter(node -> !chosen.contains(node)).toList();
    }

    /** Returns the links that this change cuts. */
    List<ClusterSnapshot.Link> cuts() {
        return faults.stream()
                .filter(LinkFaultRequest::drop)
                .map(fault -> ClusterSnapshot.Link.cut(fault.a().value(), fault.b().value()))
                .toList();
    }

    /** Returns words such as "the link between n1 and n2", or "the links of n3 to n1 and n2". */
    public String links() {
        String a = side(LinkFaultRequest::a);
        String b = side(LinkFaultRequest::b);
        return faults.size() == 1
                ? "the link between " + a + " and " + b
                : "the links of " + a + " to " + b;
    }

    /** Returns a clause such as "the link between n1 and n2 is cut for 30 s". */
    String describe() {
        if (kind == Kind.SPLIT) {
            return "the network is split: %s on one side, %s on the other"
                    .formatted(side(LinkFaultRequest::a), side(LinkFaultRequest::b));
        }
        LinkFaultRequest fault = faults.getFirst();
        boolean one = faults.size() == 1;
        String loss =
                (one ? " and loses %d %% of its messages" : " and lose %d %% of their messages")
                        .formatted(fault.lossPercent());
        String effect =
                fault.drop()
                        ? "cut"
                        : "slowed by "
                                + fault.delayMillis()
                                + " ms"
                                + (fault.lossPercent() == 0 ? "" : loss);
        return "%s %s %s for %d s".formatted(links(), one ? "is" : "are", effect, fault.seconds());
    }

    /**
     * Returns a sentence for each cut that separates two nodes on the same side of this split.
     * Without them, {@link #describe} would suggest that these nodes reach each other.
     */
    List<String> cutsWithinSides(List<LinkFaultRequest> inForce) {
        return inForce.stream()
                .filter(fault -> kind == Kind.SPLIT && fault.drop() && !faults.contains(fault))
                .map(cut -> "The link between %s and %s is still cut.".formatted(cut.a(), cut.b()))
                .toList();
    }

    private String side(Function<LinkFaultRequest, NodeId> end) {
        return DisplayFormat.list(faults.stream().map(end).map(NodeId::value).distinct().toList());
    }
}
