/**
 * Decides how many keys of a folder a node lacks. {@code FolderLag} combines two sources: the
 * estimate of {@code LagEstimator} says which nodes are behind, and the nodes' counts say how many
 * keys of the folder they lack.
 */
@NullMarked
package dev.minidynamo.dashboard.lag;

import org.jspecify.annotations.NullMarked;
