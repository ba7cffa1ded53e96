package dev.minidynamo.server.kv;

import dev.minidynamo.api.KeyLimits;
import dev.minidynamo.api.KeyPage;
import dev.minidynamo.api.ListCursor;
import dev.minidynamo.api.ValueFields;
import dev.minidynamo.server.http.LocalNodeRingView;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Request.ListKeys;
import dev.minidynamo.web.ApiOptions;
import dev.minidynamo.web.KeyRoute;
import dev.minidynamo.web.ProblemException;
import dev.minidynamo.web.QueryParameters;
import dev.minidynamo.web.RawRequest;

import org.eclipse.jetty.http.HttpFields;
import org.jspecify.annotations.Nullable;

import java.util.stream.IntStream;

/** A request {@code GET /kv?prefix=}, which lists a range of keys, page by page. */
record ListKeysRequest(
        ListKeys page,
        boolean withValues,
        OperationOptions options,
        long waitMillis,
        HttpFields headers)
        implements KeyController.ReadRequest {

    /**
     * The default number of keys in a page. It keeps the answer short for someone who tries the
     * route in a terminal.
     */
    private static final int DEFAULT_LIMIT = 100;

    static ListKeysRequest of(RawRequest request, LocalNodeRingView ringView, ApiOptions options) {
        QueryParameters query = request.query().accept(KeyRoute.LIST_PARAMETERS);
        byte[] prefix = bound(query, "prefix");
        byte[] end = bound(query, "end");
        KeyRange fromStart = KeyRange.ofPrefix(prefix).from(bound(query, "start"));
        KeyRange range = end.length == 0 ? fromStart : fromStart.before(end);
        boolean reverse = query.flag("reverse", false);
        int limit = (int) query.number("limit", "keys", 1, KeyLimits.MAX_PAGE_KEYS, DEFAULT_LIMIT);
        QuorumMode mode = query.mode(options.defaultMode());
        return new ListKeysRequest(
                new ListKeys(range, reverse, limit)
                        .following(cursor(query.text("cursor"), prefix, reverse)),
                query.flag("values", false),
                OperationOptions.of(
                                query.r(ringView.config(mode)),
                                mode,
                                query.timeoutMillis(options.timeouts()))
                        .withRepairs(query.flag("repair", true))
                        .withComplete(query.flag("complete", false)),
                query.waitMillis(),
                request.headers());
    }

    /**
     * Returns the bytes of a parameter that restricts the range of keys, or no bytes if it is
     * missing.
     */
    private static byte[] bound(QueryParameters query, String name) {
        byte[] given = query.bytes(name);
        if (given != null && given.length > Key.MAX_BYTES) {
            throw ProblemException.badRequest(
                    name + " is longer than 1,024 bytes, the maximum length of a key");
        }
        return given == null ? new byte[0] : given;
    }

    private static @Nullable Key cursor(@Nullable String text, byte[] prefix, boolean reverse) {
        if (text == null || text.isEmpty()) {
            return null;
        }
        if (ListCursor.isNullWord(text, prefix)) {
            throw invalidCursor(text);
        }
        Key last;
        try {
            last = ListCursor.decode(text);
        } catch (IllegalArgumentException e) {
            throw invalidCursor(text);
        }
        if (ListCursor.isReverse(text) != reverse) {
            throw ProblemException.badRequest(
                    "cursor belongs to a list with reverse=%s; all pages of a list need the same direction"
                            .formatted(!reverse));
        }
        return last;
    }

    private static ProblemException invalidCursor(String text) {
        return ProblemException.badRequest(
                "cursor is \""
                        + ProblemException.excerpt(text)
                        + "\"; it must be the cursor of the previous page, or empty for the first"
                        + " page");
    }

    KeyPage json(ListOutcome.Page listed) {
        Key next = listed.next();
        return new KeyPage(
                IntStream.range(0, listed.entries().size())
                        .mapToObj(i -> entry(listed, i))
                        .toList(),
                next == null ? null : ListCursor.encode(next.bytes(), page.reverse()),
                options.complete() ? listed.unheard().stream().map(NodeId::value).toList() : null);
    }

    private static KeyPage.Entry entry(ListOutcome.Page page, int index) {
        boolean hasValues = !page.values().isEmpty();
        return KeyPage.Entry.of(
                page.entries().get(index),
                hasValues ? ValueFields.of(page.values().get(index)) : ValueFields.NONE);
    }
}
