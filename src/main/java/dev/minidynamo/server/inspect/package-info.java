/**
 * Looks at the copies on all nodes, without changing them. {@link KeyInspector} collects the copies
 * of single keys. {@link ClusterVerifier} asks each member's {@link NodeVerifier} for the keys
 * whose copies differ.
 */
@NullMarked
package dev.minidynamo.server.inspect;

import org.jspecify.annotations.NullMarked;
