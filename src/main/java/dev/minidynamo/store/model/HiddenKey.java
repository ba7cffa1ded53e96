package dev.minidynamo.store.model;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The two keys in which the conditional writes of a key keep their state (P18). Replicas store and
 * repair them like any other key. Clients can neither name nor list them: everything that shows or
 * counts keys asks {@link Key#isHidden}.
 *
 * <p>A hidden key consists of a reserved prefix, one letter for its role, and the client's key.
 */
public enum HiddenKey {
    /** Its version identifies the request that may decide the key's next cell. */
    BALLOT('b'),
    /** Holds the next cell until the key itself has that cell. */
    PROPOSAL('p');

    /**
     * The prefix of all hidden keys. No text key begins with it, because 0xFF occurs in no UTF-8
     * text. The other eight bytes are random, so that a binary key is unlikely to begin with it.
     */
    private static final byte[] PREFIX = {
        (byte) 0xff, (byte) 0xc4, 0x1d, (byte) 0x9e, 0x73, (byte) 0xb2, 0x58, (byte) 0xe6, 0x0f
    };

    private static final int ADDED_BYTES = PREFIX.length + 1;

    /** The bits of a token that determine its partition and its leaf of the Merkle tree. */
    private static final long PLACEMENT_BITS = 0xffffL << 48;

    /** The longest key that can have hidden keys, and thus conditional writes. */
    public static final int MAX_CLIENT_KEY_BYTES = Key.MAX_BYTES - ADDED_BYTES;

    /** All keys with the reserved prefix. */
    public static final KeyRange RESERVED = KeyRange.ofPrefix(PREFIX);

    /**
     * How long a cell of a hidden key must have been dead before it counts as the last cell of that
     * key; see {@link #mayUseReserve}. This is longer than a hint usually waits, and shorter than
     * the minimum age at which a dead entry is removed.
     */
    private static final long QUIET_MILLIS = 10_000;

    private final byte letter;

    HiddenKey(char letter) {
        this.letter = (byte) letter;
    }

    /** Returns this hidden key of a client's key. */
    public Key of(Key clientKey) {
        byte[] name = clientKey.bytes();
        return Key.of(
                ByteBuffer.allocate(ADDED_BYTES + name.length).put(prefix()).put(name).array());
    }

    /** Returns the range of all hidden keys with this role. */
    public KeyRange range() {
        return KeyRange.ofPrefix(prefix());
    }

    private byte[] prefix() {
        byte[] bytes = Arrays.copyOf(PREFIX, ADDED_BYTES);
        bytes[PREFIX.length] = letter;
        return bytes;
    }

    /** Returns the name of this role in explanations and on pages. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the hidden keys that a key can have; none if it is too long, or hidden itself. */
    public static List<Key> allOf(Key key) {
        return key.isHidden() || key.bytes().length > MAX_CLIENT_KEY_BYTES
                ? List.of()
                : List.of(BALLOT.of(key), PROPOSAL.of(key));
    }

    /** Returns the role of a hidden key, or null for any other key. */
    public static @Nullable HiddenKey roleOf(Key key) {
        if (key.isHidden() && key.bytes().length > ADDED_BYTES) {
            for (HiddenKey role : values()) {
                if (role.letter == key.bytes()[PREFIX.length]) {
                    return role;
                }
            }
        }
        return null;
    }

    /** Returns the key to which a hidden key belongs. Any other key is returned unchanged. */
    public static Key clientKeyOf(Key key) {
        byte[] bytes = key.bytes();
        return roleOf(key) == null
                ? key
                : Key.of(Arrays.copyOfRange(bytes, ADDED_BYTES, bytes.length));
    }

    /**
     * Whether a cell of a hidden key may use the reserve of a full disk. Most cells may not,
     * because each conditional write stores dead cells, which would soon leave no reserve for
     * deletes. There are two exceptions. The first is a tombstone that clears a proposal. The
     * second is a cell that has been dead for some seconds, and so is probably the last one of its
     * key. All owners need that cell before they can remove it.
     */
    public static boolean mayUseReserve(Cell cell, boolean replacesLastingValue, long nowMillis) {
        return replacesLastingValue
                ? !cell.hasValue()
                : cell.deadSinceMillis() < nowMillis - QUIET_MILLIS;
    }

    static boolean hasReservedPrefix(Key key) {
        return key.bytes()[0] == PREFIX[0] && key.startsWith(PREFIX);
    }

    /**
     * Returns the token of a hidden key. Its upper bits are those of the client's key, so that both
     * have the same owners on every ring. The other bits differ, because anti-entropy tells keys
     * apart by their tokens.
     */
    static long tokenOf(Key hidden, long hash) {
        return (clientKeyOf(hidden).token() & PLACEMENT_BITS) | (hash & ~PLACEMENT_BITS);
    }
}
