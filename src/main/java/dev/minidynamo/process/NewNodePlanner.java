package dev.minidynamo.process;

import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;

/** Plans additional nodes for a cluster whose nodes are child processes of this process. */
public interface NewNodePlanner {

    /** Returns the next free name. */
    NodeId nextName(ClusterConfig members);

    /** Finds a free address and prepares an empty folder for the new node. */
    NodeLaunchSpec plan(ClusterConfig members, NodeId id);
}
