/**
 * The parts of the gate that every request to any server passes before it reaches Spring. They see
 * the request as it was sent, and limit the memory for bodies.
 */
@NullMarked
package dev.minidynamo.web.gate;

import org.jspecify.annotations.NullMarked;
