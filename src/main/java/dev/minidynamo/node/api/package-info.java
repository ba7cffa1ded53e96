/**
 * The web server of a node, and the requests of peers and operators. The package {@code keys}
 * serves clients, and {@code gate} decides who may enter.
 */
@NullMarked
package dev.minidynamo.node.api;

import org.jspecify.annotations.NullMarked;
