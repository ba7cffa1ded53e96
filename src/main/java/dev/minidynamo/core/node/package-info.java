/** Assembles a node from the other packages of the core, and manages its ring. */
@NullMarked
package dev.minidynamo.core.node;

import org.jspecify.annotations.NullMarked;
