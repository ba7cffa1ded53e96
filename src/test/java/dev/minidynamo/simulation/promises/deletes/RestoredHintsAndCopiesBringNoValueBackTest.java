package dev.minidynamo.simulation.promises.deletes;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.N5;
import static dev.minidynamo.simulation.story.StoryTerms.N6;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.joining;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.hints.HintStatus;
import dev.minidynamo.store.model.Key;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import java.util.List;

@DisplayName("P7: a node is restored from a backup that is older than the grace")
class RestoredHintsAndCopiesBringNoValueBackTest {

    private static final long BACKUP_MILLIS = 50_000;

    private final Story story = Story.ofNodes(4).spares(2).start();

    /** Copies the disk of a node now, and restores that copy after {@link #BACKUP_MILLIS}. */
    private void backUp(int node) {
        story.snapshotNowAndRestoreAfter(node, BACKUP_MILLIS);
    }

    private void put(int at, Key key) {
        story.put(at, key, w(2));
    }

    private void delete(int at, Key key) {
        story.delete(at, key, w(3));
    }

    private void isDeleted(int at, Key key) {
        assertThat(story.get(at, key, r(2))).isMissing();
    }

    private boolean isInStore(int node, Key key) {
        return story.versionAt(node, key) != null;
    }

    private void hasSettled() {
        story.waitUntil(() -> story.isSettled(N1, N2, N3, N4), seconds(30));
    }

    @Test
    @DisplayName("Its hints bring no deleted value back, and are reported as lost")
    void itsHintsBringNothingBack() {
        Key key = key(0);
        List<Integer> order = story.preferenceList(key);
        int owner = order.getFirst();
        int target = order.get(2);
        int fallback = order.get(3);
        story.killFor(target, seconds(6));
        story.waitFor(seconds(3));
        put(owner, key);
        story.waitFor(millis(300));
        backUp(fallback);
        story.waitFor(seconds(8));
        delete(owner, key);
        story.waitFor(BACKUP_MILLIS - seconds(9));
        assertThat(order).noneMatch(node -> isInStore(node, key));
        story.waitFor(seconds(2));
        hasSettled();
        story.waitFor(seconds(2));
        isDeleted(owner, key);
        assertThat(order).noneMatch(node -> isInStore(node, key));
        HintStatus.Target hints = story.node(fallback).hints().status().targets().getFirst();
        assertThat(hints.expired()).isEqualTo(1);
        assertThat(hints.count()).isZero();
    }

    @Test
    @DisplayName("Hints whose value still exists are delivered")
    void hintsOfWhatStillExistsAreDelivered() {
        Key key = key(0);
        List<Integer> order = story.preferenceList(key);
        int fallback = order.get(3);
        story.killFor(order.get(2), seconds(6));
        story.waitFor(seconds(3));
        put(order.getFirst(), key);
        story.waitFor(millis(300));
        backUp(fallback);
        story.waitFor(BACKUP_MILLIS + seconds(2));
        hasSettled();
        story.waitFor(seconds(2));
        HintStatus.Target hints = story.node(fallback).hints().status().targets().getFirst();
        assertThat(hints.expired()).isZero();
        assertThat(hints.delivered()).isEqualTo(1);
    }

    @Test
    @DisplayName("Copies that it no longer owns bring no deleted value back")
    void copiesThatItNoLongerOwnsBringNothingBack() {
        List<Key> keys = keys(0, 40);
        keys.forEach(key -> put(N1, key));
        story.waitFor(seconds(1));
        backUp(N4);
        story.waitFor(millis(100));
        List.of(N5, N6)
                .forEach(spare -> {
                    story.startNewcomer(spare);
                    story.waitFor(seconds(2));
                    story.changeRing(N1, joining(spare));
                    story.waitUntil(() -> story.isSettled(N1, N2, N3, N4), seconds(10));
                });
        keys.forEach(key -> delete(N1, key));
        story.waitFor(BACKUP_MILLIS);
        story.waitUntil(() -> story.isSettled(N1, N2, N3, N4, N5, N6), seconds(30));
        story.waitFor(seconds(2));
        keys.forEach(key -> isDeleted(N1, key));
    }
}
