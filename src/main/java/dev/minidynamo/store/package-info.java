/**
 * The Dynamo paper in plain Java, with a package for each of its parts. Begin with {@code
 * coordinator}, which carries out reads and writes. {@link NodeAssembly} connects the parts to a
 * {@link Node}.
 */
@NullMarked
package dev.minidynamo.store;

import org.jspecify.annotations.NullMarked;
