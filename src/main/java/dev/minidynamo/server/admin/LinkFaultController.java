package dev.minidynamo.server.admin;

import dev.minidynamo.api.NodeReport;
import dev.minidynamo.server.http.LocalNodeRingView;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.LinkFaults;
import dev.minidynamo.web.ProblemException;

import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code /admin/links}: cuts or slows this node's links for some time, and heals them. */
@RestController
@RequestMapping("/admin/links")
public final class LinkFaultController {

    /** Long enough to watch the effect of a fault, which then heals by itself. */
    private static final int DEFAULT_SECONDS = 30;

    private final LinkFaults linkFaults;
    private final LocalNodeRingView ringView;

    LinkFaultController(LinkFaults linkFaults, LocalNodeRingView ringView) {
        this.linkFaults = linkFaults;
        this.ringView = ringView;
    }

    /**
     * A requested fault. A missing field means no fault of that kind. If {@code seconds} is
     * missing, the fault lasts for {@link #DEFAULT_SECONDS}.
     */
    record Rule(
            @Nullable String peer,
            boolean drop,
            int delayMillis,
            int lossPercent,
            @Nullable Integer seconds) {}

    @GetMapping
    Map<String, Object> inForce() {
        requireEnabled();
        return Map.of("links", inForce(linkFaults));
    }

    /** Returns the active faults, by peer. */
    static Map<String, NodeReport.Link> inForce(LinkFaults linkFaults) {
        Map<String, NodeReport.Link> links = new LinkedHashMap<>();
        linkFaults
                .inForce()
                .forEach((peer, rule) ->
                        links.put(
                                peer.value(),
                                new NodeReport.Link(
                                        rule.drop(),
                                        rule.delayMillis(),
                                        rule.lossPercent(),
                                        linkFaults.millisLeft(rule))));
        return links;
    }

    @PostMapping
    Map<String, Object> put(@RequestBody Rule rule) {
        requireEnabled();
        NodeId peer = peer(rule.peer());
        try {
            linkFaults.put(
                    peer,
                    rule.drop(),
                    rule.delayMillis(),
                    rule.lossPercent(),
                    rule.seconds() == null ? DEFAULT_SECONDS : rule.seconds());
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest(String.valueOf(e.getMessage()));
        }
        return inForce();
    }

    @DeleteMapping
    Map<String, Object> heal(@RequestParam(required = false) @Nullable String peer) {
        requireEnabled();
        if (peer == null) {
            linkFaults.heal();
        } else {
            linkFaults.heal(peer(peer));
        }
        return inForce();
    }

    private NodeId peer(@Nullable String name) {
        List<NodeId> peers =
                ringView.config().ids().stream().filter(id -> !id.equals(ringView.self())).toList();
        return peers.stream()
                .filter(id -> id.value().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        ProblemException.badRequest(
                                "peer is \""
                                        + ProblemException.excerpt(name)
                                        + "\"; it must be one of "
                                        + peers));
    }

    private void requireEnabled() {
        if (!linkFaults.enabled()) {
            throw new ProblemException(
                    404, "fault injection is disabled on this node; see --fault-injection");
        }
    }
}
