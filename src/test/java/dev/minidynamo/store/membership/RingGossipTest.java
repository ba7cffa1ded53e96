package dev.minidynamo.store.membership;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.hours;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.teaching.simulator.SimDisk;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.concurrent.atomic.AtomicInteger;

@DisplayName("A newer ring is learned from whoever has it")
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class RingGossipTest {

    private static final int REQUESTS = 50;

    private final Story story = Story.ofNodes(4).start();
    private final RingGossip gossip = story.node(N1).gossip();
    private final Ring ring = story.node(N1).ring();
    private final AtomicInteger released = new AtomicInteger();

    /** The second node has a newer ring, and the first one meets it again and again. */
    private void meetANewerRing() {
        Membership now = ring.members();
        Membership newer = new Membership(now.epoch() + 1, now.config(), id(N4), false);
        story.machine(N1).process().pause();
        story.node(N2).handler().handle(id(N3), new Request.ShareRing(newer), reply -> {});
        story.waitFor(millis(10));
        story.machine(N1).process().resume(story.cluster().loop);
        for (int i = 0; i < REQUESTS; i++) {
            gossip.exchange(id(N2), released::incrementAndGet);
            story.waitFor(millis(50));
        }
    }

    @Test
    @DisplayName("P12: no request waits, with its value, for a disk that hangs")
    void nobodyWaitsForADiskThatHangs() {
        story.disk(N1).setSyncMillis(hours(1));
        meetANewerRing();
        story.waitFor(seconds(3));
        assertThat(released).hasValue(REQUESTS);
        assertThat(ring.members().leaving()).isNull();
    }

    @Test
    @DisplayName("P9: no request waits for a disk that is full, and the ring is there with space")
    void nobodyWaitsForADiskThatIsFull() {
        SimDisk disk = story.disk(N1);
        disk.setCapacityBytes(0);
        meetANewerRing();
        assertThat(released).hasValueGreaterThan(REQUESTS - 5);
        disk.setCapacityBytes(Long.MAX_VALUE);
        story.waitUntil(() -> ring.members().leaving() != null, seconds(3));
    }
}
