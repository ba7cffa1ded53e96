package dev.minidynamo.simulation.promises.lists;

import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.cart;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.textsOf;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.CauseText;
import dev.minidynamo.simulation.story.PendingAnswer;
import dev.minidynamo.simulation.story.RequestFate;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StoryRange;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.extensions.batches.BatchLine;
import dev.minidynamo.store.extensions.batches.BatchListener;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** P16. A complete list or read finds each acknowledged write, wherever it is. */
@Execution(ExecutionMode.CONCURRENT)
class ExportsHaveEveryWriteTest {

    private static final Key MILK = key("milk");
    private static final OperationOptions COMPLETE = r(2).withComplete(true);

    private final Story story = Story.ofNodes(5).withoutAntiEntropy().start();
    private final List<Integer> order = story.preferenceList(MILK);
    private final List<Integer> owners = order.subList(0, 3);
    private final List<Integer> fallbacks = order.subList(3, 5);
    private final int coordinator = owners.getFirst();

    /**
     * Runs a write while all owners are down, so that only hints store it. The hints are still
     * undelivered when the owners are back.
     */
    private void whileAllOwnersAreDown(IntConsumer write) {
        fallbacks.forEach(story::pauseHints);
        owners.forEach(owner -> story.killFor(owner, seconds(4)));
        story.waitFor(seconds(3));
        write.accept(fallbacks.getFirst());
        story.waitUntil(story::allHaveCaughtUp, seconds(20));
        story.waitFor(seconds(2));
    }

    private List<String> exported(OperationOptions options) {
        return textsOf(
                story.list(coordinator, StoryRange.ALL, 100, options).values().stream()
                        .flatMap(List::stream)
                        .toList());
    }

    private void delay(Class<? extends Request> kind, long millis) {
        story.decideFates((to, request) ->
                fallbacks.contains(to) && kind.isInstance(request)
                        ? RequestFate.queuedFor(millis)
                        : RequestFate.SENT);
    }

