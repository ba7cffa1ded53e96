package dev.minidynamo.store.tombstones;

import dev.minidynamo.store.heartbeat.FailureDetector;
import dev.minidynamo.store.merkle.MerkleTree;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.protocol.Horizon;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Request.KeyVersion;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.IndexEntry;
import dev.minidynamo.store.storage.PurgeHorizon;
import dev.minidynamo.store.storage.WalStore;

import java.util.BitSet;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Answers the requests of a {@link TombstoneRemoval}, on each member of the ring. */
public final class TombstoneRequestHandler {

    private static final Reply CATCHING_UP =
            new Reply.Refused(Reply.Reason.NOT_SYNCHRONISED, "this replica has not caught up yet");
    private static final Reply NO_HORIZON =
            new Reply.Refused(
                    Reply.Reason.UNSUPPORTED, "tombstones are kept until all nodes are upgraded");

    private final NodeId self;
    private final Ring ring;
    private final WalStore store;
    private final BiPredicate<Key, Version> maySendOlder;
    private final FailureDetector failureDetector;
    private final LongSupplier deadBeforeMillis;
    private final PurgeHorizon horizon;

    TombstoneRequestHandler(
            NodeId self,
            Ring ring,
            WalStore store,
            BiPredicate<Key, Version> maySendOlder,
            FailureDetector failureDetector,
            LongSupplier deadBeforeMillis) {
        this.self = self;
        this.ring = ring;
        this.store = store;
        this.maySendOlder = maySendOlder;
        this.failureDetector = failureDetector;
        this.deadBeforeMillis = deadBeforeMillis;
        this.horizon = store.horizon();
    }

    /**
     * Answers for each tombstone whether this node agrees to remove it, and takes over the consent
     * of the sender. The node's own copy has to be synced first, or a power loss could bring back
     * what the tombstone hides.
     */
    public void confirm(NodeId from, Request.ConfirmTombstones request, Consumer<Reply> onReply) {
        Horizon proposed = horizon.of(from);
        if (proposed == null || !failureDetector.mayAnswer(self)) {
            onReply.accept(proposed == null ? NO_HORIZON : CATCHING_UP);
            return;
        }
        BitSet damaged = store.damagedLeaves();
        List<Boolean> confirmed =
                request.tombstones().stream()
                        .map(tombstone ->
                                !damaged.get(MerkleTree.leafOf(tombstone.key().token()))
                                        && isConfirmed(tombstone.key(), tombstone.version()))
                        .toList();
        horizon.consentTo(proposed.consented());
        horizon.whenDurable(
                () -> store.whenSynced(() -> onReply.accept(new Reply.Confirmed(confirmed))));
    }

    private boolean isConfirmed(Key key, Version version) {
        if (maySendOlder.test(key, version) || !store.hasRoomToRemove(key)) {
            return false;
        }
        IndexEntry held = store.entry(key);
        return ring.isOwner(self, key)
                ? held != null && held.version().equals(version) && isDead(held)
                : held == null || !held.mayBeHiddenBy(version);
    }

    /**
     * Whether this node's copy may be removed, given that it has the same version as the tombstone.
     * Copies with siblings can have the same version and yet differ between the owners until
     * anti-entropy has compared them, so each owner checks its own copy.
     */
    private boolean isDead(IndexEntry held) {
        return !held.siblings() || held.deadSinceMillis() < deadBeforeMillis.getAsLong();
    }

    /**
     * Removes tombstones that all nodes have confirmed; replies once that is durable. The removal
     * is on disk first, so that this node reports it to a backup with the deleted value.
     */
    public void reap(Request.ReapTombstones request, Consumer<Reply> onReply) {
        if (!failureDetector.mayAnswer(self)) {
            onReply.accept(CATCHING_UP);
            return;
        }
        List<KeyVersion> tombstones = request.tombstones();
        Runnable reply = () -> onReply.accept(answer(tombstones));
        horizon.whenDurable(() -> Scheduler.forEach(tombstones, this::remove, reply));
    }

    private void remove(KeyVersion tombstone, Runnable done) {
        IndexEntry held = store.entry(tombstone.key());
        if (held == null || isDead(held)) {
            store.remove(tombstone.key(), tombstone.version(), _ -> done.run());
        } else { // A late value has been merged with the tombstone since it was confirmed.
            done.run();
        }
    }

    private Reply answer(List<KeyVersion> tombstones) {
        return tombstones.stream()
                        .anyMatch(tombstone ->
                                tombstone.version().equals(store.version(tombstone.key())))
                ? new Reply.Refused(Reply.Reason.DISK_FULL, "a tombstone could not be given up")
                : new Reply.Done();
    }
}
