package dev.minidynamo.store.antientropy.merkle;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.ring.Ring;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/**
 * Asks all nodes what they hold of one key, so that no copy is overlooked while it moves.
 *
 * <p>One round is not enough. Example: n1 says that it has nothing. Then n4 delivers a hint to n1,
 * and says that it has nothing either. On one ring, a copy moves at most twice: from a hint to its
 * target, and from there to the owners if the target is no longer one of them. So one of three
 * consecutive rounds finds it.
 */
public final class KeyCopySearch {

    private static final int ROUNDS = 3;

    private final Ring ring;
    private final BackgroundRequests requests;
    private final Request request;
    private final BiPredicate<NodeId, Reply> isUsable;

    /**
     * @param isUsable tests each reply; the search ends after a round with a reply that fails the
     *     test
     */
    public KeyCopySearch(
            Ring ring,
            BackgroundRequests requests,
            Request request,
            BiPredicate<NodeId, Reply> isUsable) {
        this.ring = ring;
        this.requests = requests;
        this.request = request;
        this.isUsable = isUsable;
    }

    /**
     * Runs the rounds.
     *
     * @param done gets all replies, and whether the search is complete: {@link #isUsable} has
     *     accepted every reply, and the ring has not changed
     */
    public void run(BiConsumer<List<Reply>, Boolean> done) {
        ask(ROUNDS, ring.fingerprint(), new ArrayList<>(), done);
    }

    private void ask(
            int rounds, long fingerprint, List<Reply> all, BiConsumer<List<Reply>, Boolean> done) {
        List<NodeId> nodes = ring.nodes();
        requests.askAll(
                nodes,
                _ -> request,
                replies -> {
                    all.addAll(replies.values());
                    boolean accepted =
                            fingerprint == ring.fingerprint()
                                    && nodes.stream()
                                            .allMatch(
                                                    node -> isUsable.test(node, replies.get(node)));
                    if (accepted && rounds > 1) {
                        ask(rounds - 1, fingerprint, all, done);
                    } else {
                        done.accept(all, accepted);
                    }
                });
    }
}
