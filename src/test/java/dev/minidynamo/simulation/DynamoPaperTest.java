package dev.minidynamo.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.support.SimScript;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.QuorumMode;
import dev.minidynamo.store.coordinator.ReadOutcome;
import dev.minidynamo.store.coordinator.WriteOutcome;
import dev.minidynamo.store.heartbeat.FailureDetector.Liveness;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.wal.SyncMode;
import dev.minidynamo.teaching.simulator.SimClusterListener;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What §4 of the Dynamo paper says of its store, and this one keeps: a test for each claim. Five
 * nodes hold three copies of each key; two must answer a read, and two must store a write.
 */
@DisplayName("The Dynamo paper, §4")
class DynamoPaperTest {

    private final Key key = SimClusterSpec.key(0);
    private final Key cart = Key.utf8(SimClusterSpec.SIBLINGS + "ann");
    private SimScript cluster = cluster(SimClusterSpec.Comparison.ALWAYS);

    /** The first three own the key, the others stand in for them. */
    private final List<Integer> nodes = cluster.order(0);

    private static SimScript cluster(SimClusterSpec.Comparison comparison) {
        return new SimScript(5, 3, 2, 2, comparison);
    }

    private void put(int node, Key what, String value, Siblings context) {
        assertThat(cluster.write(node, what, value, context))
                .isInstanceOf(WriteOutcome.Written.class);
    }

    private List<String> get(int node, Key what) {
        return switch (cluster.get(node, what, 2, QuorumMode.SLOPPY)) {
            case ReadOutcome.Value one -> List.of(text(one.cell().value()));
            case ReadOutcome.Several all ->
                    all.alive().stream().map(value -> text(value.value())).toList();
            case ReadOutcome.NotFound _ -> List.of();
            case ReadOutcome.Unavailable none -> throw new AssertionError(none);
        };
    }

    private static String text(byte[] value) {
        return new String(value, StandardCharsets.UTF_8);
    }

    private boolean holds(int node, Key what) {
        return cluster.node(node).node().store().version(what) != null;
    }

    private void kill(int node, long millis) {
        cluster.node(node).endFor(SimNode.End.KILL, millis);
        cluster.run(100);
    }

    @Test
    @DisplayName("4.1 get returns the object, or conflicting versions with a context for the put")
    void aContextSaysWhatAWriteReplaces() {
        cluster.cluster.setListener(new SimClusterListener() {});
        put(0, cart, "milk", null);
        put(1, cart, "bread", null);
        cluster.run(1_000);
        assertThat(get(2, cart)).containsExactlyInAnyOrder("milk", "bread");
        var both = (ReadOutcome.Several) cluster.get(2, cart, 2, QuorumMode.SLOPPY);
        put(3, cart, "milk, bread", both.held().context());
        assertThat(get(4, cart)).containsExactly("milk, bread");
    }

    @Test
    @DisplayName("4.2 the arrival of a node moves only the keys that it takes over")
    void aNewNodeTakesFromTheOthersAndMovesNothingElse() {
        Ring before = new Ring(cluster.cluster.spec.config());
        Ring after = new Ring(before.members().with(SimClusterSpec.member(5)));
        NodeId newcomer = SimClusterSpec.id(5);
        for (int partition = 0; partition < Ring.PARTITIONS; partition++) {
            List<NodeId> now = after.preferenceList(partition).owners();
            List<NodeId> others = now.stream().filter(node -> !node.equals(newcomer)).toList();
            assertThat(before.preferenceList(partition).owners()).containsAll(others);
        }
    }

    @Test
    @DisplayName("4.3 each object is replicated at N hosts, the first of its preference list")
    void anObjectIsAtTheFirstNHostsOfItsPreferenceList() {
        put(nodes.getLast(), key, "v", null);
        cluster.run(1_000);
        assertThat(nodes).filteredOn(node -> holds(node, key)).isEqualTo(nodes.subList(0, 3));
    }

    @Test
    @DisplayName("4.4 versions that branched are kept, and one that has seen them replaces them")
    void branchedVersionsAreKept() {
        cluster.cluster.setListener(new SimClusterListener() {});
        put(0, cart, "v1", null);
        Siblings seen = ((ReadOutcome.Several) cluster.get(0, cart, 2, QuorumMode.SLOPPY)).held();
        put(1, cart, "v2", seen.context());
        put(2, cart, "v3", seen.context());
        cluster.run(1_000);
        assertThat(get(0, cart)).containsExactlyInAnyOrder("v2", "v3");
    }

