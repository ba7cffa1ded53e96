package dev.minidynamo.client.bulk;

import dev.minidynamo.api.KeyLimits;
import dev.minidynamo.api.KeyPage;
import dev.minidynamo.client.AnswerReader;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.ServerAnswer;

import java.util.List;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** Goes through the keys that begin with a prefix, in key order, page by page (P15). */
public final class KeyLister {

    /** The first page is short, so that the first keys appear at once. */
    private static final int FIRST_PAGE_KEYS = 1_000;

    private static final int MIN_PAGE_KEYS = 100;

    /** A page is requested while the previous one is processed, unless its values exceed this. */
    private static final long MAX_BYTES_TO_READ_AHEAD = 2 << 20;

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
        Future<KeyPage> next = null;
        try {
            KeyPage page = page(prefix, "", (int) Math.min(maxKeys, FIRST_PAGE_KEYS));
            long left = maxKeys;
            while (page.cursor() != null && page.keys().size() < left) {
                left -= page.keys().size();
                String cursor = page.cursor();
                // Long pages need few round trips, but the keys beyond a page that ends early
                // are listed in vain.
                int wanted =
                        Math.clamp(
                                10L * page.keys().size(), MIN_PAGE_KEYS, KeyLimits.MAX_PAGE_KEYS);
                int limit = (int) Math.min(left, wanted);
                long bytes = page.keys().stream().mapToLong(KeyPage.Entry::valueBytes).sum();
                next =
                        bytes <= MAX_BYTES_TO_READ_AHEAD
                                ? client.runtime().start(() -> page(prefix, cursor, limit))
                                : null;
                consumer.accept(page.keys());
                page = new KeyPage(List.of(), null, null); // frees the values
                page = next == null ? page(prefix, cursor, limit) : OrderedExecutor.resultOf(next);
            }
            consumer.accept(page.keys());
        } finally {
            if (next != null) {
                next.cancel(true);
            }
        }
    }

    private KeyPage page(byte[] prefix, String cursor, int limit) {
        ServerAnswer answer = client.list(prefix, cursor, limit, query);
        if (!answer.succeeded()) {
            throw answer.refusal();
        }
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
