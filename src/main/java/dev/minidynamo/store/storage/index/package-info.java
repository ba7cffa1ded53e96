/**
 * The index in memory, which says where the newest record of each key lies in a log.
 *
 * <p>Begin with {@code KeyIndex} and its {@code IndexBucket}. {@code KeyOrder} and {@code
 * KeyRangeScan} serve lists of keys, and {@code KeyFolderScan} counts keys for the dashboard.
 */
@NullMarked
package dev.minidynamo.store.storage.index;

import org.jspecify.annotations.NullMarked;
