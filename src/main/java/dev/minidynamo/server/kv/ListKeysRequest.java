package dev.minidynamo.server.kv;

import dev.minidynamo.api.KeyLimits;
import dev.minidynamo.api.KeyPage;
import dev.minidynamo.api.ListCursor;
import dev.minidynamo.api.ValueFields;
import dev.minidynamo.server.http.ApiOptions;
import dev.minidynamo.server.http.LocalNodeRingView;
import dev.minidynamo.server.http.ProblemException;
import dev.minidynamo.server.http.RawRequest;
import dev.minidynamo.store.coordinator.ListOutcome;
import dev.minidynamo.store.coordinator.OperationOptions;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Request.Scan;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.IntStream;

/** A request {@code GET /kv?prefix=}, which lists keys in key order, page by page. */
record ListKeysRequest(Scan page, boolean withValues, OperationOptions options)
        implements KeyController.ReadRequest {

    /** Keeps the answer short for someone who tries the route in a terminal. */
    private static final int DEFAULT_LIMIT = 100;

    static final List<String> PARAMETERS =
            List.of("prefix", "limit", "cursor", "values", "r", "mode", "timeout", "repair");

    /** Whether a request lists keys, rather than reading one. */
    static boolean matches(RawRequest request) {
        return matches(request.path(), request.query());
    }

    static boolean matches(String path, @Nullable String query) {
        return path.equals(KeyRequest.PARAMETER_PATH)
                && (query == null || !(query.startsWith("key=") || query.contains("&key=")));
    }

    static ListKeysRequest of(
            @Nullable String rawQuery, LocalNodeRingView ringView, ApiOptions options) {
        QueryParameters query = new QueryParameters(rawQuery, PARAMETERS);
        byte[] given = query.bytes("prefix");
        byte[] prefix = given == null ? new byte[0] : given;
        if (prefix.length > Key.MAX_BYTES) {
            throw ProblemException.badRequest(
                    "prefix is longer than 1,024 bytes, the maximum length of a key");
        }
        int limit = (int) query.number("limit", 1, KeyLimits.MAX_PAGE_KEYS, DEFAULT_LIMIT);
        QuorumMode mode = query.mode(options.defaultMode());
        return new ListKeysRequest(
                new Scan(prefix, cursor(query.text("cursor"), prefix), limit),
                query.flag("values", false),
                new OperationOptions(
                        query.r(ringView.config(mode)),
                        mode,
                        query.timeoutMillis(options),
                        /* context= */ null,
                        query.flag("repair", true)));
    }

    private static @Nullable Key cursor(@Nullable String text, byte[] prefix) {
        if (text == null || text.isEmpty()) {
            return null;
        }
        if (ListCursor.isNullWord(text, prefix)) {
            throw invalidCursor(text);
        }
        try {
            return ListCursor.decode(text);
        } catch (IllegalArgumentException e) {
            throw invalidCursor(text);
        }
    }

    private static ProblemException invalidCursor(String text) {
        return ProblemException.badRequest(
                "cursor is \""
                        + ProblemException.excerpt(text)
                        + "\"; it must be the cursor of the previous page, or empty for the first"
                        + " page");
    }

    static KeyPage json(ListOutcome.Page page) {
        Key next = page.next();
        return new KeyPage(
                IntStream.range(0, page.entries().size()).mapToObj(i -> entry(page, i)).toList(),
                next == null ? null : ListCursor.encode(next.bytes()));
    }

    private static KeyPage.Entry entry(ListOutcome.Page page, int index) {
        boolean hasValues = !page.values().isEmpty();
        return KeyPage.Entry.of(
                page.entries().get(index),
                hasValues ? ValueFields.of(page.values().get(index)) : ValueFields.NONE);
    }
}
