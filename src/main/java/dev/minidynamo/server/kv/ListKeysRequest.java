package dev.minidynamo.server.kv;

import dev.minidynamo.client.KeyPage;
import dev.minidynamo.server.http.ApiOptions;
import dev.minidynamo.server.http.ProblemException;
import dev.minidynamo.server.http.RawRequest;
import dev.minidynamo.store.coordinator.ListOutcome;
import dev.minidynamo.store.coordinator.OperationOptions;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply.PageEntry;
import dev.minidynamo.store.protocol.Request.Scan;

import org.jspecify.annotations.Nullable;

import java.util.Base64;
import java.util.List;

/** A request {@code GET /kv?prefix=}, which lists keys in key order, page by page. */
record ListKeysRequest(Scan page, OperationOptions options) implements KeyController.ReadRequest {

    /** Bounds the answers of the replicas, which the event loop merges. */
    private static final int MAX_LIMIT = 10_000;

    /** Keeps the answer short for someone who tries the route in a terminal. */
    private static final int DEFAULT_LIMIT = 100;

    static final List<String> PARAMETERS = List.of("prefix", "limit", "cursor", "r", "timeout");

    /** Whether a request lists keys, rather than reading one. */
    static boolean matches(RawRequest request) {
        String query = request.query();
        return request.path().equals(KeyRequest.PARAMETER_PATH)
                && (query == null || !(query.startsWith("key=") || query.contains("&key=")));
    }

    static ListKeysRequest of(@Nullable String rawQuery, ClusterConfig config, ApiOptions options) {
        QueryParameters query = new QueryParameters(rawQuery, PARAMETERS);
        byte[] given = query.bytes("prefix");
        byte[] prefix = given == null ? new byte[0] : given;
        if (prefix.length > Key.MAX_BYTES) {
            throw ProblemException.badRequest(
                    "prefix is longer than 1,024 bytes, the maximum length of a key");
        }
        int limit = (int) query.number("limit", 1, MAX_LIMIT, DEFAULT_LIMIT);
        return new ListKeysRequest(
                new Scan(prefix, cursor(query.text("cursor")), limit),
                new OperationOptions(
                        (int) query.number("r", 1, config.n(), config.r()),
                        QuorumMode.SLOPPY,
                        query.timeoutMillis(options)));
    }

    private static @Nullable Key cursor(@Nullable String text) {
        if (text == null || text.isEmpty()) {
            return null;
        }
        try {
            return Key.of(Base64.getUrlDecoder().decode(text));
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest(
                    "cursor is \""
                            + ProblemException.excerpt(text)
                            + "\"; it must be the cursor of the previous page");
        }
    }

    static KeyPage json(ListOutcome.Page page) {
        Key next = page.next();
        return new KeyPage(
                page.entries().stream().map(ListKeysRequest::entry).toList(),
                next == null
                        ? null
                        : Base64.getUrlEncoder().withoutPadding().encodeToString(next.bytes()));
    }

    private static KeyPage.Entry entry(PageEntry entry) {
        return new KeyPage.Entry(
                entry.key().toString(),
                UriKeyParser.encode(entry.key().bytes()),
                entry.version().toString(),
                entry.valueBytes(),
                entry.version().wallMillis());
    }
}
