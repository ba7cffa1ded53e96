package dev.minidynamo.process;

import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;

/** Plans the starts of nodes while a cluster of child processes runs. */
public interface NodePlanner {

    /** Returns the next free name. */
    NodeId nextName(ClusterConfig members);

    /** Finds a free address and prepares an empty folder for the new node. */
    NodeLaunchSpec planJoin(ClusterConfig members, NodeId id);

    /** Returns the address and the arguments with which a node starts again. Does not fail. */
    NodeLaunchSpec planRestart(NodeLaunchSpec previous);
}
