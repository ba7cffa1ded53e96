/**
 * What the controllers of a node share: calls to the event loop, a view of the ring, and the drain.
 */
@NullMarked
package dev.minidynamo.server.http;

import org.jspecify.annotations.NullMarked;
