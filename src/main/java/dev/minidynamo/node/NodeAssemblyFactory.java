package dev.minidynamo.node;

import dev.minidynamo.core.node.NodeAssembly;
import dev.minidynamo.core.node.NodeOptions;
import dev.minidynamo.model.ports.NodePorts;

/** An optional bean that changes how the node is assembled, for example to take notes. */
@FunctionalInterface
public interface NodeAssemblyFactory {

    NodeAssembly create(NodeOptions options, NodePorts ports);
}
