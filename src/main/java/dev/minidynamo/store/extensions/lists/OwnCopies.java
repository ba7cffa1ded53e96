package dev.minidynamo.store.extensions.lists;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

/** The coordinator's own store, from which a list takes the values that the owners agree on. */
@FunctionalInterface
public interface OwnCopies {

    /** Returns the cell of a key, or null if it is missing or damaged, or if the disk may hang. */
    @Nullable Cell readWithoutWaiting(Key key);
}
