package dev.minidynamo.dashboard.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.store.storage.StoreStatus;
import dev.minidynamo.store.storage.wal.LogSpaceMap;
import dev.minidynamo.store.storage.wal.RecoveryResult;

import org.junit.jupiter.api.Test;

import java.util.Collections;
import java.util.List;
import java.util.Map;

class LogUsageChartTest {

    private static final NodeSnapshot UP = SampleSnapshots.healthy(3).nodes().getFirst();
    private static final RecoveryResult CLEAN =
            new RecoveryResult(12, 0, List.of(), List.of(), List.of());

    /** A log of 20 slices, half of it dead, with a snapshot in the middle. */
    private static LogSpaceMap log(long records, long slice, long unsynced) {
        long bytes = 20 * slice;
        return new LogSpaceMap(
                bytes,
                records,
                records / 2,
                bytes - unsynced * bytes / records,
                unsynced,
                bytes / 2,
                records / 2,
                slice,
                Collections.nCopies(20, slice / 2));
    }

    private static LogUsageChart strip(
            NodeSnapshot node, LogSpaceMap log, RecoveryResult found, long slice) {
        StoreStatus.Start start = new StoreStatus.Start(9, 5L, found, List.of());
        return LogUsageChart.of(
                node, new LocalCopiesReport(1, List.of(), true, 0, log, start), slice);
    }

    @Test
    void eightyRecordsAndEightyMillionLookAlike() {
        LogUsageChart small = strip(UP, log(80, 256, 0), CLEAN, 256);
        LogUsageChart large = strip(UP, log(80_000_000, 1 << 28, 0), CLEAN, 1 << 28);

        assertThat(large.paths()).isEqualTo(small.paths());
        assertThat(small.paths().bars().split("z")).hasSize(20);
        assertThat(small.paths().mark()).isEqualTo("M61.0 0V24");
        assertThat(small.figures())
                .map(Measure::toString)
                .containsExactly("80 records", "5.0 KiB on disk", "40 since snapshot");
        assertThat(large.figures())
                .map(Measure::toString)
                .startsWith("80,000,000 records", "5.0 GiB on disk");
    }

    @Test
    void aDeadNodeHasLowerBoundsAndSaysWhatARestartReplays() {
        NodeSnapshot dead =
                SampleSnapshots.snapshot(NodeCondition.UP, NodeCondition.DOWN, NodeCondition.UP)
                        .nodes()
                        .get(1);

        assertThat(strip(dead, log(80, 256, 0), CLEAN, 256).figures())
                .map(Measure::toString)
                .containsExactly("80+ records", "5.0 KiB still on disk", "40+ to replay");
    }

    @Test
    void aLogIsShorterBesideALongerOne() {
        assertThat(strip(UP, log(80, 256, 0), CLEAN, 1024).paths().bars().split("z")).hasSize(5);
    }

    @Test
    void unsyncedRecordsAreMarked() {
        LogUsageChart strip = strip(UP, log(80, 256, 8), CLEAN, 256);
        assertThat(strip.figures()).map(Measure::toString).contains("8 unsynced");
        assertThat(strip.paths().unsynced()).isEqualTo("M109.0 24H121.0");
    }

    @Test
    void aFullDiskATornEndAndDamageAreSaidInWords() {
        Map<String, Object> store = Map.of("damagedLeaves", 1, "log", Map.of("spaceShort", true));
        NodeSnapshot node =
                SampleSnapshots.told(SampleSnapshots.healthy(3), "n1", Map.of("store", store))
                        .nodes()
                        .getFirst();
        RecoveryResult torn =
                new RecoveryResult(
                        1, 0, List.of(new RecoveryResult.Torn(1, 2, 3, "")), List.of(), List.of());

        assertThat(String.join(" ", strip(node, log(80, 256, 0), torn, 256).problems()))
                .contains("The disk is full", "records are damaged", "half-written end");
    }
}
