package dev.minidynamo.simulation.story;

import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.protocol.Request;

import java.nio.charset.StandardCharsets;

/** The keys that a story lists. An empty text sets no bound. */
public record StoryRange(String prefix, String start, String end, boolean reverse) {

    public static final StoryRange ALL = ofPrefix("");

    public static StoryRange ofPrefix(String prefix) {
        return new StoryRange(prefix, "", "", false);
    }

    public StoryRange between(String first, String before) {
        return new StoryRange(prefix, first, before, reverse);
    }

    public StoryRange reversed() {
        return new StoryRange(prefix, start, end, true);
    }

    Request.ListKeys page(int limit) {
        KeyRange range = KeyRange.ofPrefix(utf8(prefix)).from(utf8(start));
        return new Request.ListKeys(
                end.isEmpty() ? range : range.before(utf8(end)), reverse, limit);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
