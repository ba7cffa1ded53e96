package dev.minidynamo.store.antientropy.merkle;

import dev.minidynamo.store.antientropy.merkle.MerkleWalk.Differences;
import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.StoreQueries;

import java.util.List;
import java.util.function.Consumer;

/**
 * Finds the keys for which this node has a value, and a peer has another cell or none. The search
 * compares the two Merkle trees like a round of anti-entropy, but fetches and counts nothing.
 *
 * <p>It leaves out the keys for which this node has no value. If n1 has a tombstone and n2 has a
 * value, the search of n2 finds the key. If n1 has a tombstone and n2 has nothing, readers see no
 * difference.
 */
public final class UnmatchedKeySearch {

    /** The result of one request to the peer. */
    public sealed interface Step {

        /** The search goes on. The list is often empty. */
        record Found(List<Key> keys) implements Step {}

        record Ended() implements Step {}

        record Failed(String reason) implements Step {}
    }

    /** A peer that takes longer to list some leaves cannot be verified now. */
    private static final long TIMEOUT_MILLIS = 5_000;

    private final NodeId peer;
    private final MerkleWalk walk;
    private final StoreQueries queries;
    private final BackgroundRequests requests;
    private final Ring ring;
    private final long fingerprint;

    public UnmatchedKeySearch(
            NodeContext nodeContext, MerkleTree tree, StoreQueries queries, NodeId peer) {
        this.peer = peer;
        this.walk = new MerkleWalk(tree, peer, queries::leaf, tree.shared(peer));
        this.queries = queries;
        this.requests = new BackgroundRequests(nodeContext.transport(), TIMEOUT_MILLIS);
        this.ring = nodeContext.ring();
        this.fingerprint = ring.fingerprint();
    }

    /** Sends the next request. Call it again only after a {@link Step.Found}. */
    public void next(Consumer<Step> done) {
        Request request = walk.next();
        if (request == null) {
            done.accept(new Step.Ended());
        } else {
            requests.send(peer, request, reply -> done.accept(stepOf(reply)));
        }
    }

    private Step stepOf(Reply reply) {
        if (ring.fingerprint() != fingerprint) {
            return new Step.Failed("the ring has changed");
        }
        Differences found = walk.onReply(reply);
        if (found == null) {
            return new Step.Failed(
                    switch (reply) {
                        case Reply.Refused refused -> refused.detail();
                        case Reply.Failed failed -> failed.detail();
                        default -> "the answer does not fit the question";
                    });
        }
        return new Step.Found(
                found.unmatched.stream()
                        .flatMap(token -> queries.keysWithValue(token).stream())
                        .toList());
    }
}
