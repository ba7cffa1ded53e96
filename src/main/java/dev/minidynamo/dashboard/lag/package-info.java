/**
 * Decides how far a node is behind the others. The pages and the command {@code status} only put
 * the result into words.
 *
 * <p>{@code LagEstimator} estimates a {@code NodeLag} from the nodes' reports, which is cheap
 * enough for every sample. The page Keys also asks the nodes to count the keys of a folder. {@code
 * FolderLag} combines both: the estimate says which nodes are behind, and the counts say how many
 * keys of the folder they lack.
 */
@NullMarked
package dev.minidynamo.dashboard.lag;

import org.jspecify.annotations.NullMarked;
