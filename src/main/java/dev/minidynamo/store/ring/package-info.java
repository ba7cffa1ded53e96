/** The owners of a key: tokens, vnodes, the ring, and the preference list of a partition. */
@NullMarked
package dev.minidynamo.store.ring;

import org.jspecify.annotations.NullMarked;
