package dev.minidynamo.app.node;

import dev.minidynamo.api.NodeReport;
import dev.minidynamo.api.SettledCheck;
import dev.minidynamo.api.VerifyReport;
import dev.minidynamo.client.AllNodes;
import dev.minidynamo.client.NodeApi;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.NodeResult;
import dev.minidynamo.client.Server;
import dev.minidynamo.config.Settings;
import dev.minidynamo.config.TlsSettings;
import dev.minidynamo.server.admin.DebugJson;
import dev.minidynamo.server.inspect.ValueAccess;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.web.ApiOptions;
import dev.minidynamo.web.ProblemException;
import dev.minidynamo.web.RawRequest;

import org.springframework.http.ResponseEntity;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * {@code /debug/verify}: verifies the copies of the whole cluster. It checks that the cluster is
 * settled, and asks each member for its part. No member could answer alone, because it does not
 * know the names of the keys that it lacks.
 *
 * <p>This controller is not in the package {@code server}, because it acts as a client of the
 * members.
 */
@RestController
final class ClusterVerifyController {

    /** The time within which a running node reports its status. */
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(3);

    /** Leaves a member the time for its last requests and its second look. */
    private static final Duration PART_TIMEOUT = VerifyReport.MAX_DURATION.plusSeconds(15);

    private final Node node;
    private final ApiOptions options;
    private final Semaphore permits = new Semaphore(VerifyReport.MAX_RUNNING);

    /** Created at the first verification, because a client has a thread of its own. */
    private final Supplier<NodeClient> http;

    ClusterVerifyController(Node node, ApiOptions options, Settings settings, TlsSettings tls) {
        this.node = node;
        this.options = options;
        // Without a secret, the members show their values only for the API token.
        String token = settings.secrets().isEmpty() ? settings.apiToken() : settings.secret();
        this.http = SingletonSupplier.of(() -> new NodeClient(token, token, tls.context()));
    }

    @GetMapping("/debug/verify")
    ResponseEntity<byte[]> verify(RawRequest request) {
        boolean withValues = ValueAccess.isGranted(options.access(), request);
        return DebugJson.json(request, () -> withValues ? verify() : verify().withoutValues());
    }

    /** Blocks until all members have answered. Throws 503 if too many verifications run. */
    private VerifyReport verify() {
        if (!permits.tryAcquire()) {
            throw new ProblemException(
                    503,
                    VerifyReport.MAX_RUNNING
                            + " verifications are running at this node; try again");
        }
        try {
            return verify(node.ring().members().config());
        } finally {
            permits.release();
        }
    }

    private VerifyReport verify(ClusterConfig config) {
        long fingerprint = node.ring().fingerprint();
        Map<Member, NodeReport> reports =
                AllNodes.ask(
                        config.nodes(), member -> at(member, STATUS_TIMEOUT).status().orNull());
        List<String> missing =
                new ArrayList<>(new SettledCheck().missing(config.ids(), reports.values()));

        Map<String, VerifyReport.Difference> differences = new TreeMap<>();
        AllNodes.ask(
                        reports.keySet(),
                        member -> at(member, PART_TIMEOUT).verifyPart(reachedBy(member, reports)))
                .forEach((member, result) -> {
                    VerifyReport.Part part = partOf(member, result);
                    part.differences().forEach(found -> differences.put(found.key(), found));
                    missing.addAll(part.missing());
                });
        if (node.ring().fingerprint() != fingerprint) {
            missing.add("The ring has changed during the comparison.");
        }

        long copies = reports.values().stream().mapToLong(one -> one.store().liveKeys()).sum();
        return new VerifyReport(
                differences.isEmpty() && missing.isEmpty(),
                config.n(),
                Math.round((double) copies / config.n()),
                differences.values().stream().limit(VerifyReport.MAX_DIFFERENCES).toList(),
                differences.size() >= VerifyReport.MAX_DIFFERENCES,
                missing);
    }

    /**
     * Returns the members with which a member can compare its copies without waiting for a timeout.
     * The {@link SettledCheck} has already named the others.
     */
    private static List<NodeId> reachedBy(Member member, Map<Member, NodeReport> reports) {
        NodeReport own = Objects.requireNonNull(reports.get(member));
        return reports.keySet().stream()
                .map(Member::id)
                .filter(id -> !own.considersDown(id.value()))
                .toList();
    }

    private static VerifyReport.Part partOf(Member member, NodeResult<VerifyReport.Part> result) {
        if (result instanceof NodeResult.Answered<VerifyReport.Part> answered) {
            return answered.value();
        }
        String problem =
                result.isRefusedWith(HttpURLConnection.HTTP_NOT_FOUND)
                        ? member.id() + " runs an older release, which cannot verify its copies."
                        : Objects.requireNonNull(result.problem());
        return new VerifyReport.Part(List.of(), List.of(problem));
    }

    private NodeApi at(Member member, Duration timeout) {
        return http.get().at(new Server(member.id().value(), member.address()), timeout);
    }
}
