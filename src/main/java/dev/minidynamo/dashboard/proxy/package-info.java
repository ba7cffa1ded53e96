/** Passes the requests for {@code /kv} at the dashboard's port on to a node. */
@NullMarked
package dev.minidynamo.dashboard.proxy;

import org.jspecify.annotations.NullMarked;
