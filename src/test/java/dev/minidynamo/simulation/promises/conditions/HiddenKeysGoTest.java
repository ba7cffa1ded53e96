package dev.minidynamo.simulation.promises.conditions;

import static dev.minidynamo.simulation.promises.conditions.ContendedKey.CLEARS;
import static dev.minidynamo.simulation.promises.conditions.ContendedKey.SEAT;
import static dev.minidynamo.simulation.story.StoryTerms.GRACE;
import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N2;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.assertThat;
import static dev.minidynamo.simulation.story.StoryTerms.bytes;
import static dev.minidynamo.simulation.story.StoryTerms.expiring;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.keys;
import static dev.minidynamo.simulation.story.StoryTerms.minutes;
import static dev.minidynamo.simulation.story.StoryTerms.nodesFile;
import static dev.minidynamo.simulation.story.StoryTerms.seconds;
import static dev.minidynamo.simulation.story.StoryTerms.text;
import static dev.minidynamo.simulation.story.StoryTerms.w;
import static dev.minidynamo.store.coordinator.operation.QuorumMode.STRICT;
import static dev.minidynamo.store.extensions.conditions.WriteCondition.ABSENT;
import static dev.minidynamo.store.extensions.conditions.WriteCondition.PRESENT;
import static dev.minidynamo.store.model.HiddenKey.PROPOSAL;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.simulation.story.RequestFate;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.simulation.story.StoryNodesFile;
import dev.minidynamo.store.antientropy.merkle.AntiEntropyOptions;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ValueToWrite;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.extensions.conditions.WriteCondition;
import dev.minidynamo.store.model.HiddenKey;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

@DisplayName("P18: proposals are settled, and hidden keys give their space back")
@Execution(ExecutionMode.CONCURRENT)
class HiddenKeysGoTest {

    private static final OperationOptions QUORUM = w(2, STRICT);

    private Story story;

    private WriteOutcome create(Key key, ValueToWrite value) {
        return story.waitForAnswer(
                story.clientOf(N1).writeIf(key, value, ABSENT, QUORUM), seconds(2));
    }

    /**
     * Leaves a proposal for each key on all nodes, as if the coordinator had died right after
     * sending it.
     */
    private void abandonProposals(List<Key> keys, WriteCondition condition) {
        story.decideFates((_, request) ->
                request instanceof Request.Write write && HiddenKey.roleOf(write.key()) == PROPOSAL
                        ? RequestFate.answeredWith(
                                _ -> new Reply.Refused(Reply.Reason.CONFLICT, ""))
                        : RequestFate.SENT);
        keys.stream()
                .map(key -> story.clientOf(N1).writeIf(key, text("Ann"), condition, QUORUM))
                .toList()
                .forEach(write -> assertThat(story.waitForAnswer(write, seconds(2))).isUnsettled());
        story.decideFates((_, _) -> RequestFate.SENT);
    }

    private boolean haveNoHiddenKeys() {
        return story.nodes().stream()
                .allMatch(node ->
                        story.isUp(node) && story.node(node).store().status().hiddenKeys() == 0);
    }

    /** Looks once a second, because the status is too costly to compute after every event. */
    private void awaitNoHiddenKeys(long limitMillis) {
        long end = story.now() + limitMillis;
        while (!haveNoHiddenKeys() && story.now() < end) {
            story.waitFor(seconds(1));
        }
        assertThat(haveNoHiddenKeys()).as("all hidden keys are gone").isTrue();
    }

    @Test
    void aProposalStaysUntilAQuorumCanSettleIt() {
        story = Story.ofNodes(3).start();
        List<Key> keys = keys(0, 1);
        abandonProposals(keys, ABSENT);
        story.nodes().forEach(node -> story.cut(node, (node + 1) % 3));
        story.waitFor(seconds(16));

        story.healNetwork();
        story.waitFor(seconds(12));

        assertThat(story.get(N2, keys.getFirst(), QUORUM)).hasValues("Ann");
    }

