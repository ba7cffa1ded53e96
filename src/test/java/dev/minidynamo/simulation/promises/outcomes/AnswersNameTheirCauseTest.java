package dev.minidynamo.simulation.promises.outcomes;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.N4;
import static dev.minidynamo.simulation.story.StoryTerms.id;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.CauseText;
import dev.minidynamo.simulation.story.RequestFate;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.conditions.WriteCondition;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Request;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.function.Predicate;

/** Each answer says which quorum applied, which nodes counted, and why the others did not. */
@Execution(ExecutionMode.CONCURRENT)
class AnswersNameTheirCauseTest {

    private Story story;
    private Key key;

    /** Starts a cluster, and chooses a key whose owners are n1, n2 and n3. */
    private void start(int nodes, int... dead) {
        story = Story.ofNodes(nodes).start();
        int number = 0;
        do {
            key = key(number++);
        } while (nodes > 3 && story.node(N1).ring().isOwner(id(N4), key));
        for (int node : dead) {
            story.killFor(node, minutes(10));
        }
        story.waitFor(seconds(dead.length == 0 ? 0 : 5));
    }

    private String put(OperationOptions options) {
        return CauseText.of(story.tryPut(N1, key, options), id(N1));
    }

    private String get(OperationOptions options) {
        return CauseText.of(
                story.waitForAnswer(story.clientOf(N1).get(key, options), seconds(5)), id(N1));
    }

    private WriteOutcome writeIfAbsent() {
        var write = story.clientOf(N1).writeIf(key, text("v"), WriteCondition.ABSENT, w(2, STRICT));
        return story.waitForAnswer(write, seconds(5));
    }

    private String putIfAbsent() {
        return CauseText.of(writeIfAbsent(), id(N1));
    }

    private void loseWritesToOtherNodes(Predicate<Key> ofKey) {
        story.decideFates((_, request) ->
                request instanceof Request.Write write && ofKey.test(write.key())
                        ? RequestFate.LOST
                        : RequestFate.SENT);
    }

    @Test
    void aQuorumOutOfReachNamesTheNodeThatIsMissing() {
        start(3, N2);

        assertThat(put(w(3)))
                .isEqualTo(
                        "The write needs 3 nodes (W=3), but n1 can reach only itself and n3. n1"
                                + " cannot reach n2. Nothing was stored.");
        assertThat(put(w(3, STRICT)))
                .isEqualTo(
                        "A strict write needs 3 of the owners n1, n2 and n3 (W=3), but n1 can reach"
                                + " only itself and n3. n1 cannot reach n2. Nothing was stored.");
        assertThat(get(r(3)))
                .isEqualTo(
                        "The read needs 3 answers (R=3), but n1 can reach only itself and n3. n1"
                                + " cannot reach n2.");
    }

    @Test
    void aSuccessNamesTheNodesThatCountAndTheHint() {
        start(3, N2);

        assertThat(get(r(2)))
                .isEqualTo(
                        "n1 and n3 have answered (R=2). n1 cannot reach n2. No node that has"
                                + " answered has the key.");
        assertThat(put(w(2)))
                .isEqualTo(
                        "n1 and n3 have stored it (W=2). n1 cannot reach n2, and keeps a hint for"
                                + " it.");
    }

    @Test
    void silentNodesAreNamedWithTheTimeout() {
        start(3);
        story.cut(N1, N2);
        story.cut(N1, N3);

        assertThat(put(w(2)))
                .matches(
                        "The write needs 2 nodes \\(W=2\\), but only n1 has confirmed it\\. n2 and"
                                + " n3 did not answer within \\d+ m?s\\. The write may still take"
                                + " effect\\.");
    }

    /** The calls of both rounds wait for n3, and either of them can fail first. */
    @ParameterizedTest
    @ValueSource(ints = {100, 200, 300, 400, 500})
    void aStrictWriteNamesTheFailureOfAnOwnerThatAnswersNeitherRound(int killedAfterMillis) {
        start(3);
        story.pauseFor(N3, minutes(10));
        var write = story.clientOf(N1).put(key, text("v"), w(3, STRICT));
        story.waitFor(killedAfterMillis);
        story.killFor(N3, minutes(10));

        assertThat(CauseText.of(story.waitForAnswer(write, seconds(5)), id(N1)))
                .containsPattern(
                        "only n1 and n2 have confirmed it. (n3 did not answer|The connection to n3"
                                + " has failed)");
    }

    @Test
    void aReadOfADeletedKeyNamesTheDelete() {
        start(3);
        story.delete(N1, key, w(3));

        assertThat(get(r(2))).endsWith("The newest version is a delete.");
    }

    @Test
    void aStrictWriteNamesTheQuorumOfItsFirstRound() {
        start(3);
        story.cut(N1, N2);
        story.cut(N1, N3);

        assertThat(put(w(2, STRICT)))
                .contains("first has to read the version on 2 of the owners", "(N-W+1=2)")
                .endsWith("Nothing was stored.");
    }

    @Test
    void aHintOnTheCoordinatorsDiskDoesNotCount() {
        start(3, N2);
        story.cut(N1, N3);

        assertThat(put(w(2)))
                .contains(
                        "only n1 has confirmed it. n1 cannot reach n2, and keeps a hint for it. n3"
                                + " did not answer")
                .containsOnlyOnce("A hint on the same disk as n1's copy does not count.");
    }

