/**
 * Anti-entropy (Dynamo §4.7): compares this replica with each other one in the background, and
 * answers their questions. The comparison itself is in {@code merkle}.
 */
@NullMarked
package dev.minidynamo.store.antientropy;

import org.jspecify.annotations.NullMarked;
