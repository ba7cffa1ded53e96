package dev.minidynamo.server.admin;

import dev.minidynamo.api.BuildVersion;
import dev.minidynamo.api.KeyReplicasReport;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.api.RingReport;
import dev.minidynamo.config.Settings;
import dev.minidynamo.server.http.EventLoopCaller;
import dev.minidynamo.server.http.LocalNodeRingView;
import dev.minidynamo.server.http.ResponseJson;
import dev.minidynamo.server.inspect.ClusterVerifier;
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

import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** {@code /debug}: the internal state of one node. */
@RestController
@RequestMapping("/debug")
final class DebugController {

    private static final String EXPLAIN_PATH = "/debug/explain/";
    private static final String PRETTY = "pretty";

    private final BuildVersion build = BuildVersion.ofThisProgram();
    private final EventLoopCaller loopCaller;
    private final Node node;
    private final LinkFaults linkFaults;
    private final ApiOptions options;
    private final Settings settings;
    private final ReadinessCheck readiness;
    private final LocalNodeRingView ringView;
    private final KeyInspector inspector;
    private final ClusterVerifier verifier;

    DebugController(
            EventLoopCaller loopCaller,
            Node node,
            LinkFaults linkFaults,
            ApiOptions options,
            Settings settings,
            ReadinessCheck readiness,
            LocalNodeRingView ringView,
            KeyInspector inspector,
            ClusterVerifier verifier) {
        this.loopCaller = loopCaller;
        this.node = node;
        this.linkFaults = linkFaults;
        this.options = options;
        this.settings = settings;
        this.readiness = readiness;
        this.ringView = ringView;
        this.inspector = inspector;
        this.verifier = verifier;
    }

    /** Answers a route whose only parameter is {@code pretty}. */
    private static ResponseEntity<byte[]> json(RawRequest request, Supplier<Object> answer) {
        return json(request, List.of(PRETTY), answer);
    }

    /**
     * Returns an answer as JSON, even if the client does not accept JSON. Refuses a request with
     * other parameters before any work is done.
     */
    private static ResponseEntity<byte[]> json(
            RawRequest request, List<String> parameters, Supplier<Object> supplier) {
        request.query().accept(parameters);
        boolean indented = isForPerson(request);
        Object answer = supplier.get();
        return ResponseEntity.ok()
                .contentType(MediaType.APPLICATION_JSON)
                .varyBy(HttpHeaders.ACCEPT)
                .body(
                        indented
                                ? ResponseJson.indented(answer).getBytes(StandardCharsets.UTF_8)
                                : ResponseJson.MAPPER.writeValueAsBytes(answer));
    }

    /**
     * Whether the JSON should be indented. The parameter {@code pretty} decides this; if it is
     * missing, only a browser gets indented JSON.
     */
    private static boolean isForPerson(RawRequest request) {
        String pretty = request.query().text(PRETTY);
        String accept = request.headers().get(HttpHeaders.ACCEPT);
        if (pretty == null) {
            return accept != null && isOfBrowser(accept);
        }
        return switch (pretty.toLowerCase(Locale.ROOT)) {
            case "", "true", "1" -> true;
            case "false", "0" -> false;
            default ->
                    throw ProblemException.badRequest(
                            "pretty is \"%s\"; it must be true or false"
                                    .formatted(ProblemException.excerpt(pretty)));
        };
    }

    /**
     * Whether an {@code Accept} header comes from a browser, which asks for HTML. The {@code
     * HttpURLConnection} of Java 17 also asks for HTML, but can be recognised because it asks for
     * GIF images too.
     */
    private static boolean isOfBrowser(String accept) {
        return accept.contains(MediaType.TEXT_HTML_VALUE)
                && !accept.contains(MediaType.IMAGE_GIF_VALUE);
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

    @GetMapping("/verify")
    ResponseEntity<byte[]> verify(RawRequest request) {
        boolean withValues = ValueAccess.isGranted(options.access(), request);
        return json(
                request, () -> withValues ? verifier.verify() : verifier.verify().withoutValues());
    }
}
