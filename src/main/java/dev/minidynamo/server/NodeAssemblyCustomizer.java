package dev.minidynamo.server;

import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.ports.NodeEnvironment;

/**
 * An optional bean that creates the {@link NodeAssembly}, so that it can change how the node is
 * assembled. For example, {@code NodeNotes} is added to a node in this way.
 */
@FunctionalInterface
public interface NodeAssemblyCustomizer {

    NodeAssembly create(NodeOptions options, NodeEnvironment environment);
}
