package dev.minidynamo.store.hints;

import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.DiskWorker;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.CellLogFactory;
import dev.minidynamo.store.storage.WalStore;

import java.util.function.Consumer;

/** The copies of this node in its {@link WalStore}. */
public final class WalStoreReplica implements LocalReplica {

    private final NodeId self;
    private final Ring ring;
    private final WalStore store;
    private final FailureDetector failureDetector;
    private final DiskWorker hintWorker;
    private final long minTombstoneAgeMillis;

    public WalStoreReplica(
            NodeContext nodeContext,
            WalStore store,
            DiskWorker hintWorker,
            long minTombstoneAgeMillis) {
        this.self = nodeContext.self();
        this.ring = nodeContext.ring();
        this.store = store;
        this.failureDetector = nodeContext.failureDetector();
        this.hintWorker = hintWorker;
        this.minTombstoneAgeMillis = minTombstoneAgeMillis;
    }

    @Override
    public CellLogFactory logFactory() {
        return store.logFactory(hintWorker);
    }

    @Override
    public boolean isOwner(Key key) {
        return ring.isOwner(self, key);
    }

    @Override
    public boolean holds(Key key, Version version) {
        Version held = store.version(key);
        return held != null && !version.isNewerThan(held);
    }

    @Override
    public boolean mayAnswer() {
        return failureDetector.mayAnswer(self);
    }

    @Override
    public boolean mayBeReaped(Version version) {
        return !mayAnswer()
                && version.wallMillis() < failureDetector.clusterMillis() - minTombstoneAgeMillis;
    }

    @Override
    public void adopt(Key key, Cell cell, Consumer<Boolean> done) {
        store.apply(key, cell, reply -> store.whenSynced(() -> done.accept(reply.isStored())));
    }
}
