/**
 * The real clock, event loop, threads and disk behind the ports of the store. The simulator has
 * others.
 */
@NullMarked
package dev.minidynamo.server.runtime;

import org.jspecify.annotations.NullMarked;
