package dev.minidynamo.simulation.promises.durability;

import static dev.minidynamo.simulation.story.StoryTerms.HINT_LIFE;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.removingDead;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StoryTerms;
import dev.minidynamo.store.hints.HintManager;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.util.List;

/** P1. A write that is stored only in hints is as safe as any other write. */
@Execution(ExecutionMode.CONCURRENT)
class HintedWritesAreKeptTest {

    @Test
    @DisplayName("P1: what only hints hold outlives the removal of the nodes they were for")
    void anAcknowledgedWriteOutlivesTheRemovalOfNodesThatNeverHadIt() {
        Story story = Story.ofNodes(6).start();
        Key key = key(0);
        List<Integer> dead = story.preferenceList(key).subList(0, 3);
        List<Integer> left = story.preferenceList(key).subList(3, 6);
        dead.forEach(story::kill);
        story.waitFor(seconds(5));
        story.put(left.getFirst(), key, w(2));
        story.waitFor(HINT_LIFE + seconds(1)); // A hint that may be the last copy does not expire.
        NodeId[] removed = dead.stream().map(StoryTerms::id).toArray(NodeId[]::new);
        story.changeRing(left.getFirst(), ring -> ring.without(removed));
        story.waitFor(seconds(15));
        assertThat(story.get(left.get(1), key, r(2, STRICT))).isFound();
        for (int i : left) {
            assertThat(story.node(i).hints().status().targets()).isEmpty();
            assertThat(story.versionAt(i, key)).isNotNull();
        }
    }

    @Test
    @DisplayName("P1: with sync=interval(T), power loss takes no hint that has just been delivered")
    void aHintThatWasSyncedOutlivesThePowerLossOfItsTarget() {
        SyncMode sync = new SyncMode.Interval(500);
        Story story = Story.ofNodes(2).n(1).r(1).w(1).sync(sync).start();
        int owner = story.preferenceList(key(0)).getFirst();
        int fallback = story.preferenceList(key(0)).getLast();
        Key key = key(0);
        story.cut(fallback, owner);
        story.waitFor(seconds(5));
        story.put(fallback, key, w(1));
        story.waitFor(seconds(1));
        story.reconnect(fallback, owner);
        HintManager hints = story.node(fallback).hints();
        story.waitUntil(() -> hints.status().count() == 0, seconds(20));
        story.cutPowerFor(owner, millis(100));
        story.waitFor(seconds(15));
        assertThat(story.versionAt(owner, key)).isNotNull();
    }

    @Test
    @DisplayName("P1: with sync=interval(T), power loss takes no hint that was just adopted")
    void aHintThatWasSyncedOutlivesThePowerLossOfItsHolder() {
        SyncMode sync = new SyncMode.Interval(5_000);
        Story story = Story.ofNodes(2).n(1).r(1).w(1).sync(sync).start();
        int owner = story.preferenceList(key(0)).getFirst();
        int holder = story.preferenceList(key(0)).getLast();
        Key key = key(0);
        story.cut(holder, owner);
        story.waitFor(seconds(5));
        story.put(holder, key, w(1));
        story.waitFor(seconds(6));
        story.kill(owner);
        story.changeRing(holder, removingDead(owner));
        story.waitUntil(() -> holdsNoHints(story.machine(holder)), seconds(20));
        story.cutPowerFor(holder, millis(100));
        story.waitFor(seconds(15));
        assertThat(story.versionAt(holder, key)).isNotNull();
    }

    private static boolean holdsNoHints(SimNode node) {
        return node.opened() != null && node.opened().hints().status().targets().isEmpty();
    }
}
