/** The page Keys: finds, shows, changes and exports the keys of the cluster. */
@NullMarked
package dev.minidynamo.dashboard.keys;

import org.jspecify.annotations.NullMarked;
