package dev.minidynamo.simulation.promises.availability;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.joining;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.SLOPPY;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@DisplayName("P3: a node joins while another one dies")
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class AJoinOutlivesADeadMemberTest {

    private static final int KEYS = 300;

    private final Story story = Story.ofNodes(3).spares(1).start();

    private int failures(QuorumMode mode) {
        int failed = 0;
        for (int key = 0; key < KEYS; key++) {
            int at = 1 + key % 2;
            boolean written =
                    story.tryPut(at, key(key), w(2, mode)) instanceof WriteOutcome.Written;
            boolean read = story.get(at, key(key), r(2, mode)) instanceof ReadOutcome.Value;
            failed += written && read ? 0 : 1;
        }
        return failed;
    }

    private void joinAndKill(int dead) {
        assertThat(failures(STRICT)).isZero();
        story.startNewcomer(N4);
        story.waitFor(seconds(2));
        story.changeRing(N2, joining(N4));
        story.killFor(dead, minutes(5));
    }

    @Test
    @DisplayName("The newcomer compares itself with the owner that it has replaced")
    void theNewcomerCatchesUpWithoutTheDeadOne() {
        joinAndKill(N1);
        assertThat(failures(SLOPPY)).isZero();
        story.waitFor(seconds(5));
        assertThat(story.node(N4).antiEntropy().status().partitionsToSynchronise()).isZero();
        assertThat(failures(STRICT)).isZero();
    }

    @Test
    @DisplayName("Until the newcomer has caught up, it answers in the place of the replaced owner")
    void strictRequestsGoOn() {
        joinAndKill(N1);
        assertThat(story.node(N4).antiEntropy().status().partitionsToSynchronise()).isPositive();
        assertThat(failures(STRICT)).isZero();
    }

    @Test
    @DisplayName("The nodes remember over a restart whose data the newcomer needs")
    void theEarlierRingOutlivesARestart() {
        joinAndKill(N1);
        story.killFor(N3, millis(100));
        story.killFor(N4, millis(100));
        story.waitFor(seconds(10));
        assertThat(story.node(N4).antiEntropy().status().partitionsToSynchronise()).isZero();
        assertThat(failures(STRICT)).isZero();
    }

    @Test
    @DisplayName("A newcomer that has lost what it took over waits for the dead one")
    void aNewcomerWithoutItsDataWaits() {
        joinAndKill(N1);
        story.killFor(N4, millis(100));
        story.loseDisk(N4);
        story.waitFor(seconds(20));
        assertThat(story.node(N4).antiEntropy().status().partitionsToSynchronise()).isPositive();
    }
}
