package dev.minidynamo.simulation.promises.lists;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.cart;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.joining;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.leaving;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.CauseText;
import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.simulation.story.RequestFate;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StoryTerms;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** P15. A list either contains every key that reads find, or it fails. */
@Execution(ExecutionMode.CONCURRENT)
class ListsHaveWhatReadsFindTest {

    private static final Key KEY = key(0);

    private static ListOutcome page(Story story, int at, Key after, boolean withValues) {
        PendingAnswer<ListOutcome> outcome = story.clientOf(at).list(after, 100, withValues, r(2));
        return story.waitForAnswer(outcome, seconds(5));
    }

    /** Returns all keys, or null if a page is unavailable. */
    private static List<Key> list(Story story, int at) {
        List<Key> all = new ArrayList<>();
        Key after = null;
        do {
            if (!(page(story, at, after, false) instanceof ListOutcome.Page page)) {
                return null;
            }
            page.entries().forEach(entry -> all.add(entry.key()));
            after = page.next();
        } while (after != null);
        return all;
    }

    private static void put(Story story, int at, Key key, int w) {
        story.put(at, key, w(w));
    }

    @Test
    void aNodeWithSlowLinksListsNoKeyThatItsQuorumReadFindsDeleted() {
        Story story = Story.ofNodes(3).withoutAntiEntropy().start();
        put(story, N1, KEY, 3);
        story.delayMessages(N1, N3, millis(600));
        story.delayMessages(N2, N3, millis(600));
        story.waitFor(seconds(5));
        story.delete(N1, KEY, w(2));
        PendingAnswer<ReadOutcome> read = story.clientOf(N3).get(KEY, r(2));
        List<Key> listed = list(story, N3);
        assertThat(read.answer()).isMissing();
        assertThat(listed).isEmpty();
    }

    @Test
    void aPausedNodeDoesNotDelayAPage() {
        Story story = Story.ofNodes(3).withoutAntiEntropy().start();
        put(story, N1, KEY, 3);
        story.pauseFor(N3, seconds(10));
        long start = story.now();
        assertThat(list(story, N1)).containsExactly(KEY);
        assertThat(story.now() - start).isLessThan(500);
    }

    @Test
    void aListThatNeedsADeadNodeSaysHowManyHaveAnswered() {
        Story story = Story.ofNodes(3).withoutAntiEntropy().start();
        story.killFor(N3, minutes(1));
        story.waitFor(seconds(5));
        PendingAnswer<ListOutcome> outcome = story.clientOf(N1).list(100, r(3));
        story.waitFor(millis(100));
        ListOutcome.Unavailable refusal = (ListOutcome.Unavailable) outcome.answer();
        assertThat(CauseText.of(refusal.cause(), new NodeId("n1")))
                .isEqualTo(
                        "For some keys, the list needs 3 of the owners n1, n2 and n3 (R=3), but"
                                + " only n1 and n2 count. n1 cannot reach n3.");
        assertThat(refusal.answered()).isEqualTo(2);
        assertThat(refusal.needed()).isEqualTo(3);
    }

    @Test
    void aKeyThatOnlyAHintHoldsIsListed() {
        Story story = Story.ofNodes(4).withoutAntiEntropy().start();
        List<Integer> order = story.preferenceList(KEY);
        int fallback = order.get(3);
        story.pauseHints(fallback);
        story.pauseHints(order.get(0));
        order.subList(1, 3).forEach(owner -> story.killFor(owner, seconds(6)));
        story.waitFor(seconds(4));
        put(story, order.get(0), KEY, 2);
        story.killFor(order.get(0), minutes(1));
        story.waitFor(seconds(10));

        int coordinator = order.get(1);
        assertThat(list(story, coordinator)).containsExactly(KEY);
        assertThat(story.node(coordinator).store().entry(KEY)).as("repaired").isNull();
        assertThat(story.get(coordinator, KEY, r(2))).isFound();
    }

    @Test
    void aNewOwnerDoesNotStandInForTheOwnerThatHasTheKeys() {
        Story story = Story.ofNodes(3).spares(1).withoutAntiEntropy().start();
        story.pauseHints(N1);
        story.killFor(N2, seconds(6));
        story.waitFor(seconds(3));
        List<Key> keys = IntStream.range(0, 40).mapToObj(StoryTerms::key).sorted().toList();
        keys.forEach(key -> put(story, N1, key, 2));
        story.startNewcomer(N4);
        story.waitFor(seconds(8));
        story.changeRing(N1, joining(N4));
        story.killFor(N1, seconds(3));
        story.killFor(N3, seconds(3));

        for (int i = 0; i < 40; i++) {
            assertThat(list(story, N2)).isIn(keys, null);
            story.waitFor(millis(250));
        }
        assertThat(list(story, N2)).isEqualTo(keys);
    }

