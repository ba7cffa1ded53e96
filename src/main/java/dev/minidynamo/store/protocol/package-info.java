/**
 * The protocol between nodes: requests, replies, their binary format, and the transport interface.
 */
@NullMarked
package dev.minidynamo.store.protocol;

import org.jspecify.annotations.NullMarked;
