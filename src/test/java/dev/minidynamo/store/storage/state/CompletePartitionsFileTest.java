package dev.minidynamo.store.storage.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.storage.StoreFixture;
import dev.minidynamo.teaching.simulator.SimRandom;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import java.util.BitSet;
import java.util.List;

@DisplayName("What a store is complete for is on its disk (P5)")
class CompletePartitionsFileTest {

    private final StoreFixture fixture = new StoreFixture(1).open();

    private static BitSet of(int... partitions) {
        BitSet set = new BitSet();
        for (int partition : partitions) {
            set.set(partition);
        }
        return set;
    }

    private BitSet known() {
        return fixture.store().files().completePartitions().known();
    }

    private void reopen() {
        fixture.losePower();
        fixture.open();
    }

    @Test
    void aNewDirectoryKnowsNothing() {
        assertThat(known().isEmpty()).isTrue();
    }

    @Test
    void contentReportedAsDurableSurvivesAPowerLoss() {
        boolean[] durable = {false};
        fixture.store().files().completePartitions().replace(of(1, 500), () -> durable[0] = true);
        assertThat(fixture.loop.runUntil(() -> durable[0], 1_000)).isTrue();
        reopen();
        assertThat(known()).isEqualTo(of(1, 500));
        fixture.store().files().completePartitions().add(of(16_383));
        fixture.loop.runFor(1_500);
        reopen();
        assertThat(known()).isEqualTo(of(1, 500, 16_383));
    }

    @Test
    @DisplayName("P9: on a full disk it is written when there is space again")
    void onAFullDiskItIsWrittenLater() {
        boolean[] durable = {false};
        fixture.disk.setCapacityBytes(fixture.disk.usedBytes());
        fixture.store().files().completePartitions().replace(of(3), () -> durable[0] = true);
        fixture.loop.runFor(10_000);
        assertThat(durable[0]).isFalse();
        fixture.disk.setCapacityBytes(Long.MAX_VALUE);
        assertThat(fixture.loop.runUntil(() -> durable[0], 1_500)).isTrue();
        reopen();
        assertThat(known()).isEqualTo(of(3));
    }

    @Test
    @DisplayName("P11: of a damaged file nothing is believed, and the bytes are kept aside")
    void aDamagedFileIsIgnored() {
        fixture.store().files().completePartitions().replace(of(1, 500), () -> {});
        fixture.loop.runFor(100);
        byte[] whole = fixture.disk.file("kv/complete").bytes();
        SimRandom random = new SimRandom(3);
        for (int i = 0; i < 50; i++) {
            fixture.killProcess();
            fixture.disk.put("kv/complete", whole.clone());
            fixture.disk.file("kv/complete").flipBit(random.nextInt(whole.length * 8));
            fixture.open();
            assertThat(known()).isEqualTo(of());
            assertThat(fixture.store().status().start().notes()).hasSize(1);
        }
        List<String> kept =
                fixture.disk.paths().stream().filter(path -> path.contains("complete-")).toList();
        assertThat(kept).isNotEmpty();
    }
}
