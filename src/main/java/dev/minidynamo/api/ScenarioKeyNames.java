package dev.minidynamo.api;

import dev.minidynamo.store.model.Key;

import java.util.List;
import java.util.regex.Pattern;

/** The keys that scenarios write, such as {@code scenario:mydviyz1:tea}. */
public final class ScenarioKeyNames {

    /**
     * Matches the prefix of a run anywhere in a key, because the key of a cart begins with the
     * prefix of carts.
     */
    private static final Pattern RUN = Pattern.compile("scenario:[0-9a-z]{8,9}:(?=.)");

    private ScenarioKeyNames() {}

    /**
     * Returns the prefix that distinguishes the keys of one run of a scenario from all other keys.
     */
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

    /**
     * Whether {@code keys} has a key of a later run that differs from {@code key} only in the
     * prefix of its run. The dashboard would show both under the same name.
     */
    public static boolean isSuperseded(Key key, List<Key> keys) {
        if (!contains(key)) {
            return false;
        }
        String name = withoutRun(key.toString());
        return keys.stream()
                .filter(other -> contains(other) && withoutRun(other.toString()).equals(name))
                .anyMatch(other -> other.toString().compareTo(key.toString()) > 0);
    }

    /**
     * Returns the name under which a key is shown in a list of {@code keys}. The name omits the
     * prefix of the run, unless another key would then have the same name.
     */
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
