package dev.minidynamo.store.tombstones;

import dev.minidynamo.store.antientropy.merkle.BackgroundRequests;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.membership.heartbeat.FailureDetector;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Request.KeyVersion;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.tombstones.horizon.PurgeHorizon;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;

/**
 * One removal of some tombstones, led by a node that holds them, in five steps:
 *
 * <ol>
 *   <li>All nodes confirm that they hold nothing that a tombstone hides.
 *   <li>They confirm it again, so that no hint is overlooked that has moved meanwhile. With this
 *       answer, each node has its consent to the removal on disk. By this {@link PurgeHorizon}, the
 *       nodes recognise older folders and late messages afterwards.
 *   <li>They learn of the removal, and confirm a last time. An owner without the tombstone may have
 *       stored a late copy since step 2; from now on it refuses such copies.
 *   <li>The other owners remove their copies.
 *   <li>This node removes its own. If another owner did not get the request of step 4, anti-entropy
 *       copies the tombstone back to the others, and the next pass tries again.
 * </ol>
 *
 * <p>Each step goes on with the tombstones to which all nodes have agreed. The removal ends early
 * if there are none, if the ring changes, or if this node has to catch up.
 */
final class TombstoneRemoval {

    private final NodeId self;
    private final Ring ring;
    private final PurgeHorizon horizon;
    private final BackgroundRequests requests;
    private final FailureDetector failureDetector;
    private final TombstoneRequestHandler localHandler;
    private final RemovalProposer proposer;
    private final BiConsumer<Key, String> onKept;
    private final IntConsumer done;

    /** The ring on which the removal has begun. */
    private final long ringFingerprint;

    /**
     * @param onKept gets each key whose tombstone has to stay, with the reason
     * @param done gets the number of removed tombstones
     */
    TombstoneRemoval(
            NodeContext nodeContext,
            PurgeHorizon horizon,
            BackgroundRequests requests,
            TombstoneRequestHandler localHandler,
            RemovalProposer proposer,
            BiConsumer<Key, String> onKept,
            IntConsumer done) {
        this.self = nodeContext.self();
        this.ring = nodeContext.ring();
        this.horizon = horizon;
        this.requests = requests;
        this.failureDetector = nodeContext.failureDetector();
        this.localHandler = localHandler;
        this.proposer = proposer;
        this.onKept = onKept;
        this.done = done;
        this.ringFingerprint = ring.fingerprint();
    }

    // ---- 1. all nodes confirm

    void start(List<KeyVersion> tombstones) {
        if (tombstones.isEmpty()) {
            done.accept(0);
        } else {
            confirmWithAll(tombstones, this::confirmAgain);
        }
    }

    // ---- 2. all nodes confirm again, and consent

    private void confirmAgain(List<KeyVersion> tombstones) {
        long removal = proposer.propose(tombstones);
        confirmWithAll(tombstones, agreed -> announce(removal, agreed));
    }

    // ---- 3. all nodes learn of the removal, and confirm a last time

    private void announce(long removal, List<KeyVersion> tombstones) {
        horizon.recordRemoval(removal);
        confirmWithAll(tombstones, this::removeElsewhere);
    }

    // ---- 4. the other owners remove their copies

    private void removeElsewhere(List<KeyVersion> tombstones) {
        Set<NodeId> others = new TreeSet<>();
        tombstones.forEach(tombstone -> others.addAll(ring.owners(tombstone.key())));
        others.remove(self);
        requests.askAll(
                others,
                owner -> new Request.ReapTombstones(ownedBy(owner, tombstones)),
                replies -> {
                    if (TombstonePurgeRule.isSafe(
                                    answers(replies, TombstoneRemoval::replyToRemoval))
                            && mayDecide()) {
                        removeHere(tombstones);
                    } else {
                        done.accept(0);
                    }
                });
    }

    private List<KeyVersion> ownedBy(NodeId owner, List<KeyVersion> tombstones) {
        return tombstones.stream()
                .filter(tombstone -> ring.owners(tombstone.key()).contains(owner))
                .toList();
    }

    // ---- 5. this node removes its copies

    private void removeHere(List<KeyVersion> tombstones) {
        localHandler.reap(
                new Request.ReapTombstones(tombstones),
                reply -> done.accept(reply instanceof Reply.Done ? tombstones.size() : 0));
    }

    // ---- the replies

    /** Asks all nodes, and passes on the tombstones to which they agree, or ends the removal. */
    private void confirmWithAll(List<KeyVersion> tombstones, Consumer<List<KeyVersion>> onAgreed) {
        requests.askAll(
                ring.nodes(),
                _ -> new Request.ConfirmTombstones(tombstones),
                replies -> {
                    List<KeyVersion> agreed = agreed(tombstones, replies);
                    if (agreed.isEmpty() || !mayDecide()) {
                        done.accept(0);
                    } else {
                        onAgreed.accept(agreed);
                    }
                });
    }

    private boolean mayDecide() {
        return failureDetector.mayAnswer(self) && ringFingerprint == ring.fingerprint();
    }

    private List<KeyVersion> agreed(List<KeyVersion> tombstones, Map<NodeId, Reply> replies) {
        List<KeyVersion> agreed = new ArrayList<>();
        for (int i = 0; i < tombstones.size(); i++) {
            int index = i;
            Map<NodeId, TombstoneReply> answers = answers(replies, reply -> answer(reply, index));
            if (TombstonePurgeRule.isSafe(answers)) {
                agreed.add(tombstones.get(i));
            } else {
                onKept.accept(tombstones.get(i).key(), objection(answers, replies));
            }
        }
        return agreed;
    }

    private static Map<NodeId, TombstoneReply> answers(
            Map<NodeId, Reply> replies, Function<Reply, TombstoneReply> meaning) {
        Map<NodeId, TombstoneReply> answers = new TreeMap<>();
        replies.forEach((member, reply) -> answers.put(member, meaning.apply(reply)));
        return answers;
    }

    private static TombstoneReply answer(Reply reply, int tombstone) {
        if (reply instanceof Reply.Confirmed(List<Boolean> all) && tombstone < all.size()) {
            return all.get(tombstone) ? TombstoneReply.AGREES : TombstoneReply.OBJECTS;
        }
        return TombstoneReply.SILENT;
    }

    private static TombstoneReply replyToRemoval(Reply reply) {
        return reply instanceof Reply.Done ? TombstoneReply.AGREES : TombstoneReply.SILENT;
    }

    private static String objection(
            Map<NodeId, TombstoneReply> answers, Map<NodeId, Reply> replies) {
        return replies.entrySet().stream()
                .filter(reply -> answers.get(reply.getKey()) != TombstoneReply.AGREES)
                .map(reply -> "node " + reply.getKey() + objection(reply.getValue()))
                .findFirst()
                .orElse("");
    }

    private static String objection(Reply reply) {
        return switch (reply) {
            case Reply.Confirmed _ ->
                    " has not confirmed: it lacks the delete, holds something older or a hint for"
                        + " it, or is reading the key, or has yet to remove the key's ballot and"
                        + " proposal";
            case Reply.Failed failed -> " did not answer: " + failed.failure();
            case Reply.Refused refused -> " refused: " + refused.reason();
            default -> " gave an unusable answer";
        };
    }
}
