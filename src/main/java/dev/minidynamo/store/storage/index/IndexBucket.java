package dev.minidynamo.store.storage.index;

import dev.minidynamo.store.model.Bytes;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.SiblingsCodec;
import dev.minidynamo.store.storage.records.CellRecord;

import org.jspecify.annotations.Nullable;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The index entries of one leaf of the Merkle tree, in three arrays: tokens in order, rows, and key
 * bytes. One object for each entry would take twice the memory.
 *
 * <p>A row is {@code timestamp u64 | hash u64 | position u64 | key offset u32 | frame bytes u24 |
 * value bytes u24 | writer u16 | flags u8}. The upper four bits of the flags are the upper bits of
 * the writer's number. At the key offset are the key's length (u16), its bytes, and its expiry
 * (u64) if it has one.
 */
public final class IndexBucket {

    private static final int ROW = 37;

    private static final int HASH = 8;
    private static final int POSITION = 16;
    private static final int KEY_AT = 24;
    private static final int SIZES = 28;
    private static final int FLAGS = 36;

    private static final int TOMBSTONE = 1;
    private static final int EXPIRES = 2;
    private static final int DAMAGED = 4;
    private static final int SIBLINGS = 8;

    private static final int LENGTH_BYTES = 2;

    int count;
    private int keysUsed;
    private long[] tokens = {};
    private byte[] rows = {};
    private byte[] keys = {};

    public int writtenBytes() {
        return count == 0 ? 0 : 2 + 4 + 4 + count * (Long.BYTES + ROW) + keysUsed;
    }

    /** Writes the bucket to a snapshot; writes nothing if the bucket is empty. */
    public void write(int leaf, ByteBuffer out) {
        if (count == 0) {
            return;
        }
        out.putShort((short) leaf).putInt(count).putInt(keysUsed);
        for (int i = 0; i < count; i++) {
            out.putLong(tokens[i]);
        }
        out.put(rows, 0, count * ROW).put(keys, 0, keysUsed);
    }

    /**
     * Reads a bucket from a snapshot. The caller must have read the number of the leaf already, and
     * must check {@link #consistent} afterwards.
     */
    static IndexBucket read(ByteBuffer in) {
        int count = in.getInt();
        int keyBytes = in.getInt();
        if (count < 0 || (long) count * (Long.BYTES + ROW) > in.remaining()) {
            throw new BufferUnderflowException();
        }
        IndexBucket bucket = new IndexBucket();
        bucket.count = count;
        bucket.tokens = new long[count];
        for (int i = 0; i < count; i++) {
            bucket.tokens[i] = in.getLong();
        }
        bucket.rows = SiblingsCodec.bytes(in, count * ROW);
        bucket.keys = SiblingsCodec.bytes(in, keyBytes);
        bucket.keysUsed = keyBytes;
        return bucket;
    }

