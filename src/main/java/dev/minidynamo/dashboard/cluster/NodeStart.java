package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.store.storage.StoreStatus;

import java.util.Optional;

/**
 * What a node has loaded from its disk at its last start.
 *
 * @param fromSnapshot whether it has loaded a snapshot first
 * @param records the records that it has replayed from its log
 */
public record NodeStart(boolean fromSnapshot, long records, long tookMillis) {

    /**
     * Returns what a node has loaded. The result is empty if the node found no data, or if its
     * current process has not reported its copies yet.
     */
    public static Optional<NodeStart> of(ClusterSnapshot cluster, NodeSnapshot node) {
        return Optional.ofNullable(cluster.copies().of(node.view().id()).report())
                .filter(report ->
                        node.answering() && report.startedMillis() == node.report().startedMillis())
                .map(LocalCopiesReport::start)
                .filter(StoreStatus.Start::foundData)
                .map(start ->
                        new NodeStart(
                                start.snapshotKeys() != null,
                                start.recovery().records(),
                                start.millis()));
    }

    /**
     * Returns the words that follow the node's name. They do not count the keys of the snapshot,
     * because that number includes tombstones, and would contradict the node's number of keys.
     */
    public String phrase() {
        return (fromSnapshot ? "loaded a snapshot and " : "")
                + "replayed "
                + DisplayFormat.count(records, "record")
                + " of its log";
    }
}
