package dev.minidynamo.server.replication;

import dev.minidynamo.store.protocol.Horizon;

import org.jspecify.annotations.Nullable;

/**
 * The HTTP header with the {@link Horizon} of the sender of a batch, such as {@code
 * 1790000000001/1790000000000}.
 */
final class HorizonHeader {

    static final String NAME = "Dynamo-Horizon";

    private HorizonHeader() {}

    static String format(Horizon horizon) {
        return horizon.consented() + "/" + horizon.removed();
    }

    /**
     * Returns null if the header is missing or malformed, so that its sender counts as an older
     * release.
     */
    static @Nullable Horizon parse(@Nullable String value) {
        int slash = value == null ? -1 : value.indexOf('/');
        if (value == null || slash < 0) {
            return null;
        }
        try {
            return new Horizon(
                    Long.parseLong(value, 0, slash, 10),
                    Long.parseLong(value, slash + 1, value.length(), 10));
        } catch (NumberFormatException malformed) {
            return null;
        }
    }
}
