package dev.minidynamo.cli.commands;

import dev.minidynamo.client.KeyPage;
import dev.minidynamo.dashboard.console.EncodedKey;
import dev.minidynamo.server.config.CommandException;

/** Lists the keys of a cluster that begin with a prefix. */
final class KeyLister {

    private static final String PAGE_PATH = "/kv?limit=1000&prefix=";

    private KeyLister() {}

    /** Receives each key, percent-encoded. */
    interface KeyConsumer {
        void accept(String key) throws InterruptedException;
    }

    /** Passes each key that begins with {@code prefix} to {@code consumer}, in key order. */
    static void forEach(FailoverClient nodes, String prefix, KeyConsumer consumer)
            throws InterruptedException {
        String cursor = "";
        while (cursor != null) {
            KeyPage page = page(nodes, PAGE_PATH + EncodedKey.encode(prefix) + "&cursor=" + cursor);
            for (KeyPage.Entry entry : page.keys()) {
                consumer.accept(entry.keyEncoded());
            }
            cursor = page.cursor();
        }
    }

    private static KeyPage page(FailoverClient nodes, String path) throws InterruptedException {
        FailoverClient.ServerResponse response =
                nodes.sendWithRetries(FailoverClient.Call.of("GET", path));
        KeyPage page = response.as(KeyPage.class);
        if (page == null || page.keys() == null) {
            throw new CommandException(
                    AbstractClientCommand.UNREACHABLE,
                    response.url() + " is not a Mini Dynamo node.");
        }
        return page;
    }
}
