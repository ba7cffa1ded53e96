package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.client.NodeReport;
import dev.minidynamo.store.storage.StoreStatus;

/** How full the memory for keys and the disk of a node are, by its last report. */
public record NodeRoom(String memory, boolean memoryShort, String freeDisk, boolean diskShort) {

    public static NodeRoom of(NodeSnapshot node) {
        StoreStatus store = node.report().store();
        NodeReport.DiskSpace disk = node.report().disk();
        boolean known = node.answering();
        return new NodeRoom(
                known ? share(store.indexBytes(), store.indexBytesMost()) : DisplayFormat.NONE,
                known && store.isMemoryShort(),
                known && disk != null
                        ? share(disk.freeBytes(), disk.totalBytes())
                        : DisplayFormat.NONE,
                node.condition() == NodeCondition.DISK_FULL);
    }

    /** A line may break only before "of". */
    private static String share(long part, long all) {
        return DisplayFormat.bytes(part).replace(' ', '\u00a0')
                + " "
                + ("of " + DisplayFormat.bytes(all)).replace(' ', '\u00a0');
    }
}
