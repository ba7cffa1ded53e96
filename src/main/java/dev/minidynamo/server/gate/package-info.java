/** The gate of a node: who may enter each route, and how large its bodies may be. */
@NullMarked
package dev.minidynamo.server.gate;

import org.jspecify.annotations.NullMarked;
