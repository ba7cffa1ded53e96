/**
 * Hinted handoff (Dynamo §4.6): keeps writes that a replica has missed, and delivers them when it
 * returns.
 */
@NullMarked
package dev.minidynamo.store.hints;

import org.jspecify.annotations.NullMarked;
