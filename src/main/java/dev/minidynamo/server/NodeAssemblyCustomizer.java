package dev.minidynamo.server;

import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.ports.NodeEnvironment;

/** An optional bean that changes how the node is assembled, for example to take notes. */
@FunctionalInterface
public interface NodeAssemblyCustomizer {

    NodeAssembly create(NodeOptions options, NodeEnvironment environment);
}
