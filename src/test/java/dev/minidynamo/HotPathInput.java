package dev.minidynamo;

import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.BatchHeader;
import dev.minidynamo.store.protocol.RecordCountWatermark;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.RequestBatch;
import dev.minidynamo.store.protocol.Transport;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The input with which the benchmarks and {@link AllocationTest} run the steps of a request. */
final class HotPathInput {

    static final NodeId N1 = new NodeId("n1");

    private static final int BATCH = 32;

    private HotPathInput() {}

    static ClusterConfig config() {
        List<ClusterConfig.Member> members = new ArrayList<>();
        for (int i = 1; i <= 5; i++) {
            members.add(new ClusterConfig.Member(new NodeId("n" + i), "localhost:" + i, "", null));
        }
        return new ClusterConfig("allocations", members, 256, 3, 2, 2);
    }

    static Key key(int number) {
        return Key.of(("user-%019d".formatted(number)).getBytes(StandardCharsets.US_ASCII));
    }

    static Cell cell(int timestamp) {
        Version version = new Version(timestamp, N1, 7);
        return new Cell.Live(version, new byte[100], Cell.DEFAULT_CONTENT_TYPE, Cell.NEVER);
    }

    static RequestBatch batch() {
        List<RequestBatch.Item> items = new ArrayList<>();
        for (int i = 0; i < BATCH; i++) {
            Request write = new Request.Write(key(i), cell(i + 1), Request.Cause.CLIENT, null);
            items.add(new RequestBatch.Item(2_000, Transport.Priority.CLIENT, write));
        }
        return new RequestBatch(new BatchHeader(N1, 1, 1, 1, RecordCountWatermark.NONE), items);
    }
}
