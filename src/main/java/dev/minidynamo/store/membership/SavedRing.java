package dev.minidynamo.store.membership;

import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.DiskWorker;
import dev.minidynamo.store.storage.StoreOptions;
import dev.minidynamo.store.storage.WalStore;
import dev.minidynamo.store.storage.state.EarlierRingsFile;
import dev.minidynamo.store.storage.state.HorizonFile;
import dev.minidynamo.store.storage.state.RingFile;

/** The ring in this node's data folder. A node uses an agreed ring only after it has saved it. */
public final class SavedRing {

    private final Disk disk;
    private final WalStore store;

    /** Whether the folder may have belonged to a member of an agreed ring. */
    private boolean wasMember;

    /**
     * @param atStart the result of {@link #read}
     */
    public SavedRing(Membership atStart, Disk disk, WalStore store) {
        this.disk = disk;
        this.store = store;
        this.wasMember = atStart.epoch() >= 0 || !store.files().horizon().own().isKnown();
    }

    /** Returns the ring on disk or, if there is none, that of {@code nodes.json}. */
    public static Membership read(Disk disk, StoreOptions store, ClusterConfig nodesFile) {
        Membership saved = new RingFile(disk).read();
        if (saved == null || !saved.config().cluster().equals(nodesFile.cluster())) {
            return Membership.of(nodesFile);
        }
        Membership updated = saved.updatedBy(nodesFile);
        // A folder with a horizon is not from an earlier version, even if it has lost a file.
        return hasAgreedQuorums(disk) || HorizonFile.isIn(disk, store.log().directory())
                ? updated
                : updated.withQuorumsOf(nodesFile);
    }

    /**
     * Whether the saved ring has the {@code r} and {@code w} on which the members have agreed.
     * Earlier versions took them from {@code nodes.json}, and had no file with earlier rings.
     */
    boolean hasAgreedQuorums() {
        return hasAgreedQuorums(disk);
    }

    private static boolean hasAgreedQuorums(Disk disk) {
        return new EarlierRingsFile(disk).exists();
    }

    boolean wasMember() {
        return wasMember;
    }

    /**
     * Saves a ring.
     *
     * @param saveEarlierRings a job that has to be durable before the ring
     */
    void write(
            Membership next,
            DiskWorker.Job<Boolean> saveEarlierRings,
            Runnable written,
            Runnable failed) {
        DiskWorker.Job<Membership> job =
                () -> {
                    saveEarlierRings.run();
                    new RingFile(disk).write(next);
                    return next;
                };
        store.writeStateFile(
                job,
                _ -> {
                    wasMember = true;
                    written.run();
                },
                _ -> failed.run());
    }
}
