package dev.minidynamo.simulation.faults;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.MINUTES;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.coordinator.CoordinatorOptions;
import dev.minidynamo.store.coordinator.OperationOptions;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.ValueToWrite;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.hints.HintOptions;
import dev.minidynamo.store.merkle.AntiEntropyOptions;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.storage.StoreOptions;
import dev.minidynamo.store.storage.StoreStatus;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeFactory;
import dev.minidynamo.teaching.simulator.SimNodeTools;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/** Nodes with the times of production: a grace of ten days, and a least age of four minutes. */
@DisplayName("Dead entries that cost much are removed early, and stay deleted (P7, P9)")
@Execution(ExecutionMode.CONCURRENT)
class EarlyRemovalTest {

    private static final Key KEY = SimClusterSpec.key(0);
    private static final AntiEntropyOptions PRODUCTION = AntiEntropyOptions.of(false, 1_000, 2_048);
    private static final OperationOptions LONGEST =
            new OperationOptions(1, QuorumMode.SLOPPY, 60_000);
    private static final long FIVE_MINUTES = MINUTES.toMillis(5);
    private static final long QUEUED_MILLIS = 59_000;

    private enum Fate {
        SENT,
        QUEUED,
        LOST
    }

    private SimScript script;
    private List<Integer> order;
    private long leastAgeMillis = PRODUCTION.leastAgeMillis();
    private UnaryOperator<StoreOptions> space = store -> store.withMinFreeDiskBytes(Long.MAX_VALUE);
    private BiFunction<Integer, Request, Fate> fate = (_, _) -> Fate.SENT;

    private void start(int nodes) {
        script =
                SimScript.of(
                        nodes,
                        (given, ports) ->
                                new SimNodeFactory.Production(
                                        new NodeOptions(
                                                given.self(),
                                                given.cluster(),
                                                space.apply(given.store()),
                                                HintOptions.of(true, SyncMode.ALWAYS),
                                                PRODUCTION.withTombstoneAges(
                                                        leastAgeMillis, PRODUCTION.graceMillis()),
                                                CoordinatorOptions.of(1 << 20)),
                                        ports.withRemote(withFates(ports))));
        order = script.order(0);
    }

    /** As in the queue to a real peer, a request that waits gets its header only when it leaves. */
    private Transport withFates(NodeEnvironment ports) {
        return (to, request, priority, timeout, onReply) -> {
            Runnable send = () -> ports.remote().send(to, request, priority, timeout, onReply);
            Reply silence = new Reply.Failed(Reply.Failure.TIMEOUT, "");
            switch (fate.apply(SimClusterSpec.index(to), request)) {
                case SENT -> send.run();
                case QUEUED -> ports.scheduler().after(QUEUED_MILLIS, send);
                case LOST -> ports.scheduler().after(timeout, () -> onReply.accept(silence));
            }
        };
    }

    private Node node(int index) {
        return script.node(index).node();
    }

    private boolean allAreEmpty() {
        return script.cluster.nodes.stream().allMatch(node -> node.node().store().isEmpty());
    }

    private WriteOutcome put(String key, int bytes, long ttlMillis) {
        WriteOutcome[] outcome = {null};
        ValueToWrite value = new ValueToWrite(new byte[bytes], "a/b", ttlMillis);
        OperationOptions options = new OperationOptions(2, QuorumMode.SLOPPY, 1_000);
        script.call(0, node -> node.put(Key.utf8(key), value, options, got -> outcome[0] = got));
        script.runUntil(() -> outcome[0] != null, 3_000);
        return outcome[0];
    }

    private void delete(Key key) {
        Siblings context =
                script.get(0, key, 3, QuorumMode.SLOPPY) instanceof ReadOutcome.Several cart
                        ? cart.held().context()
                        : null;
        script.call(
                0,
                node ->
                        node.delete(
                                key,
                                new OperationOptions(3, QuorumMode.SLOPPY, 1_000, context),
                                _ -> {}));
        script.run(10);
    }

