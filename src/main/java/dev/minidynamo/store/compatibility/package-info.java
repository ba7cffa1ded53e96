/** What a node does for a peer that runs an older release, as during a rolling upgrade. */
@NullMarked
package dev.minidynamo.store.compatibility;

import org.jspecify.annotations.NullMarked;
