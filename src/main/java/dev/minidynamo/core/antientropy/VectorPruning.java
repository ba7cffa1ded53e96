package dev.minidynamo.core.antientropy;

import dev.minidynamo.model.Key;
import dev.minidynamo.model.NodeId;
import dev.minidynamo.model.Siblings;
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

    /** Shortens the version vector of a key that was not written lately, if possible. */
    void prune(StoredMeta quiet, Runnable done) {
        Key key = quiet.key();
        if (node.owners(key).getFirst().equals(node.self())
                && node.store().read(key) instanceof Reply.Found(Siblings held)
                && !held.seen().isEmpty()) {
            node.askAll(
                    node.ring().nodes(),
                    _ -> new Request.Read(key, null, true),
                    replies -> pruneIfAllAgree(key, held, replies, done));
        } else {
            done.run();
        }
    }

    private void pruneIfAllAgree(
            Key key, Siblings held, Map<NodeId, Reply> replies, Runnable done) {
        Map<NodeId, Reply> agreement = new TreeMap<>();
        node.ring().nodes().forEach(member -> agreement.put(member, new Reply.Missing()));
        node.owners(key).forEach(owner -> agreement.put(owner, new Reply.Found(held)));
        if (replies.equals(agreement)) {
            node.store()
                    .apply(
                            key,
                            new Siblings(held.version(), List.of(), held.values()),
                            _ -> done.run());
        } else {
            done.run();
        }
    }
}
