package dev.minidynamo.server.admin;

import static dev.minidynamo.server.admin.DebugJson.PRETTY;
import static dev.minidynamo.server.admin.DebugJson.json;

import dev.minidynamo.api.BuildVersion;
import dev.minidynamo.api.KeyReplicasReport;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.api.RingReport;
import dev.minidynamo.config.Settings;
import dev.minidynamo.server.http.EventLoopCaller;
import dev.minidynamo.server.http.LocalNodeRingView;
import dev.minidynamo.server.inspect.KeyInspector;
import dev.minidynamo.server.inspect.ValueAccess;
import dev.minidynamo.server.metrics.ReadinessCheck;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.NodeStatus;
import dev.minidynamo.store.membership.heartbeat.FailureDetectorStatus;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.LinkFaults;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.ring.Vnode;
import dev.minidynamo.web.ApiOptions;
import dev.minidynamo.web.ProblemException;
import dev.minidynamo.web.RawRequest;
import dev.minidynamo.web.UriKeyParser;

import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

import java.io.File;
import java.util.List;
import java.util.Locale;

/** {@code /debug}: the internal state of one node. */
@RestController
@RequestMapping("/debug")
final class DebugController {

    private static final String EXPLAIN_PATH = "/debug/explain/";

    private final BuildVersion build = BuildVersion.ofThisProgram();
    private final EventLoopCaller loopCaller;
    private final Node node;
    private final LinkFaults linkFaults;
    private final ApiOptions options;
    private final Settings settings;
    private final ReadinessCheck readiness;
    private final LocalNodeRingView ringView;
    private final KeyInspector inspector;

    DebugController(
            EventLoopCaller loopCaller,
            Node node,
            LinkFaults linkFaults,
            ApiOptions options,
            Settings settings,
            ReadinessCheck readiness,
            LocalNodeRingView ringView,
            KeyInspector inspector) {
        this.loopCaller = loopCaller;
        this.node = node;
        this.linkFaults = linkFaults;
        this.options = options;
        this.settings = settings;
        this.readiness = readiness;
        this.ringView = ringView;
        this.inspector = inspector;
    }

    @GetMapping("/status")
    ResponseEntity<byte[]> status(RawRequest request) {
        File folder = settings.dataOf(node.options().self()).toFile();
        NodeReport.DiskSpace disk =
                new NodeReport.DiskSpace(folder.getUsableSpace(), folder.getTotalSpace());
        return json(request, () -> loopCaller.call(() -> report(disk)));
    }

    /** Runs on the event loop, so that all fields describe the same moment. */
    private NodeReport report(NodeReport.DiskSpace disk) {
        NodeStatus status = node.status();
        return new NodeReport(
                status.node(),
                status.cluster(),
                build.number(),
                build.commit(),
                status.startedMillis(),
                status.synchronised(),
                readiness.obstacle(status, ringView.isAccepted()),
                status.standing(),
                status.unsaved(),
                status.ringFingerprint(),
                status.ringEpoch(),
                status.clock(),
                status.store(),
                status.hints(),
                status.antiEntropy(),
                status.coordinator(),
                status.failureDetector(),
                status.problems(),
                status.nodesFileDifference(),
                status.events(),
                LinkFaultController.inForce(linkFaults),
                NodeReport.ranges(node.catchUp().pendingPartitionSet()),
                options.defaultMode().name().toLowerCase(Locale.ROOT),
                disk);
    }

    @GetMapping("/hints")
    ResponseEntity<byte[]> hints(RawRequest request) {
        if (request.query().bytes("key") != null) {
            throw ProblemException.badRequest(
                    "this route counts the hints of all keys; /debug/explain?key= shows the hints"
                            + " of one key");
        }
        return json(
                request,
                () -> DebugResponseBuilder.hints(loopCaller.call(() -> node.hints().status())));
    }

    @GetMapping("/ae")
    ResponseEntity<byte[]> antiEntropy(RawRequest request) {
        return json(
                request,
                () ->
                        DebugResponseBuilder.antiEntropy(
                                loopCaller.call(() -> node.antiEntropy().status())));
    }

    @GetMapping("/persist")
    ResponseEntity<byte[]> persistence(RawRequest request) {
        return json(
                request,
                () ->
                        DebugResponseBuilder.persistence(
                                loopCaller.call(() -> node.store().status()),
                                node.options().store()));
    }

    @GetMapping("/tombstones")
    ResponseEntity<byte[]> tombstones(RawRequest request) {
        return json(request, () -> loopCaller.call(() -> node.reaper().status()));
    }

    @GetMapping("/ring")
    ResponseEntity<byte[]> ring(RawRequest request) {
        Ring ring = node.ring();
        Membership members = ring.members();
        ClusterConfig config = members.config();
        FailureDetectorStatus peers = loopCaller.call(node::status).failureDetector();
        return json(
                request,
                () ->
                        new RingReport(
                                config.cluster(),
                                members.changes(),
                                members.leaving(),
                                members.membersFromFile(),
                                Long.toHexString(ring.fingerprint()),
                                config.n(),
                                config.r(),
                                config.w(),
                                Ring.PARTITIONS,
                                config.vnodes(),
                                config.siblings(),
                                node.options().self(),
                                config.nodes().stream()
                                        .map(member -> view(ring, member, peers))
                                        .toList(),
                                ring.vnodes().stream().map(DebugController::view).toList()));
    }

    private static RingReport.Node view(Ring ring, Member member, FailureDetectorStatus peers) {
        NodeId id = member.id();
        return new RingReport.Node(
                member, ring.ownership(id), NodeReport.liveness(peers, id.value()));
    }

    private static RingReport.Token view(Vnode vnode) {
        return new RingReport.Token(String.format("%016x", vnode.token()), vnode.node());
    }

    @GetMapping("/explain/**")
    ResponseEntity<byte[]> explain(RawRequest request) {
        Key key = UriKeyParser.fromPath(request.path(), EXPLAIN_PATH);
        return json(request, () -> explain(request, key));
    }

    @GetMapping("/explain")
    ResponseEntity<byte[]> explainParameter(RawRequest request) {
        return json(request, List.of("key", PRETTY), () -> explain(request, keyOf(request)));
    }

    private static Key keyOf(RawRequest request) {
        byte[] key = request.query().bytes("key");
        if (key == null) {
            throw ProblemException.badRequest(
                    "the key is missing; use /debug/explain/{key} or /debug/explain?key=");
        }
        return UriKeyParser.of(key);
    }

    private KeyReplicasReport explain(RawRequest request, Key key) {
        KeyReplicasReport report = inspector.report(key);
        return ValueAccess.isGranted(options.access(), request) ? report : report.withoutValues();
    }
}
