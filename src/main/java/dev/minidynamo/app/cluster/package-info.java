/**
 * {@code ClusterProgram} puts a whole cluster together: a process for each node, and the {@code
 * DashboardApplication} in this process.
 */
@NullMarked
package dev.minidynamo.app.cluster;

import org.jspecify.annotations.NullMarked;
