/** The {@link NodeContext}, which nearly every part of a node gets in its constructor. */
@NullMarked
package dev.minidynamo.store.context;

import org.jspecify.annotations.NullMarked;
