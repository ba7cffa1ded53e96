package dev.minidynamo.client.bulk;

import dev.minidynamo.api.KeyLimits;
import dev.minidynamo.api.KeyPage;
import dev.minidynamo.client.AnswerReader;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.ServerAnswer;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** Goes through the keys that begin with a prefix, in key order, page by page (P15). */
public final class KeyLister {

    /** The first page is short, so that the first keys appear at once. */
    private static final int FIRST_PAGE_KEYS = 1_000;

    private static final int MIN_PAGE_KEYS = 100;

    /**
     * A page whose values are smaller than this together has hardly ended because of their size.
     */
    private static final long SMALL_VALUES_BYTES = 256 << 10;

    /** The next page is requested while a page is parsed and processed, unless it exceeds this. */
    private static final long MAX_BYTES_TO_READ_AHEAD = 4 << 20;

    /** One page is parsed at a time in this process, because that takes several times its size. */
    private static final Object PARSING = new Object();

    private final KeyClient client;
    private final KeyQuery query;

    public KeyLister(KeyClient client, KeyQuery query) {
        this.client = client;
        this.query = query;
    }

    /** Passes the keys of each page to {@code consumer}, on the calling thread. */
    public void forEachPage(byte[] prefix, Consumer<List<KeyPage.Entry>> consumer) {
        forEachPage(prefix, Long.MAX_VALUE, consumer);
    }

    /** Does the same for the first {@code maxKeys} keys. */
    public void forEachPage(byte[] prefix, long maxKeys, Consumer<List<KeyPage.Entry>> consumer) {
        Future<ServerAnswer> ahead = null;
        try {
            String cursor = "";
            long left = maxKeys;
            int limit = (int) Math.min(left, FIRST_PAGE_KEYS);
            int wanted = KeyLimits.MAX_PAGE_KEYS;
            while (cursor != null && left > 0) {
                ServerAnswer answer =
                        ahead == null
                                ? request(prefix, cursor, limit)
                                : OrderedExecutor.resultOf(ahead);
                // The keys of this page are not counted yet, so the next one assumes that it is
                // full.
                limit = (int) Math.min(left - limit, wanted);
                ahead = limit > 0 ? readAhead(prefix, answer, limit) : null;
                KeyPage page = parse(answer);
                answer = null; // frees the body
                cursor = page.cursor();
                left -= page.keys().size();
                wanted = keysWantedAfter(page);
                limit = ahead == null ? (int) Math.min(left, wanted) : limit;
                consumer.accept(page.keys());
                page = null; // frees the values
            }
        } finally {
            if (ahead != null) {
                ahead.cancel(true);
            }
        }
    }

    /**
     * Long pages need few round trips. But if large values end a page early, the nodes have listed
     * the keys beyond it in vain. A page that is short because of deletes is no reason to shrink.
     */
    private static int keysWantedAfter(KeyPage page) {
        long bytes = page.keys().stream().mapToLong(KeyPage.Entry::valueBytes).sum();
        return bytes < SMALL_VALUES_BYTES
                ? KeyLimits.MAX_PAGE_KEYS
                : Math.clamp(10L * page.keys().size(), MIN_PAGE_KEYS, KeyLimits.MAX_PAGE_KEYS);
    }

    /** Requests the page that follows an answer; returns null if that has to wait. */
    private @Nullable Future<ServerAnswer> readAhead(
            byte[] prefix, ServerAnswer answer, int limit) {
        byte[] body = answer.http().bytes();
        String cursor =
                body.length <= MAX_BYTES_TO_READ_AHEAD ? AnswerReader.cursorAtEnd(body) : null;
        return cursor == null ? null : client.runtime().start(() -> request(prefix, cursor, limit));
    }

    private ServerAnswer request(byte[] prefix, String cursor, int limit) {
        ServerAnswer answer = client.list(prefix, cursor, limit, query);
        if (!answer.succeeded()) {
            throw answer.refusal();
        }
        return answer;
    }

    private KeyPage parse(ServerAnswer answer) {
        KeyPage page;
        synchronized (PARSING) {
            page = AnswerReader.page(answer.http().bytes());
        }
        if (page == null) {
            throw answer.notANode();
        }
        client.gaps().addUnheard(page.unheard());
        return page;
    }
}
