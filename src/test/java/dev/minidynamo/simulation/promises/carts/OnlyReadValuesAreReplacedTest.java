package dev.minidynamo.simulation.promises.carts;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.cart;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.SiblingLimits;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.replica.LargeReadLimit;
import dev.minidynamo.store.replica.Replica;
import dev.minidynamo.store.version.ExactVersionSource;
import dev.minidynamo.store.version.VersionSource;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeOptions;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** P14. A value leaves a cart only if a client has read and replaced it, or if it has expired. */
@Execution(ExecutionMode.CONCURRENT)
class OnlyReadValuesAreReplacedTest {

    private static final NodeId WRITER = new NodeId("n9");
    private final Key cart = cart("ann");
    private Story story;

    private Siblings context(int at) {
        return story.getCart(at, cart, r(2)).context();
    }

    private List<String> read(int at) {
        return story.get(at, cart, r(2)) instanceof ReadOutcome.Several found
                ? found.alive().stream()
                        .map(value -> new String(value.value(), StandardCharsets.UTF_8))
                        .toList()
                : List.of();
    }

    @Test
    @Tag("slow")
    void aWriteRepeatedAfterA503StaysReplaced() {
        story = Story.ofNodes(3).start();
        story.cut(N1, N2);
        story.cut(N1, N3);
        story.put(N2, cart, "milk", w(2).withContext(fails(N1, "milk", null)));
        story.put(N2, cart, "bread", w(2).withContext(context(N2)));
        story.reconnect(N1, N2);
        story.reconnect(N1, N3);
        story.waitFor(seconds(20));
        assertThat(read(N3)).containsExactly("bread");
    }

    @Test
    @Tag("slow")
    void aFailedWriteIsRepeatedWithTheContextOfItsAnswer() {
        story = Story.ofNodes(3).start();
        story.put(N1, cart, "milk", w(2));
        story.waitFor(seconds(1));
        Siblings seen = context(N1);
        story.cut(N1, N2);
        story.cut(N1, N3);
        story.put(N2, cart, "bread", w(2).withContext(fails(N1, "bread", seen)));
        story.put(N2, cart, "tea", w(2).withContext(context(N2)));
        story.reconnect(N1, N2);
        story.reconnect(N1, N3);
        story.waitFor(seconds(20));
        assertThat(read(N3)).containsExactly("tea");
    }

    /**
     * Sends a write that reaches too few replicas, and returns the context that the answer gives
     * for repeating it.
     */
    private Siblings fails(int at, String text, Siblings context) {
        WriteOutcome outcome = story.tryPut(at, cart, text, w(2).withContext(context));
        assertThat(outcome).isIndeterminate();
        return ((WriteOutcome.Indeterminate) outcome).repeatWith();
    }

    @Test
    @Tag("slow")
    void aWriteIsRepeatedSafelyBesideAValueThatItsClientHasNotSeen() {
        story = Story.ofNodes(3).start();
        story.put(N1, cart, "milk", w(2));
        story.waitFor(seconds(1));
        Siblings seen = context(N1);
        story.put(N1, cart, "tea", w(2));
        story.waitFor(seconds(1));
        story.cut(N1, N2);
        story.cut(N1, N3);
        story.put(N2, cart, "bread", w(2).withContext(fails(N1, "bread", seen)));
        assertThat(read(N2)).containsExactly("tea", "bread");
        story.put(N2, cart, "jam", w(2).withContext(context(N2)));
        story.reconnect(N1, N2);
        story.reconnect(N1, N3);
        story.waitFor(seconds(20));
        assertThat(read(N3)).containsExactly("jam");
    }

    @Test
    @Tag("slow")
    void anAcknowledgedValueOutlivesTheFailedWriteOfTheSameValue() {
        story = Story.ofNodes(3).start();
        story.put(N2, cart, "milk", w(2));
        story.waitFor(seconds(2));
        story.cut(N1, N2);
        story.cut(N1, N3);
        Siblings again = fails(N1, "milk", null);
        story.put(N2, cart, "tea", w(2).withContext(again));
        story.reconnect(N1, N2);
        story.reconnect(N1, N3);
        story.waitFor(seconds(20));
        assertThat(read(N3)).containsExactly("milk", "tea");
    }

