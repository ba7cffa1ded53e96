package dev.minidynamo.store.membership.catchup;

import dev.minidynamo.store.model.NodeId;

import java.util.List;

/** Says whether the other members send their requests for this node to this process. */
public interface PeerRoutes {

    /** Returns the members that are up, and look for this node at another address. */
    List<NodeId> lookingElsewhere();

    /** Whether each member that is up and has data has shown where it looks for this node. */
    boolean areKnown();
}
