package dev.minidynamo.api;

import dev.minidynamo.store.model.Key;

import java.util.List;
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

    /** Whether a later run has written one of {@code keys}, and pages give both the same name. */
    public static boolean isSuperseded(Key key, List<Key> keys) {
        if (!contains(key)) {
            return false;
        }
        String name = withoutRun(key.toString());
        return keys.stream()
                .filter(other -> contains(other) && withoutRun(other.toString()).equals(name))
                .anyMatch(other -> other.toString().compareTo(key.toString()) > 0);
    }

    /** Returns the name of a key among others: without its run, unless two would look the same. */
    public static String nameAmong(String key, List<String> keys) {
        String name = withoutRun(key);
        boolean ambiguous =
                !name.equals(key)
                        && keys.stream()
                                .anyMatch(other ->
                                        !other.equals(key) && withoutRun(other).equals(name));
        return ambiguous ? key : name;
    }
}
