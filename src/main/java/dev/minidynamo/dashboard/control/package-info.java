/** Carries out the commands of the dashboard, such as killing a node or splitting the network. */
@NullMarked
package dev.minidynamo.dashboard.control;

import org.jspecify.annotations.NullMarked;
