package dev.minidynamo.figures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.cli.bench.YcsbWorkload;
import dev.minidynamo.system.support.KeyFile;
import dev.minidynamo.system.support.Medians;
import dev.minidynamo.system.support.RealCluster;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * How the times of {@code import} and {@code export} grow with the number of keys, on warm nodes.
 */
@Tag("figures")
class ExportGrowthIT {

    private static final int KEYS = Integer.getInteger("export.keys", 100_000);
    private static final double MAX_RATIO = 12;

    /** These rounds let Java compile the nodes' code. */
    private static final int WARM_UP_ROUNDS = 4;

    @TempDir private Path folder;

    private record Seconds(double ofImport, double ofExport) {

        void report(KeyFile file) {
            MEDIANS.add("import of " + file.keys() + " keys, warm, in s", ofImport);
            MEDIANS.add("export of " + file.keys() + " keys, warm, in s", ofExport);
        }
    }

    private static final Medians MEDIANS = new Medians();

    @AfterAll
    static void printMedians() {
        MEDIANS.print();
    }

    @RepeatedTest(3)
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void tenTimesTheKeysTakeAtMostTwelveTimesAsLong() throws Exception {
        KeyFile small = KeyFile.write(folder, KEYS);
        KeyFile large = KeyFile.write(folder, 10 * KEYS);
        try (RealCluster cluster = LoadPlan.plan(3).jvmFlags("-Xmx600m").start()) {
            for (int round = 0; round < WARM_UP_ROUNDS; round++) {
                measure(cluster, small);
            }
            Seconds few = measure(cluster, small);
            Seconds many = measure(cluster, large);
            few.report(small);
            many.report(large);
            double ofImport = many.ofImport / few.ofImport;
            double ofExport = many.ofExport / few.ofExport;
            System.out.printf(
                    Locale.ROOT,
                    "FIGURE ten times the keys: import %.1f, export %.1f times as long%n",
                    ofImport,
                    ofExport);
            assertThat(Math.max(ofImport, ofExport)).isLessThanOrEqualTo(MAX_RATIO);
        }
    }

    private static Seconds measure(RealCluster cluster, KeyFile file) throws Exception {
        return new Seconds(file.importTo(cluster.url("n1")), file.exportFrom(cluster.url("n1")));
    }

    @Test
    void singleRequestsGoOnDuringAnImport() throws Exception {
        KeyFile large = KeyFile.write(folder, 10 * KEYS);
        try (RealCluster cluster = LoadPlan.plan(3).jvmFlags("-Xmx600m").start()) {
            LoadPlan load =
                    LoadPlan.of(cluster, YcsbWorkload.A).keys(1_000).connections(8).rate(200);
            load.store(cluster);
            load.rate(0).seconds(0, 30).run(cluster);
            Process command = large.beginImport(cluster.url("n1"));
            while (command.isAlive()) {
                LoadPlan.Measured singles = load.seconds(0, 10).run(cluster);
                MEDIANS.add(
                        "p99 of ten seconds during an import, in ms",
                        singles.bench().all().p99() / 1e3);
                assertThat(singles.bench().errorCount()).isZero();
            }
            KeyFile.finish(command);
            for (String node : cluster.ids()) {
                assertThat(cluster.json(node, "/debug/status").path("events").toString())
                        .doesNotContain("peer_suspected");
            }
        }
    }
}
