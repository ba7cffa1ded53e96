package dev.minidynamo.simulation.promises.durability;

import static dev.minidynamo.simulation.promises.durability.ForkSteps.backup;
import static dev.minidynamo.simulation.promises.durability.ForkSteps.missing;
import static dev.minidynamo.simulation.promises.durability.ForkSteps.put;
import static dev.minidynamo.simulation.promises.durability.ForkSteps.startCopy;
import static dev.minidynamo.simulation.story.StoryTerms.GRACE;
import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.cart;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.invariants.FolderContents;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.NodeEvent;
import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.store.storage.SetAsideFolder;
import dev.minidynamo.teaching.simulator.FolderCopy;
import dev.minidynamo.teaching.simulator.SimDisk;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * P1. n2 and n3 get their folders from a fork, which is a copy of the cluster that has run
 * separately. They are the majority, so n1 accepts their state.
 */
class DisplacedValuesAreSetAsideTest {

    private static final List<Key> LATER = keys(100, 120);
    private static final Key CART = cart("ann");

    private final Story real = Story.ofNodes(3).start();
    private final Story fork;

    DisplacedValuesAreSetAsideTest() {
        List<FolderCopy> backup = backup(real, 3);
        LATER.forEach(key -> put(real, key));
        real.put(N1, CART, "milk", w(2));
        real.put(N2, CART, "bread", w(2));
        real.waitFor(seconds(1));
        fork = startCopy(real, backup);
        fork.waitFor(seconds(10));
        fork.delete(N1, key(1), w(3));
        fork.waitFor(2 * GRACE);
        real.waitFor(seconds(11) + 2 * GRACE);
    }

    private void giveTheForkTheMajority() {
        for (int i : List.of(N2, N3)) {
            real.restore(i, fork.snapshot(i));
        }
    }

    private void awaitTheEnd() {
        real.waitUntil(() -> real.isSettled(N1, N2, N3) && ownKeys() == 0, seconds(30));
    }

    private long ownKeys() {
        return real.node(N1).store().queries().liveKeys();
    }

    private long valuesSetAside() {
        return real.node(N1).status().store().setAside().values();
    }

    private List<String> filesSetAside() {
        return real.disk(N1).paths().stream()
                .filter(path -> path.startsWith(SetAsideFolder.NAME))
                .toList();
    }

    private void assertThatTheFolderHasAll() {
        Map<Key, Cell> found = FolderContents.of(List.of(real.disk(N1)));
        assertThat(found.keySet()).containsAll(LATER);
        assertThat(Siblings.of(found.get(CART)).values()).hasSize(2);
    }

    @Test
    void theValuesLeaveTheClusterButStayInTheFolderUntilTheOperatorDeletesThem() {
        giveTheForkTheMajority();
        awaitTheEnd();
        real.waitFor(seconds(2));

        real.mayBreak("I6", "two of three disks are lost, so strict reads miss the later writes");
        assertThat(missing(real, N1, LATER)).isEqualTo(LATER);
        assertThatTheFolderHasAll();
        assertThat(real.node(N1).status().problems()).isEmpty();
        assertThat(real.node(N1).status().events())
                .map(NodeEvent::text)
                .filteredOn(text -> text.startsWith("21 old values are set aside"))
                .singleElement()
                .asString()
                .endsWith("export --partial --data-dir=set-aside");

        real.cutPowerFor(N1, millis(200));
        real.waitFor(seconds(1));
        assertThat(valuesSetAside()).isEqualTo(21);

        real.mayBreak("I14", "the operator deletes the values that were set aside");
        filesSetAside().forEach(real.disk(N1)::remove);
        real.waitUntil(() -> valuesSetAside() == 0, seconds(5));
    }