    @Test
    @Tag("slow")
    void aContextGrowsOnlyByWhatANodeHasForgottenInARestart() {
        story = Story.ofNodes(3).start();
        for (int round = 0; round < 5; round++) {
            for (int i = 0; i < 150; i++) {
                ValueToWrite value = text(round + " " + i);
                story.clientOf(i % 3).put(cart, value, w(2));
            }
            story.waitFor(seconds(2));
            // The bound grows with each round, because a write that a full cart has refused also
            // leaves a chain of dots that is never continued.
            assertThat(context(N1).seen()).hasSizeLessThanOrEqualTo(200 + 50 * round);
            story.put(N2, cart, "merged", w(2).withContext(context(N1)));
            story.killFor(round % 3, millis(100));
            story.waitFor(seconds(4));
        }
    }

    @Test
    @Tag("slow")
    void aClientMergesWhatItHasReadHoweverMuchElseThereIs() {
        story = Story.ofNodes(3).start();
        story.put(N1, cart, "milk", w(2));
        story.waitFor(seconds(1));
        Siblings seen = context(N1);
        for (int node = 0; node < 3; node++) {
            for (int i = 0; i < 60; i++) {
                story.clientOf(node).put(cart, text(node + " " + i), w(1));
            }
            story.waitFor(node == 2 ? 5_000 : 5);
        }
        assertThat(read(N1)).hasSizeGreaterThan(100);
        assertThat(story.tryPut(N1, cart, "tea", w(2))).isInstanceOf(WriteOutcome.Conflict.class);
        story.put(N1, cart, "no milk", w(2).withContext(seen));
        story.put(N1, cart, "all", w(2).withContext(context(N1)));
        assertThat(read(N2)).containsExactly("all");
    }

    @Test
    @Tag("slow")
    void aSlowOwnerDelaysNoWriteThroughANodeThatDoesNotOwnTheKey() {
        story = Story.ofNodes(4).start();
        int coordinator = coordinator();
        for (int owner = 0; owner < 4; owner++) {
            if (owner != coordinator) {
                story.delayMessages(owner, coordinator, millis(500));
                story.waitFor(seconds(5));
                for (int i = 0; i < 50; i++) {
                    long before = story.now();
                    story.put(
                            coordinator,
                            cart,
                            "milk " + i,
                            w(2).withContext(i == 0 ? null : context(coordinator)));
                    assertThat(story.now() - before).isLessThan(50);
                }
                story.delayMessages(owner, coordinator, 0);
            }
        }
    }

    private int coordinator() {
        return List.of(0, 1, 2, 3).stream().filter(n -> !isOwner(n)).findFirst().orElseThrow();
    }

    @Test
    @Tag("slow")
    void aSilentOwnerFailsNoWriteAndBringsNothingBackOnceItWakes() {
        story = Story.ofNodes(4).start();
        int coordinator = coordinator();
        for (int owner = 0; owner < 4; owner++) {
            if (owner != coordinator) {
                story.pauseFor(owner, seconds(1));
                story.put(coordinator, cart, "milk", w(2));
                story.put(coordinator, cart, "bread", w(2).withContext(context(coordinator)));
                story.waitFor(seconds(10));
                assertThat(read(coordinator)).containsExactly("bread");
            }
        }
    }

    private boolean isOwner(int node) {
        SimNode one = story.machine(node);
        return one.node().ring().preferenceList(cart).isOwner(one.id);
    }

    @Test
    @Tag("slow")
    void aKeyIsNotSimplifiedWhileAValueOfItIsOnOneOwnerAlone() {
        story = Story.ofNodes(3).withoutAntiEntropy().start();
        story.nodes().forEach(story::pauseHints);
        story.cut(N3, N1);
        story.cut(N3, N2);
        story.put(N3, cart, w(1));
        story.waitFor(millis(10));
        story.put(N1, cart, "bread", w(2));
        story.reconnect(N3, N1);
        story.reconnect(N3, N2);
        story.waitFor(3 * SimNodeOptions.graceMillis(SimClusterSpec.Comparison.NEVER));
        assertThat(story.get(N2, cart, r(3)))
                .isInstanceOfSatisfying(
                        ReadOutcome.Several.class, found -> assertThat(found.alive()).hasSize(2));
    }

    /**
     * Tests the exception of P14. In a full cart, a write replaces the values that are equal to its
     * own, even if the write fails. Those values are lost if the client repeats the write with
     * another value.
     */
    @ParameterizedTest(name = "milk was acknowledged {0} times")
    @CsvSource({"99, milk tea", "100, tea"})
    @Tag("slow")
    void equalValuesAreReplacedOnlyInAFullCart(int times, String left) {
        story = Story.ofNodes(3).start();
        for (int i = 0; i < times; i++) {
            story.put(N2, cart, "milk", w(2));
        }
        story.waitFor(seconds(2));
        story.cut(N1, N2);
        story.cut(N1, N3);
        if (times == SiblingLimits.DEFAULT.maxValues()) {
            story.mayBreak("S1", "this is the exception of P14 for a full cart");
        }
        WriteOutcome failed = story.tryPut(N1, cart, "milk", w(2));
        Siblings again = ((WriteOutcome.Indeterminate) failed).repeatWith();
        story.put(N2, cart, "tea", w(2).withContext(again));
        story.reconnect(N1, N2);
        story.reconnect(N1, N3);
        story.waitFor(seconds(20));

        ReadOutcome.Several read = (ReadOutcome.Several) story.get(N3, cart, r(3));
        assertThat(read.alive().stream().map(v -> new String(v.value(), StandardCharsets.UTF_8)))
                .containsExactly(left.split(" "));
    }