    @Test
    void aValueThatOnlyHintsHoldIsExported() {
        whileAllOwnersAreDown(at -> story.put(at, MILK, "1 l", w(2)));

        assertThat(exported(r(2))).as("an ordinary list").isEmpty();
        assertThat(exported(COMPLETE)).containsExactly("1 l");
        assertThat(story.list(coordinator, StoryRange.ALL, 1, COMPLETE).unheard()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(QuorumMode.class)
    void aHintWinsAgainstTheOldValueOnWhichAllOwnersAgree(QuorumMode mode) {
        story.put(coordinator, MILK, "1 l", w(3));
        whileAllOwnersAreDown(at -> story.put(at, MILK, "2 l", w(2)));

        assertThat(exported(r(2, mode).withComplete(true))).containsExactly("2 l");
    }

    @Test
    void aDeleteThatOnlyHintsHoldHidesTheValue() {
        story.put(coordinator, MILK, "1 l", w(3));
        whileAllOwnersAreDown(at -> story.delete(at, MILK, w(2)));

        assertThat(exported(r(2))).as("an ordinary list").containsExactly("1 l");
        assertThat(exported(COMPLETE)).isEmpty();
    }

    @Test
    void anOldHintDoesNotWinAgainstATombstone() {
        whileAllOwnersAreDown(at -> story.put(at, MILK, "1 l", w(2)));
        story.delete(coordinator, MILK, w(3));

        assertThat(story.node(fallbacks.getFirst()).hints().find(MILK))
                .isInstanceOf(Cell.Live.class);
        assertThat(exported(COMPLETE)).isEmpty();
    }

    /**
     * The owners answer before the hints arrive, and the fallbacks after they have deleted them.
     */
    @ParameterizedTest
    @ValueSource(
            classes = {Request.ListInTransit.class, Request.ListKeys.class, Request.Read.class})
    void hintsThatAreDeliveredMeanwhileAreNotMissed(Class<? extends Request> slow) {
        whileAllOwnersAreDown(at -> story.put(at, MILK, "1 l", w(2)));
        delay(slow, millis(800));
        story.after(millis(100), () -> fallbacks.forEach(story::resumeHints));

        assertThat(exported(COMPLETE)).containsExactly("1 l");
        assertThat(story.node(fallbacks.getFirst()).hints().find(MILK)).isNull();
    }

    /** The command {@code import --missing} reads keys in this way. */
    @Test
    void aBatchFindsAValueThatOnlyHintsHold() {
        whileAllOwnersAreDown(at -> story.put(at, MILK, "1 l", w(2)));
        PendingAnswer<ReadOutcome> read = new PendingAnswer<>();

        story.clientOf(coordinator)
                .batch(
                        List.of(new BatchLine.Read(MILK, COMPLETE)),
                        new BatchListener() {
                            @Override
                            public void onRead(int index, ReadOutcome outcome) {
                                read.accept(outcome);
                            }
                        });

        assertThat(story.waitForAnswer(read, seconds(5))).hasValues("1 l");
    }

    @Test
    void pagesOfARangeHaveTheHintedKeysInBothDirections() {
        List<Key> written = IntStream.range(0, 40).mapToObj(i -> key("a/" + (10 + i))).toList();
        whileAllOwnersAreDown(at -> written.forEach(key -> story.put(at, key, w(2))));
        StoryRange range = StoryRange.ofPrefix("a/").between("a/15", "a/45");

        ListOutcome.Page forwards = story.list(coordinator, range, 20, COMPLETE);
        ListOutcome.Page backwards = story.list(coordinator, range.reversed(), 20, COMPLETE);

        assertThat(forwards.entries())
                .extracting(Reply.PageEntry::key)
                .isEqualTo(written.subList(5, 25));
        assertThat(backwards.entries())
                .extracting(Reply.PageEntry::key)
                .isEqualTo(written.subList(15, 35).reversed());
    }

    /** The owners agree on the old value, and its delete lies beyond the first page of hints. */
    @Test
    void aPageEndsWhereAPageOfHintsEnds() {
        List<Key> deleted = keysOfTheSameOwners("a", 3);
        story.put(coordinator, MILK, "1 l", w(3));
        whileAllOwnersAreDown(at -> {
            deleted.forEach(key -> story.delete(at, key, w(2)));
            story.delete(at, MILK, w(2));
        });

        assertThat(story.list(coordinator, StoryRange.ALL, 2, COMPLETE).entries()).isEmpty();
    }

    /**
     * The first page of hints contains only deletes. While the list skips them, the hint with the
     * only value is delivered to the owners.
     */
    @Test
    void aValueThatMovesIsFoundBehindAPageOfDeletes() {
        List<Key> deleted = keysOfTheSameOwners("a", 3);
        whileAllOwnersAreDown(at -> {
            deleted.forEach(key -> story.delete(at, key, w(2)));
            story.put(at, MILK, "1 l", w(2));
        });
        story.decideFates((to, request) -> {
            if (fallbacks.contains(to)
                    && request instanceof Request.ListKeys list
                    && list.limit() == 1) {
                story.after(millis(100), () -> story.resumeHints(to));
                return RequestFate.queuedFor(millis(800));
            }
            return RequestFate.SENT;
        });

        assertThat(story.list(coordinator, StoryRange.ALL, 2, COMPLETE).entries())
                .extracting(Reply.PageEntry::key)
                .containsExactly(MILK);
        assertThat(story.node(fallbacks.getFirst()).hints().find(MILK)).isNull();
    }

    private List<Key> keysOfTheSameOwners(String prefix, int count) {
        return IntStream.range(0, 10_000)
                .mapToObj(i -> key(prefix + i))
                .filter(key -> story.preferenceList(key).subList(0, 3).containsAll(owners))
                .limit(count)
                .toList();
    }

    @Test
    void aCartIsExportedWithAllItsValues() {
        story.put(coordinator, cart("ann"), "milk", w(3));
        story.put(fallbacks.getFirst(), cart("ann"), "tea", w(3));

        assertThat(exported(COMPLETE)).containsExactlyInAnyOrder("milk", "tea");
    }

    @Test
    void aMemberThatIsDownIsNamed() {
        whileAllOwnersAreDown(at -> story.put(at, MILK, "1 l", w(2)));
        story.kill(fallbacks.getFirst());
        story.waitFor(seconds(3));

        ListOutcome.Page page = story.list(coordinator, StoryRange.ALL, 100, COMPLETE);

        assertThat(page.entries()).extracting(Reply.PageEntry::key).containsExactly(MILK);
        assertThat(page.unheard()).containsExactly(id(fallbacks.getFirst()));
    }

    @Test
    void aMemberThatIsDownIsNamedEvenIfNoKeyIsRead() {
        story.kill(fallbacks.getFirst());
        story.waitFor(seconds(3));

        ListOutcome.Page page = story.list(coordinator, StoryRange.ALL, 100, COMPLETE);

        assertThat(page.entries()).isEmpty();
        assertThat(page.unheard()).containsExactly(id(fallbacks.getFirst()));
    }

    @Test
    void theListFailsIfMembersThatAreUpCouldHideAWrite() {
        whileAllOwnersAreDown(at -> story.put(at, MILK, "1 l", w(2)));
        Reply busy = new Reply.Refused(Reply.Reason.OVERLOADED, "busy");
        story.decideFates((to, request) ->
                fallbacks.contains(to) && request instanceof Request.Read
                        ? RequestFate.answeredWith(_ -> busy)
                        : RequestFate.SENT);

        assertThat(
                        story.waitForAnswer(
                                story.clientOf(coordinator).list(100, COMPLETE), seconds(10)))
                .isInstanceOfSatisfying(
                        ListOutcome.Unavailable.class,
                        failed ->
                                assertThat(CauseText.of(failed.cause(), id(0)))
                                        .contains("n3 and n4 could not answer yet"));
    }
}
