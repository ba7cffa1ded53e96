/** Shows the dashboard what this node has on its own disk, without repairing anything. */
@NullMarked
package dev.minidynamo.server.copies;

import org.jspecify.annotations.NullMarked;
