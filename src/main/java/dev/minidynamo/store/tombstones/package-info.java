/** Removes tombstones and old entries of version vectors, once no node can need them. */
@NullMarked
package dev.minidynamo.store.tombstones;

import org.jspecify.annotations.NullMarked;
