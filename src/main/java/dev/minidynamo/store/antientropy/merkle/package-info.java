/** Merkle trees, and the comparison and repair of two replicas with them. */
@NullMarked
package dev.minidynamo.store.antientropy.merkle;

import org.jspecify.annotations.NullMarked;
