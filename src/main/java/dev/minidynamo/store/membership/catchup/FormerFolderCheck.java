package dev.minidynamo.store.membership.catchup;

import dev.minidynamo.store.context.NodeContext;
import dev.minidynamo.store.membership.identity.ClusterIdentity;
import dev.minidynamo.store.model.ClusterClaim;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.protocol.BatchHeader;
import dev.minidynamo.store.protocol.IncarnationReport;
import dev.minidynamo.store.protocol.RecordCountWatermark;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.state.ClusterIdFile;
import dev.minidynamo.store.storage.state.IncarnationsFile;
import dev.minidynamo.store.storage.state.StateFiles;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tells a member that it runs in a folder which another one has replaced (P13). The files of such a
 * folder show nothing, but the peers have seen the member with a later incarnation.
 *
 * <p>Example: n2 moves to a copy of its folder, and there stores a write together with n3. If n2
 * returned to its old folder unnoticed, a strict read of n1 and n2 would miss that write.
 */
public final class FormerFolderCheck {

    private final Ring ring;
    private final ClusterIdentity identity;
    private final ClusterIdFile own;
    private final IncarnationsFile others;
    private final NodeStateTracker node;
    private final CatchUpLoop loop;

    /** The members that have named a replaced incarnation, and have not caught up in a new one. */
    private final Map<NodeId, Integer> returned = new TreeMap<>();

    FormerFolderCheck(
            NodeContext nodeContext,
            StateFiles files,
            ClusterIdentity identity,
            NodeStateTracker node,
            CatchUpLoop loop) {
        this.ring = nodeContext.ring();
        this.identity = identity;
        this.own = files.clusterId();
        this.others = files.incarnations();
        this.node = node;
        this.loop = loop;
    }

    /** Returns what this node says in each message. */
    public IncarnationReport report() {
        return new IncarnationReport(
                node.isCaughtUp() ? null : own.incarnation(), List.copyOf(returned.values()));
    }

    /**
     * Checks the incarnations in a message before it is handled. So the first reply to a member
     * already tells it about its folder, and the member learns this before it counts the reply.
     */
    public void check(BatchHeader peer) {
        if (!isOfThisCluster(peer)) {
            return;
        }
        Integer starting = peer.incarnations().starting();
        int incarnation = starting == null ? peer.watermark().incarnation() : starting;
        if (ring.contains(peer.sender()) && others.isReplaced(peer.sender(), incarnation)) {
            returned.put(peer.sender(), incarnation);
        }
        if (peer.incarnations().replaced().contains(own.incarnation()) && !own.isUncheckedCopy()) {
            loop.folderWasReplaced();
        }
    }

    /** Records the incarnation in a message that has come from the address of a member. */
    public void record(BatchHeader peer) {
        if (!peer.watermark().equals(RecordCountWatermark.NONE)
                && isOfThisCluster(peer)
                && others.record(peer.sender(), peer.watermark().incarnation(), ring.nodes())) {
            returned.remove(peer.sender());
        }
    }

    private boolean isOfThisCluster(BatchHeader peer) {
        ClusterClaim theirs = peer.claim();
        return theirs != null && !theirs.isCopied() && theirs.id().equals(identity.id());
    }
}
