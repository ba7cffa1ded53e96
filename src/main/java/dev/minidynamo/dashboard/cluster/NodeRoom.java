package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.store.storage.StoreStatus;

/** How full the memory for keys and the disk of a node are, by its last report. */
public record NodeRoom(
        String node, String memory, boolean memoryShort, String freeDisk, boolean diskShort) {

    public static NodeRoom of(NodeSnapshot node) {
        NodeReport report = node.report();
        return node.answering()
                ? new NodeRoom(
                        node.id(),
                        memory(report),
                        report.store().isMemoryShort(),
                        freeDisk(report),
                        node.condition() == NodeCondition.DISK_FULL)
                : new NodeRoom(node.id(), DisplayFormat.NONE, false, DisplayFormat.NONE, false);
    }

    public static String memory(NodeReport report) {
        StoreStatus store = report.store();
        long deadPercent = 100 * store.deadIndexBytes() / Math.max(1, store.indexBytes());
        return share(store.indexBytes(), store.indexBytesMost())
                + (deadPercent == 0 ? "" : ", " + deadPercent + "\u00a0% deleted or expired");
    }

    public static String freeDisk(NodeReport report) {
        NodeReport.DiskSpace disk = report.disk();
        return disk == null ? DisplayFormat.NONE : share(disk.freeBytes(), disk.totalBytes());
    }

    /** Formats a text such as "3.0 MiB of 8.0 MiB", in which a line can break only before "of". */
    private static String share(long part, long all) {
        return DisplayFormat.bytes(part).replace(' ', '\u00a0')
                + " "
                + ("of " + DisplayFormat.bytes(all)).replace(' ', '\u00a0');
    }
}
