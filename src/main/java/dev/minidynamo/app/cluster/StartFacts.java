package dev.minidynamo.app.cluster;

import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Everything on which the {@link StartPlan} of a whole cluster depends.
 *
 * @param fileName the name of {@code nodes.json}, for messages
 * @param file the cluster as the file describes it; null if there is no file
 * @param overridden whether a flag or another setting changes what the file says
 * @param defaultOfSize returns the default cluster with a number of nodes. It is null if the user
 *     has written a file of their own. The file that comes with the program stands for the default
 *     cluster, so that {@code --nodes} works with it.
 * @param requestedSize the value of {@code --nodes}; null without the flag. A default cluster that
 *     is running asks for the size with which it was started, so that its ports stay the same.
 * @param saved the newest ring in the data folders; null before the first start
 * @param dataFolder the folder above those of the nodes, for messages
 * @param folders the nodes that have a data folder on this machine
 */
record StartFacts(
        String fileName,
        @Nullable ClusterConfig file,
        boolean overridden,
        @Nullable IntFunction<ClusterConfig> defaultOfSize,
        @Nullable Integer requestedSize,
        @Nullable Membership saved,
        Path dataFolder,
        Set<NodeId> folders) {

    boolean isDefault() {
        return defaultOfSize != null;
    }
}
