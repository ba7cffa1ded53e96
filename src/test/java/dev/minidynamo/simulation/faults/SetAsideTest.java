package dev.minidynamo.simulation.faults;

import static dev.minidynamo.simulation.faults.FolderStories.backup;
import static dev.minidynamo.simulation.faults.FolderStories.keys;
import static dev.minidynamo.simulation.faults.FolderStories.listen;
import static dev.minidynamo.simulation.faults.FolderStories.missing;
import static dev.minidynamo.simulation.faults.FolderStories.put;
import static dev.minidynamo.simulation.faults.FolderStories.startCopy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.invariants.FolderContents;
import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.NodeEvent;
import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.ports.DiskFullException;
import dev.minidynamo.store.replica.ReadEligibility;
import dev.minidynamo.store.storage.SetAsideFolder;
import dev.minidynamo.teaching.simulator.FolderCopy;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimDisk;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeOptions;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/** P1. n2 and n3 get the folders of a copy that has run by itself, so n1 believes them. */
class SetAsideTest {

    private static final List<Key> LATER = keys(100, 120);
    private static final Key CART = Key.utf8(SimClusterSpec.SIBLINGS + "ann");

    private final SimScript real = new SimScript(3, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
    private final SimNode n1 = real.node(0);
    private final SimScript fork;

    SetAsideTest() {
        listen(real);
        List<FolderCopy> backup = backup(real, 3);
        LATER.forEach(key -> put(real, key));
        real.write(0, CART, "milk", null);
        real.write(1, CART, "bread", null);
        real.run(1_000);
        fork = startCopy(real, backup);
        fork.run(10_000);
        fork.delete(0, SimClusterSpec.key(1), 3);
        fork.run(2 * SimNodeOptions.GRACE_MILLIS);
        real.run(11_000 + 2 * SimNodeOptions.GRACE_MILLIS);
    }

    private void giveTheForkTheMajority() {
        for (int i : List.of(1, 2)) {
            real.node(i).endFor(SimNode.End.KILL, 200);
            FolderCopy.whole(fork.node(i)).replace(real.node(i));
        }
    }

    private void awaitTheEnd() {
        assertThat(real.runUntil(() -> real.isSettled(0, 1, 2) && ownKeys() == 0, 30_000)).isTrue();
    }

    private long ownKeys() {
        return n1.node().store().liveKeys();
    }

    private long valuesSetAside() {
        return n1.node().status().store().setAside().values();
    }

    private List<String> filesSetAside() {
        return n1.disk().paths().stream()
                .filter(path -> path.startsWith(SetAsideFolder.NAME))
                .toList();
    }

    private void assertThatTheFolderHasAll() {
        Map<Key, Cell> found = FolderContents.of(List.of(n1.disk()));
        assertThat(found.keySet()).containsAll(LATER);
        assertThat(Siblings.of(found.get(CART)).values()).hasSize(2);
    }

    @Test
    void theValuesLeaveTheClusterButStayInTheFolderUntilTheOperatorDeletesThem() {
        giveTheForkTheMajority();
        awaitTheEnd();
        real.run(2_000);

        assertThat(missing(real, 0, LATER)).isEqualTo(LATER);
        assertThatTheFolderHasAll();
        assertThat(n1.node().status().problems()).isEmpty();
        assertThat(n1.node().status().events())
                .map(NodeEvent::text)
                .filteredOn(text -> text.startsWith("21 old values are set aside"))
                .singleElement()
                .asString()
                .endsWith("export --partial --data-dir=set-aside");

        n1.endFor(SimNode.End.POWER_LOSS, 200);
        real.run(1_000);
        assertThat(valuesSetAside()).isEqualTo(21);

        filesSetAside().forEach(n1.disk()::remove);
        assertThat(real.runUntil(() -> valuesSetAside() == 0, 5_000)).isTrue();
    }

    /** A fallback keeps its hints however old they are, because it has no other copy. */
    @Test
    @Tag("slow")
    void theHintOfABackupIsSetAsideToo() {
        SimScript script = new SimScript(4, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS);
        listen(script);
        Key key = SimClusterSpec.key(0);
        List<Integer> order = script.order(0);
        SimNode fallback = script.node(order.getLast());
        script.node(order.get(2)).endFor(SimNode.End.KILL, 6_000);
        script.run(4_000);
        script.put(order.getFirst(), key, 3, QuorumMode.SLOPPY);
        assertThat(fallback.node().hints().heldFor(key)).isNotEmpty();
        FolderCopy withHint = FolderCopy.whole(fallback);
        script.run(6_000);
        script.delete(order.getFirst(), key, 3);
        script.run(2 * SimNodeOptions.GRACE_MILLIS);

        fallback.endFor(SimNode.End.KILL, 200);
        withHint.replace(fallback);
        script.run(10_000);

        assertThat(fallback.node().hints().heldFor(key)).isEmpty();
        assertThat(missing(script, 0, List.of(key))).isNotEmpty();
        assertThat(FolderContents.of(List.of(fallback.disk()))).containsOnlyKeys(key);
    }

    @Test
    @Tag("slow")
    void aPowerLossAtAnyDiskOperationLosesNothingAndFillsNoDisk() {
        giveTheForkTheMajority();
        n1.endFor(SimNode.End.KILL, 2_000);
        FolderCopy before = FolderCopy.whole(n1);
        boolean crashed = true;
        int operations = 0;
        for (; crashed; operations++) {
            n1.endFor(SimNode.End.KILL, 0);
            before.replace(n1);
            assertThat(
                            real.runUntil(
                                    () ->
                                            n1.node() != null
                                                    && n1.node().store().horizon().isBehind(),
                                    10_000))
                    .isTrue();
            n1.disk().crashAtOperation(n1.disk().operations() + operations);
            real.runUntil(
                    () -> n1.node() == null || !n1.node().store().horizon().isBehind(), 10_000);
            crashed = n1.node() == null;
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
        n1.disk().setFull(kind);
        n1.disk().setCapacityBytes(n1.disk().usedBytes() + 100);
        giveTheForkTheMajority();
        real.run(20_000);

        assertKeptAndReported("the disk is full");

        n1.disk().setCapacityBytes(Long.MAX_VALUE);
        awaitTheEnd();
        real.run(2_000);
        assertThatTheFolderHasAll();
        assertThat(n1.node().status().problems()).isEmpty();
    }

    @Test
    @Tag("slow")
    void aFolderThatCannotBeWrittenDropsNothingAndIsReported() {
        n1.disk()
                .setFaults((_, path, _) ->
                        path.startsWith(SetAsideFolder.NAME) ? new IOException("denied") : null);
        giveTheForkTheMajority();
        real.run(20_000);

        assertKeptAndReported("denied");
    }

    private void assertKeptAndReported(String why) {
        assertThat(ownKeys()).isEqualTo(21);
        assertThat(n1.node().catchUp().mayAnswer()).isNotEqualTo(ReadEligibility.YES);
        assertThat(n1.node().status().problems())
                .map(NodeProblem::text)
                .anyMatch(text -> text.startsWith("Old values cannot be set aside (" + why + ")"));
    }

    @Test
    @Tag("slow")
    void passesThatCannotDropAddNoFiles() {
        n1.disk()
                .setFaults((operation, path, _) ->
                        operation == SimDisk.Operation.WRITE && path.matches("kv/.*seg")
                                ? new DiskFullException("no room for the drop")
                                : null);
        giveTheForkTheMajority();
        real.run(40_000);

        assertThat(ownKeys()).isEqualTo(21);
        assertThat(valuesSetAside()).isBetween(1L, 21L);

        n1.disk().setFaults(SimDisk.NONE);
        awaitTheEnd();
        assertThat(valuesSetAside()).isEqualTo(21);
    }
}
