package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.FailingCluster;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeOptions;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/** What {@code docs/failures.md} says that clients see when nodes, disks or clocks fail. */
@DisplayName("What happens when a node fails")
@Execution(ExecutionMode.CONCURRENT)
class NodeFailuresTest extends FailingCluster {

    private static final long FOR_GOOD = 100_000_000;

    private void kill(int place, long millis) {
        cluster.node(nodes.get(place)).endFor(SimNode.End.KILL, millis);
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("A node dies: writes and reads go on, and it catches up")
    void aNodeDies(QuorumMode mode) {
        start(3);
        write(0, "soup", mode);
        kill(2, 8_000);
        assertThat(write(0, "fish", mode)).isEqualTo("fish");
        cluster.run(5_000);
        assertThat(write(1, "cake", mode)).isEqualTo("cake");
        assertThat(read(0, mode)).isEqualTo("cake");
        assertThat(comesToHold(2, "cake")).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("Two of three nodes die: the last one refuses, but r=1 still reads")
    void twoOfThreeNodesDie(QuorumMode mode) {
        start(3);
        write(0, "soup", mode);
        cluster.run(100);
        kill(1, 10_000);
        kill(2, 20_000);
        cluster.run(5_000);
        assertThat(write(0, "fish", mode)).isEqualTo(REFUSED);
        assertThat(read(0, mode)).isEqualTo(REFUSED);
        assertThat(read(0, 1, QuorumMode.SLOPPY)).isEqualTo("soup");
        cluster.run(8_000);
        assertThat(write(0, "cake", mode)).isEqualTo("cake");
        assertThat(comesToHold(2, "cake")).isTrue();
    }

    @Test
    @DisplayName("Two of five nodes die: sloppy requests go on, strict ones if two owners are left")
    void twoOfFiveNodesDie() {
        start(5);
        write(0, "soup", QuorumMode.STRICT);
        kill(0, FOR_GOOD);
        cluster.run(5_000);
        assertThat(write(3, "fish", QuorumMode.STRICT)).isEqualTo("fish");
        kill(1, FOR_GOOD);
        cluster.run(5_000);
        assertThat(write(3, "cake", QuorumMode.STRICT)).isEqualTo(REFUSED);
        assertThat(read(3, QuorumMode.STRICT)).isEqualTo(REFUSED);
        assertThat(write(3, "cake", QuorumMode.SLOPPY)).isEqualTo("cake");
        assertThat(read(4, QuorumMode.SLOPPY)).isEqualTo("cake");
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("All nodes restart: what was acknowledged is there, and writes go on")
    void allNodesRestart(QuorumMode mode) {
        start(3);
        write(0, "soup", mode);
        List.of(0, 1, 2).forEach(place -> kill(place, 1_000));
        cluster.run(6_000);
        for (int place = 0; place < 3; place++) {
            assertThat(read(place, mode)).isEqualTo("soup");
        }
        assertThat(write(2, "fish", mode)).isEqualTo("fish");
    }

    @Test
    @DisplayName("Two of five nodes die: one owner cannot tell that there is no value")
    void twoOfFiveNodesDieWithoutAValue() {
        start(5);
        kill(0, FOR_GOOD);
        cluster.run(5_000);
        assertThat(read(3, QuorumMode.SLOPPY)).isEqualTo("nothing");
        kill(1, FOR_GOOD);
        cluster.run(5_000);
        assertThat(read(3, QuorumMode.SLOPPY)).isEqualTo(REFUSED);
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("A disk is full: writes go on while two others have room, and reads go on")
    void aDiskIsFull(QuorumMode mode) {
        start(3);
        write(0, "soup", mode);
        fill(0);
        for (int i = 0; i < 80; i++) { // until what was set aside for this is used up
            assertThat(write(0, "fish " + i, mode)).isEqualTo("fish " + i);
        }
        assertThat(holds(0, "fish 79")).isFalse();
        fill(1);
        assertThat(cluster.runUntil(() -> write(1, "cake", mode).equals("disk full"), 20_000))
                .isTrue();
        // The third replica may hold the cake, which a strict read would have to store on another.
        assertThat(read(0, mode))
                .isIn("cake", "fish 79", mode == QuorumMode.STRICT ? REFUSED : "fish 79");
        List.of(0, 1).forEach(place -> disk(place).setCapacityBytes(Long.MAX_VALUE));
        cluster.run(5_000);
        assertThat(write(0, "pie", mode)).isEqualTo("pie");
        assertThat(comesToHold(0, "pie")).isTrue();
    }

    private SimDisk disk(int place) {
        return cluster.node(nodes.get(place)).disk();
    }

    private void fill(int place) {
        disk(place).setCapacityBytes(disk(place).usedBytes());
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("A disk is lost: the node starts without data, and gets it from the others")
    void aDiskIsLost(QuorumMode mode) {
        start(3);
        write(0, "soup", mode);
        cluster.run(100);
        kill(0, 3_000);
        disk(0).lose();
        assertThat(write(1, "fish", mode)).isEqualTo("fish");
        assertThat(cluster.runUntil(() -> cluster.node(nodes.get(0)).node() != null, 9_000))
                .isTrue();
        assertThat(read(0, mode)).isEqualTo("fish");
        assertThat(write(0, "cake", mode)).isEqualTo("cake");
        assertThat(comesToHold(0, "cake")).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("A clock is an hour ahead: its node reads, and refuses writes until it is right")
    void aClockIsAnHourAhead(QuorumMode mode) {
        start(3);
        write(0, "soup", mode);
        cluster.node(nodes.get(0)).clock.jump(3_600_000);
        cluster.run(2_000);
        assertThat(write(0, "fish", mode)).isEqualTo(REFUSED);
        assertThat(read(0, mode)).isEqualTo("soup");
        assertThat(write(1, "cake", mode)).isEqualTo("cake");
        cluster.node(nodes.get(0)).clock.jump(-3_600_000);
        cluster.run(2_000);
        assertThat(write(0, "pie", mode)).isEqualTo("pie");
        assertThat(read(2, mode)).isEqualTo("pie");
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("A clock is an hour behind: its node's writes win over earlier ones")
    void aClockIsAnHourBehind(QuorumMode mode) {
        start(3);
        cluster.node(nodes.get(0)).clock.jump(-3_600_000);
        cluster.run(2_000);
        assertThat(write(1, "soup", mode)).isEqualTo("soup");
        assertThat(write(0, "fish", mode)).isEqualTo("fish");
        assertThat(read(2, mode)).isEqualTo("fish");
    }

    @ParameterizedTest(name = "clock of the first writer {0} ms ahead, of the second {1} ms")
    @CsvSource({"400, 0", "0, -400", "0, -3600000"})
    @DisplayName(
            "Clocks differ: of two sloppy writes at once the first may win, of strict ones not")
    void clocksDiffer(long first, long second) {
        start(5);
        cluster.node(nodes.get(0)).clock.jump(first);
        cluster.node(nodes.get(3)).clock.jump(second);
        cluster.run(2_000);
        write(0, "fish", QuorumMode.SLOPPY);
        assertThat(write(3, "cake", QuorumMode.SLOPPY)).isEqualTo("cake");
        assertThat(read(1, QuorumMode.SLOPPY)).isEqualTo("fish");
        cluster.run(500);
        assertThat(write(3, "pie", QuorumMode.SLOPPY)).isEqualTo("pie");
        assertThat(read(1, QuorumMode.SLOPPY)).isEqualTo("pie");
        assertThat(write(0, "soup", QuorumMode.STRICT)).isEqualTo("soup");
        assertThat(write(3, "rice", QuorumMode.STRICT)).isEqualTo("rice");
        assertThat(read(1, QuorumMode.STRICT)).isEqualTo("rice");
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("A node stays away for a week: its hints expire, and anti-entropy repairs it")
    void aNodeStaysAwayForAWeek(QuorumMode mode) {
        start(3);
        write(0, "soup", mode);
        cluster.run(100);
        kill(2, SimNodeOptions.HINT_AGE_MILLIS + 3_000);
        cluster.run(100);
        assertThat(write(0, "fish", mode)).isEqualTo("fish");
        assertThat(cluster.runUntil(() -> cluster.node(nodes.get(2)).node() != null, 15_000))
                .isTrue();
        assertThat(cluster.node(nodes.get(0)).node().hints().status().count()).isZero();
        assertThat(holds(2, "soup")).isTrue();
        assertThat(read(2, mode)).isEqualTo("fish");
        assertThat(comesToHold(2, "fish")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {SimNodeOptions.HINT_AGE_MILLIS, SimNodeOptions.GRACE_MILLIS})
    @DisplayName("A node stays away for a week or a month: what was deleted stays deleted")
    void aDeleteOutlivesALongAbsence(long away) {
        start(3);
        write(0, "soup", QuorumMode.SLOPPY);
        cluster.run(100);
        kill(2, away + 3_000);
        cluster.run(100);
        cluster.delete(nodes.get(0), key, 2);
        assertThat(cluster.runUntil(() -> cluster.node(nodes.get(2)).node() != null, 20_000))
                .isTrue();
        for (int i = 0; i < 100; i++) {
            assertThat(read(i % 3, QuorumMode.SLOPPY)).isEqualTo("nothing");
            cluster.run(100);
        }
        assertThat(holds(2, "soup")).isFalse();
    }
}
