/**
 * Decides how far a node is behind the others. The pages and the command {@code status} only put
 * the result into words.
 *
 * <p>{@code LagEstimator} estimates a {@code NodeLag} from the nodes' reports, which is cheap
 * enough for every sample. The page Keys has the nodes count a folder. {@code FolderLag} takes from
 * the estimate which nodes are behind, and from these counts how many keys of the folder they lack.
 */
@NullMarked
package dev.minidynamo.dashboard.lag;

import org.jspecify.annotations.NullMarked;
