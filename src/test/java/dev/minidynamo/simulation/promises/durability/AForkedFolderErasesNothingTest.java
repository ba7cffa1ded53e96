package dev.minidynamo.simulation.promises.durability;

import static dev.minidynamo.simulation.promises.durability.ForkSteps.backup;
import static dev.minidynamo.simulation.promises.durability.ForkSteps.put;
import static dev.minidynamo.simulation.promises.durability.ForkSteps.startCopy;
import static dev.minidynamo.simulation.story.StoryTerms.GRACE;
import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.membership.catchup.FolderHistoryCheck;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.teaching.simulator.FolderCopy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * P1. One node gets a folder from a fork, which is a copy of the cluster that has run separately.
 */
@Execution(ExecutionMode.CONCURRENT)
class AForkedFolderErasesNothingTest {

    private static final Key KEY = key(0);
    private static final Key DELETED = key(0);
    private static final List<Key> LATER = keys(100, 120);

    /**
     * A copy of all folders runs as a second cluster, and removes a tombstone of its own. Then one
     * of its folders replaces that of a node in the first cluster.
     */
    @ParameterizedTest(name = "the second cluster deletes a key: {0}")
    @ValueSource(booleans = {false, true})
    void aRemovalInTheForkErasesNothing(boolean deletes) {
        Story first = Story.ofNodes(3).start();
        Story second = startCopy(first, first.nodes().stream().map(first::snapshot).toList());
        first.put(N1, KEY, w(3, STRICT));
        second.waitFor(seconds(6));
        if (deletes) {
            second.delete(N1, key(1), w(3));
        }
        second.waitFor(2 * GRACE);
        first.waitFor(3 * GRACE);

        first.restore(N1, second.snapshot(N1));
        first.waitFor(seconds(20));

        assertThat(first.get(N2, KEY, r(2, STRICT))).isFound();
        // The operator replaces the forked folder with an empty one, as the nodes advise.
        first.restartWithEmptyDisk(N1);
        first.waitFor(seconds(10));
        assertThat(first.get(N2, KEY, r(3, STRICT))).isFound();
    }

    /**
     * The copies of a backup run for a while as a separate cluster, as in "Restore some keys".
     * Later, one node of the real cluster is restored from its copy, which is refused if it has
     * run.
     */
    @ParameterizedTest(name = "the copies have run: {0}")
    @ValueSource(booleans = {false, true})
    void aBackupThatWasTriedOutErasesNothing(boolean tried) {
        Story real = Story.ofNodes(3).start();
        put(real, DELETED);
        real.waitFor(seconds(1));
        List<FolderCopy> backup = real.nodes().stream().map(real::backUp).toList();
        real.delete(N1, DELETED, w(3));
        LATER.forEach(key -> put(real, key));
        real.waitFor(2 * GRACE);

        Story separate = real.fork(backup);
        if (tried) {
            separate.startAll();
            separate.waitFor(seconds(10));
        }
        real.waitFor(seconds(15));

        real.restore(N1, separate.copyFolder(N1));
        real.waitFor(seconds(30));

        assertThat(real.hasCaughtUp(N1)).isEqualTo(!tried);
        if (tried) {
            real.restartWithEmptyDisk(N1);
            real.waitFor(seconds(10));
        }
        assertThat(real.isSettled(N1, N2, N3)).isTrue();
        assertThat(LATER.stream().filter(key -> exists(real, key, 3)).count())
                .as("keys that are left; the deleted key exists: %s", exists(real, DELETED, 3))
                .isEqualTo(LATER.size());
        assertThat(exists(real, DELETED, 3)).isFalse();
    }

    /** What the other nodes do while the folder of n1 is replaced. */
    enum Others {
        RUN,
        RESTART,
        ARE_OFF_FOR_LONG,
        ONE_IS_DOWN
    }