    @Test
    @DisplayName("4.5 any node takes a get or a put for any key")
    void anyNodeTakesAnyRequest() {
        for (int node : nodes) {
            put(node, key, "from " + node, null);
            nodes.forEach(other -> assertThat(get(other, key)).containsExactly("from " + node));
        }
    }

    @Test
    @DisplayName("4.5 a write needs W of N replicas, and a read that awaits R finds it")
    void aReadMeetsTheLastWrite() {
        put(nodes.get(3), key, "old", null);
        kill(nodes.get(0), 1_000_000);
        put(nodes.get(1), key, "new", null);
        assertThat(get(nodes.get(2), key)).containsExactly("new");
    }

    @Test
    @DisplayName("4.5 a read repairs the replicas that returned a stale version")
    void aReadRepairsStaleReplicas() {
        cluster = cluster(SimClusterSpec.Comparison.NEVER);
        cluster.cluster.nodes.forEach(node -> node.node().hints().setPaused(true));
        int stale = nodes.getFirst();
        kill(stale, 2_000);
        put(nodes.get(1), key, "v", null);
        cluster.run(8_000);
        assertThat(holds(stale, key)).isFalse();
        get(nodes.get(1), key);
        assertThat(cluster.runUntil(() -> holds(stale, key), 1_000)).isTrue();
    }

    @Test
    @DisplayName("4.6 while an owner is down another node takes the write, and hands it over later")
    void aHintedReplicaIsHandedOver() {
        int owner = nodes.getFirst();
        kill(owner, 10_000);
        put(nodes.get(1), key, "v", null);
        Node standIn = cluster.node(nodes.get(3)).node();
        assertThat(cluster.runUntil(() -> standIn.hints().status().count() == 1, 2_000)).isTrue();
        assertThat(cluster.runUntil(() -> standIn.hints().status().count() == 0, 30_000)).isTrue();
        assertThat(holds(owner, key)).isTrue();
    }

    @Test
    @DisplayName("4.7 replicas find by hash trees what they lack, with no read and no hint")
    void treesFindWhatAReplicaLacks() {
        int owner = nodes.getFirst();
        cluster.cluster.nodes.forEach(node -> node.node().hints().setPaused(true));
        kill(owner, 2_000);
        put(nodes.get(1), key, "v", null);
        assertThat(cluster.runUntil(() -> isUp(owner) && holds(owner, key), 60_000)).isTrue();
    }

    private boolean isUp(int node) {
        return cluster.node(node).node() != null;
    }

    @Test
    @DisplayName("4.8, 4.9 a node that is added hears of its keys, and gets them from their owners")
    void aNodeThatIsAddedGetsItsKeys() {
        cluster = new SimScript(5, 1, 3, 2, 2, SimClusterSpec.Comparison.ALWAYS, SyncMode.ALWAYS);
        cluster.cluster.setListener(new SimClusterListener() {});
        List<Key> keys = IntStream.range(0, 40).mapToObj(SimClusterSpec::key).toList();
        keys.forEach(key -> put(0, key, "v", null));
        cluster.cluster.operator.setDesiredMembers(0b11111);
        SimNode added = cluster.node(4);
        assertThat(cluster.runUntil(() -> hasItsKeys(added, keys), 60_000)).isTrue();
    }

    private static boolean hasItsKeys(SimNode added, List<Key> keys) {
        Node node = added.node();
        if (node == null || !node.ring().nodes().contains(added.id)) {
            return false;
        }
        List<Key> owned =
                keys.stream()
                        .filter(key -> node.ring().preferenceList(key).isOwner(added.id))
                        .toList();
        return !owned.isEmpty()
                && owned.stream().allMatch(key -> node.store().version(key) != null);
    }

    @Test
    @DisplayName("4.8.3 each node finds by itself which peers do not answer")
    void failuresAreFoundLocally() {
        cluster.cut(0, 1);
        cluster.run(8_000);
        assertThat(seesUp(0, 1)).isFalse();
        assertThat(seesUp(2, 1)).isTrue();
    }

    private boolean seesUp(int node, int other) {
        return cluster.node(node).node().status().failureDetector().peers().stream()
                .filter(peer -> peer.id().equals(SimClusterSpec.id(other)))
                .anyMatch(peer -> peer.liveness() == Liveness.UP);
    }
}