    @Test
    void abandonedProposalsOfManyPagesAreFinished() {
        story = Story.ofNodes(3).start();
        abandonProposals(keys(0, 40), ABSENT);

        story.waitFor(seconds(12));

        keys(0, 40).forEach(key -> assertThat(story.get(N2, key, QUORUM)).hasValues("Ann"));
        awaitNoHiddenKeys(2 * GRACE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void proposalsAreClearedIfTheirKeysCanNoLongerBeStrict(boolean becomeCarts) {
        story = Story.ofNodes(3).start();
        abandonProposals(keys(0, 60), ABSENT);

        story.restartWith(
                story.nodes(),
                becomeCarts
                        ? new StoryNodesFile(story.nodes(), 3, 2, 2, List.of("cart/", "key-"))
                        : nodesFile(story.nodes()).withCarts().r(1));

        awaitNoHiddenKeys(2 * GRACE);
        assertThat(keys(0, 60)).noneMatch(key -> story.holds(N1, key));
    }

    /**
     * Starts nodes with little memory or little disk space, as {@code scarce} says. Their grace
     * period is so long that they remove dead entries only when they need the space.
     */
    private void startSmallNodes(String scarce) {
        story =
                Story.ofNodes(3)
                        .antiEntropy(given ->
                                new AntiEntropyOptions(
                                        true,
                                        given.intervalMillis(),
                                        given.maxKeysPerRound(),
                                        given.maxKeysPerSecond(),
                                        given.youngMillis(),
                                        given.requestTimeoutMillis(),
                                        /* minTombstoneAgeMillis= */ GRACE,
                                        /* graceMillis= */ minutes(60),
                                        given.reapPeriodMillis()))
                        .stores(store ->
                                store.withLog(store.log().withReserve(24 << 10))
                                        .withMinFreeDiskBytes(32 << 10)
                                        .withIndexBytes(scarce.equals("memory") ? 24_000 : 1 << 20))
                        .start();
        if (scarce.equals("disk")) {
            story.nodes().forEach(node -> story.disk(node).setCapacityBytes(100 << 10));
        }
    }

    /** Creates values that expire until the nodes are full, and returns their number. */
    private int fill(String prefix) {
        for (int count = 0; count < 1_000; count++) {
            WriteOutcome outcome = create(key(prefix + count), expiring(bytes(400), seconds(5)));
            if (!(outcome instanceof WriteOutcome.Written)) {
                assertThat(outcome).isInstanceOf(WriteOutcome.DiskFull.class);
                return count;
            }
        }
        throw new AssertionError("the nodes do not fill up");
    }

    @ParameterizedTest
    @ValueSource(strings = {"disk", "memory"})
    @Tag("slow")
    void fullNodesRegainTheirSpaceDespiteAbandonedProposals(String scarce) {
        startSmallNodes(scarce);
        abandonProposals(keys(0, 3), ABSENT);
        int stored = fill("first/");

        story.waitFor(4 * GRACE);

        keys(0, 3).forEach(key -> assertThat(story.get(N2, key, QUORUM)).hasValues("Ann"));
        assertThat(fill("second/")).isGreaterThan(stored * 3 / 4);
    }

    @Test
    @Tag("slow")
    void refusedWritesLeaveTheReserveOfFullDisksToDeletes() {
        startSmallNodes("disk");
        int stored = 0;
        while (create(key(stored), bytes(400)) instanceof WriteOutcome.Written) {
            stored++;
        }
        for (int i = 0; i < 600; i++) {
            story.waitForAnswer(
                    story.clientOf(N1).writeIf(key(i % stored), bytes(400 + i), PRESENT, QUORUM),
                    seconds(2));
        }

        keys(0, stored).forEach(key -> story.delete(N1, key, QUORUM));
        story.waitFor(2 * GRACE);

        assertThat(fill("next/")).isGreaterThan(stored / 2);
    }

    @Test
    @Tag("slow")
    void writesOnTheOtherOwnersLeaveTheReserveOfAFullDiskToDeletes() {
        startSmallNodes("memory");
        assertThat(create(SEAT, text("Ann"))).isWritten();
        story.fillDisk(N3);
        for (int i = 0; i < 600; i++) {
            assertThat(
                            story.waitForAnswer(
                                    story.clientOf(N1)
                                            .writeIf(SEAT, text("guest " + i), PRESENT, QUORUM),
                                    seconds(2)))
                    .isWritten();
        }

        assertThat(story.tryDelete(N1, SEAT, w(3, STRICT))).isWritten();
        awaitNoHiddenKeys(3 * GRACE);
    }

    /**
     * The proposals cannot be settled while the disks are full, and an expired value is not removed
     * while its key has a proposal.
     */
    @Test
    @Tag("slow")
    void deletesFreeFullDisksIfEachExpiredValueHasAProposal() {
        startSmallNodes("disk");
        List<Key> large = keys(0, 16);
        large.forEach(key -> story.put(N1, key, expiring(bytes(3_000), seconds(3)), w(3, STRICT)));
        abandonProposals(large, PRESENT);
        for (int i = 100;
                story.tryPut(N1, key(i), bytes(100), QUORUM) instanceof WriteOutcome.Written;
                i++) {
            assertThat(i).isLessThan(1_000);
        }
        story.waitFor(4 * GRACE);

        large.forEach(key -> story.delete(N1, key, QUORUM));

        story.waitFor(4 * GRACE);

        assertThat(fill("next/")).isGreaterThan(20);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void anOwnerThatMissedTheClearingKeepsNoProposal(boolean isFull) {
        story =
                Story.ofNodes(3)
                        .withoutAntiEntropy()
                        .stores(store -> store.withMinFreeDiskBytes(isFull ? Long.MAX_VALUE : 0))
                        .start();
        story.decideFates((to, request) ->
                to == N3 && CLEARS.test(request) ? RequestFate.LOST : RequestFate.SENT);
        assertThat(create(SEAT, expiring(text("Ann"), seconds(1)))).isWritten();
        story.waitFor(seconds(2));
        assertThat(story.node(N3).store().entry(PROPOSAL.of(SEAT)).tombstone()).isFalse();
        if (isFull) {
            story.fillDisk(N3);
        }

        awaitNoHiddenKeys(7 * GRACE);

        story.waitUntil(() -> !story.holds(N3, SEAT), GRACE);
    }
}
