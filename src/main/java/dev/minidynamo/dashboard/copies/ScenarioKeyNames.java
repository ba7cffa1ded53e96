package dev.minidynamo.dashboard.copies;

import dev.minidynamo.store.model.Key;

import java.util.regex.Pattern;

/** The keys that scenarios write, such as {@code scenario:mydviyz1:tea}. */
public final class ScenarioKeyNames {

    /** The key of a cart has the prefix of carts in front. */
    private static final Pattern RUN = Pattern.compile("scenario:[0-9a-z]{8,9}:(?=.)");

    private ScenarioKeyNames() {}

    /** Returns what sets the keys of a run apart from all others. */
    public static String prefixOfRun(long startedMillis) {
        return "scenario:" + Long.toString(startedMillis, Character.MAX_RADIX) + ":";
    }

    public static boolean contains(Key key) {
        return RUN.matcher(key.toString()).find();
    }

    /** Returns a key without the prefix of its run. Other keys stay as they are. */
    public static String withoutRun(String key) {
        return RUN.matcher(key).replaceFirst("");
    }
}
