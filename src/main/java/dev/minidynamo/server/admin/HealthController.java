package dev.minidynamo.server.admin;

import dev.minidynamo.server.http.EventLoopCaller;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.web.ProblemException;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

import java.util.List;

/** {@code /health}: whether the node answers, and which problems it has. */
@RestController
public class HealthController {

    /**
     * How long a health check waits for the event loop. This is shorter than the time for which
     * {@code NodeClient} waits for the answer to {@code /health}.
     */
    private static final long TIMEOUT_MILLIS = 1000;

    private final EventLoopCaller loopCaller;
    private final @Nullable Node node;

    HealthController(Scheduler loop, ObjectProvider<Node> node) {
        this.loopCaller = new EventLoopCaller(loop, TIMEOUT_MILLIS);
        this.node = node.getIfAvailable();
    }

    /** Answers {@code ok} if the event loop, which does all the work, runs a task in time. */
    @GetMapping("/health")
    ResponseEntity<String> health() {
        try {
            return text(200, loopCaller.call(this::condition));
        } catch (ProblemException timeout) {
            return text(503, "the event loop did not answer within a second");
        }
    }

    /**
     * Returns a response in plain text, even if the client's {@code Accept} header excludes that
     * type.
     */
    private static ResponseEntity<String> text(int status, String body) {
        return ResponseEntity.status(status).contentType(MediaType.TEXT_PLAIN).body(body);
    }

    private String condition() {
        List<NodeProblem> problems = node == null ? List.of() : node.problemMonitor().problems();
        if (problems.isEmpty()) {
            return "ok";
        }
        String text = String.join(" ", problems.stream().map(NodeProblem::text).toList());
        return "ok, but " + Character.toLowerCase(text.charAt(0)) + text.substring(1);
    }
}
