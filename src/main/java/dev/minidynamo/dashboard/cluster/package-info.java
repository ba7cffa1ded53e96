/** Polls the nodes, and keeps the dashboard's view of the cluster and its events. */
@NullMarked
package dev.minidynamo.dashboard.cluster;

import org.jspecify.annotations.NullMarked;
