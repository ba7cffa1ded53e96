package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.coordinator.ListOutcome;
import dev.minidynamo.store.coordinator.OperationOptions;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** P15: a list has what reads find, or fails. */
class ListingUnderFaultsTest {

    private static final Key KEY = SimClusterSpec.key(0);
    private static final OperationOptions SLOPPY =
            new OperationOptions(2, QuorumMode.SLOPPY, 1_000);

    private static SimScript cluster(int nodes, int spares) {
        SimScript script =
                new SimScript(
                        nodes, spares, 3, 2, 2, SimClusterSpec.Comparison.NEVER, SyncMode.ALWAYS);
        script.cluster.setListener(new SimClusterListener() {});
        return script;
    }

    private static ListOutcome page(SimScript script, int at, Key after, boolean withValues) {
        ListOutcome[] outcome = {null};
        Request.ListKeys scan = new Request.ListKeys(KeyRange.ALL, false, 100).following(after);
        script.call(at, node -> node.list(scan, withValues, SLOPPY, o -> outcome[0] = o));
        assertThat(script.runUntil(() -> outcome[0] != null, 5_000)).isTrue();
        return outcome[0];
    }

    /** Returns all keys, or null if a page is unavailable. */
    private static List<Key> list(SimScript script, int at) {
        List<Key> all = new ArrayList<>();
        Key after = null;
        do {
            if (!(page(script, at, after, false) instanceof ListOutcome.Page page)) {
                return null;
            }
            page.entries().forEach(entry -> all.add(entry.key()));
            after = page.next();
        } while (after != null);
        return all;
    }

    private static void put(SimScript script, int at, Key key, int w) {
        assertThat(script.put(at, key, w, QuorumMode.SLOPPY))
                .isInstanceOf(WriteOutcome.Written.class);
    }

    @Test
    void aNodeWithSlowLinksListsNoKeyThatItsQuorumReadFindsDeleted() {
        SimScript script = cluster(3, 0);
        put(script, 0, KEY, 3);
        script.cluster.network.links().slow(0, 2, 600);
        script.cluster.network.links().slow(1, 2, 600);
        script.run(5_000);
        assertThat(script.delete(0, KEY, 2)).isInstanceOf(WriteOutcome.Written.class);
        ReadOutcome[] read = {null};
        script.call(2, coordinator -> coordinator.get(KEY, SLOPPY, o -> read[0] = o));
        List<Key> listed = list(script, 2);
        assertThat(read[0]).isInstanceOf(ReadOutcome.NotFound.class);
        assertThat(listed).isEmpty();
    }

    @Test
    void aPausedNodeDoesNotDelayAPage() {
        SimScript script = cluster(3, 0);
        put(script, 0, KEY, 3);
        script.node(2).pause(10_000);
        long start = script.cluster.loop.nowMillis();
        assertThat(list(script, 0)).containsExactly(KEY);
        assertThat(script.cluster.loop.nowMillis() - start).isLessThan(500);
    }

    @Test
    void aListThatNeedsADeadNodeSaysHowManyHaveAnswered() {
        SimScript script = cluster(3, 0);
        script.node(2).endFor(SimNode.End.KILL, 60_000);
        script.run(5_000);
        ListOutcome[] outcome = {null};
        Request.ListKeys scan = new Request.ListKeys(KeyRange.ALL, false, 100);
        OperationOptions all = new OperationOptions(3, QuorumMode.SLOPPY, 1_000);
        script.call(0, node -> node.list(scan, all, o -> outcome[0] = o));
        script.run(100);
        assertThat(outcome[0])
                .isEqualTo(
                        new ListOutcome.Unavailable(
                                "the keys cannot be listed, because n3 cannot be reached", 2, 3));
    }

