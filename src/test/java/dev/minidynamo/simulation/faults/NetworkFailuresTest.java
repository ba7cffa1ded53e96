package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.FailingCluster;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;

/** What {@code docs/failures.md} says that clients see when the network splits or slows down. */
@DisplayName("What happens when the network fails")
@Execution(ExecutionMode.CONCURRENT)
class NetworkFailuresTest extends FailingCluster {

    private void split(List<Integer> here, List<Integer> there, boolean cut) {
        for (int one : here) {
            for (int other : there) {
                if (cut) {
                    cluster.cut(nodes.get(one), nodes.get(other));
                } else {
                    cluster.join(nodes.get(one), nodes.get(other));
                }
            }
        }
        cluster.run(5_000);
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("The network splits, three nodes: the one that is alone refuses, the others go on")
    void threeNodesSplit(QuorumMode mode) {
        start(3);
        write(0, "soup", mode);
        cluster.run(100);
        split(List.of(0), List.of(1, 2), true);
        assertThat(write(0, "cake", mode)).isEqualTo(REFUSED);
        assertThat(write(1, "fish", mode)).isEqualTo("fish");
        assertThat(read(0, mode)).isEqualTo(REFUSED);
        assertThat(read(0, 1, QuorumMode.SLOPPY)).isEqualTo("soup");
        assertThat(read(2, mode)).isEqualTo("fish");
        split(List.of(0), List.of(1, 2), false);
        assertThat(comesToHold(0, "fish")).isTrue();
    }

    @Test
    @DisplayName("The network has just split: the answer is indeterminate, and the write appears")
    void theNetworkHasJustSplit() {
        start(3);
        cluster.cut(nodes.get(0), nodes.get(1));
        cluster.cut(nodes.get(0), nodes.get(2));
        assertThat(write(0, "soup", QuorumMode.SLOPPY)).isEqualTo(UNCERTAIN);
        split(List.of(0), List.of(1, 2), false);
        assertThat(comesToHold(2, "soup")).isTrue();
    }

    @Test
    @DisplayName(
            "The network splits, four nodes: both sides take sloppy writes, the later one wins")
    void fourNodesSplit() {
        start(4);
        write(0, "soup", QuorumMode.SLOPPY);
        cluster.run(100);
        split(List.of(0, 1), List.of(2, 3), true);
        assertThat(read(2, QuorumMode.SLOPPY)).isEqualTo("soup");
        assertThat(write(0, "fish", QuorumMode.SLOPPY)).isEqualTo("fish");
        assertThat(write(3, "cake", QuorumMode.SLOPPY)).isEqualTo("cake");
        assertThat(read(1, QuorumMode.SLOPPY)).isEqualTo("fish");
        assertThat(read(2, QuorumMode.SLOPPY)).isEqualTo("cake");
        split(List.of(0, 1), List.of(2, 3), false);
        for (int place = 0; place < 3; place++) {
            assertThat(comesToHold(place, "cake")).isTrue();
        }
    }

    @Test
    @DisplayName("The network splits, four nodes: a cart keeps the values of both sides")
    void fourNodesSplitWithACart() {
        start(4);
        cluster.cluster.setListener(new SimClusterListener() {}); // Watch knows no siblings
        Key cart = Key.utf8(SimClusterSpec.SIBLINGS + "ann");
        split(List.of(0, 1), List.of(2, 3), true);
        assertThat(cluster.write(nodes.get(0), cart, "milk", null))
                .isInstanceOf(WriteOutcome.Written.class);
        assertThat(cluster.write(nodes.get(3), cart, "bread", null))
                .isInstanceOf(WriteOutcome.Written.class);
        split(List.of(0, 1), List.of(2, 3), false);
        assertThat(cluster.get(nodes.get(1), cart, 2, QuorumMode.SLOPPY))
                .isInstanceOfSatisfying(
                        ReadOutcome.Several.class, both -> assertThat(both.alive()).hasSize(2));
    }

    @Test
    @DisplayName("The network splits, four nodes: one owner cannot tell that there is no value")
    void fourNodesSplitWithoutAValue() {
        start(4);
        split(List.of(0, 1), List.of(2, 3), true);
        assertThat(read(0, QuorumMode.SLOPPY)).isEqualTo("nothing");
        assertThat(read(2, QuorumMode.SLOPPY)).isEqualTo(REFUSED);
    }

    @Test
    @DisplayName("The network splits, four nodes: only the side with two owners serves strictly")
    void fourNodesSplitStrictly() {
        start(4);
        write(0, "soup", QuorumMode.STRICT);
        split(List.of(0, 1), List.of(2, 3), true);
        assertThat(write(0, "fish", QuorumMode.STRICT)).isEqualTo("fish");
        assertThat(read(1, QuorumMode.STRICT)).isEqualTo("fish");
        assertThat(write(3, "cake", QuorumMode.STRICT)).isEqualTo(REFUSED);
        assertThat(read(2, QuorumMode.STRICT)).isEqualTo(REFUSED);
        split(List.of(0, 1), List.of(2, 3), false);
        assertThat(read(3, QuorumMode.STRICT)).isEqualTo("fish");
    }

    @ParameterizedTest
    @EnumSource
    @DisplayName("A link is slow: requests wait for it only if their node has no other")
    void aLinkIsSlow(QuorumMode mode) {
        start(3);
        slow(0, 1);
        assertThat(millisOfWrite("soup", mode)).isLessThan(10);
        slow(0, 2);
        assertThat(millisOfWrite("fish", mode))
                .isBetween(200L, mode == QuorumMode.STRICT ? 410L : 210L);
        assertThat(comesToHold(1, "fish")).isTrue();
    }

    private long millisOfWrite(String value, QuorumMode mode) {
        long before = cluster.cluster.loop.nowMillis();
        assertThat(write(0, value, mode)).isEqualTo(value);
        return cluster.cluster.loop.nowMillis() - before;
    }

    private void slow(int one, int other) {
        cluster.cluster.network.links().slow(nodes.get(one), nodes.get(other), 100);
        cluster.cluster.network.links().slow(nodes.get(other), nodes.get(one), 100);
    }
}
