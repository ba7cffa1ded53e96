/** The files in which a node keeps its current ring and the earlier ones. */
@NullMarked
package dev.minidynamo.storage.ring;

import org.jspecify.annotations.NullMarked;
