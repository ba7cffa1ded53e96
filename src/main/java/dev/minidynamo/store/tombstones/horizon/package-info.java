/**
 * The agreement of the members on the time up to which tombstones may be removed. It also shows
 * whether a data folder has gone back in time.
 */
@NullMarked
package dev.minidynamo.store.tombstones.horizon;

import org.jspecify.annotations.NullMarked;
