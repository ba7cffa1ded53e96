/**
 * Changes of the ring: nodes join and leave, the members agree on the new ring, and gossip spreads
 * it.
 */
@NullMarked
package dev.minidynamo.store.membership;

import org.jspecify.annotations.NullMarked;