    @Test
    void aFallbackCountsOnlyInSloppyModeAndOnlyIfItKnowsTheKey() {
        start(4, N2, N3);

        assertThat(get(r(2)))
                .isEqualTo(
                        "The read needs 2 answers (R=2), but only n1 counts. n1 cannot reach n2 and"
                                + " n3. The fallback n4 does not count without a hint of the key.");
        assertThat(put(w(2, STRICT)))
                .isEqualTo(
                        "A strict write needs 2 of the owners n1, n2 and n3 (W=2), but n1 can reach"
                            + " only itself. n1 cannot reach n2 and n3. The fallback n4 does not"
                            + " count. Nothing was stored.");
        assertThat(put(w(2)))
                .matches(
                        "n1 and n4 have stored it \\(W=2\\)\\. n4 stands in for n[23]\\. n1 cannot"
                                + " reach .*");
    }

    @Test
    void aRefusalAlsoNamesADeadNodeThatCouldHaveStoodIn() {
        start(4, N2, N3, N4);

        assertThat(put(w(2))).contains("n1 cannot reach n2, n3 and n4.");
    }

    @Test
    void aConditionalWriteNamesItsAgreementOrItsCondition() {
        start(3, N2);

        assertThat(putIfAbsent())
                .startsWith(
                        "The owners have agreed on the write, and n1 and n3 have stored it (W=2).");
        assertThat(putIfAbsent())
                .isEqualTo(
                        "The condition is false: the key has a value that was written through n1."
                                + " n1 and n3 have answered (a quorum of 2). n1 cannot reach n2."
                                + " Nothing was changed.");

        story.killFor(N3, minutes(10));
        story.waitFor(seconds(5));
        assertThat(putIfAbsent())
                .isEqualTo(
                        "A conditional write has to read from 2 of the owners n1, n2 and n3 (a"
                            + " quorum of 2), but n1 can reach only itself. n1 cannot reach n2 and"
                            + " n3. The write has not taken effect, and never will.");
    }

    @Test
    void aNodeThatHasOnlyAgreedHasNotStoredTheWrite() {
        start(3);
        loseWritesToOtherNodes(Key::isHidden);

        WriteOutcome write = writeIfAbsent();

        assertThat(CauseText.of(write, id(N1)))
                .startsWith(
                        "A conditional write needs the agreement of 2 of the owners n1, n2 and n3"
                                + " (W=2), but only n1 has agreed.");
        assertThat(write.cause().committedCopies()).isZero();
    }

    @Test
    void anAgreedWriteCountsTheNodesThatHaveStoredIt() {
        start(3);
        loseWritesToOtherNodes(key::equals);

        WriteOutcome write = writeIfAbsent();

        assertThat(CauseText.of(write, id(N1)))
                .startsWith(
                        "The write was agreed, and has to be stored on 2 of the owners n1, n2 and"
                                + " n3 (W=2), but only n1 has confirmed it.");
        assertThat(write.cause().committedCopies()).isOne();
    }

    @Test
    void anAgreedWriteCountsItsCopiesAlsoIfTheOtherOwnersAreFull() {
        start(3);
        story.decideFates((to, request) -> {
            if (request instanceof Request.Write write && write.key().equals(key)) {
                story.fillDisk(to);
            }
            return RequestFate.SENT;
        });
        var large =
                story.clientOf(N1)
                        .writeIf(
                                key,
                                text("x".repeat(1 << 16)),
                                WriteCondition.ABSENT,
                                w(2, STRICT));

        assertThat(story.<WriteOutcome>waitForAnswer(large, seconds(5)))
                .isInstanceOfSatisfying(
                        WriteOutcome.DiskFull.class,
                        write ->
                                assertThat(write.acks())
                                        .isEqualTo(write.cause().committedCopies())
                                        .isOne());
    }

    @Test
    void aWriteThatFailsToFinishAnEarlierOneIsNotSaidToBeAgreed() {
        start(3);
        story.pauseHints(N1);
        loseWritesToOtherNodes(hidden -> HiddenKey.roleOf(hidden) == HiddenKey.PROPOSAL);
        assertThat(writeIfAbsent()).isInstanceOf(WriteOutcome.Unsettled.class);
        loseWritesToOtherNodes(key::equals);

        WriteOutcome second = writeIfAbsent();

        assertThat(CauseText.of(second, id(N1)))
                .startsWith(
                        "A conditional write first has to finish an earlier one, and store it on 2"
                                + " of the owners")
                .endsWith("The write has not taken effect, and never will.");
        assertThat(second.cause().committedCopies()).isZero();
    }

    @Test
    void aStrictReadCountsTheNodesThatHoldItsValue() {
        start(3);
        story.pauseHints(N1);
        loseWritesToOtherNodes(key::equals);
        story.tryPut(N1, key, w(2));

        ReadOutcome read =
                story.waitForAnswer(story.clientOf(N1).get(key, r(3, STRICT)), seconds(5));

        assertThat(CauseText.of(read, id(N1))).contains("(W=2), but only n1 has confirmed it.");
        assertThat(read)
                .isInstanceOfSatisfying(
                        ReadOutcome.Unavailable.class,
                        failed -> {
                            assertThat(failed.needed()).isEqualTo(2);
                            assertThat(failed.answered()).isOne();
                        });
    }

    @Test
    void fullNodesAreNamedTogetherFromTheirFirstRefusalOn() {
        start(3);
        story.fillDisk(N2);
        story.fillDisk(N3);
        String large = "x".repeat(1 << 16);

        assertThat(CauseText.of(story.tryPut(N1, key, large, w(2)), id(N1)))
                .contains(
                        "n2 and n3 have no room: the disk is full; delete keys, or free at least");
    }
}
