package dev.minidynamo.client;

import dev.minidynamo.api.AntiEntropyCommand;
import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.HintCommand;
import dev.minidynamo.api.HintPage;
import dev.minidynamo.api.KeyReplicasReport;
import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.api.MembersReport;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.api.RingReport;
import dev.minidynamo.api.VerifyReport;
import dev.minidynamo.client.NodeClient.Body;
import dev.minidynamo.client.NodeClient.Response;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.storage.index.KeyFolderPage;
import dev.minidynamo.store.storage.index.KeyFolderQuery;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The routes of one server, except those of {@link KeyClient}. Each method sends one request, and
 * waits for its result. {@link NodeClient#at} creates the instances.
 */
public final class NodeApi {

    /** The body of {@code POST /admin/links}. */
    public record LinkRule(
            NodeId peer, boolean drop, int delayMillis, int lossPercent, int seconds) {}

    private final NodeClient http;
    private final Server server;
    private final Duration timeout;

    NodeApi(NodeClient http, Server server, Duration timeout) {
        this.http = http;
        this.server = server;
        this.timeout = timeout;
    }

    /** Returns the same routes with another timeout. */
    public NodeApi withTimeout(Duration other) {
        return new NodeApi(http, server, other);
    }

    // ---- the state of a node

    public NodeResult<Response> health() {
        return withSecret("GET", "/health", null, Response.class);
    }

    public NodeResult<NodeReport> status() {
        return withSecret("GET", "/debug/status", null, NodeReport.class);
    }

    public NodeResult<RingReport> ring() {
        return withSecret("GET", "/debug/ring", null, RingReport.class);
    }

    /** Makes the node ask the others what they store of a key. */
    public NodeResult<KeyReplicasReport> replicas(EncodedKey key) {
        return withSecret(
                "GET", "/debug/explain?key=" + key.encoded(), null, KeyReplicasReport.class);
    }

    /** Makes the node compare the copies of all members. */
    public NodeResult<VerifyReport> verify() {
        return withSecret("GET", "/debug/verify", null, VerifyReport.class);
    }

    /** Makes the node compare its own values with the copies of these members. */
    public NodeResult<VerifyReport.Part> verifyPart(List<NodeId> members) {
        String ids = members.stream().map(NodeId::value).collect(Collectors.joining(","));
        return withSecret("GET", "/internal/verify?members=" + ids, null, VerifyReport.Part.class);
    }

    // ---- what a node stores

    /** Reads a key once, from any server that has the route. {@link KeyClient} needs a node. */
    public NodeResult<Response> read(String key, KeyQuery query) {
        return withKeyToken(
                "GET",
                "/kv/" + EncodedKey.encode(key) + query.asQueryString(),
                null,
                Response.class);
    }

    public NodeResult<LocalCopiesReport> copies(LocalCopiesReport.Query query) {
        return withKeyToken("POST", "/copies", query, LocalCopiesReport.class);
    }

    public NodeResult<KeyFolderPage> folders(KeyFolderQuery query, long sinceMillis) {
        return withKeyToken(
                "POST", "/copies/folders?since=" + sinceMillis, query, KeyFolderPage.class);
    }

    public NodeResult<HintPage> hints(String target, String cursor) {
        String path =
                "/copies/hints?target=%s&cursor=%s"
                        .formatted(EncodedKey.encode(target), EncodedKey.encode(cursor));
        return withKeyToken("GET", path, null, HintPage.class);
    }

    /** Returns a page of the notes for replays, which the package {@code teaching} parses. */
    public NodeResult<Response> notes(long process, long after) {
        return withKeyToken(
                "GET", "/notes?process=" + process + "&after=" + after, null, Response.class);
    }

    // ---- the members

    public NodeResult<MembersReport> members() {
        return withSecret("GET", "/admin/ring", null, MembersReport.class);
    }

    public NodeResult<MembersReport.Change> addMember(
            String id, String address, String zone, boolean dryRun) {
        String path = "/admin/ring/nodes" + (dryRun ? "?dry-run=true" : "");
        return withSecret(
                "POST",
                path,
                Map.of("id", id, "addr", address, "zone", zone),
                MembersReport.Change.class);
    }

    public NodeResult<MembersReport.Change> removeMembers(
            List<String> ids, boolean dead, boolean dryRun) {
        return remove(ids, "dead=" + dead + (dryRun ? "&dry-run=true" : ""));
    }

    /**
     * Makes a member leave that has joined after {@code epoch}, and undoes that change of the ring.
     */
    public NodeResult<MembersReport.Change> removeTemporaryMember(String id, long epoch) {
        return remove(List.of(id), "temporary-since=" + epoch);
    }

    private NodeResult<MembersReport.Change> remove(List<String> ids, String query) {
        String names = ids.stream().map(EncodedKey::encode).collect(Collectors.joining(","));
        return withSecret(
                "DELETE",
                "/admin/ring/nodes/" + names + "?" + query,
                null,
                MembersReport.Change.class);
    }

    // ---- maintenance, settings and faults

    public NodeResult<JsonNode> snapshot() {
        return withSecret("POST", "/admin/snapshot", null, JsonNode.class);
    }

    public NodeResult<JsonNode> compact() {
        return withSecret("POST", "/admin/compact", null, JsonNode.class);
    }

    public NodeResult<Response> setAntiEntropy(AntiEntropyCommand command) {
        return withSecret("POST", "/admin/anti-entropy", command, Response.class);
    }

    public NodeResult<Response> setHintDelivery(HintCommand command) {
        return withSecret("POST", "/admin/hints", command, Response.class);
    }

    public NodeResult<Response> dropHints(String target) {
        return withSecret(
                "DELETE", "/admin/hints?target=" + EncodedKey.encode(target), null, Response.class);
    }

    public NodeResult<Response> linkFaults() {
        return withSecret("GET", "/admin/links", null, Response.class);
    }

    public NodeResult<Response> putLinkFault(LinkRule rule) {
        return withSecret("POST", "/admin/links", rule, Response.class);
    }

    public NodeResult<Response> clearLinkFaults() {
        return withSecret("DELETE", "/admin/links", null, Response.class);
    }

    // ---- servers that are not nodes

    /** Calls a route below {@code /agent/nodes/} of an agent. */
    public <T> NodeResult<T> agent(String method, String subpath, Class<T> type) {
        return withSecret(method, "/agent/nodes/" + subpath, null, type);
    }

    /** Calls a route below {@code /control/} of a dashboard, which requires its own origin. */
    <T> NodeResult<T> control(String method, String subpath, @Nullable Object json, Class<T> type) {
        URI url = URI.create(http.url(server.address()));
        Map<String, String> origin =
                Map.of("Origin", url.getScheme() + "://" + url.getRawAuthority());
        return call(http.secret(), method, "/control/" + subpath, json, origin, type);
    }

    private <T> NodeResult<T> withSecret(
            String method, String path, @Nullable Object json, Class<T> type) {
        return call(http.secret(), method, path, json, Map.of(), type);
    }

    private <T> NodeResult<T> withKeyToken(
            String method, String path, @Nullable Object json, Class<T> type) {
        return call(http.keyToken(), method, path, json, Map.of(), type);
    }

    /** The {@code type} is that of the answer's JSON, or {@link Response} for any body. */
    private <T> NodeResult<T> call(
            @Nullable String token,
            String method,
            String path,
            @Nullable Object json,
            Map<String, String> headers,
            Class<T> type) {
        Body body = json == null ? null : Body.json(json);
        Response response;
        try {
            response = http.send(token, method, server.address(), path, body, headers, timeout);
        } catch (IOException e) {
            return new NodeResult.Silent<>(server, e);
        } catch (IllegalArgumentException e) {
            return new NodeResult.Silent<>(server, new IOException("its address is not valid", e));
        }
        ServerAnswer answer = new ServerAnswer(server, response);
        T value =
                !response.ok()
                        ? null
                        : type == Response.class ? type.cast(response) : response.as(type);
        return value == null
                ? new NodeResult.Refused<>(answer)
                : new NodeResult.Answered<>(value, answer);
    }
}
