package dev.minidynamo.simulation.promises.waiting;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.cart;
import static dev.minidynamo.simulation.story.StoryTerms.expiring;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.joining;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StoryRange;
import dev.minidynamo.simulation.story.StorySetup;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.extensions.waiting.ReadState;
import dev.minidynamo.store.extensions.waiting.WaitingReads;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.ring.Ring;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/**
 * P17. Each story runs twice: with and without the signals by which a node's store reports each
 * write to the waiting clients.
 */
@ParameterizedClass(name = "signals: {0}")
@ValueSource(booleans = {true, false})
@Execution(ExecutionMode.CONCURRENT)
class NoLastingChangeIsMissedTest {

    private static final Key MILK = key("shop/milk");
    private static final StoryRange SHOP = StoryRange.ofPrefix("shop/");
    private static final long WAIT = seconds(60);
    private static final long TWO_READS = millis(20);
    private static final long AT_AN_OWNER = seconds(5.1) + TWO_READS;
    private static final long ELSEWHERE = millis(300) + TWO_READS;

    private final boolean signals;
    private Story story;

    NoLastingChangeIsMissedTest(boolean signals) {
        this.signals = signals;
    }

    private void start(StorySetup setup) {
        story = setup.notStarted();
        if (!signals) {
            story.onStart(machine -> machine.node().store().queries().onWritten(_ -> {}));
        }
        story.startAll();
        story.waitFor(seconds(6));
    }

    /** Reads the key as a client does, and checks that its next read is held. */
    private PendingAnswer<ReadOutcome> follow(int node, Key key, OperationOptions options) {
        return held(
                story.clientOf(node)
                        .awaitKey(
                                key,
                                ReadState.of(story.get(node, key, options)).tag(),
                                WAIT,
                                options));
    }

    private PendingAnswer<ListOutcome> followShop(int node) {
        return held(
                story.clientOf(node)
                        .awaitList(
                                SHOP,
                                ReadState.of(story.list(node, SHOP, 100, r(2))).tag(),
                                WAIT,
                                r(2)));
    }

    private <T> PendingAnswer<T> held(PendingAnswer<T> answer) {
        story.waitFor(millis(700));
        assertThat(answer.hasArrived()).as("%s", answer.answer()).isFalse();
        return answer;
    }

    private <T> T soon(PendingAnswer<T> answer) {
        return story.waitForAnswer(answer, signals ? TWO_READS : AT_AN_OWNER);
    }

    private static List<Key> keysOf(ListOutcome page) {
        return ((ListOutcome.Page) page).entries().stream().map(Reply.PageEntry::key).toList();
    }

    @Test
    void aNewKeyANewValueAndADeleteEndTheWait() {
        start(Story.ofNodes(3));
        for (String value : List.of("1 l", "2 l")) {
            PendingAnswer<ReadOutcome> read = follow(N3, MILK, r(2));
            PendingAnswer<ListOutcome> list = followShop(N2);
            story.put(N1, MILK, value, w(2));
            assertThat(soon(read)).hasValues(value);
            assertThat(keysOf(soon(list))).containsExactly(MILK);
        }
        PendingAnswer<ReadOutcome> read = follow(N3, MILK, r(2, QuorumMode.STRICT));
        PendingAnswer<ListOutcome> list = followShop(N2);

        story.delete(N1, MILK, w(2));

        assertThat(soon(read)).isMissing();
        assertThat(keysOf(soon(list))).isEmpty();
    }

    @Test
    void otherKeysEndNoWaitBeforeItsTime() {
        start(Story.ofNodes(3));
        story.put(N1, MILK, "1 l", w(3));
        long began = story.now();
        PendingAnswer<ReadOutcome> read = follow(N3, MILK, r(2));
        PendingAnswer<ListOutcome> list = followShop(N3);

        story.put(N1, key("other"), w(3));

        assertThat(story.waitForAnswer(read, WAIT)).hasValues("1 l");
        assertThat(story.now() - began).isBetween(WAIT, WAIT + 2 * WaitingReads.TICK_MILLIS);
        assertThat(list.hasArrived()).isFalse();
    }

