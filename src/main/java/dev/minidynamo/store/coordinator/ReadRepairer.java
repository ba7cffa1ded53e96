package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.protocol.Transport.Priority;

/** Repairs, in the background, the replicas that a read has found to be behind (Dynamo §5). */
final class ReadRepairer {

    /** Bounds the memory of the repairs. Anti-entropy makes up for those that are skipped. */
    private static final int MAX_REPAIRS_IN_FLIGHT = 1_024;

    private final Transport transport;
    private final Clock clock;
    private final CoordinatorCounters counters;
    private final long youngMillis;

    private int repairsInFlight;

    ReadRepairer(Transport transport, Clock clock, CoordinatorCounters counters, long youngMillis) {
        this.transport = transport;
        this.clock = clock;
        this.counters = counters;
        this.youngMillis = youngMillis;
    }

    /**
     * Sends the newest cell to a replica that lacks it. Does nothing if the version is very young,
     * because its write may still be under way, or if too many repairs are under way.
     */
    void repair(NodeId stale, Key key, Cell newest, long timeoutMillis) {
        if (isYoung(newest)) {
            return;
        }
        if (repairsInFlight >= MAX_REPAIRS_IN_FLIGHT) {
            counters.repairsSkipped++;
            return;
        }
        counters.repairs++;
        repairsInFlight++;
        Request write = new Request.Write(key, newest, Request.Cause.READ_REPAIR, null);
        transport.send(stale, write, Priority.CLIENT, timeoutMillis, _ -> repairsInFlight--);
    }

    /**
     * Counts the write-back of a strict read as a repair. A very young version does not count,
     * because the replica may only have lacked it because its write was still under way.
     */
    void countWriteBack(Cell newest) {
        if (!isYoung(newest)) {
            counters.repairs++;
        }
    }

    private boolean isYoung(Cell cell) {
        return Math.abs(clock.wallMillis() - cell.version().wallMillis()) < youngMillis;
    }
}
