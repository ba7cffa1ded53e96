package dev.minidynamo.teaching.replay.capture;

import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.teaching.replay.capture.ReplayNotePage.Entry;

import java.util.ArrayDeque;
import java.util.List;

/**
 * The latest notes of a node, in a buffer of limited size. All methods are called on the event
 * loop.
 *
 * <p>A busy node notes only some keys. They are chosen by the last bits of their tokens, so that
 * all nodes choose the same ones. Hidden keys are noted together with their key.
 */
public final class ReplayNoteBuffer {

    /**
     * The maximum number of notes. The buffer only has to hold a note until the dashboard has read
     * it.
     */
    static final int MAX_NOTES = 8_192;

    /**
     * The limit of the total {@link ReplayValueTruncator#estimatedBytes} of all notes, which is
     * about their size.
     */
    private static final long MAX_BYTES = 8 << 20;

    /** The number of notes in a second from which on the node notes fewer keys. */
    static final int BUSY = 500;

    /**
     * The limit of notes in a second while only some keys are noted. A replay shows few keys, so a
     * small sample is enough, and the dashboard can keep it for all of its three minutes.
     */
    static final int SAMPLE = 100;

    private static final long SECOND_MICROS = 1_000_000;

    /**
     * The maximum number of token bits by which keys are sampled. Their mask must fit into a
     * positive int.
     */
    private static final int MAX_BITS = 30;

    private final Clock clock;
    private final long process;
    private final long startMicros;
    private final long startNanos;
    private final ArrayDeque<Entry> entries = new ArrayDeque<>();
    private long bytes;
    private long last;
    private long calls;
    private int zeroBits;
    private int recent;
    private long recentSince;

    /**
     * Creates an empty buffer.
     *
     * @param process a random number that identifies the process
     */
    public ReplayNoteBuffer(Clock clock, long process) {
        this.clock = clock;
        this.process = process;
        this.startMicros = clock.wallMillis() * 1_000;
        this.startNanos = clock.monotonicNanos();
        this.recentSince = startMicros;
    }

    private long nowMicros() {
        return startMicros + (clock.monotonicNanos() - startNanos) / 1_000;
    }

    /** Whether the node takes notes about a key at present. */
    boolean isNoted(Key key) {
        return zeroBits == 0
                || Long.numberOfTrailingZeros(HiddenKey.clientKeyOf(key).token()) >= zeroBits;
    }

    long newCall() {
        return ++calls;
    }

    void add(Note note) {
        if (note.key() != null && ++recent > (zeroBits == 0 ? BUSY : SAMPLE)) {
            sampleFewerKeys(zeroBits + 1);
        }
        put(note);
    }

    private void put(Note note) {
        entries.add(new Entry(++last, nowMicros(), note));
        bytes += ReplayValueTruncator.estimatedBytes(note);
        while (entries.size() > MAX_NOTES || bytes > MAX_BYTES) {
            bytes -= ReplayValueTruncator.estimatedBytes(entries.remove().note());
        }
    }

    /**
     * Changes which keys are noted, and starts a new second of counting. Otherwise, {@link
     * #sampleMoreKeys} would take the few notes in the rest of this second for a low load.
     */
    private void sampleFewerKeys(int bits) {
        zeroBits = Math.min(bits, MAX_BITS);
        recent = 0;
        recentSince = nowMicros();
        put(new Note.Thinned(zeroBits));
    }

    /** Notes more keys again if the last second was quiet. Called several times a second. */
    void sampleMoreKeys() {
        long now = nowMicros();
        if (now - recentSince < SECOND_MICROS) {
            return;
        }
        long ofAllKeys = (long) recent << zeroBits;
        if (zeroBits > 0 && ofAllKeys < BUSY / 4) {
            sampleFewerKeys(0);
        } else if (zeroBits > 0 && recent < SAMPLE / 8) {
            // The sample is only doubled, because a single busy key in a small sample can look like
            // a high load.
            sampleFewerKeys(zeroBits - 1);
        }
        recent = 0;
        recentSince = now;
    }

    /**
     * Returns the notes after {@code sequence}. If {@code ofProcess} is not this process, the
     * sequence number belongs to another process, and all notes are returned.
     */
    public ReplayNotePage page(long ofProcess, long sequence) {
        long known = ofProcess == process ? sequence : 0;
        List<Entry> newEntries =
                entries.stream().filter(entry -> entry.sequence() > known).toList();
        return new ReplayNotePage(process, nowMicros(), newEntries);
    }
}
