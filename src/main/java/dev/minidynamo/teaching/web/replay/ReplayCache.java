package dev.minidynamo.teaching.web.replay;

import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.replay.Replay;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.json.JsonMapper;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * Keeps the replays that viewers have opened, as compressed JSON. If there are too many, those that
 * have not been used for the longest time are removed. Thread-safe.
 */
final class ReplayCache {

    /** The maximum number of replays that are kept, however small they are. */
    static final int MAX_REPLAYS = 1_000;

    /**
     * The maximum total size of the compressed replays. It leaves most of the dashboard's heap for
     * other work.
     */
    static final int MAX_BYTES = 24 << 20;

    /**
     * What is needed to continue a replay.
     *
     * @param key the key that was asked for, if any
     * @param fromMillis the time from which on the replay was made
     * @param requestMillis the time of the request that was asked for, or 0
     * @param lastStepMillis the time at which its last step began
     */
    record Origin(@Nullable Key key, long fromMillis, long requestMillis, long lastStepMillis) {}

    static final class CachedReplay {
        private final Origin origin;
        private final byte[] compressed;

        private CachedReplay(Origin origin, byte[] compressed) {
            this.origin = origin;
            this.compressed = compressed;
        }

        Origin origin() {
            return origin;
        }

        /** Returns the JSON of the replay, which is also the content of a saved file. */
        InputStream json() {
            return new InflaterInputStream(new ByteArrayInputStream(compressed));
        }
    }

    private final Map<Long, CachedReplay> replays = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    /**
     * The number of the last replay. It starts at the current time, so that the numbers from an
     * earlier process of the dashboard are lower.
     */
    private long last = System.currentTimeMillis();

    /** Keeps a replay, and returns its number. */
    synchronized long add(Replay replay, Origin origin) {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        JsonMapper.shared().writeValue(new DeflaterOutputStream(compressed), replay);
        replays.put(++last, new CachedReplay(origin, compressed.toByteArray()));
        bytes += compressed.size();
        Iterator<CachedReplay> oldest = replays.values().iterator();
        while (replays.size() > MAX_REPLAYS || bytes > MAX_BYTES) {
            bytes -= oldest.next().compressed.length;
            oldest.remove();
        }
        return last;
    }

    /** Returns a replay, or null if it is no longer kept. */
    synchronized @Nullable CachedReplay find(long number) {
        return replays.get(number);
    }
}
