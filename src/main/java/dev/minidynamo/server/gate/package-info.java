/**
 * The Jetty handlers that every request passes before it reaches Spring. They see the request as it
 * was sent, decide who may enter, and limit the memory for bodies.
 */
@NullMarked
package dev.minidynamo.server.gate;

import org.jspecify.annotations.NullMarked;
