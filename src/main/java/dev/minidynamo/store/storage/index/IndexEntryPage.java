package dev.minidynamo.store.storage.index;

import java.util.List;

/** A page of index entries, and the leaf at which the next page begins, or {@link #END}. */
public record IndexEntryPage(List<IndexEntry> entries, int nextLeaf) {

    public static final int END = -1;

    /** A last page without entries. */
    public static final IndexEntryPage NONE = new IndexEntryPage(List.of(), END);
}
