package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.version.VersionSource;

import java.util.function.Consumer;

/**
 * The step in which a write gets its version. It waits until this node may assign one; see {@link
 * VersionSource}.
 *
 * <p>The client's deadline is compared with the version, because the node can be paused at any
 * moment before. Example: a write of a waits at the paused n1. Its client repeats it at n2 after
 * the deadline, and then writes b. If n1 gave a its version now, a would win.
 */
public final class VersionAssignment {

    /** How often a write asks for a version again. It waits for a write to disk, or a heartbeat. */
    private static final long RETRY_MILLIS = 10;

    private final OperationOptions options;
    private final VersionSource versionSource;
    private final RoundRunner runner;

    public VersionAssignment(
            OperationOptions options, VersionSource versionSource, RoundRunner runner) {
        this.options = options;
        this.versionSource = versionSource;
        this.runner = runner;
    }

    /** Passes on a new version, or the reason why there is none, unless the ring changes first. */
    public void run(Consumer<Version> assigned, Consumer<String> refused) {
        if (runner.deadline().hasPassed()) {
            refused.accept("the request timed out before the write could be sent");
        } else {
            awaitVersion(assigned, refused);
        }
    }

    private void awaitVersion(Consumer<Version> assigned, Consumer<String> refused) {
        String refusal = versionSource.refusal();
        if (refusal != null) {
            refused.accept(refusal);
        } else if (runner.deadline().hasPassed()) {
            refused.accept(
                    "this node does not yet know the other nodes' clocks, or has yet to store a"
                            + " bound for its timestamps; both take a few seconds after a start");
        } else {
            Version version = versionSource.next();
            if (version == null) {
                runner.retryAfter(RETRY_MILLIS, () -> awaitVersion(assigned, refused));
            } else if (options.hasDeadline() && lateMillis(version) > 0) {
                refused.accept("its deadline passed " + lateMillis(version) + " ms ago");
            } else {
                assigned.accept(version);
            }
        }
    }

    /**
     * If this node's clock is behind, its version can be too, so the cluster's time also counts.
     */
    private long lateMillis(Version version) {
        return Math.max(version.wallMillis(), versionSource.nowMillis()) - options.deadlineMillis();
    }
}