    static List<Arguments> cases() {
        List<Arguments> all = new ArrayList<>();
        for (int nodes : new int[] {3, 4, 5}) {
            for (Others others : Others.values()) {
                for (boolean whole : new boolean[] {false, true}) {
                    all.add(Arguments.of(nodes, others, whole));
                }
            }
        }
        return all;
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void twoOtherNodesLoseNothing(Others others) {
        theOtherNodesLoseNothing(3, others, false);
        theOtherNodesLoseNothing(3, others, true);
    }

    @ParameterizedTest(name = "{0} nodes, the others {1}, whole folders: {2}")
    @MethodSource("cases")
    @Tag("thorough")
    @Tag("slow")
    void theOtherNodesLoseNothing(int nodes, Others others, boolean whole) {
        Story real = Story.ofNodes(nodes).start();

        put(real, DELETED);
        real.waitFor(seconds(1));
        List<FolderCopy> backup =
                real.nodes().stream().map(whole ? real::snapshot : real::backUp).toList();
        real.delete(N1, DELETED, w(3));
        LATER.forEach(key -> put(real, key));
        real.waitFor(2 * GRACE);

        Story fork = startCopy(real, backup);
        fork.waitFor(seconds(10));
        fork.delete(N1, key(1), w(3));
        fork.waitFor(2 * GRACE);
        real.waitFor(seconds(15) + 2 * GRACE);

        long off = others == Others.ARE_OFF_FOR_LONG ? 2 * GRACE : 200;
        real.killFor(N1, off);

        real.replaceFolder(N1, whole ? fork.snapshot(N1) : fork.copyFolder(N1));
        switch (others) {
            case RUN -> {}
            case ONE_IS_DOWN -> real.killFor(N3, seconds(15));
            case RESTART, ARE_OFF_FOR_LONG ->
                    IntStream.range(1, nodes).forEach(i -> real.killFor(i, off));
        }
        real.waitFor(off + seconds(40));
        for (int i = 1; i < nodes; i++) {
            assertThat(real.node(i).antiEntropy().status().buriedAsReaped()).isZero();
        }
        String problem = real.node(N2).status().problems().getFirst().text();
        if (whole) {
            // Snapshots keep the id of their cluster, so only the history of removals tells them
            // apart.
            assertThat(real.reasonsToEnd())
                    .isNotEmpty()
                    .allMatch(why -> why.startsWith("n1: " + FolderHistoryCheck.REFUSED));
            assertThat(problem)
                    .startsWith("This node refuses the data folder of n1")
                    .contains("move it away", "cp -r");
        } else {
            assertThat(problem).contains("belongs to another cluster than that of n1");
        }
        // A node that was off for longer than the grace needs all other owners to catch up.
        if (others == Others.RUN || others == Others.RESTART) {
            assertThat(LATER).allMatch(key -> exists(real, key, 2));
        }

        // The operator replaces the forked folder with an empty one, as the nodes advise.
        real.restartWithEmptyDisk(N1);
        real.waitFor(seconds(30));
        assertThat(real.isSettled()).isTrue();
        assertThat(LATER).allMatch(key -> exists(real, key, 3));
        assertThat(exists(real, DELETED, 3)).isFalse();
        assertThat(real.node(N2).status().problems()).isEmpty();
    }

    @Test
    @Tag("slow")
    void nodesWithoutAValueGiveTheForkNoMajority() {
        Story real = Story.ofNodes(5).start();
        List<Integer> owners = real.preferenceList(key(0)).subList(0, 3);
        Key only = key(0);
        Story fork = real.fork(real.nodes().stream().map(real::snapshot).toList());
        put(real, only);
        fork.startAll();
        fork.waitFor(seconds(6));
        fork.delete(N1, key(1), w(3));
        fork.waitFor(2 * GRACE);
        real.waitFor(3 * GRACE);

        int odd = owners.getFirst();
        real.restore(odd, fork.snapshot(odd));
        real.waitFor(seconds(20));

        assertThat(real.get(owners.getLast(), only, r(2, STRICT))).isFound();
    }

    @Test
    @Tag("slow")
    void theNewerNodeBesideTwoSnapshotsIsRefusedUntilTheOperatorCopiesThem() {
        Story story = Story.ofNodes(3).start();
        put(story, DELETED);
        story.waitFor(seconds(1));
        List<FolderCopy> snapshots = story.nodes().stream().map(story::snapshot).toList();
        story.delete(N1, DELETED, w(3));
        LATER.forEach(key -> put(story, key));
        story.waitFor(2 * GRACE);
        List<Integer> restored = List.of(N2, N3);
        story.killAllFor(millis(200));
        restored.forEach(node -> story.replaceFolder(node, snapshots.get(node)));
        story.waitFor(seconds(10));
        assertThat(story.node(N2).status().problems().getFirst().text())
                .startsWith("This node refuses the data folder of n1");

        for (int node : restored) {
            story.join(node, N1);
            story.moveFolder(node);
        }
        story.waitFor(seconds(30));

        assertThat(LATER).allMatch(key -> exists(story, key, 3));
        assertThat(exists(story, DELETED, 3)).isFalse();
    }

    private static boolean exists(Story story, Key key, int r) {
        ReadOutcome read = story.get(N2, key, r(r, STRICT));
        assertThat(read).isNotInstanceOf(ReadOutcome.Unavailable.class);
        return read instanceof ReadOutcome.Value;
    }
}