    List<Slot> slots() {
        List<Slot> slots = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            slots.add(new Slot(this, i));
        }
        return slots;
    }

    /** Returns the entries of all keys with this token. */
    List<Slot> find(long token) {
        List<Slot> slots = new ArrayList<>(1);
        for (int i = lowerBound(token); i < count && tokens[i] == token; i++) {
            slots.add(new Slot(this, i));
        }
        return slots;
    }

    /** Adds the entries of all keys with this {@link Slot#shortToken} to {@code found}. */
    void findByShortToken(int shortToken, List<Slot> found) {
        int first = lowerBound((long) shortToken << Integer.SIZE);
        for (int i = first; i < count && shortTokenAt(i) == shortToken; i++) {
            found.add(new Slot(this, i));
        }
    }

    private int shortTokenAt(int index) {
        return (int) (tokens[index] >>> Integer.SIZE);
    }

    @Nullable Slot find(long token, byte[] key) {
        for (int i = lowerBound(token); i < count && tokens[i] == token; i++) {
            int from = keyAt(i) + LENGTH_BYTES;
            if (Arrays.equals(keys, from, from + keyLength(i), key, 0, key.length)) {
                return new Slot(this, i);
            }
        }
        return null;
    }

    /** Returns the index of the first entry whose token is not below {@code token}. */
    private int lowerBound(long token) {
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Long.compareUnsigned(tokens[middle], token) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /**
     * Adds an entry for a key that the bucket does not have. The caller must fill it with {@link
     * Slot#set}.
     */
    Slot add(long token, byte[] key, boolean expires) {
        int index = lowerBound(token);
        if (count == tokens.length) {
            resizeRows();
        }
        moveRows(index, index + 1);
        tokens[index] = token;
        Bytes.putInt(rows, index * ROW + KEY_AT, keysUsed);
        int end = keysUsed + LENGTH_BYTES + key.length + (expires ? Long.BYTES : 0);
        if (end > keys.length) {
            keys = Arrays.copyOf(keys, end + end / 8);
        }
        ByteBuffer.wrap(keys).position(keysUsed).putShort((short) key.length).put(key);
        keysUsed = end;
        return new Slot(this, index);
    }

    private void remove(int index) {
        int at = keyAt(index);
        int bytes = keyBytes(index);
        System.arraycopy(keys, at + bytes, keys, at, keysUsed - at - bytes);
        keysUsed -= bytes;
        moveRows(index + 1, index);
        for (int i = 0; i < count; i++) {
            if (keyAt(i) > at) {
                Bytes.putInt(rows, i * ROW + KEY_AT, keyAt(i) - bytes);
            }
        }
        // Otherwise each bucket would keep the largest size that it has ever had.
        if (tokens.length > count + 1 + count / 4) {
            resizeRows();
        }
        if (keys.length > keysUsed + keysUsed / 4) {
            keys = Arrays.copyOf(keys, keysUsed + keysUsed / 8);
        }
    }

    private void resizeRows() {
        int capacity = count + 1 + count / 8;
        tokens = Arrays.copyOf(tokens, capacity);
        rows = Arrays.copyOf(rows, capacity * ROW);
    }

    /** Returns the size of the arrays, with their unused parts. */
    int allocatedBytes() {
        return tokens.length * Long.BYTES + rows.length + keys.length;
    }

    public int size() {
        return count;
    }

    /** Moves the entry at {@code from}, and all entries after it, to {@code to}. */
    private void moveRows(int from, int to) {
        System.arraycopy(tokens, from, tokens, to, count - from);
        System.arraycopy(rows, from * ROW, rows, to * ROW, (count - from) * ROW);
        count += to - from;
    }

    private int keyAt(int index) {
        return Bytes.getInt(rows, index * ROW + KEY_AT);
    }

    private int keyLength(int index) {
        int at = keyAt(index);
        return (keys[at] & 0xff) << 8 | (keys[at + 1] & 0xff);
    }

    private int keyBytes(int index) {
        boolean expires = (rows[index * ROW + FLAGS] & EXPIRES) != 0;
        return LENGTH_BYTES + keyLength(index) + (expires ? Long.BYTES : 0);
    }

    /** Whether the arrays fit together, for a bucket that was read from a file. */
    boolean consistent() {
        for (int i = 0; i < count; i++) {
            int at = keyAt(i);
            boolean ordered = i == 0 || Long.compareUnsigned(tokens[i - 1], tokens[i]) <= 0;
            boolean within = at >= 0 && at <= keysUsed - LENGTH_BYTES;
            if (!ordered || !within || keyLength(i) == 0 || keyBytes(i) > keysUsed - at) {
                return false;
            }
        }
        return count > 0;
    }

    /** One entry; valid until the next change of the index. */
    public record Slot(IndexBucket bucket, int index) {

        public long token() {
            return bucket.tokens[index];
        }

        /** Returns the upper half of the token. */
        int shortToken() {
            return bucket.shortTokenAt(index);
        }

        long timestamp() {
            return number(0);
        }

        public long wallMillis() {
            return timestamp() >>> Version.COUNTER_BITS;
        }

        public long hash() {
            return number(HASH);
        }

        /**
         * Returns the {@link dev.minidynamo.store.storage.wal.LogPosition#position} of the record.
         */
        public long position() {
            return number(POSITION);
        }

        public int frameBytes() {
            return (int) (number(SIZES) >>> 40);
        }

        int valueBytes() {
            return (int) (number(SIZES) >>> 16) & 0xff_ffff;
        }

        /** Returns the number of the writer in the {@link WriterIdTable}. */
        int writer() {
            int upper = bucket.rows[index * ROW + FLAGS] >>> 4 & 0xf;
            return upper << 16 | ((int) number(SIZES) & 0xffff);
        }

        private long number(int field) {
            return Bytes.getLong(bucket.rows, index * ROW + field);
        }

        boolean tombstone() {
            return has(TOMBSTONE);
        }

        boolean expires() {
            return has(EXPIRES);
        }

        public boolean damaged() {
            return has(DAMAGED);
        }

        public boolean siblings() {
            return has(SIBLINGS);
        }

        /** See {@code StoreQueries.siblings}. */
        public boolean isWorthPruning(long beforeMillis) {
            int vectorBytes = frameBytes() - valueBytes();
            boolean isLong = vectorBytes > 50 * SiblingsCodec.MIN_VERSION_BYTES;
            return siblings() && (isLong || wallMillis() < beforeMillis);
        }

        private boolean has(int flag) {
            return (bucket.rows[index * ROW + FLAGS] & flag) != 0;
        }

        Key key() {
            int from = bucket.keyAt(index) + LENGTH_BYTES;
            return Key.of(Arrays.copyOfRange(bucket.keys, from, from + bucket.keyLength(index)));
        }

        /** Returns the key with one character for each byte. */
        String keyText() {
            int from = bucket.keyAt(index) + LENGTH_BYTES;
            return new String(
                    bucket.keys, from, bucket.keyLength(index), StandardCharsets.ISO_8859_1);
        }

        /**
         * Whether the key has this prefix. The key is not copied, because a count of folders checks
         * every key.
         */
        boolean keyStartsWith(byte[] prefix) {
            int from = bucket.keyAt(index) + LENGTH_BYTES;
            return bucket.keyLength(index) >= prefix.length
                    && Arrays.equals(
                            bucket.keys, from, from + prefix.length, prefix, 0, prefix.length);
        }

        /** Compares the key with a bound in the order of {@link Key}, without copying it. */
        int compareKey(byte[] bound) {
            int from = bucket.keyAt(index) + LENGTH_BYTES;
            return Bytes.compare(bucket.keys, from, from + bucket.keyLength(index), bound);
        }

        /** See {@link Key#isHidden}. */
        public boolean hidden() {
            return keyStartsWith(HiddenKey.RESERVED.start());
        }

        boolean isIn(KeyRange range) {
            byte[] end = range.end();
            return compareKey(range.start()) >= 0 && (end == null || compareKey(end) < 0);
        }

        public long deadSinceMillis() {
            if (tombstone()) {
                return wallMillis();
            }
            return expires() ? Bytes.getLong(bucket.keys, expiryAt()) : Long.MAX_VALUE;
        }

        private int expiryAt() {
            return bucket.keyAt(index) + LENGTH_BYTES + bucket.keyLength(index);
        }

        /** Returns the number of bytes that this entry takes in its bucket's arrays. */
        int bytes() {
            return Long.BYTES + ROW + bucket.keyBytes(index);
        }

        EntryTotals totals() {
            return new EntryTotals(1, bytes(), frameBytes());
        }

        /**
         * Fills the entry with the values of a record. The record may have an expiry only if the
         * entry was added with room for an expiry.
         */
        void set(CellRecord record, int writer) {
            Cell cell = record.cell();
            int flags = writer >>> 16 << 4 | (cell.hasValue() ? 0 : TOMBSTONE);
            flags |= cell instanceof Siblings ? SIBLINGS : 0;
            if (record.expires()) {
                flags |= EXPIRES;
                Bytes.putLong(bucket.keys, expiryAt(), cell.deadSinceMillis());
            }
            int at = index * ROW;
            Bytes.putLong(bucket.rows, at, cell.version().timestamp());
            Bytes.putLong(bucket.rows, at + HASH, record.hash());
            Bytes.putLong(
                    bucket.rows, at + SIZES, (long) cell.valueBytes() << 16 | (writer & 0xffff));
            bucket.rows[at + FLAGS] = (byte) flags;
        }

        void setPlace(long position, int frameBytes) {
            int at = index * ROW;
            long others = number(SIZES) & (1L << 40) - 1;
            Bytes.putLong(bucket.rows, at + POSITION, position);
            Bytes.putLong(bucket.rows, at + SIZES, (long) frameBytes << 40 | others);
        }

        void setDamaged() {
            bucket.rows[index * ROW + FLAGS] |= DAMAGED;
        }

        void remove() {
            bucket.remove(index);
        }
    }
}
