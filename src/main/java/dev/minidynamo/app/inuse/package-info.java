/** Finds out who has a port or a data folder that is in use, and what the user can do about it. */
@NullMarked
package dev.minidynamo.app.inuse;

import org.jspecify.annotations.NullMarked;
