/**
 * What all controllers share: connections, credentials, the memory for bodies, responses, and calls
 * to the event loop.
 */
@NullMarked
package dev.minidynamo.server.http;

import org.jspecify.annotations.NullMarked;