    @Test
    void aKeyThatOnlyAHintHoldsIsListed() {
        SimScript script = cluster(4, 0);
        List<Integer> order = script.order(0);
        int fallback = order.get(3);
        script.node(fallback).node().hints().setPaused(true);
        script.node(order.get(0)).node().hints().setPaused(true);
        order.subList(1, 3).forEach(owner -> script.node(owner).endFor(SimNode.End.KILL, 6_000));
        script.run(4_000);
        put(script, order.get(0), KEY, 2);
        script.node(order.get(0)).endFor(SimNode.End.KILL, 60_000);
        script.run(10_000);

        int coordinator = order.get(1);
        assertThat(list(script, coordinator)).containsExactly(KEY);
        assertThat(script.node(coordinator).node().store().entry(KEY)).as("repaired").isNull();
        assertThat(script.get(coordinator, KEY, 2, QuorumMode.SLOPPY))
                .isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    void aNewOwnerDoesNotStandInForTheOwnerThatHasTheKeys() {
        SimScript script = cluster(4, 1);
        script.node(0).node().hints().setPaused(true);
        script.node(1).endFor(SimNode.End.KILL, 6_000);
        script.run(3_000);
        List<Key> keys = IntStream.range(0, 40).mapToObj(SimClusterSpec::key).sorted().toList();
        keys.forEach(key -> put(script, 0, key, 2));
        script.node(3).bootAsNewcomer();
        script.run(8_000);
        assertThat(script.change(0, now -> now.with(SimClusterSpec.member(3)))).isEmpty();
        script.node(0).endFor(SimNode.End.KILL, 3_000);
        script.node(2).endFor(SimNode.End.KILL, 3_000);

        for (int i = 0; i < 40; i++) {
            assertThat(list(script, 1)).isIn(keys, null);
            script.run(250);
        }
        assertThat(list(script, 1)).isEqualTo(keys);
    }

    @Test
    void listsGoOnWhileAMemberLeaves() {
        SimScript script = cluster(4, 0);
        List<Key> keys = IntStream.range(0, 150).mapToObj(SimClusterSpec::key).sorted().toList();
        keys.forEach(key -> put(script, 0, key, 2));
        assertThat(script.change(0, now -> now.leaving(SimClusterSpec.id(3)))).isEmpty();
        assertThat(script.node(0).node().catchUp().pendingPartitions()).isPositive();
        while (!script.isSettled(0, 1, 2)) {
            assertThat(list(script, 0)).isEqualTo(keys);
        }
    }

    @Test
    void aCartWhoseValuesWereDeletedElsewhereIsNotListed() {
        SimScript script = cluster(3, 0);
        Key cart = Key.utf8(SimClusterSpec.SIBLINGS + "ann");
        script.write(0, cart, "milk", null);
        script.run(100);
        Siblings held = ((ReadOutcome.Several) script.get(0, cart, 3, QuorumMode.SLOPPY)).held();
        script.node(0).node().hints().setPaused(true);
        script.node(2).endFor(SimNode.End.KILL, 4_000);
        script.run(3_000);
        OperationOptions seen = new OperationOptions(2, QuorumMode.SLOPPY, 1_000, held.context());
        script.call(0, coordinator -> coordinator.delete(cart, seen, _ -> {}));
        script.run(6_000);
        assertThat(script.node(2).node().store().liveKeys()).isEqualTo(1);
        assertThat(list(script, 2)).isEmpty();
    }

    @Test
    void aPageWithValuesEndsEarlyWhenItHasTooManyBytes() {
        SimScript script = cluster(3, 0);
        List<Key> keys = IntStream.range(0, 5).mapToObj(SimClusterSpec::key).toList();
        for (Key key : keys) {
            script.beginPut(0, key, 3, QuorumMode.SLOPPY, new byte[1_500]);
            script.run(100);
        }
        ListOutcome.Page first = (ListOutcome.Page) page(script, 0, null, true);
        assertThat(first.values()).hasSize(2);
        assertThat(first.next()).isEqualTo(keys.get(1));
        ListOutcome.Page second = (ListOutcome.Page) page(script, 0, first.next(), true);
        assertThat(second.entries().getFirst().key()).isEqualTo(keys.get(2));
    }
}
