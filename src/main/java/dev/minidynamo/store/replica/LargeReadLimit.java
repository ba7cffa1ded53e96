package dev.minidynamo.store.replica;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Reply;

import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Limits the memory of the large values that a replica reads in one turn of the event loop (promise
 * P12). A node admits requests by their own size, and a read is small. So 400 reads of one value of
 * 1 MiB, which arrive together, would otherwise put 400 MiB on the heap before the first one is
 * sent.
 */
public final class LargeReadLimit {

    /** The reply that takes the place of a value for which there is no memory. */
    public static final Reply NO_MEMORY =
            new Reply.Refused(Reply.Reason.OVERLOADED, "the values of other reads use all memory");

    /** All requests that a node admits can hold values of this size at once. */
    public static final int MAX_SMALL_BYTES = 16 * 1024;

    private final Scheduler scheduler;
    private final long maxBytes;
    private long bytesInThisTurn;

    public LargeReadLimit(Scheduler scheduler, long maxBytes) {
        this.scheduler = scheduler;
        this.maxBytes = maxBytes;
    }

    /** Whether a value is large. The limit on the number of requests suffices for the others. */
    public static boolean isLarge(Cell cell) {
        return cell.valueBytes() > MAX_SMALL_BYTES;
    }

    /**
     * Returns the reply of {@code read}, or {@link #NO_MEMORY}. The first value of a turn always
     * passes. A refused value is not read, because hundreds of such reads would block the event
     * loop until the admitted ones time out.
     *
     * @param expectedBytes gives the size of the value according to the index
     */
    Reply admit(IntSupplier expectedBytes, Supplier<Reply> read) {
        if (bytesInThisTurn > 0 && !hasRoomFor(expectedBytes.getAsInt())) {
            return NO_MEMORY;
        }
        Reply reply = read.get();
        if (reply instanceof Reply.Found(Cell cell) && isLarge(cell)) {
            if (bytesInThisTurn == 0) {
                scheduler.execute(() -> bytesInThisTurn = 0);
            } else if (!hasRoomFor(cell.valueBytes())) {
                return NO_MEMORY; // Merged siblings are larger than each of their parts.
            }
            bytesInThisTurn += cell.valueBytes();
        }
        return reply;
    }

    private boolean hasRoomFor(int valueBytes) {
        return valueBytes <= MAX_SMALL_BYTES || bytesInThisTurn + valueBytes <= maxBytes;
    }
}
