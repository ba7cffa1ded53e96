package dev.minidynamo.server.admin;

import dev.minidynamo.api.MembersReport;
import dev.minidynamo.api.MembersReport.Move;
import dev.minidynamo.server.http.EventLoopCaller;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.web.ProblemException;

import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code /admin/ring}: shows the members of the ring, adds members and removes them. */
@RestController
@RequestMapping("/admin/ring")
final class RingController {

    /**
     * How long to wait for the other members. The time is short, so that the list of members
     * appears quickly even if a member is down.
     */
    private static final long SHARE_RING_TIMEOUT_MILLIS = 1_000;

    private static final Pattern ADDRESS =
            Pattern.compile("([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+]):[1-9]\\d{0,4}");

    private final EventLoopCaller loopCaller;
    private final Node node;

    RingController(EventLoopCaller loopCaller, Node node) {
        this.loopCaller = loopCaller;
        this.node = node;
    }

    record NewNode(
            @Nullable String id,
            @Nullable String addr,
            @Nullable String zone,
            @Nullable String agent) {}

    @GetMapping
    MembersReport ring() {
        Ring ring = node.ring();
        Membership members = ring.members();
        Map<NodeId, Reply.SharedRing> sharedRings = new TreeMap<>();
        Request share = new Request.ShareRing(members);
        Map<NodeId, Reply> replies =
                loopCaller.await(done ->
                        node.coordinator()
                                .askAll(ring.nodes(), share, SHARE_RING_TIMEOUT_MILLIS, done));
        replies.forEach((member, reply) -> {
            if (reply instanceof Reply.SharedRing shared) {
                sharedRings.put(member, shared);
            }
        });
        ClusterConfig config = members.config();
        return new MembersReport(
                config.cluster(),
                config.n(),
                config.r(),
                config.w(),
                config.vnodes(),
                config.siblings(),
                members.changes(),
                Long.toHexString(ring.fingerprint()),
                isSettled(members, sharedRings),
                config.nodes().stream()
                        .map(member -> view(ring, member, sharedRings.get(member.id())))
                        .toList());
    }

    private static boolean isSettled(
            Membership members, Map<NodeId, Reply.SharedRing> sharedRings) {
        return members.leaving() == null
                && members.config().ids().stream()
                        .map(sharedRings::get)
                        .allMatch(shared ->
                                shared != null
                                        && shared.members().changes() == members.changes()
                                        && shared.pending() == 0
                                        && shared.toHandOver() == 0);
    }

    private static MembersReport.Node view(
            Ring ring, ClusterConfig.Member member, Reply.@Nullable SharedRing shared) {
        return new MembersReport.Node(
                member.id(),
                member.address(),
                member.zone(),
                member.agent(),
                ring.ownership(member.id()),
                member.id().equals(ring.members().leaving()),
                shared != null,
                shared == null ? null : shared.members().changes(),
                shared == null ? null : shared.pending(),
                shared == null ? null : shared.toHandOver());
    }

    /** Adds a node, which must have been started with an empty data folder. */
    @PostMapping("/nodes")
    MembersReport.Change add(
            @RequestBody NewNode newNode,
            @RequestParam(name = "dry-run", defaultValue = "false") boolean dryRun) {
        if (newNode.id() == null || newNode.addr() == null) {
            throw ProblemException.badRequest(
                    "id or addr is missing; send {\"id\":\"n4\",\"addr\":\"host:port\"}");
        }
        ClusterConfig.Member member =
                new ClusterConfig.Member(
                        id(newNode.id()),
                        address("addr", newNode.addr()),
                        newNode.zone() == null ? "" : newNode.zone(),
                        newNode.agent() == null ? null : address("agent", newNode.agent()));
        return change(current -> current.with(member), dryRun);
    }

    /**
     * Removes members from the ring.
     *
     * @param ids the names of the members, separated by commas; more than one name is allowed only
     *     if {@code dead} is true
     * @param dead whether the members are down for good and cannot hand over their data
     * @param temporarySince the epoch of the ring just before a temporary member joined. The caller
     *     gives this epoch only if {@code nodes.json} decided the members at that time. Once the
     *     temporary member has left, the file then decides the members again
     */
    @DeleteMapping("/nodes/{ids}")
    MembersReport.Change remove(
            @PathVariable String ids,
            @RequestParam(defaultValue = "false") boolean dead,
            @RequestParam(name = "temporary-since", required = false) @Nullable Long temporarySince,
            @RequestParam(name = "dry-run", defaultValue = "false") boolean dryRun) {
        List<NodeId> members =
                Stream.of(ids.split(",")).map(RingController::id).distinct().toList();
        if (members.isEmpty()) {
            throw ProblemException.badRequest("the name of a member is missing");
        }
        for (NodeId member : members) {
            if (!node.ring().members().contains(member)) {
                throw new ProblemException(
                        404, member + " is not a member; the members are " + node.ring().nodes());
            }
        }
        if (members.size() > 1 && !dead) {
            throw ProblemException.badRequest(
                    "only one node can leave at a time, unless dead=true");
        }
        return change(
                current ->
                        dead
                                ? current.without(members.toArray(NodeId[]::new))
                                : node.ringChanges()
                                        .withLeaving(current, members.getFirst(), temporarySince),
                dryRun);
    }

    private static String address(String field, String text) {
        if (!ADDRESS.matcher(text).matches()) {
            throw ProblemException.badRequest(
                    field
                            + " is \""
                            + ProblemException.excerpt(text)
                            + "\"; it must be host:port, such as 127.0.0.1:9004");
        }
        return text;
    }

    private static NodeId id(String text) {
        try {
            return new NodeId(text);
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest(ProblemException.excerpt(e.getMessage()));
        }
    }

    private MembersReport.Change change(UnaryOperator<Membership> change, boolean dryRun) {
        Membership next;
        try {
            next = change.apply(node.ring().members());
        } catch (IllegalArgumentException impossible) {
            throw new ProblemException(409, String.valueOf(impossible.getMessage()));
        }
        int owned = node.ring().ownedBy(node.options().self()).cardinality();
        double keysPerPartition = (double) node.store().queries().liveKeys() / Math.max(1, owned);
        List<Move> moves = Move.between(node.ring(), new Ring(next), _ -> keysPerPartition);
        String refusal =
                loopCaller.await(answer -> {
                    if (dryRun) {
                        answer.accept(node.ringChanges().objectionToDeclaringDead(next));
                    } else {
                        node.ringChanges().change(next, answer);
                    }
                });
        if (!refusal.isEmpty()) {
            throw new ProblemException(409, refusal);
        }
        long epoch = dryRun ? next.changes() : node.ring().members().changes();
        return new MembersReport.Change(epoch, dryRun, moves);
    }
}
