/** Sends requests to nodes, and turns to the next node if one does not answer. */
@NullMarked
package dev.minidynamo.client;

import org.jspecify.annotations.NullMarked;
