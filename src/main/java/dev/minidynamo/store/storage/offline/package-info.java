/** Reads data folders and backups without a running node, and changes nothing in them. */
@NullMarked
package dev.minidynamo.store.storage.offline;

import org.jspecify.annotations.NullMarked;
