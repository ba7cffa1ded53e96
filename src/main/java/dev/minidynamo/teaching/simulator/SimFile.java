package dev.minidynamo.teaching.simulator;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/** The contents of one file: those that a process sees, and those that survive a power loss. */
public final class SimFile {

    /** The smallest unit that a disk writes or loses. */
    private static final int SECTOR = 512;

    private byte[] live = new byte[0];
    byte[] durable = new byte[0];
    private final List<Change> unsynced = new ArrayList<>();
    private final BitSet unreadable = new BitSet();
    private int process;
    private int handles;

    /** Whether a program such as {@code cp} has created this file, so that it has new times. */
    boolean isCopy;

    /** A write or, if {@code newSize} is not negative, a change of the length. */
    private record Change(int position, byte[] bytes, int newSize) {

        /** Returns the contents after the change; may modify {@code contents}. */
        byte[] applyTo(byte[] contents) {
            if (newSize >= 0) {
                return Arrays.copyOf(contents, newSize);
            }
            int end = position + bytes.length;
            byte[] changed = end > contents.length ? Arrays.copyOf(contents, end) : contents;
            System.arraycopy(bytes, 0, changed, position, bytes.length);
            return changed;
        }
    }

    /** Returns a file with durable contents. */
    static SimFile of(byte[] contents) {
        SimFile file = new SimFile();
        file.write(0, contents);
        file.sync();
        return file;
    }

    void opened(int by) {
        handles = by == process ? handles + 1 : 1;
        process = by;
    }

    void closed(int by) {
        handles -= by == process ? 1 : 0;
    }

    boolean isOpenIn(int running) {
        return process == running && handles > 0;
    }

    int size() {
        return live.length;
    }

    public byte[] bytes() {
        return live.clone();
    }

    void copyTo(int position, byte[] into, int length) {
        System.arraycopy(live, position, into, 0, length);
    }

    /** Makes a sector unreadable until it is written again. */
    public void makeSectorUnreadable(int position) {
        int from = position / SECTOR * SECTOR;
        unreadable.set(from, from + SECTOR);
    }

    boolean isReadable(long position, int length) {
        int bad = unreadable.isEmpty() ? -1 : unreadable.nextSetBit((int) position);
        return bad < 0 || bad >= position + length;
    }

    void write(int position, byte[] bytes) {
        unreadable.clear(position, position + bytes.length);
        add(new Change(position, bytes, -1));
    }

    void resize(int size) {
        unreadable.clear(size, Math.max(size, unreadable.length()));
        add(new Change(0, new byte[0], size));
    }

    private void add(Change change) {
        live = change.applyTo(live);
        unsynced.add(change);
    }

    void sync() {
        unsynced.forEach(change -> durable = change.applyTo(durable));
        unsynced.clear();
    }

    boolean hasUnsynced() {
        return !unsynced.isEmpty();
    }

    /**
     * Simulates a failed sync. The operating system then regards the pages as clean, so no later
     * sync writes them.
     */
    void forgetUnsynced() {
        unsynced.clear();
    }

    /**
     * Simulates a sync that fails because the disk is full. All unsynced changes are lost.
     *
     * @param shown whether processes still see the lost changes
     */
    void loseUnsynced(boolean shown) {
        unsynced.clear();
        live = shown ? live : durable.clone();
    }

    /** Makes the first half of the last unsynced write durable, as a power loss can. */
    void tearLastWrite() {
        if (!unsynced.isEmpty()) {
            Change last = unsynced.getLast();
            byte[] half = Arrays.copyOf(last.bytes, last.bytes.length / 2);
            durable = new Change(last.position, half, last.newSize).applyTo(durable);
        }
    }

    /** Flips one bit in the live and the durable contents. */
    public void flipBit(long bit) {
        int at = (int) (bit >>> 3);
        byte mask = (byte) (1 << (bit & 7));
        live[at] ^= mask;
        if (at < durable.length) {
            durable[at] ^= mask;
        }
    }

    /** Overwrites a part of the live and the durable contents. */
    public void scribble(int position, byte[] bytes) {
        for (byte[] image : List.of(live, durable)) {
            int length = Math.min(bytes.length, image.length - position);
            if (length > 0) {
                System.arraycopy(bytes, 0, image, position, length);
            }
        }
    }

    /** Loses, tears and reorders unsynced writes. */
    void losePower(SimRandom random) {
        int style = random.nextInt(4);
        for (Change change : unsynced) {
            boolean kept = style == 0 || (style != 1 && random.nextInt(2) == 0);
            if (kept) {
                durable = (style == 3 ? torn(change, random) : change).applyTo(durable);
            }
        }
        live = durable.clone();
        unsynced.clear();
    }

    private Change torn(Change change, SimRandom random) {
        if (change.newSize >= 0 || change.bytes.length == 0) {
            return change;
        }
        if (random.nextInt(2) == 0) {
            int kept = random.nextInt(change.bytes.length + 1);
            return new Change(change.position, Arrays.copyOf(change.bytes, kept), -1);
        }
        byte[] mixed = new byte[change.bytes.length];
        for (int i = 0; i < mixed.length; i++) {
            int at = change.position + i;
            mixed[i] = at < durable.length ? durable[at] : 0;
        }
        for (int from = 0; from < mixed.length; ) {
            int toBoundary = SECTOR - (change.position + from) % SECTOR;
            int length = Math.min(toBoundary, mixed.length - from);
            if (random.nextInt(2) == 0) {
                System.arraycopy(change.bytes, from, mixed, from, length);
            }
            from += length;
        }
        return new Change(change.position, mixed, -1);
    }
}
