/** The formats of cells and hints in a log. */
@NullMarked
package dev.minidynamo.store.storage.records;

import org.jspecify.annotations.NullMarked;