    /** Writes keys until one is refused, and returns their number. */
    private int fill(String prefix, int bytes, long ttlMillis) {
        int keys = 0;
        while (put(prefix + keys, bytes, ttlMillis) instanceof WriteOutcome.Written) {
            assertThat(++keys).isLessThan(5_000);
        }
        return keys;
    }

    private void assertThatRefusalAndHealthSay(String text) {
        script.run(2_000);
        assertThat(put("one more", 1, 0).replicas())
                .anyMatch(answer -> answer.detail().contains(text));
        assertThat(node(0).status().problems()).anyMatch(problem -> problem.text().contains(text));
    }

    // ---- there is room again

    @ParameterizedTest
    @CsvSource({"session/, true", "session/, false", "cart/, true", "cart/, false"})
    @Tag("slow")
    void aFullMemoryHasRoomWithinFiveMinutes(String prefix, boolean expire) {
        space = store -> store.withIndexBytes(5_000);
        start(3);
        int keys = fill(prefix, 1, expire ? 1_000 : 0);
        for (int i = 0; i < keys && !expire; i++) {
            delete(Key.utf8(prefix + i));
        }
        script.run(MINUTES.toMillis(3));
        StoreStatus full = node(1).store().status();
        assertThat(expire ? full.expired() : full.tombstones()).isEqualTo(keys);
        assertThatRefusalAndHealthSay("so wait about five minutes");

        script.run(MINUTES.toMillis(2) - 5_000);

        assertThat(node(1).store().status().deadIndexBytes()).isZero();
        assertThat(fill("next/", 1, 0)).isGreaterThan(keys * 3 / 4);
        assertThatRefusalAndHealthSay("full; delete keys, or increase the setting heap");
    }

    @Test
    @Tag("slow")
    void aMemberThatIsDownOrOlderStopsTheRemovalAndIsNamed() {
        space = store -> store.withIndexBytes(5_000);
        start(3);
        int keys = fill("session/", 1, 1_000);
        script.node(2).endFor(SimNode.End.KILL, FIVE_MINUTES + 10_000);
        script.run(FIVE_MINUTES);
        assertThatRefusalAndHealthSay("cannot be removed while node n3 is down");

        SimNodeTools.setSendsDeadEntryCost(script.node(2), false);
        script.run(MINUTES.toMillis(1));
        assertThat(node(0).reaper().status().reaped() + node(1).reaper().status().reaped())
                .isZero();
        assertThat(node(0).reaper().advice().forMemory()).endsWith("node n3 runs an older version");

        SimNodeTools.setSendsDeadEntryCost(script.node(2), true);
        script.run(MINUTES.toMillis(1));
        assertThat(fill("next/", 1, 0)).isGreaterThan(keys * 3 / 4);
    }

    @Test
    void aTombstoneStaysUntilAnyMemberNeedsTheSpace() {
        space = store -> store.withMinFreeDiskBytes(1 << 20);
        start(3);
        script.delete(0, KEY, 3);
        script.run(FIVE_MINUTES);
        assertThat(node(0).store().status().tombstones()).isOne();

        script.node(order.getLast()).disk().setCapacityBytes(1 << 20);

        assertThat(script.runUntil(this::allAreEmpty, MINUTES.toMillis(1))).isTrue();
    }

    /** With the small values, the records of all removals are several times the reserve. */
    @ParameterizedTest
    @ValueSource(ints = {60, 1_000})
    @Tag("slow")
    void aDiskThatIsFullOfExpiredValuesHasRoomAgain(int valueBytes) {
        space =
                store ->
                        store.withLog(store.log().withSegments(32 << 10, 512).withReserve(32 << 10))
                                .withMinFreeDiskBytes(64 << 10)
                                .withMaintenance(
                                        new StoreOptions.Maintenance(
                                                Long.MAX_VALUE, Long.MAX_VALUE, 128 << 10, 5_000));
        start(3);
        script.cluster.nodes.forEach(node -> node.disk().setCapacityBytes(300 << 10));
        int keys = fill("session/", valueBytes, 1_000);
        script.run(2_000);
        assertThatRefusalAndHealthSay("of the data, so wait about five minutes");

        script.run(MINUTES.toMillis(10));

        assertThat(fill("next/", valueBytes, 0)).isGreaterThan(keys / 2);
    }

