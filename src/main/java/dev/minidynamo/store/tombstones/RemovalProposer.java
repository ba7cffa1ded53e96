package dev.minidynamo.store.tombstones;

import dev.minidynamo.store.antientropy.merkle.AntiEntropyOptions;
import dev.minidynamo.store.antientropy.merkle.BackgroundRequests;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Request.KeyVersion;
import dev.minidynamo.store.storage.state.ClockFile;
import dev.minidynamo.store.tombstones.horizon.PurgeHorizon;

import java.util.List;
import java.util.function.LongSupplier;

/** Proposes the times of this node's removals, which move the {@link PurgeHorizon} forwards. */
final class RemovalProposer {

    private final PurgeHorizon horizon;
    private final ClockFile clockFile;
    private final BackgroundRequests requests;
    private final AntiEntropyOptions options;
    private final LongSupplier nowMillis;

    RemovalProposer(
            PurgeHorizon horizon,
            ClockFile clockFile,
            BackgroundRequests requests,
            AntiEntropyOptions options,
            LongSupplier nowMillis) {
        this.horizon = horizon;
        this.clockFile = clockFile;
        this.requests = requests;
        this.options = options;
        this.nowMillis = nowMillis;
    }

    /**
     * Chooses the time of a removal, and consents to it. The next requests carry this consent to
     * the other nodes. The first removal also covers those of older releases.
     */
    long propose(List<KeyVersion> tombstones) {
        long latest =
                Math.max(
                        horizon.highest().consented(),
                        horizon.own().isKnown() ? 0 : latestUnrecordedRemoval());
        for (KeyVersion tombstone : tombstones) {
            latest = Math.max(latest, tombstone.version().wallMillis());
        }
        horizon.consentTo(latest + 1);
        return latest + 1;
    }

    /**
     * Returns a time after the versions of all tombstones that may have been removed without a
     * record in this folder's horizon. This is the time of the folder's last use, minus the age
     * that a tombstone had to reach. For a folder of a release without horizons, that age is the
     * grace period. For a backup, it is the minimum age, because there may have been early
     * removals.
     *
     * <p>The time since the folder's last use does not count, because no tombstone is removed while
     * a member is down. So a backup that is started only to look at its data reports no removal
     * from after it was taken.
     */
    private long latestUnrecordedRemoval() {
        long lastAlive = clockFile.lastAliveMillis();
        long age = horizon.own().isLost() ? options.minTombstoneAgeMillis() : options.graceMillis();
        long now = nowMillis.getAsLong();
        return (lastAlive == 0 ? now : Math.min(now, lastAlive)) - age;
    }

    /**
     * Makes the members agree on a removal that contains no tombstones, if this folder has no
     * record of its past removals. The time of this removal then stands for all of them. A folder
     * lacks the record if it is from an older release or from a backup.
     *
     * <p>A backup does this only if most members lack the record too. Otherwise, it may be the
     * first of several backups that are restored into a new cluster, and the removal would make the
     * next ones drop their old values.
     */
    void coverUnrecordedRemovals(List<NodeId> members, Runnable next) {
        if (horizon.own().isKnown() || horizon.highest().removed() > 0) {
            next.run();
            return;
        }
        long unknown =
                members.stream()
                        .map(horizon::of)
                        .filter(reported -> reported != null && !reported.isKnown())
                        .count();
        if (horizon.own().isLost() && 2 * unknown <= members.size()) {
            horizon.markKnown();
            next.run();
            return;
        }
        long removal = propose(List.of());
        requests.askAll(
                members,
                _ -> new Request.ConfirmTombstones(List.of()),
                replies -> {
                    if (replies.values().stream().allMatch(Reply.Confirmed.class::isInstance)) {
                        horizon.recordRemoval(removal);
                    }
                    next.run();
                });
    }
}
