package dev.minidynamo.server.replication;

import dev.minidynamo.store.model.ClusterId;
import dev.minidynamo.store.protocol.BatchHeader;
import dev.minidynamo.store.protocol.DeadEntryCost;
import dev.minidynamo.store.protocol.MalformedMessageException;

import org.eclipse.jetty.http.HttpFields;
import org.jspecify.annotations.Nullable;

import java.util.HexFormat;
import java.util.Objects;
import java.util.function.BiConsumer;

/** The fields of a {@link BatchHeader} that travel as HTTP headers. */
final class BatchHttpHeaders {

    private static final String CLUSTER_ID = "Dynamo-Cluster-Id";
    private static final String NO_ID = "none";
    private static final String DEAD_COST = "Dynamo-Dead-Cost";
    private static final String FULL = "Dynamo-Full";
    private static final String TURNS = "Dynamo-Turns";

    private BatchHttpHeaders() {}

    /** Passes the name and the value of each HTTP header to {@code out}. */
    static void write(BatchHeader header, BiConsumer<String, String> out) {
        out.accept(HorizonHeader.NAME, HorizonHeader.format(header.horizon()));
        out.accept(DEAD_COST, header.deadEntryCost() == DeadEntryCost.HIGH ? "high" : "low");
        out.accept(CLUSTER_ID, Objects.toString(header.clusterId(), NO_ID));
        if (header.full()) {
            out.accept(FULL, "true");
        }
        // Nodes of 2.0.0 refuse a peer that does not send this header.
        out.accept(TURNS, "true");
    }

    /**
     * Returns {@code decoded}, the header from the body of a batch, with the fields from the HTTP
     * headers added.
     */
    static BatchHeader read(BatchHeader decoded, HttpFields fields)
            throws MalformedMessageException {
        return decoded.with(
                HorizonHeader.parse(fields.get(HorizonHeader.NAME)),
                clusterId(fields.get(CLUSTER_ID)),
                fields.contains(DEAD_COST, "high") ? DeadEntryCost.HIGH : DeadEntryCost.LOW,
                fields.contains(FULL, "true"));
    }

    private static @Nullable ClusterId clusterId(@Nullable String text)
            throws MalformedMessageException {
        if (text == null) {
            throw new MalformedMessageException(CLUSTER_ID + " is missing");
        }
        try {
            return text.equals(NO_ID) ? null : new ClusterId(HexFormat.fromHexDigitsToLong(text));
        } catch (IllegalArgumentException notHexadecimal) {
            throw new MalformedMessageException(CLUSTER_ID + " is not a hexadecimal number");
        }
    }
}