    /** A fallback keeps its hints however old they are, because it has no other copy. */
    @Test
    @Tag("slow")
    void theHintOfABackupIsSetAsideToo() {
        Story story = Story.ofNodes(4).start();
        Key key = key(0);
        List<Integer> order = story.preferenceList(key);
        int fallback = order.getLast();
        story.killFor(order.get(2), seconds(6));
        story.waitFor(seconds(4));
        story.put(order.getFirst(), key, w(3));
        assertThat(story.node(fallback).hints().heldFor(key)).isNotEmpty();
        FolderCopy withHint = story.snapshot(fallback);
        story.waitFor(seconds(6));
        story.delete(order.getFirst(), key, w(3));
        story.waitFor(2 * GRACE);

        story.restore(fallback, withHint);
        story.waitFor(seconds(10));

        assertThat(story.node(fallback).hints().heldFor(key)).isEmpty();
        assertThat(missing(story, N1, List.of(key))).isNotEmpty();
        assertThat(FolderContents.of(List.of(story.disk(fallback)))).containsOnlyKeys(key);
    }

    @Test
    @Tag("slow")
    void aPowerLossAtAnyDiskOperationLosesNothingAndFillsNoDisk() {
        giveTheForkTheMajority();
        real.killFor(N1, seconds(2));
        FolderCopy before = real.snapshot(N1);
        boolean crashed = true;
        int operations = 0;
        for (; crashed; operations++) {
            real.killFor(N1, 0);
            real.replaceFolder(N1, before);
            real.waitUntil(() -> real.isUp(N1) && real.node(N1).horizon().isBehind(), seconds(10));
            real.disk(N1).crashAtOperation(real.disk(N1).operations() + operations);
            real.happens(
                    () -> real.node(N1) == null || !real.node(N1).horizon().isBehind(),
                    seconds(10));
            crashed = real.node(N1) == null;
            assertThatTheFolderHasAll();

            awaitTheEnd();
            assertThatTheFolderHasAll();
            assertThat(valuesSetAside()).isBetween(21L, 2 * 21L);
        }
        assertThat(operations).isGreaterThan(50);
    }

    @ParameterizedTest
    @EnumSource(SimDisk.Full.class)
    @Tag("slow")
    void aFullDiskDropsNothingAndIsReported(SimDisk.Full kind) {
        real.disk(N1).setFull(kind);
        real.disk(N1).setCapacityBytes(real.disk(N1).usedBytes() + 100);
        giveTheForkTheMajority();
        real.waitFor(seconds(20));

        assertKeptAndReported("the disk is full");

        real.freeDisk(N1);
        awaitTheEnd();
        real.waitFor(seconds(2));
        assertThatTheFolderHasAll();
        assertThat(real.node(N1).status().problems()).isEmpty();
    }

    @Test
    @Tag("slow")
    void aFolderThatCannotBeWrittenDropsNothingAndIsReported() {
        real.disk(N1)
                .setFaults((_, path, _) ->
                        path.startsWith(SetAsideFolder.NAME) ? new IOException("denied") : null);
        giveTheForkTheMajority();
        real.waitFor(seconds(20));

        assertKeptAndReported("denied");
    }

    private void assertKeptAndReported(String why) {
        assertThat(ownKeys()).isEqualTo(21);
        assertThat(real.node(N1).catchUp().readEligibility()).isNotEqualTo(ReadEligibility.YES);
        assertThat(real.node(N1).status().problems())
                .map(NodeProblem::text)
                .anyMatch(text -> text.startsWith("Old values cannot be set aside (" + why + ")"));
    }

    @Test
    @Tag("slow")
    void passesThatCannotDropAddNoFiles() {
        real.disk(N1)
                .setFaults((operation, path, _) ->
                        operation == SimDisk.Operation.WRITE && path.matches("kv/.*seg")
                                ? new DiskFullException("no room for the drop")
                                : null);
        giveTheForkTheMajority();
        real.waitFor(seconds(40));

        assertThat(ownKeys()).isEqualTo(21);
        assertThat(valuesSetAside()).isBetween(1L, 21L);

        real.disk(N1).setFaults(SimDisk.NONE);
        awaitTheEnd();
        assertThat(valuesSetAside()).isEqualTo(21);
    }
}
