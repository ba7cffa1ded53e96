package dev.minidynamo.teaching.replay.capture;

import java.util.List;

/**
 * The notes that a node has taken since the last ones that the reader knows.
 *
 * @param process a number that identifies the process; a restarted node has another one
 * @param nowMicros the present time on the clock that the entries use
 */
public record ReplayNotePage(long process, long nowMicros, List<Entry> entries) {

    /**
     * A note and its time.
     *
     * @param sequence the number of the note in its process, from 1
     * @param micros the time since 1970, by the wall clock at the start of the process. It never
     *     jumps, even if the wall clock does
     */
    public record Entry(long sequence, long micros, Note note) {}
}
