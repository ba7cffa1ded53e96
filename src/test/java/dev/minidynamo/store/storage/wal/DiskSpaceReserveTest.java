package dev.minidynamo.store.storage.wal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;

import dev.minidynamo.store.ports.Disk;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimLoop;
import dev.minidynamo.teaching.simulator.SimPorts;
import dev.minidynamo.teaching.simulator.SimProcess;
import dev.minidynamo.teaching.simulator.SimRandom;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;

class DiskSpaceReserveTest {

    private static final long MIB = 1 << 20;

    private final SimLoop loop = new SimLoop();
    private final SimDisk disk = new SimDisk(new SimRandom(1));

    /** Under a quota, the disk refuses writes although it reports much free space. */
    private NodeEnvironment withQuota() throws IOException {
        NodeEnvironment real =
                SimPorts.of(
                        loop,
                        new SimProcess(),
                        disk,
                        SimPorts.clock(loop, 1_700_000_000_000L),
                        new SimRandom(1),
                        _ -> {},
                        _ -> {});
        Disk underQuota = mock(Disk.class, delegatesTo(real.disk()));
        doReturn(1_000 * MIB).when(underQuota).usableBytes();
        return new NodeEnvironment(
                real.clock(),
                real.scheduler(),
                underQuota,
                real.logWorker(),
                real.hintWorker(),
                real.backgroundWorker(),
                real.readWorker(),
                real.random(),
                real.remote(),
                real.fatal(),
                real.progress());
    }

    /** A disk that refuses only the sync does not tell how much would have fitted. */
    @ParameterizedTest
    @CsvSource({"GROWTH, 4", "SYNC, 7"})
    void raisingAQuotaByTheMissingBytesIsEnough(SimDisk.Full full, long maxMebibytes)
            throws IOException {
        disk.createDirectories("kv");
        disk.setFull(full);
        disk.setCapacityBytes(3 * MIB);
        LogOptions options =
                LogOptions.defaults("kv", 1).withSegments(1 << 20, 16 << 10).withReserve(6 * MIB);
        DiskSpaceReserve reserve = new DiskSpaceReserve(withQuota(), options);
        reserve.start();
        assertThat(loop.runUntil(reserve::isShort, 5_000)).isTrue();
        assertThat(reserve.missingBytes()).isBetween(3 * MIB, maxMebibytes * MIB);

        disk.setCapacityBytes(3 * MIB + reserve.missingBytes());

        assertThat(loop.runUntil(() -> !reserve.isShort(), 5_000)).isTrue();
    }
}
