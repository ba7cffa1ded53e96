package dev.minidynamo.store.storage.index;

/**
 * The entry of one key in a leaf of the Merkle tree.
 *
 * @param hash of key, version and contents; never 0
 * @param siblings whether the cell has siblings. If so, a cell with a lower timestamp may add a
 *     value to it.
 */
public record MerkleLeafEntry(long token, long timestamp, long hash, boolean siblings) {}
