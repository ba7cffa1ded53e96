/**
 * Looks at the copies on all nodes, without changing them. {@link KeyInspector} collects the copies
 * of single keys. {@link NodeVerifier} finds the keys whose copies differ from this node's.
 */
@NullMarked
package dev.minidynamo.server.inspect;

import org.jspecify.annotations.NullMarked;
