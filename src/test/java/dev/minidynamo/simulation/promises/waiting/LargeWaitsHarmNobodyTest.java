package dev.minidynamo.simulation.promises.waiting;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.cart;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StoryRange;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.extensions.waiting.ReadState;
import dev.minidynamo.store.extensions.waiting.WaitReader;
import dev.minidynamo.store.extensions.waiting.WaitSubject;
import dev.minidynamo.store.extensions.waiting.WaitingClient;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.protocol.Request;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** P17. Large values and expensive lists neither fail each other nor delay small reads. */
@Execution(ExecutionMode.CONCURRENT)
class LargeWaitsHarmNobodyTest {

    private static final long WAIT = seconds(60);

    @Test
    void manyLargeValuesThatAreDueTogetherAreReadInTurns() {
        Story story =
                Story.ofNodes(3)
                        .withoutAntiEntropy()
                        .asInProduction()
                        .coordinator(options -> options.withMaxLargeReadBytes(160_000))
                        .start();
        List<Key> keys = keys(0, 30);
        List<String> tags =
                keys.stream()
                        .map(key -> story.put(N2, key, bytes(20_000), w(3)).version().toString())
                        .toList();
        long end = story.now() + seconds(8);
        List<PendingAnswer<ReadOutcome>> clients = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            clients.add(
                    story.clientOf(N1).awaitKey(keys.get(i), tags.get(i), end - story.now(), r(2)));
            story.waitFor(millis(2));
        }

        story.waitFor(end - millis(100) - story.now());
        assertThat(clients).as("after the timer").noneMatch(PendingAnswer::hasArrived);
        story.waitFor(millis(300));

        assertThat(clients).allMatch(client -> client.answer() instanceof ReadOutcome.Value);
    }

    @Test
    @Tag("slow")
    void listsBeyondTheBudgetDelayNoKey() {
        Story story = Story.ofNodes(4).withoutAntiEntropy().asInProduction().start();
        Key milk = key("milk");
        int stranger = story.preferenceList(milk).getLast();
        IntStream.range(100, 210).forEach(i -> story.put(N1, cart("" + i), w(3)));
        for (int i = 100; i < 110; i++) {
            StoryRange range = StoryRange.ofPrefix("cart/").between("cart/" + i, "");
            String tag = ReadState.of(story.list(stranger, range, 100, r(2))).tag();
            story.clientOf(stranger).awaitList(range, tag, WAIT, r(2));
        }
        String tag = null;
        for (int i = 0; i < 5; i++) {
            PendingAnswer<ReadOutcome> read =
                    story.clientOf(stranger).awaitKey(milk, tag, WAIT, r(2));
            story.waitFor(millis(450));

            tag = story.put(N2, milk, i + " l", w(3)).version().toString();

            assertThat(story.waitForAnswer(read, millis(320))).hasValues(i + " l");
        }
    }

    @Test
    void aPageThatEndsEarlyCountsOnlyIfTheNextOneDoesToo() {
        Story story = Story.ofNodes(4).startWithKeys(6);
        Request.ListKeys page = new Request.ListKeys(KeyRange.ofPrefix(new byte[0]), false, 100);
        String tag = ReadState.of(story.list(N1, StoryRange.ALL, 100, r(2))).tag();
        List<Integer> limits = new ArrayList<>(List.of(100, 2, 100, 2, 100, 3, 3));
        WaitReader<ListOutcome> reader =
                (options, done) ->
                        story.node(N1)
                                .extensions()
                                .lists()
                                .list(
                                        new Request.ListKeys(
                                                page.range(), false, limits.removeFirst()),
                                        /* withValues= */ true,
                                        options,
                                        outcome -> done.accept(outcome, ReadState.of(outcome)));
        PendingAnswer<ListOutcome> answer = new PendingAnswer<>();

        story.runAt(
                N1,
                node ->
                        node.extensions()
                                .waiting()
                                .add(
                                        new WaitSubject.OfRange(page, true, r(2)),
                                        reader,
                                        new WaitingClient<>(
                                                WAIT, (found, _) -> tag.equals(found), answer)));

        assertThat(((ListOutcome.Page) story.waitForAnswer(answer, seconds(2))).entries())
                .hasSize(3);
        assertThat(limits).isEmpty();
    }

    /**
     * A client can occupy megabytes once it has its answer, so the node must not keep a reference
     * to it while it answers the next client.
     */
    @Test
    @Tag("slow")
    void anAnsweredClientIsDroppedBeforeTheNextOneIsAnswered() {
        Story story = Story.ofNodes(3).start();
        Key milk = key("milk");
        List<WeakReference<Object>> answered = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            story.runAt(
                    N1,
                    node -> {
                        Object memory = new Object();
                        node.extensions()
                                .waiting()
                                .awaitKey(
                                        milk,
                                        r(2),
                                        new WaitingClient<>(
                                                WAIT,
                                                (tag, _) -> tag == null,
                                                _ -> {
                                                    answered.forEach(
                                                            LargeWaitsHarmNobodyTest
                                                                    ::awaitCollection);
                                                    answered.add(new WeakReference<>(memory));
                                                }));
                    });
        }
        story.waitFor(millis(100));

        story.put(N2, milk, w(3));

        story.waitUntil(() -> answered.size() == 2, millis(100));
    }

    private static void awaitCollection(WeakReference<Object> reference) {
        await().until(() -> {
            System.gc();
            return reference.refersTo(null);
        });
    }
}