    @Test
    @Tag("slow")
    void aNodeWhoseClockIsBehindDoesNotTakeItsFolderForABackup() {
        start(3);
        script.node(2).clock.jump(-MINUTES.toMillis(60));
        script.run(10_000);
        script.delete(0, KEY, 3);
        assertThat(script.runUntil(this::allAreEmpty, FIVE_MINUTES)).isTrue();
        script.run(1_000);

        script.node(2).endFor(SimNode.End.KILL, 100);
        script.run(2_000);

        assertThat(node(2).store().restored()).isFalse();
    }

    // ---- deleted values stay deleted

    private static boolean writesValue(Request request, Request.Cause cause) {
        return request instanceof Request.Write write
                && write.cause() == cause
                && write.cell().hasValue();
    }

    /**
     * Deletes a key while its write is under way. Either the write to the last owner is late, or
     * this write and its first hint are lost, and the second hint is late.
     */
    private void deleteDuringAWrite(boolean lateHint) {
        start(5);
        int late = order.get(lateHint ? 4 : 2);
        fate =
                (to, request) -> {
                    if (!writesValue(request, Request.Cause.CLIENT) || to.equals(order.get(1))) {
                        return Fate.SENT;
                    }
                    return to == late ? Fate.QUEUED : Fate.LOST;
                };
        ValueToWrite value = new ValueToWrite(new byte[1], "a/b", 0);
        script.call(order.getFirst(), node -> node.put(KEY, value, LONGEST, _ -> {}));
        script.run(100);
        assertThat(script.delete(order.getFirst(), KEY, 3))
                .isInstanceOf(WriteOutcome.Written.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void aLateWriteOrHintMeetsTheTombstone(boolean lateHint) {
        deleteDuringAWrite(lateHint);
        script.run(FIVE_MINUTES);
        assertThat(allAreEmpty()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"false, 20000", "true, 80000"})
    @Tag("slow")
    void withALeastAgeThatIsTooShortTheValueComesBack(boolean lateHint, long plantedMillis) {
        leastAgeMillis = plantedMillis;
        deleteDuringAWrite(lateHint);
        script.run(MINUTES.toMillis(3));
        assertThat(script.get(0, KEY, 3, QuorumMode.STRICT)).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    @Tag("slow")
    void aLateReadRepairMeetsTheTombstoneWhateverItsAge() {
        leastAgeMillis = 10_000;
        start(3);
        node(0).hints().setPaused(true);
        fate = (to, request) -> to == 2 && request instanceof Request.Write ? Fate.LOST : Fate.SENT;
        script.put(0, KEY, 2, QuorumMode.SLOPPY);
        script.run(2_000);
        fate =
                (_, request) ->
                        writesValue(request, Request.Cause.READ_REPAIR) ? Fate.QUEUED : Fate.SENT;
        script.call(1, node -> node.get(KEY, LONGEST, _ -> {}));
        script.run(100);
        assertThat(node(1).coordinator().status().repairs()).isOne();

        script.delete(0, KEY, 3);
        node(0).hints().setPaused(false);
        script.run(MINUTES.toMillis(2));

        assertThat(allAreEmpty()).isTrue();
    }

    @Test
    @Tag("slow")
    void anOldTombstoneThatHasJustReachedItsLastOwnerWaitsForARead() {
        start(3);
        script.put(0, KEY, 3, QuorumMode.SLOPPY);
        node(0).hints().setPaused(true);
        fate = (to, request) -> to == 2 && request instanceof Request.Write ? Fate.LOST : Fate.SENT;
        script.delete(0, KEY, 2);
        script.run(FIVE_MINUTES);
        assertThat(node(2).store().liveKeys()).isOne();

        fate = (_, request) -> request instanceof Request.Read ? Fate.QUEUED : Fate.SENT;
        script.call(2, node -> node.get(KEY, LONGEST, _ -> {}));
        script.run(100);
        node(0).hints().setPaused(false);
        script.run(MINUTES.toMillis(2));

        assertThat(allAreEmpty()).isTrue();
    }
}
