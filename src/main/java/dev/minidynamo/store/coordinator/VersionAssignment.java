package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.version.ClockLead;
import dev.minidynamo.store.version.VersionSource;

import java.util.function.Consumer;

/**
 * The step in which a write gets its version. It waits until this node may assign one; see {@link
 * VersionSource}.
 *
 * <p>The write is refused if the time of its version is after the client's deadline. An earlier
 * check would not be enough, because the node can be paused at any moment before it assigns the
 * version. Example: a write of the value A waits at n1, which is paused. After the deadline, the
 * client repeats the write at n2, and then writes B. If n1 now gave A a version, A would replace B.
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
    public void run(Consumer<Version> assigned, Consumer<DecidingCause> refused) {
        if (runner.deadline().hasPassed()) {
            refused.accept(DecidingCause.Plain.TIMED_OUT_UNSENT);
        } else {
            awaitVersion(assigned, refused);
        }
    }

    private void awaitVersion(Consumer<Version> assigned, Consumer<DecidingCause> refused) {
        ClockLead lead = versionSource.refusal();
        if (lead != null) {
            refused.accept(new DecidingCause.ClockAhead(lead));
        } else if (runner.deadline().hasPassed()) {
            refused.accept(DecidingCause.Plain.NO_VERSION_YET);
        } else {
            Version version = versionSource.next();
            if (version == null) {
                runner.retryAfter(RETRY_MILLIS, () -> awaitVersion(assigned, refused));
            } else if (options.hasDeadline() && lateMillis(version) > 0) {
                refused.accept(new DecidingCause.DeadlinePassed(lateMillis(version)));
            } else {
                assigned.accept(version);
            }
        }
    }

    /**
     * Returns by how many milliseconds a write has missed its deadline; 0 or less if it is in time.
     * It uses the later of the version's time and the cluster's time, because the version can be
     * behind if this node's clock is.
     */
    private long lateMillis(Version version) {
        return Math.max(version.wallMillis(), versionSource.nowMillis()) - options.deadlineMillis();
    }
}
