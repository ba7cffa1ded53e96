package dev.minidynamo.process;

import dev.minidynamo.store.model.NodeId;

/**
 * An event of a node's process. Users see the node's name and then {@code text}, such as "is up
 * after 1.9 s".
 */
public record NodeProcessEvent(long atMillis, NodeId node, ProcessState state, String text) {}
