/**
 * Versioning (Dynamo §4.4): the hybrid logical clock, the versions of concurrent writes, and the
 * rules by which two cells of a key are merged.
 */
@NullMarked
package dev.minidynamo.store.version;

import org.jspecify.annotations.NullMarked;
