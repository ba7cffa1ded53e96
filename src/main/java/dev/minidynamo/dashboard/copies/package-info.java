/** Collects what each node has of the keys that changed last, and compares the copies. */
@NullMarked
package dev.minidynamo.dashboard.copies;

import org.jspecify.annotations.NullMarked;
