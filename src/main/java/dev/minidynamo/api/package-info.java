/**
 * What nodes and clients exchange: the JSON records, the headers, the format of lines, and the
 * limits.
 */
@NullMarked
package dev.minidynamo.api;

import org.jspecify.annotations.NullMarked;
