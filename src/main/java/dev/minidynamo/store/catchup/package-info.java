/**
 * Fetches the data that a node lacks after a long absence, a lost disk or a change of the ring, and
 * hands over what it no longer owns.
 */
@NullMarked
package dev.minidynamo.store.catchup;

import org.jspecify.annotations.NullMarked;
