/**
 * {@code ClusterProgram} puts a whole cluster together: a process for each node, and the {@code
 * DashboardApplication} in this process. {@code StartPlan} decides which nodes run, {@code
 * StartNotes} says so to the user, and {@code LocalCluster} gives each node its arguments.
 */
@NullMarked
package dev.minidynamo.app.cluster;

import org.jspecify.annotations.NullMarked;
