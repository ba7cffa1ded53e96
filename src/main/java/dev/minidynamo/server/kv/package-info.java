/** The key-value API, {@code /kv}: from the raw request to the answer. */
@NullMarked
package dev.minidynamo.server.kv;

import org.jspecify.annotations.NullMarked;
