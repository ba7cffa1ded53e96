package dev.minidynamo.figures;

import dev.minidynamo.cli.bench.YcsbWorkload;
import dev.minidynamo.store.storage.StoreFiller;
import dev.minidynamo.system.support.RealCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures how throughput and latency change while one quantity grows, and draws the plots into
 * {@code target/growth}.
 */
@Tag("figures")
class GrowthIT {

    private static final int WARM_UP_SECONDS = 90;
    private static final int MAX_BYTES = 100_000_000;

    @Test
    void connections() {
        GrowthCurve curve = new GrowthCurve("connections", "connections", true);
        try (RealCluster cluster = LoadPlan.plan(3).start()) {
            LoadPlan.of(cluster, YcsbWorkload.W).store(cluster);
            LoadPlan.warm(cluster, WARM_UP_SECONDS);
            for (int count : new int[] {1, 4, 16, 64, 256}) {
                add(curve, count, cluster, LoadPlan.of(cluster, YcsbWorkload.W).connections(count));
            }
        }
        curve.show();
    }

    @Test
    void nodes() {
        GrowthCurve curve = new GrowthCurve("nodes", "nodes", false);
        for (int count : new int[] {3, 5, 7}) {
            try (RealCluster cluster = LoadPlan.plan(count).start()) {
                LoadPlan.of(cluster, YcsbWorkload.W).store(cluster);
                LoadPlan.warm(cluster, WARM_UP_SECONDS);
                add(curve, count, cluster, LoadPlan.of(cluster, YcsbWorkload.W));
            }
        }
        curve.show();
    }

    @Test
    void valueBytes() {
        GrowthCurve curve = new GrowthCurve("values", "bytes of a value", true);
        try (RealCluster cluster = LoadPlan.plan(3).start()) {
            LoadPlan.warm(cluster, WARM_UP_SECONDS);
            for (int bytes : new int[] {10, 100, 1_000, 10_000, 100_000}) {
                LoadPlan load =
                        LoadPlan.of(cluster, YcsbWorkload.W)
                                .valueBytes(bytes)
                                .keys(Math.min(100_000, MAX_BYTES / bytes));
                load.store(cluster);
                add(curve, bytes, cluster, load);
            }
        }
        curve.show();
    }

    @Test
    void keys() {
        GrowthCurve curve = new GrowthCurve("keys", "keys", true);
        for (int keys : new int[] {10_000, 100_000, 1_000_000, 10_000_000}) {
            try (RealCluster cluster =
                    LoadPlan.plan(3)
                            .jvmFlags("-Xmx1500m")
                            .data((node, folder) ->
                                    StoreFiller.fill(folder, "test", node, keys, 100))
                            .start()) {
                LoadPlan.warm(cluster, WARM_UP_SECONDS);
                add(curve, keys, cluster, LoadPlan.of(cluster, YcsbWorkload.W).keys(keys));
            }
        }
        curve.show();
    }

    private static void add(GrowthCurve curve, double x, RealCluster cluster, LoadPlan writes) {
        LoadPlan.Measured written = writes.run(cluster);
        LoadPlan reads =
                LoadPlan.of(cluster, YcsbWorkload.C)
                        .keys(writes.keys())
                        .valueBytes(writes.valueBytes())
                        .connections(writes.connections());
        LoadPlan.Measured read = reads.run(cluster);
        curve.add(x, written, read, LoadPlan.residentMebibytes(cluster));
    }
}
