package dev.minidynamo.server.replication;

import dev.minidynamo.store.protocol.ConditionSupport;

import org.jspecify.annotations.Nullable;

/** The HTTP header with the {@link ConditionSupport} that the sender of a batch reports. */
final class ConditionSupportHeader {

    static final String NAME = "Dynamo-Conditions";

    private ConditionSupportHeader() {}

    static String format(ConditionSupport support) {
        return switch (support) {
            case NONE -> "none";
            case SENDER -> "sender";
            case ALL_MEMBERS -> "all";
        };
    }

    static ConditionSupport parse(@Nullable String value) {
        return switch (value) {
            case "sender" -> ConditionSupport.SENDER;
            case "all" -> ConditionSupport.ALL_MEMBERS;
            case null, default -> ConditionSupport.NONE;
        };
    }
}
