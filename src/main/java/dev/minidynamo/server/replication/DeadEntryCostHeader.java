package dev.minidynamo.server.replication;

import dev.minidynamo.store.protocol.DeadEntryCost;

import org.jspecify.annotations.Nullable;

/** The HTTP header with the {@link DeadEntryCost} of the sender of a batch. */
final class DeadEntryCostHeader {

    static final String NAME = "Dynamo-Dead-Cost";

    private DeadEntryCostHeader() {}

    static String format(DeadEntryCost cost) {
        return cost == DeadEntryCost.HIGH ? "high" : "low";
    }

    static DeadEntryCost parse(@Nullable String value) {
        return switch (value) {
            case "high" -> DeadEntryCost.HIGH;
            case "low" -> DeadEntryCost.LOW;
            case null, default -> DeadEntryCost.UNKNOWN;
        };
    }
}
