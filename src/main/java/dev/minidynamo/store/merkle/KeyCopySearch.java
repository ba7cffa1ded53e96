package dev.minidynamo.store.merkle;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/**
 * Asks nodes what they hold of one key, so that no copy is overlooked while it moves.
 *
 * <p>One round is not enough. Example: n1 says that it has nothing. Then n4 delivers a hint to n1,
 * and says that it has nothing either. On one ring, a copy moves at most twice: from a hint to its
 * target, and from there to the owners if the target is no longer one of them. So one of three
 * consecutive rounds finds it.
 *
 * @param mayGoOn tests each reply; the survey ends after a round with a reply that fails the test
 */
public record KeyCopySearch(
        RepairStoreAndPeerAccess node,
        List<NodeId> nodes,
        Request request,
        BiPredicate<NodeId, Reply> mayGoOn) {

    private static final int ROUNDS = 3;

    /**
     * Runs the rounds.
     *
     * @param done gets all replies, and whether the survey is complete: {@link #mayGoOn} has
     *     accepted every reply, and the ring has not changed
     */
    public void run(BiConsumer<List<Reply>, Boolean> done) {
        ask(ROUNDS, node.ring().fingerprint(), new ArrayList<>(), done);
    }

    private void ask(
            int rounds, long ring, List<Reply> all, BiConsumer<List<Reply>, Boolean> done) {
        node.askAll(
                nodes,
                _ -> request,
                replies -> {
                    all.addAll(replies.values());
                    boolean accepted =
                            ring == node.ring().fingerprint()
                                    && nodes.stream()
                                            .allMatch(one -> mayGoOn.test(one, replies.get(one)));
                    if (accepted && rounds > 1) {
                        ask(rounds - 1, ring, all, done);
                    } else {
                        done.accept(all, accepted);
                    }
                });
    }
}
