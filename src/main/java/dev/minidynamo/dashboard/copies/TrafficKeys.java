package dev.minidynamo.dashboard.copies;

import dev.minidynamo.store.model.Key;

/** The keys that the dashboard's own traffic writes. */
public final class TrafficKeys {

    public static final String PREFIX = "traffic/";

    private TrafficKeys() {}

    public static boolean contains(Key key) {
        return key.toString().startsWith(PREFIX);
    }
}
