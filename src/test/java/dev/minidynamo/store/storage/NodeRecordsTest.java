package dev.minidynamo.store.storage;

import static dev.minidynamo.store.storage.StoreFixture.version;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.teaching.simulator.SimDisk;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** What a data directory records of its node: name, incarnation, clock and synchronisation. */
class NodeRecordsTest {

    private final StoreFixture rig = new StoreFixture(1).open();

    @Test
    @DisplayName(
            "P13: a blank directory draws an incarnation, and is blank until it has synchronised")
    void aRestartKeepsTheIncarnationAndALostDiskDrawsAnother() {
        assertThat(rig.store().blank()).isTrue();
        int first = rig.store().incarnation();
        rig.losePower();
        assertThat(rig.open().store().blank()).isTrue();
        assertThat(rig.store().incarnation()).isEqualTo(first);
        rig.store().setSynchronised(true, () -> {});
        rig.loop.runFor(1000);
        rig.losePower();
        assertThat(rig.open().store().blank()).isFalse();
        rig.life.end();
        rig.disk.lose();
        assertThat(rig.open().store().blank()).isTrue();
        assertThat(rig.store().incarnation()).isNotEqualTo(first);
        assertThat(rig.store().synchronised()).isFalse();
    }

    @Test
    void theDirectoryOfAnotherNodeIsRefused() {
        rig.killProcess();
        rig.options = StoreOptions.defaults("test", new NodeId("n2")).withLog(rig.options.log());
        rig.open();
        assertThat(rig.refused)
                .isInstanceOf(ForeignDirectoryException.class)
                .hasMessage(
                        "the data directory belongs to node \"n1\" of cluster \"test\", not to node"
                            + " \"n2\" of cluster \"test\"; give this node its own --data-dir.");
    }

    @Test
    @DisplayName("P8, P13: the clock's bound and the synchronised mark survive a power loss")
    void theClockRecordSurvivesAPowerLoss() {
        List<String> done = new ArrayList<>();
        rig.store().persistClock(77, 88, () -> done.add("clock"));
        rig.store().setSynchronised(true, () -> done.add("mark"));
        rig.loop.runUntil(() -> done.size() == 2, StoreFixture.MINUTE);
        rig.losePower();
        rig.open();
        assertThat(rig.store().hlcFloor()).isEqualTo(77);
        assertThat(rig.store().lastAliveMillis()).isEqualTo(88);
        assertThat(rig.store().synchronised()).isTrue();
    }

    @Test
    @DisplayName("P8: the clock's bound survives a power loss although its first write failed")
    void theClockFileIsThereAfterAFailedFirstWrite() {
        for (long seed = 1; seed <= 20; seed++) {
            StoreFixture own = new StoreFixture(seed).open();
            own.loop.runFor(3_000);
            int[] failures = {1};
            own.disk.setFaults((operation, path, ordinal) ->
                    operation == SimDisk.Operation.WRITE
                                    && path.equals("clock")
                                    && failures[0]-- > 0
                            ? new DiskFullException("no space left")
                            : null);
            long bound = version(1_000_000).timestamp();
            boolean[] durable = {false};
            own.store().persistClock(bound, StoreFixture.START_MILLIS, () -> durable[0] = true);
            own.loop.runUntil(() -> durable[0], StoreFixture.MINUTE);
            own.losePower();
            own.open();
            assertThat(own.store().hlcFloor()).isGreaterThanOrEqualTo(bound);
        }
    }
}
