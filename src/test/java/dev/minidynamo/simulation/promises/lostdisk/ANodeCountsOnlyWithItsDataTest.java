package dev.minidynamo.simulation.promises.lostdisk;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.teaching.simulator.SimNodeTools;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** P5, P13. A node starts while it cannot reach the peers that know whether it has lost data. */
@Execution(ExecutionMode.CONCURRENT)
class ANodeCountsOnlyWithItsDataTest {

    private static final Key KEY = key(0);
    private final Story story = Story.ofNodes(3).start();

    private ReadEligibility readEligibility(int node) {
        return story.node(node).catchUp().readEligibility();
    }

    private void write() {
        story.put(N1, KEY, w(2, STRICT));
    }

    @Test
    @DisplayName("An old backup does not count until it was compared")
    void anOldBackupDoesNotCountUntilItWasCompared() {
        story.waitFor(seconds(1));
        story.snapshotNowAndRestoreAfter(N1, seconds(5));
        story.waitFor(millis(100));
        story.cut(N3, N1);
        story.cut(N3, N2);
        write();
        story.waitFor(seconds(4.5));
        story.cut(N1, N2); // so that n1 starts alone
        story.waitFor(seconds(6));
        // n2, the only peer that knows that n1 has lost data, is still cut off.
        story.reconnect(N1, N3);
        for (int i = 0; i < 30; i++) {
            story.waitFor(millis(200));
            assertThat(story.get(N1, KEY, r(2, STRICT))).isUnavailable();
        }
        story.reconnect(N1, N2);
        story.reconnect(N2, N3);
        story.waitUntil(() -> readEligibility(N1) == ReadEligibility.YES, seconds(5));
        assertThat(story.get(N1, KEY, r(2, STRICT))).isFound();
    }

    @Test
    @DisplayName("A backup by the manual is recognised although no peer remembers the node")
    void aBackupByTheManualNeedsNoPeerThatRemembersIt() {
        story.backUpNowAndRestoreAfter(N1, seconds(2));
        story.cut(N3, N1);
        story.cut(N3, N2);
        write();
        story.killFor(N2, seconds(30));
        story.killFor(N3, seconds(2));
        story.waitFor(seconds(2.1));
        story.healNetwork();
        story.waitFor(seconds(5));

        assertThat(readEligibility(N1)).isEqualTo(ReadEligibility.AWAY);
        assertThat(story.get(N1, KEY, r(2, STRICT))).isUnavailable();
    }

    /** n1 starts from a backup that lacks the last write, while n2 and n3 are down for a while. */
    private void startABackupAlone() {
        story.backUpNowAndRestoreAfter(N1, seconds(2));
        story.cut(N3, N1);
        story.cut(N3, N2);
        write();
        story.killFor(N2, minutes(1));
        story.killFor(N3, seconds(10));
        story.waitFor(seconds(7));
        story.healNetwork();
    }

    @Test
    @DisplayName("P3: a backup that is alone answers no reads")
    void aBackupThatIsAloneAnswersNoReads() {
        Key older = key(1);
        story.put(N1, older, w(3, STRICT));
        startABackupAlone();

        assertThat(story.get(N1, older, r(1))).isUnavailable();
        assertThat(story.get(N1, KEY, r(1))).isUnavailable();
    }

    @Test
    @DisplayName("A backup is still recognised if it restarts before it has met a peer")
    void aBackupIsRecognisedAfterAnotherRestart() {
        startABackupAlone();
        story.killFor(N1, millis(100));
        story.waitFor(seconds(20));

        assertThat(story.get(N1, KEY, r(2, STRICT))).isUnavailable();
        story.waitUntil(() -> readEligibility(N1) == ReadEligibility.YES, minutes(1));
    }

    @Test
    @DisplayName("P3: the only node that is left answers sloppy reads after its restart")
    void theOnlyNodeThatIsLeftAnswersSloppyReads() {
        write();
        story.waitFor(seconds(1));
        story.killFor(N2, seconds(100));
        story.killFor(N3, seconds(100));
        story.killFor(N1, millis(100));
        story.waitFor(seconds(5));
        assertThat(readEligibility(N1)).isEqualTo(ReadEligibility.CUT_OFF);
        assertThat(story.get(N1, KEY, r(1))).isFound();
    }

    @Test
    @DisplayName("P3: nodes that start one after the other do not wait for one that is dead")
    void nodesThatStartInTurnDoNotWaitForOneThatIsDead() {
        write();
        story.waitFor(seconds(1));
        story.kill(N3);
        story.killFor(N2, seconds(10));
        story.killFor(N1, millis(100));
        story.waitFor(seconds(9));
        assertThat(readEligibility(N1)).isEqualTo(ReadEligibility.CUT_OFF);
        story.waitFor(seconds(6));
        assertThat(story.get(N1, KEY, r(2, STRICT))).isFound();
    }

    @Test
    @DisplayName("P13: what was blank before a machine slept is not blank since")
    void aNodeThatLostItsDiskWaitsForTheOthersThoughAPeersMachineSlept() {
        Key key = key(0);
        SimNodeTools.sleep(story.machine(N2), minutes(1));
        story.waitFor(seconds(5));
        story.put(N1, key, w(2, STRICT));
        story.killFor(N3, seconds(100));
        story.killFor(N1, seconds(5));
        story.loseDisk(N1);
        story.waitFor(seconds(70));
        assertThat(story.get(N1, key, r(2, STRICT))).isUnavailable();
        story.waitFor(minutes(1));
        assertThat(story.get(N1, key, r(2, STRICT))).isFound();
    }
}
