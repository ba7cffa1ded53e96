package dev.minidynamo.client;

import org.jspecify.annotations.Nullable;

import java.net.HttpURLConnection;

/** Lists all keys of a cluster that begin with a prefix. */
public final class KeyLister {

    /** Each page makes the nodes scan their whole index, so pages are as long as they can be. */
    private static final int KEYS_PER_PAGE = 10_000;

    /** Nodes of older releases refuse a longer page. */
    private static final int KEYS_PER_OLD_PAGE = 1_000;

    private KeyLister() {}

    /** Receives each key, percent-encoded. */
    public interface KeyConsumer {
        void accept(String key) throws InterruptedException;
    }

    /**
     * Passes each key that begins with a prefix to {@code consumer}, in key order.
     *
     * @param prefix percent-encoded
     */
    public static void forEach(ClusterReader cluster, String prefix, KeyConsumer consumer)
            throws InterruptedException {
        int limit = KEYS_PER_PAGE;
        @Nullable String cursor = "";
        while (cursor != null) {
            ClusterReader.Answer answer =
                    cluster.read("/kv?limit=" + limit + "&prefix=" + prefix + "&cursor=" + cursor);
            if (answer.http().status() == HttpURLConnection.HTTP_BAD_REQUEST
                    && limit > KEYS_PER_OLD_PAGE) {
                limit = KEYS_PER_OLD_PAGE;
                continue;
            }
            KeyPage page = answer.http().as(KeyPage.class);
            if (!answer.http().ok() || page == null || page.keys() == null) {
                throw answer.failure();
            }
            for (KeyPage.Entry entry : page.keys()) {
                consumer.accept(entry.keyEncoded());
            }
            cursor = page.cursor();
        }
    }
}
