/** Reads the files that an import takes: exports, records in JSON, and tables. */
@NullMarked
package dev.minidynamo.client.files;

import org.jspecify.annotations.NullMarked;
