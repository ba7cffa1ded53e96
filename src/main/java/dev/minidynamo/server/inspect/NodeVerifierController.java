package dev.minidynamo.server.inspect;

import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.VerifyReport;
import dev.minidynamo.server.http.EventLoopCaller;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.web.ApiOptions;
import dev.minidynamo.web.ProblemException;
import dev.minidynamo.web.RawRequest;

import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

import java.util.List;
import java.util.concurrent.Semaphore;

/** {@code /internal/verify}: this node's part of a verification of the cluster. */
@RestController
final class NodeVerifierController {

    private final EventLoopCaller loopCaller;
    private final Node node;
    private final KeyInspector inspector;
    private final ApiOptions options;
    private final Semaphore permits = new Semaphore(VerifyReport.MAX_RUNNING);

    NodeVerifierController(
            EventLoopCaller loopCaller, Node node, KeyInspector inspector, ApiOptions options) {
        this.loopCaller = loopCaller;
        this.node = node;
        this.inspector = inspector;
        this.options = options;
    }

    /**
     * @param members the ids of the members to compare with, which are those that answer
     */
    @GetMapping("/internal/verify")
    ResponseEntity<byte[]> verify(RawRequest request, @RequestParam List<String> members) {
        List<NodeId> ids =
                node.ring().nodes().stream().filter(id -> members.contains(id.value())).toList();
        if (!permits.tryAcquire()) {
            throw new ProblemException(
                    503, VerifyReport.MAX_RUNNING + " verifications are running at this node.");
        }
        try {
            VerifyReport.Part part = new NodeVerifier(loopCaller, node, inspector, ids).run();
            boolean withValues = ValueAccess.isGranted(options.access(), request);
            return ResponseEntity.ok()
                    .contentType(MediaType.APPLICATION_JSON)
                    .body(
                            JsonMapping.MAPPER.writeValueAsBytes(
                                    withValues ? part : part.withoutValues()));
        } finally {
            permits.release();
        }
    }
}