    @Test
    void anExpiryEndsTheWaitAtItsTime() {
        start(Story.ofNodes(3));
        Key cart = cart("ann");
        story.put(N1, cart, "tea", w(3));
        story.put(N1, cart, expiring(text("milk"), seconds(3)), w(3));
        story.put(N1, MILK, expiring(text("1 l"), seconds(3)), w(3));
        long expiry = story.now() + seconds(3);
        PendingAnswer<ReadOutcome> read = follow(N2, MILK, r(2));
        PendingAnswer<ReadOutcome> ofCart = follow(N2, cart, r(2));
        PendingAnswer<ListOutcome> list = followShop(N3);

        story.waitFor(expiry + WaitingReads.TICK_MILLIS + TWO_READS - story.now());

        assertThat(read.answer()).isMissing();
        assertThat(ofCart.answer()).hasValues("tea");
        assertThat(keysOf(list.answer())).isEmpty();
    }

    @Test
    void bothSidesOfASplitHearOfTheMerge() {
        start(Story.ofNodes(3));
        Key cart = cart("ann");
        story.cut(List.of(N1), List.of(N2, N3));
        story.waitFor(seconds(3));
        story.put(N1, cart, "milk", w(1));
        story.put(N3, cart, "tea", w(2));
        PendingAnswer<ReadOutcome> left = follow(N1, cart, r(1));
        PendingAnswer<ReadOutcome> right = follow(N3, cart, r(1));

        story.healNetwork();
        story.waitFor(seconds(2) + AT_AN_OWNER);

        assertThat(left.answer()).hasValues("milk", "tea");
        assertThat(right.answer()).hasValues("milk", "tea");
        assertThat(ReadState.of(left.answer()).tag()).isEqualTo(ReadState.of(right.answer()).tag());
    }

    @Test
    void aWriteThatMissesTheNodeIsFoundAlthoughItsCoordinatorIsKilled() {
        start(Story.ofNodes(3).withoutAntiEntropy());
        PendingAnswer<ReadOutcome> read = follow(N3, MILK, r(2));
        story.cut(N1, N3);

        story.put(N1, MILK, "1 l", w(2));
        story.kill(N1);

        assertThat(story.waitForAnswer(read, AT_AN_OWNER)).hasValues("1 l");
    }

    @Test
    void aReadThatFailsEndsTheWait() {
        start(Story.ofNodes(3));
        PendingAnswer<ReadOutcome> read = follow(N3, MILK, r(2));

        story.kill(N1);
        story.kill(N2);

        assertThat(story.waitForAnswer(read, AT_AN_OWNER)).isUnavailable();
    }

    @Test
    void aNodeThatIsNoOwnerAsksOften() {
        start(Story.ofNodes(4));
        List<Integer> order = story.preferenceList(MILK);
        PendingAnswer<ReadOutcome> read = follow(order.getLast(), MILK, r(2));
        PendingAnswer<ListOutcome> list = followShop(order.getLast());

        story.put(order.getFirst(), MILK, "1 l", w(2));
        story.waitFor(ELSEWHERE);

        assertThat(read.answer()).hasValues("1 l");
        assertThat(keysOf(list.answer())).containsExactly(MILK);
    }

    @Test
    void aNodeThatCeasesToBeAnOwnerGoesOnWaiting() {
        start(Story.ofNodes(3).spares(1));
        Ring next = story.ringOf(N1, N2, N3, N4);
        Key moving =
                keys(0, 100).stream()
                        .filter(key -> !next.isOwner(id(N1), key))
                        .findFirst()
                        .orElseThrow();
        story.put(N1, moving, "old", w(3));
        story.startNewcomer(N4);
        story.waitFor(seconds(3));
        PendingAnswer<ReadOutcome> read = follow(N1, moving, r(2));

        story.changeRing(N2, joining(N4));
        story.waitUntil(story::isSettled, seconds(30));
        story.waitFor(AT_AN_OWNER);
        assertThat(read.hasArrived()).as("%s", read.answer()).isFalse();
        story.put(N2, moving, "new", w(2));

        assertThat(story.waitForAnswer(read, ELSEWHERE)).hasValues("new");
    }

    /**
     * The read for the first client has already collected the old value when the second client
     * arrives with the new tag.
     */
    @Test
    void aClientGetsNoReadThatBeganBeforeItCame() {
        start(Story.ofNodes(3));
        story.put(N1, MILK, "1 l", w(3));
        story.delayMessages(N1, N3, millis(300));
        story.delayMessages(N2, N3, millis(300));
        story.clientOf(N3).awaitKey(MILK, null, WAIT, r(2));
        story.waitFor(millis(10));

        String tag = story.put(N1, MILK, "2 l", w(2)).version().toString();

        held(story.clientOf(N3).awaitKey(MILK, tag, WAIT, r(2)));
    }
}
