package dev.minidynamo.dashboard.copies;

import dev.minidynamo.store.model.Key;

/** The keys that the dashboard's own traffic writes. */
public final class TrafficKeys {

    public static final String PREFIX = "traffic/";

    /**
     * Marks the values that the traffic generator has written. It never changes a value of another
     * type.
     */
    public static final String CONTENT_TYPE = "text/plain; charset=utf-8; writer=traffic";

    private TrafficKeys() {}

    public static boolean contains(Key key) {
        return key.toString().startsWith(PREFIX);
    }
}
