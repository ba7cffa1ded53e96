package dev.minidynamo.server.metrics;

import dev.minidynamo.server.replication.PeerTrafficStats;
import dev.minidynamo.store.NodeStatus;
import dev.minidynamo.store.model.NodeId;

import java.util.Map;
import java.util.Set;

/**
 * The state of a node at one moment.
 *
 * @param mismatchedPeers the peers that refuse this node's requests, because their ring has other
 *     members or settings
 * @param accepted whether the cluster has accepted this node as a member
 */
record NodeStatusSample(
        NodeStatus status,
        Map<NodeId, PeerTrafficStats> traffic,
        Set<NodeId> mismatchedPeers,
        boolean accepted) {}
