/** Merkle trees, and the comparison and repair of two replicas with them. */
@NullMarked
package dev.minidynamo.store.merkle;

import org.jspecify.annotations.NullMarked;
