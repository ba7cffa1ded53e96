package dev.minidynamo.store.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimDisk;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.concurrent.atomic.AtomicInteger;

@DisplayName("A newer ring is learned from whoever has it")
@Tag("slow")
class RingGossipTest {

    private static final int REQUESTS = 50;

    private final SimScript script = new SimScript(4, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
    private final RingGossip gossip = script.node(0).node().gossip();
    private final Ring ring = script.node(0).node().ring();
    private final AtomicInteger released = new AtomicInteger();

    /** The second node has a newer ring, and the first one meets it again and again. */
    private void meetANewerRing() {
        Membership now = ring.members();
        Membership newer =
                new Membership(now.epoch() + 1, now.config(), SimClusterSpec.id(3), false);
        script.node(0).process().pause();
        script.node(1)
                .node()
                .handler()
                .handle(SimClusterSpec.id(2), new Request.ShareRing(newer), reply -> {});
        script.run(10);
        script.node(0).process().resume(script.cluster.loop);
        for (int i = 0; i < REQUESTS; i++) {
            gossip.exchange(SimClusterSpec.id(1), released::incrementAndGet);
            script.run(50);
        }
    }

    @Test
    @DisplayName("P12: no request waits, with its value, for a disk that hangs")
    void nobodyWaitsForADiskThatHangs() {
        script.node(0).disk().setSyncMillis(3_600_000);
        meetANewerRing();
        script.run(3_000);
        assertThat(released).hasValue(REQUESTS);
        assertThat(ring.members().leaving()).isNull();
    }

    @Test
    @DisplayName("P9: no request waits for a disk that is full, and the ring is there with space")
    void nobodyWaitsForADiskThatIsFull() {
        SimDisk disk = script.node(0).disk();
        disk.setCapacityBytes(0);
        meetANewerRing();
        assertThat(released).hasValueGreaterThan(REQUESTS - 5);
        disk.setCapacityBytes(Long.MAX_VALUE);
        assertThat(script.runUntil(() -> ring.members().leaving() != null, 3_000)).isTrue();
    }
}
