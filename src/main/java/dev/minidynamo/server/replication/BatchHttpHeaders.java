package dev.minidynamo.server.replication;

import dev.minidynamo.store.model.ClusterClaim;
import dev.minidynamo.store.model.ClusterClaim.Status;
import dev.minidynamo.store.model.ClusterId;
import dev.minidynamo.store.protocol.BatchHeader;
import dev.minidynamo.store.protocol.DeadEntryCost;
import dev.minidynamo.store.protocol.IncarnationReport;
import dev.minidynamo.store.protocol.MalformedMessageException;

import org.eclipse.jetty.http.HttpFields;
import org.jspecify.annotations.Nullable;

import java.util.HexFormat;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The fields of a {@link BatchHeader} that travel as HTTP headers. */
final class BatchHttpHeaders {

    private static final String CLUSTER_ID = "Dynamo-Cluster-Id";
    private static final String ID_STATUS = "Dynamo-Cluster-Id-Status";
    private static final String DRAWN_FROM = "Dynamo-Cluster-Id-Drawn-From";
    private static final String INCARNATION = "Dynamo-Incarnation";
    private static final String REPLACED = "Dynamo-Replaced-Incarnations";
    private static final String NO_ID = "none";
    private static final String DEAD_COST = "Dynamo-Dead-Cost";
    private static final String FULL = "Dynamo-Full";

    private BatchHttpHeaders() {}

    /** Passes the name and the value of each HTTP header to {@code out}. */
    static void write(BatchHeader header, BiConsumer<String, String> out) {
        out.accept(HorizonHeader.NAME, HorizonHeader.format(header.horizon()));
        out.accept(DEAD_COST, header.deadEntryCost() == DeadEntryCost.HIGH ? "high" : "low");
        ClusterClaim claim = header.claim();
        out.accept(CLUSTER_ID, claim == null ? NO_ID : claim.id().toString());
        if (claim != null && claim.status() != Status.HELD) {
            out.accept(ID_STATUS, claim.isCopied() ? "copied" : "new");
        }
        if (claim != null && claim.drawnFrom() != null) {
            out.accept(DRAWN_FROM, claim.drawnFrom().toString());
        }
        IncarnationReport incarnations = header.incarnations();
        if (incarnations.starting() != null) {
            out.accept(INCARNATION, HexFormat.of().toHexDigits(incarnations.starting().intValue()));
        }
        if (!incarnations.replaced().isEmpty()) {
            out.accept(
                    REPLACED,
                    incarnations.replaced().stream()
                            .map(number -> HexFormat.of().toHexDigits(number.intValue()))
                            .collect(Collectors.joining(",")));
        }
        if (header.full()) {
            out.accept(FULL, "true");
        }
    }

    /**
     * Returns {@code decoded}, the header from the body of a batch, with the fields from the HTTP
     * headers added.
     */
    static BatchHeader read(BatchHeader decoded, HttpFields fields)
            throws MalformedMessageException {
        return decoded.with(
                HorizonHeader.parse(fields.get(HorizonHeader.NAME)),
                claim(fields),
                incarnations(fields),
                fields.contains(DEAD_COST, "high") ? DeadEntryCost.HIGH : DeadEntryCost.LOW,
                fields.contains(FULL, "true"));
    }

    private static @Nullable ClusterClaim claim(HttpFields fields)
            throws MalformedMessageException {
        String id = fields.get(CLUSTER_ID);
        if (id == null) {
            throw new MalformedMessageException(CLUSTER_ID + " is missing");
        }
        if (id.equals(NO_ID)) {
            return null;
        }
        Status status =
                switch (fields.get(ID_STATUS)) {
                    case "new" -> Status.NEW;
                    case "copied" -> Status.COPIED;
                    case null, default -> Status.HELD;
                };
        String drawnFrom = fields.get(DRAWN_FROM);
        return new ClusterClaim(
                clusterId(CLUSTER_ID, id),
                status,
                drawnFrom == null ? null : clusterId(DRAWN_FROM, drawnFrom));
    }

    private static ClusterId clusterId(String name, String value) throws MalformedMessageException {
        try {
            return new ClusterId(HexFormat.fromHexDigitsToLong(value));
        } catch (IllegalArgumentException notHexadecimal) {
            throw new MalformedMessageException(name + " is not a hexadecimal number");
        }
    }

    private static IncarnationReport incarnations(HttpFields fields)
            throws MalformedMessageException {
        String starting = fields.get(INCARNATION);
        String replaced = fields.get(REPLACED);
        try {
            return new IncarnationReport(
                    starting == null ? null : HexFormat.fromHexDigits(starting),
                    replaced == null
                            ? List.of()
                            : Stream.of(replaced.split(","))
                                    .map(HexFormat::fromHexDigits)
                                    .toList());
        } catch (IllegalArgumentException notHexadecimal) {
            throw new MalformedMessageException("an incarnation is not a hexadecimal number");
        }
    }
}
