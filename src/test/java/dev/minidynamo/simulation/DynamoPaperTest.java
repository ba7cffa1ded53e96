package dev.minidynamo.simulation;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.N5;
import static dev.minidynamo.simulation.story.StoryTerms.N6;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.cart;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.membership.heartbeat.FailureDetector.Liveness;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * One test for each claim in §4 of the Dynamo paper that also holds for this store. Five nodes hold
 * three copies of each key; two must answer a read, and two must store a write.
 */
@DisplayName("The Dynamo paper, §4")
@Execution(ExecutionMode.CONCURRENT)
class DynamoPaperTest {

    private final Key key = key(0);
    private final Key cart = cart("ann");
    private Story story = Story.ofNodes(5).start();

    /** The first three own the key, the others stand in for them. */
    private final List<Integer> nodes = story.preferenceList(key(0));

    private List<String> get(int node, Key what) {
        return switch (story.get(node, what, r(2))) {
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
        return story.versionAt(node, what) != null;
    }

    private void kill(int node, long millis) {
        story.killFor(node, millis);
        story.waitFor(millis(100));
    }

    @Test
    @DisplayName("4.1 get returns the object, or conflicting versions with a context for the put")
    void aContextSaysWhatAWriteReplaces() {
        story.put(N1, cart, "milk", w(2));
        story.put(N2, cart, "bread", w(2));
        story.waitFor(seconds(1));
        assertThat(get(N3, cart)).containsExactlyInAnyOrder("milk", "bread");
        var both = (ReadOutcome.Several) story.get(N3, cart, r(2));
        story.put(N4, cart, "milk, bread", w(2).withContext(both.held().context()));
        assertThat(get(N5, cart)).containsExactly("milk, bread");
    }

    @Test
    @DisplayName("4.2 the arrival of a node moves only the keys that it takes over")
    void aNewNodeTakesFromTheOthersAndMovesNothingElse() {
        Ring before = story.firstRing();
        Ring after = new Ring(before.members().with(SimClusterSpec.member(5)));
        NodeId newcomer = id(N6);
        for (int partition = 0; partition < Ring.PARTITIONS; partition++) {
            List<NodeId> now = after.preferenceList(partition).owners();
            List<NodeId> others = now.stream().filter(node -> !node.equals(newcomer)).toList();
            assertThat(before.preferenceList(partition).owners()).containsAll(others);
        }
    }

    @Test
    @DisplayName("4.3 each object is replicated at N hosts, the first of its preference list")
    void anObjectIsAtTheFirstNHostsOfItsPreferenceList() {
        story.put(nodes.getLast(), key, "v", w(2));
        story.waitFor(seconds(1));
        assertThat(nodes).filteredOn(node -> holds(node, key)).isEqualTo(nodes.subList(0, 3));
    }

    @Test
    @DisplayName("4.4 versions that branched are kept, and one that has seen them replaces them")
    void branchedVersionsAreKept() {
        story.put(N1, cart, "v1", w(2));
        Siblings seen = story.getCart(N1, cart, r(2));
        story.put(N2, cart, "v2", w(2).withContext(seen.context()));
        story.put(N3, cart, "v3", w(2).withContext(seen.context()));
        story.waitFor(seconds(1));
        assertThat(get(N1, cart)).containsExactlyInAnyOrder("v2", "v3");
    }

    @Test
    @DisplayName("4.5 any node takes a get or a put for any key")
    void anyNodeTakesAnyRequest() {
        for (int node : nodes) {
            story.put(node, key, "from " + node, w(2));
            nodes.forEach(other -> assertThat(get(other, key)).containsExactly("from " + node));
        }
    }

    @Test
    @DisplayName("4.5 a write needs W of N replicas, and a read that awaits R finds it")
    void aReadMeetsTheLastWrite() {
        story.put(nodes.get(3), key, "old", w(2));
        kill(nodes.get(0), seconds(1000));
        story.put(nodes.get(1), key, "new", w(2));
        assertThat(get(nodes.get(2), key)).containsExactly("new");
    }

    @Test
    @DisplayName("4.5 a read repairs the replicas that returned a stale version")
    void aReadRepairsStaleReplicas() {
        story = Story.ofNodes(5).withoutAntiEntropy().start();
        story.nodes().forEach(story::pauseHints);
        int stale = nodes.getFirst();
        kill(stale, seconds(2));
        story.put(nodes.get(1), key, "v", w(2));
        story.waitFor(seconds(8));
        assertThat(holds(stale, key)).isFalse();
        get(nodes.get(1), key);
        story.waitUntil(() -> holds(stale, key), seconds(1));
    }

    @Test
    @DisplayName("4.6 while an owner is down another node takes the write, and hands it over later")
    void aHintedReplicaIsHandedOver() {
        int owner = nodes.getFirst();
        kill(owner, seconds(10));
        story.put(nodes.get(1), key, "v", w(2));
        Node standIn = story.node(nodes.get(3));
        story.waitUntil(() -> standIn.hints().status().count() == 1, seconds(2));
        story.waitUntil(() -> standIn.hints().status().count() == 0, seconds(30));
        assertThat(holds(owner, key)).isTrue();
    }

    @Test
    @DisplayName("4.7 replicas find by hash trees what they lack, with no read and no hint")
    void treesFindWhatAReplicaLacks() {
        int owner = nodes.getFirst();
        story.nodes().forEach(story::pauseHints);
        kill(owner, seconds(2));
        story.put(nodes.get(1), key, "v", w(2));
        story.waitUntil(() -> isUp(owner) && holds(owner, key), minutes(1));
    }

    private boolean isUp(int node) {
        return story.isUp(node);
    }

    @Test
    @DisplayName("4.8, 4.9 a node that is added hears of its keys, and gets them from their owners")
    void aNodeThatIsAddedGetsItsKeys() {
        story = Story.ofNodes(4).spares(1).start();
        List<Key> keys = keys(0, 40);
        keys.forEach(key -> story.put(N1, key, "v", w(2)));
        story.moveToMembers(N1, N2, N3, N4, N5);
        SimNode added = story.machine(N5);
        story.waitUntil(() -> hasItsKeys(added, keys), minutes(1));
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
        story.cut(N1, N2);
        story.waitFor(seconds(8));
        assertThat(seesUp(N1, N2)).isFalse();
        assertThat(seesUp(N3, N2)).isTrue();
    }

    private boolean seesUp(int node, int other) {
        return story.node(node).status().failureDetector().peers().stream()
                .filter(peer -> peer.id().equals(id(other)))
                .anyMatch(peer -> peer.liveness() == Liveness.UP);
    }
}
