/**
 * Reads the files that an import takes: exports, records in JSON, and tables.
 *
 * <p>{@link ImportFile} finds the {@link RecordLayout} in the beginning of a file. A {@link
 * RecordReader} reads the records, and {@link RecordSource} gives each a key. Any of them can throw
 * an {@link ImportQuestion}, whose answers {@link ImportAdvice} tries before the user sees them.
 */
@NullMarked
package dev.minidynamo.importer;

import org.jspecify.annotations.NullMarked;
