package dev.minidynamo.cli.commands;

import dev.minidynamo.client.KeyPage;
import dev.minidynamo.dashboard.console.TypedKey;
import dev.minidynamo.server.config.StartRefused;

/** Lists the keys of a cluster that begin with a prefix. */
final class KeyList {

    private static final String PAGE = "/kv?limit=1000&prefix=";

    private KeyList() {}

    /** Receives each key, percent-encoded. */
    interface Taker {
        void take(String key) throws InterruptedException;
    }

    /** Passes each key that begins with {@code prefix} to {@code taker}, in key order. */
    static void forEach(Client nodes, String prefix, Taker taker) throws InterruptedException {
        String cursor = "";
        while (cursor != null) {
            KeyPage page = page(nodes, PAGE + TypedKey.encode(prefix) + "&cursor=" + cursor);
            for (KeyPage.Entry entry : page.keys()) {
                taker.take(entry.keyEncoded());
            }
            cursor = page.cursor();
        }
    }

    private static KeyPage page(Client nodes, String path) throws InterruptedException {
        Client.Answer answer = nodes.sendPatiently(Client.Call.of("GET", path));
        KeyPage page = answer.as(KeyPage.class);
        if (page == null || page.keys() == null) {
            throw new StartRefused(
                    ClientCommand.UNREACHABLE, answer.url() + " is not a Mini Dynamo node.");
        }
        return page;
    }
}
