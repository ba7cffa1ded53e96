package dev.minidynamo.core.antientropy;

import dev.minidynamo.model.Key;
import dev.minidynamo.model.NodeId;
import dev.minidynamo.model.Siblings;
import dev.minidynamo.model.ports.Scheduler;
import dev.minidynamo.model.protocol.Reply;
import dev.minidynamo.model.protocol.Request;
import dev.minidynamo.storage.store.StoredMeta;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Shortens the version vectors of keys that keep siblings. (Dynamo §4.4 removes the oldest entries
 * instead, which may bring back replaced values.)
 *
 * <p>The first owner of a key does this if the key has not been written for the grace period of
 * tombstones, all owners hold the same siblings, and no other node holds anything for the key. Then
 * the owners have seen every write, and one version can represent all writes. A long vector is
 * shortened after {@link #QUIET_MILLIS}, because clients have to send it with their writes.
 */
record VectorPruning(OwnNode node) {

    /** Longer than a write can be under way, and than clocks can differ. */
    static final long QUIET_MILLIS = 600_000;

    /**
     * Shortens the version vectors of these keys where this is possible.
     *
     * @param quiet keys that have not been written for some time
     */
    void prune(List<StoredMeta> quiet, Runnable done) {
        Runnable one = Scheduler.countdown(quiet.size() + 1, done);
        quiet.forEach(entry -> prune(entry.key(), one));
        one.run();
    }

    private void prune(Key key, Runnable next) {
        List<NodeId> owners = node.owners(key);
        if (owners.getFirst().equals(node.self())
                && node.store().read(key) instanceof Reply.Found(Siblings held)
                && !held.seen().isEmpty()) {
            pruneIfAllAgree(key, held, owners, next);
        } else {
            next.run();
        }
    }

    private void pruneIfAllAgree(Key key, Siblings held, List<NodeId> owners, Runnable next) {
        Map<NodeId, Reply> agreement = new TreeMap<>();
        for (NodeId other : node.ring().nodes()) {
            boolean owner = owners.contains(other);
            agreement.put(other, owner ? new Reply.Found(held) : new Reply.Missing());
        }
        node.askAll(
                node.ring().nodes(),
                _ -> new Request.Read(key, null, true),
                replies -> {
                    if (replies.equals(agreement)) {
                        Siblings pruned = new Siblings(held.version(), List.of(), held.values());
                        node.store().apply(key, pruned, _ -> next.run());
                    } else {
                        next.run();
                    }
                });
    }
}
