package dev.minidynamo.store.extensions.lists;

import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.SingleKeyOperations;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport;

import java.util.function.Consumer;

/**
 * Passes on the requests and reads of one list, and counts them. A page does not show what it has
 * cost: the same hundred keys take three requests if the owners agree, and a hundred reads if not.
 */
public final class ListCostMeter implements SingleKeyOperations, Transport {

    /** A read usually asks three owners. */
    private static final int REQUESTS_PER_READ = 3;

    /** After an ordinary read, a complete one can ask each member three times. */
    private static final int COMPLETE_REQUESTS_PER_MEMBER = 3;

    private final SingleKeyOperations operations;
    private final Transport transport;
    private final int members;
    private int requests;

    public ListCostMeter(SingleKeyOperations operations, Transport transport, int members) {
        this.operations = operations;
        this.transport = transport;
        this.members = members;
    }

    /** Returns the work so far, in the unit of {@link ReadState#cost}. */
    public int cost() {
        return requests / REQUESTS_PER_READ;
    }

    @Override
    public void send(
            NodeId to,
            Request request,
            Priority priority,
            long timeoutMillis,
            Consumer<Reply> onReply) {
        requests++;
        transport.send(to, request, priority, timeoutMillis, onReply);
    }

    @Override
    public void get(Key key, OperationOptions options, Consumer<ReadOutcome> done) {
        requests +=
                REQUESTS_PER_READ
                        + (options.complete() ? COMPLETE_REQUESTS_PER_MEMBER * members : 0);
        operations.get(key, options, done);
    }

    @Override
    public void put(
            Key key, ValueToWrite value, OperationOptions options, Consumer<WriteOutcome> done) {
        operations.put(key, value, options, done);
    }

    @Override
    public void delete(Key key, OperationOptions options, Consumer<WriteOutcome> done) {
        operations.delete(key, options, done);
    }

    @Override
    public long versionMillis() {
        return operations.versionMillis();
    }
}
