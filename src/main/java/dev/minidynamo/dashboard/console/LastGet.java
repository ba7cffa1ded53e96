package dev.minidynamo.dashboard.console;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;

/**
 * The last Get of one console. The page keeps it in its form, so each browser tab is a client of
 * its own.
 *
 * @param key the encoded key that was read; empty if there is no read on which a conditional write
 *     could be based
 * @param ifUnchanged whether the user has ticked "only if unchanged since my Get"
 */
public record LastGet(String key, SeenVersion seen, boolean ifUnchanged) {

    public static final LastGet NONE = new LastGet("", new SeenVersion(""), false);

    public boolean exists() {
        return !key.isEmpty();
    }

    boolean isOf(EncodedKey other) {
        return exists() && key.equals(other.encoded());
    }

    /** Returns what the console remembers after a request. A cart cannot have a condition. */
    public static LastGet after(ConsoleForm form, ConsoleResult result, ClusterSnapshot cluster) {
        LastGet before = form.lastGet();
        ExplainResponse response = result.response();
        String version =
                response == null || !form.reads()
                        ? null
                        : switch (response.outcome()) {
                            case FOUND -> response.version();
                            case NOT_FOUND -> ""; // the version of a tombstone matches no condition
                            case null, default -> null;
                        };
        if (version == null) {
            return before.isOf(form.key()) ? before : NONE;
        }
        return cluster.ring().keepsSiblings(form.key().key())
                ? NONE
                : new LastGet(form.key().encoded(), new SeenVersion(version), before.ifUnchanged);
    }

    /** Returns these fields as query parameters to append to a URL; empty if there is no Get. */
    public String asParameters() {
        return exists()
                ? "&seenOf=%s&seen=%s&ifUnchanged=%s"
                        .formatted(
                                EncodedKey.encode(key),
                                EncodedKey.encode(seen.version()),
                                ifUnchanged)
                : "";
    }
}