    /**
     * Two fallbacks have acknowledged "milk" during a split. After the heal, the first owner asks
     * all nodes at once whether it may prune. The owners answer before the hints arrive, the
     * fallbacks after they have delivered them. So "milk" is in no answer of this round, and a new
     * floor would remove it.
     */
    @Test
    void anAcknowledgedValueSurvivesPruning() {
        story = Story.ofNodes(5).start();
        List<Integer> order = story.preferenceList(cart);
        List<Integer> owners = order.subList(0, 3);
        List<Integer> fallbacks = order.subList(3, 5);
        int first = owners.getFirst();
        List<Long> passes = new ArrayList<>();
        story.onRequest((from, to, request) -> {
            if (from == first
                    && fallbacks.contains(to)
                    // Delays the read that is sent to each of the two fallbacks.
                    && request instanceof Request.Read) {
                story.delayNextMessage(first, to, millis(700));
                passes.add(story.now());
            }
        });
        story.cut(owners, fallbacks);
        story.waitFor(seconds(4));
        story.put(fallbacks.getFirst(), cart, "milk", w(2));
        story.waitFor(seconds(2));
        story.put(first, cart, "bread", w(2));
        // The cart gets no writes for so long that its vector may be pruned.
        story.waitFor(seconds(16));

        // The hints are held back until the next pass of pruning begins, as if they waited behind
        // many other hints.
        fallbacks.forEach(story::pauseHints);
        story.healNetwork();
        story.waitUntil(() -> !passes.isEmpty(), seconds(10));
        story.waitFor(millis(5));
        fallbacks.forEach(story::resumeHints);
        story.waitFor(seconds(20));

        ReadOutcome.Several read = (ReadOutcome.Several) story.get(first, cart, r(3));
        assertThat(read.alive().stream().map(v -> new String(v.value(), StandardCharsets.UTF_8)))
                .containsExactlyInAnyOrder("milk", "bread");
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 2"})
    void aNodeThatIsCutOffDoesNotTrustItsOwnClock(boolean knowsMajority, int left) {
        story = Story.ofNodes(3).withoutAntiEntropy().start();
        Node real = story.node(N1);
        long now = story.now();
        Replica ahead =
                new Replica(
                        real.store(),
                        real.horizon(),
                        real.hints(),
                        real.catchUp()::readEligibility,
                        real.catchUp()::readEligibility,
                        inADay(real.timestampGuard(), knowsMajority),
                        SiblingLimits.DEFAULT,
                        new LargeReadLimit(real.environment().scheduler(), Long.MAX_VALUE));
        long expiresAtMillis = real.timestampGuard().nowMillis() + 3_600_000;
        for (int chain = 0; chain < 2; chain++) {
            Version write = new Version(Version.timestampOf(now) + chain, WRITER, chain);
            long expiry = chain == 0 ? expiresAtMillis : Cell.NEVER;
            Siblings sent =
                    Siblings.NONE
                            .including(write)
                            .adding(new Cell.Live(write, new byte[1], "a/b", expiry));
            Reply[] reply = {null};
            ahead.write(
                    id(N1),
                    new Request.Write(cart, sent, Request.Cause.CLIENT, null),
                    r -> reply[0] = r);
            story.waitUntil(() -> reply[0] != null, seconds(1));
        }
        assertThat(((Reply.Found) real.store().read(cart)).cell())
                .isInstanceOfSatisfying(
                        Siblings.class, held -> assertThat(held.values()).hasSize(left));
    }

    /** Returns a source of versions for a node whose clock is a day ahead of all other clocks. */
    private static VersionSource inADay(VersionSource real, boolean knowsMajority) {
        Clock clock =
                new Clock() {
                    @Override
                    public long wallMillis() {
                        return real.nowMillis() + 86_400_000;
                    }

                    @Override
                    public long monotonicNanos() {
                        return 0;
                    }
                };
        return new ExactVersionSource(WRITER, clock, knowsMajority);
    }
}