    /**
     * The test damages a record, because that is the quickest way to make a node start copying a
     * partition.
     */
    @Test
    void aPageHasTheStateOfItsNodeFromBeforeItBegan() {
        Story story = Story.ofNodes(3).withoutAntiEntropy().startWithKeys(150);
        story.copies().damageRecord(N1, KEY);
        PendingAnswer<Reply> reply = new PendingAnswer<>();

        story.runAt(
                N1,
                node -> {
                    node.handler()
                            .handle(
                                    id(N2),
                                    new Request.ListKeys(KeyRange.ALL, false, 1_000),
                                    reply);
                    node.store().read(KEY);
                    node.catchUp().markDamagedAsLost();
                    assertThat(node.catchUp().pendingPartitions()).isPositive();
                    assertThat(reply.hasArrived()).isFalse();
                });

        assertThat(story.waitForAnswer(reply, seconds(1)))
                .isInstanceOfSatisfying(
                        Reply.Listed.class, page -> assertThat(page.copying()).isFalse());
    }

    @Test
    void listsGoOnWhileAMemberLeaves() {
        Story story = Story.ofNodes(4).withoutAntiEntropy().start();
        List<Key> keys = IntStream.range(0, 150).mapToObj(StoryTerms::key).sorted().toList();
        keys.forEach(key -> put(story, N1, key, 2));
        story.changeRing(N1, leaving(N4));
        assertThat(story.node(N1).catchUp().pendingPartitions()).isPositive();
        while (!story.isSettled(N1, N2, N3)) {
            assertThat(list(story, N1)).isEqualTo(keys);
        }
    }

    @Test
    void aCartWhoseValuesWereDeletedElsewhereIsNotListed() {
        Story story = Story.ofNodes(3).withoutAntiEntropy().start();
        Key cart = cart("ann");
        story.put(N1, cart, "milk", w(2));
        story.waitFor(millis(100));
        Siblings held = story.getCart(N1, cart, r(3));
        story.pauseHints(N1);
        story.killFor(N3, seconds(4));
        story.waitFor(seconds(3));
        story.clientOf(N1).delete(cart, w(2).withContext(held.context()));
        story.waitFor(seconds(6));
        assertThat(story.node(N3).store().queries().liveKeys()).isEqualTo(1);
        assertThat(list(story, N3)).isEmpty();
    }

    @Test
    void aPageWithValuesEndsEarlyWhenItHasTooManyBytes() {
        Story story = Story.ofNodes(3).withoutAntiEntropy().start();
        List<Key> keys = keys(0, 5);
        for (Key key : keys) {
            story.clientOf(N1).put(key, bytes(1_500), w(3));
            story.waitFor(millis(100));
        }
        ListOutcome.Page first = (ListOutcome.Page) page(story, N1, null, true);
        assertThat(first.values()).hasSize(2);
        assertThat(first.next()).isEqualTo(keys.get(1));
        ListOutcome.Page second = (ListOutcome.Page) page(story, N1, first.next(), true);
        assertThat(second.entries().getFirst().key()).isEqualTo(keys.get(2));
    }

    /**
     * With N=1, keys move away from a node that answers the list request late. They move to nodes
     * that have already answered it.
     */
    @ParameterizedTest
    @EnumSource(QuorumMode.class)
    void aListHasTheKeysThatMoveWhileItWaitsForTheirFormerOwner(QuorumMode mode) {
        Story story = Story.ofNodes(3).n(1).r(1).w(1).startWithKeys(30);
        story.decideFates((to, request) ->
                to == N3 && request instanceof Request.ListKeys
                        ? RequestFate.queuedFor(millis(700))
                        : RequestFate.SENT);
        story.beginRingChange(N1, leaving(N3));
        story.waitUntil(() -> story.node(N1).ring().members().leaving() != null, seconds(5));

        OperationOptions patient = OperationOptions.of(1, mode, seconds(5));
        PendingAnswer<ListOutcome> list = story.clientOf(N1).list(1_000, patient);
        assertThat(story.node(N3).store().queries().liveKeys()).isPositive();
        story.waitFor(millis(700));
        assertThat(story.node(N3).store().queries().liveKeys()).isZero();
        story.waitFor(millis(100));
        assertThat(story.node(N1).ring().members().leaving())
                .as("n3 is still leaving; a new ring would restart the list")
                .isNotNull();

        assertThat(story.waitForAnswer(list, seconds(5)))
                .isInstanceOfSatisfying(
                        ListOutcome.Page.class, page -> assertThat(page.entries()).hasSize(30));
    }

    /** With N=1, each key has only one copy to find. */
    @ParameterizedTest
    @EnumSource(QuorumMode.class)
    @Tag("slow")
    void aListHasEveryKeyWhileAMemberLeaves(QuorumMode mode) {
        Story story = Story.ofNodes(3).n(1).r(1).w(1).start();
        List<Key> keys = keys(0, 150);
        keys.forEach(key -> story.put(N1, key, w(1, mode)));
        story.delayMessages(N1, N3, millis(300));
        story.waitFor(seconds(2));

        List<Integer> sizes = new ArrayList<>();
        story.changeRing(N1, leaving(N3));
        for (int i = 0; i < 100; i++) {
            PendingAnswer<ListOutcome> outcome = story.clientOf(N1).list(1_000, r(1, mode));
            story.waitUntil(outcome::hasArrived, seconds(5));
            if (outcome.answer() instanceof ListOutcome.Page page && page.next() == null) {
                sizes.add(page.entries().size());
            }
        }
        assertThat(sizes).isNotEmpty().containsOnly(keys.size());
    }
}
