package dev.minidynamo.store.storage.state;

import static dev.minidynamo.store.storage.StoreFixture.version;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.store.storage.StoreFixture;
import dev.minidynamo.store.storage.StoreOptions;
import dev.minidynamo.teaching.simulator.SimDisk;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** What a data directory records of its node: name, incarnation, clock and synchronisation. */
class NodeRecordsTest {

    private final StoreFixture fixture = new StoreFixture(1).open();

    @Test
    @DisplayName(
            "P13: a blank directory draws an incarnation, and is blank until it has synchronised")
    void aRestartKeepsTheIncarnationAndALostDiskDrawsAnother() {
        assertThat(fixture.store().files().clock().blank()).isTrue();
        int first = fixture.store().incarnation();
        fixture.losePower();
        assertThat(fixture.open().store().files().clock().blank()).isTrue();
        assertThat(fixture.store().incarnation()).isEqualTo(first);
        fixture.store().files().clock().setSynchronised(true, () -> {});
        fixture.loop.runFor(1000);
        fixture.losePower();
        assertThat(fixture.open().store().files().clock().blank()).isFalse();
        fixture.process.end();
        fixture.disk.lose();
        assertThat(fixture.open().store().files().clock().blank()).isTrue();
        assertThat(fixture.store().incarnation()).isNotEqualTo(first);
        assertThat(fixture.store().files().clock().synchronised()).isFalse();
    }

    @Test
    void theDirectoryOfAnotherNodeIsRefused() {
        fixture.killProcess();
        fixture.options =
                StoreOptions.defaults("test", new NodeId("n2")).withLog(fixture.options.log());
        fixture.open();
        assertThat(fixture.refused)
                .isInstanceOf(ForeignDirectoryException.class)
                .hasMessage(
                        "the data directory belongs to node \"n1\" of cluster \"test\", not to node"
                            + " \"n2\" of cluster \"test\"; give this node its own --data-dir.");
    }

    @Test
    void theRefusalOfAnotherClusterNamesTheSetting() {
        fixture.killProcess();
        fixture.options =
                StoreOptions.defaults("other", new NodeId("n1")).withLog(fixture.options.log());
        fixture.open();
        assertThat(fixture.refused)
                .hasMessageEndingWith("set cluster to \"test\" in nodes.json or DYNAMO_CLUSTER.");
    }

    @Test
    @DisplayName("P8, P13: the clock's bound and the synchronised mark survive a power loss")
    void theClockRecordSurvivesAPowerLoss() {
        List<String> done = new ArrayList<>();
        fixture.store().files().clock().persist(77, 88, () -> done.add("clock"));
        fixture.store().files().clock().setSynchronised(true, () -> done.add("mark"));
        fixture.loop.runUntil(() -> done.size() == 2, StoreFixture.MINUTE);
        fixture.losePower();
        fixture.open();
        assertThat(fixture.store().hlcFloor()).isEqualTo(77);
        assertThat(fixture.store().files().clock().lastAliveMillis()).isEqualTo(88);
        assertThat(fixture.store().files().clock().synchronised()).isTrue();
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
            own.store()
                    .files()
                    .clock()
                    .persist(bound, StoreFixture.START_MILLIS, () -> durable[0] = true);
            own.loop.runUntil(() -> durable[0], StoreFixture.MINUTE);
            own.losePower();
            own.open();
            assertThat(own.store().hlcFloor()).isGreaterThanOrEqualTo(bound);
        }
    }
}
