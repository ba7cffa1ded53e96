package dev.minidynamo.figures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.storage.StoreFiller;
import dev.minidynamo.system.support.RealCluster;
import dev.minidynamo.system.support.RealProcess;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** How the time of the command {@code export} grows with the number of keys. */
@Tag("figures")
class ExportGrowthIT {

    private static final int KEYS = Integer.getInteger("export.keys", 100_000);
    private static final int VALUE_BYTES = 100;
    private static final double MAX_RATIO = 12;

    /** The prefix of the first 10,000 keys. Their export lets Java compile the nodes' code. */
    private static final String WARM_UP_PREFIX = "user" + "0".repeat(16);

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void tenTimesTheKeysTakeAtMostTwelveTimesAsLong() throws Exception {
        double few = seconds(KEYS);
        double many = seconds(10 * KEYS);

        System.out.printf(
                Locale.ROOT, "FIGURE ten times the keys: %.1f times as long%n", many / few);
        assertThat(many / few).isLessThanOrEqualTo(MAX_RATIO);
    }

    private static double seconds(int keys) throws Exception {
        try (RealCluster cluster =
                LoadPlan.plan(3)
                        .jvmFlags("-Xmx600m")
                        .data((node, folder) ->
                                StoreFiller.fill(folder, "test", node, keys, VALUE_BYTES))
                        .start()) {
            export(cluster, WARM_UP_PREFIX);
            Duration cpuBefore = LoadPlan.cpu(cluster);
            long start = System.nanoTime();
            assertThat(export(cluster, "")).isEqualTo(keys);
            double seconds = (System.nanoTime() - start) / 1e9;
            System.out.printf(
                    Locale.ROOT,
                    "FIGURE export of %,d keys: %.1f s; processor time of the nodes: %.1f s%n",
                    keys,
                    seconds,
                    LoadPlan.cpu(cluster).minus(cpuBefore).toMillis() / 1e3);
            return seconds;
        }
    }

    /** Runs the command, checks the order of its lines, and returns their number. */
    private static int export(RealCluster cluster, String prefix)
            throws IOException, InterruptedException {
        Process export =
                new ProcessBuilder(
                                RealProcess.java(),
                                "-jar",
                                RealProcess.jar().toString(),
                                "export",
                                "--url=" + cluster.url("n1"),
                                "--prefix=" + prefix)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        int count = 0;
        try (BufferedReader lines = export.inputReader()) {
            String previous = "";
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                assertThat(line).isGreaterThan(previous);
                previous = line;
                count++;
            }
            assertThat(export.waitFor()).isZero();
        } finally {
            export.destroy();
        }
        return count;
    }
}
