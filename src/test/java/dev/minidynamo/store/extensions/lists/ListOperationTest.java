package dev.minidynamo.store.extensions.lists;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.CauseText;
import dev.minidynamo.store.coordinator.CoordinatorFixture;
import dev.minidynamo.store.coordinator.CoordinatorStatus;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.KeyRange;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.replica.LargeReadLimit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** P15: a page of keys, of which each node returns those that it believes to be alive. */
class ListOperationTest {

    private static final long WRITTEN = 900_000;
    private static final Reply VALUE =
            new Reply.Found(
                    new Cell.Live(
                            CoordinatorFixture.version(WRITTEN),
                            new byte[1],
                            Cell.DEFAULT_CONTENT_TYPE,
                            Cell.NEVER));
    private static final Reply DELETED =
            new Reply.Found(new Cell.Tombstone(CoordinatorFixture.version(950_000)));

    private final CoordinatorFixture fixture = new CoordinatorFixture(3, 3, 2, 2);

    private static Reply page(boolean more, String... keys) {
        Version version = CoordinatorFixture.version(WRITTEN);
        return new Reply.Page(
                Stream.of(keys)
                        .map(key -> new Reply.PageEntry(Key.utf8(key), version, 1, Long.MAX_VALUE))
                        .toList(),
                more);
    }

    private List<String> listed() {
        return ((ListOutcome.Page) fixture.listed)
                .entries().stream().map(entry -> entry.key().toString()).toList();
    }

    /** Lets the coordinator, and then one other owner, answer the read of a key. */
    private void read(String key, Reply own, Reply other) {
        fixture.reads(2, key, own);
        fixture.reads(1, key, other);
    }

    @Test
    void keysOnWhichTwoOwnersAgreeAreListedAtOnce() {
        fixture.list(10);
        fixture.lists(0, page(false, "a", "b"));
        fixture.lists(1, page(false, "a", "b"));
        assertThat(listed()).containsExactly("a", "b");
        assertThat(fixture.coordinator.status().inFlightBytes()).isZero();
        assertThat(fixture.coordinator.status().modes())
                .extracting(CoordinatorStatus.ModeStatus::listed)
                .containsExactlyInAnyOrder(0L, 1L);
    }

    private static Cell.Live value(long writtenMillis, int bytes) {
        return new Cell.Live(
                CoordinatorFixture.version(writtenMillis),
                new byte[bytes],
                Cell.DEFAULT_CONTENT_TYPE,
                Cell.NEVER);
    }

    /** Lets the two other owners list the keys with a value, while the coordinator has its own. */
    private void agreeOn(Cell.Live agreed, Cell own, String... keys) {
        List<Reply.PageEntry> entries = new ArrayList<>();
        for (String name : keys) {
            Key key = Key.utf8(name);
            fixture.ownCopies.put(key, own);
            entries.add(
                    new Reply.PageEntry(
                            key, agreed.version(), agreed.valueBytes(), agreed.deadSinceMillis()));
        }
        fixture.listWithValues();
        fixture.lists(0, new Reply.Page(entries, false));
        fixture.lists(1, new Reply.Page(entries, false));
        fixture.silence();
    }

    private List<Cell.Live> listedValues() {
        return ((ListOutcome.Page) fixture.listed).values().stream().flatMap(List::stream).toList();
    }

    @Test
    void agreedValuesComeFromTheCoordinatorsStoreAndCountAsRequests() {
        Cell.Live agreed = value(WRITTEN, LargeReadLimit.MAX_SMALL_BYTES);

        agreeOn(agreed, agreed, "a", "b", "c");

        assertThat(listedValues()).containsExactly(agreed, agreed, agreed);
        assertThat(fixture.listCost).as("three pages and three values, in reads").isEqualTo(2);
        assertThat(fixture.coordinator.status().inFlightBytes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {WRITTEN - 1, WRITTEN + 1})
    void anOwnCopyOfAnotherVersionIsNotListed(long ownMillis) {
        Cell.Live agreed = value(WRITTEN, 1);

        agreeOn(agreed, value(ownMillis, 1), "a");

        assertThat(fixture.listed).isNull();
        fixture.reads(2, "a", new Reply.Found(agreed));
        assertThat(listedValues()).containsExactly(agreed);
    }

    @Test
    void anOwnCopyThatHasExpiredByTheCoordinatorsClockIsNotListed() {
        Cell.Live expired =
                new Cell.Live(
                        CoordinatorFixture.version(WRITTEN),
                        new byte[1],
                        Cell.DEFAULT_CONTENT_TYPE,
                        WRITTEN + 1);

        agreeOn(expired, expired, "a");

        assertThat(fixture.listed).isNull();
        read("a", new Reply.Found(expired), new Reply.Found(expired));
        assertThat(listedValues()).isEmpty();
    }

    @Test
    void aLargeValueIsRequestedFromTheReplicaWhichLimitsSuchReads() {
        Cell.Live large = value(WRITTEN, LargeReadLimit.MAX_SMALL_BYTES + 1);

        agreeOn(large, large, "a");

        assertThat(fixture.listed).isNull();
        fixture.reads(2, "a", new Reply.Found(large));
        assertThat(listedValues()).containsExactly(large);
    }

    @Test
    void aReadDecidesAboutAKeyThatOneOwnerOmits() {
        fixture.list(10);
        fixture.lists(2, page(false, "a", "b", "c"));
        assertThat(fixture.coordinator.status().inFlightBytes()).isPositive();
        fixture.lists(1, page(false, "c"));
        fixture.silence();
        read("a", VALUE, DELETED);
        read("b", VALUE, new Reply.Missing());
        assertThat(listed()).containsExactly("b", "c");
    }

    @Test
    void aKeyThatCannotBeReadFailsThePage() {
        fixture.list(10);
        fixture.lists(2, page(false, "a"));
        fixture.lists(1, page(false));
        fixture.silence();
        read("a", VALUE, CoordinatorFixture.FAILED);
        fixture.reads(0, "a", CoordinatorFixture.FAILED);
        assertThat(whyRefused()).contains("the key a");
    }

    @Test
    void thePageEndsWhereTheFirstNodeStopped() {
        fixture.list(10);
        fixture.lists(0, page(true, "a"));
        fixture.lists(1, page(false, "a", "b"));
        assertThat(listed()).containsExactly("a");
        assertThat(((ListOutcome.Page) fixture.listed).next()).isEqualTo(Key.utf8("a"));
    }

    @Test
    void aReversePageEndsWhereTheFirstNodeStopped() {
        fixture.list(new Request.ListKeys(KeyRange.ALL, /* reverse= */ true, 10));
        fixture.lists(0, page(true, "c", "b"));
        fixture.lists(1, page(false, "c", "b", "a"));

        assertThat(listed()).containsExactly("c", "b");
        assertThat(((ListOutcome.Page) fixture.listed).next()).isEqualTo(Key.utf8("b"));
    }

    @Test
    void listsLeaveHalfOfTheMemoryToSingleRequests() {
        Reply longKeys =
                page(
                        false,
                        IntStream.range(0, 100)
                                .mapToObj("%01000d"::formatted)
                                .toArray(String[]::new));
        for (int i = 0; i < 1_000 && fixture.listed == null; i++) {
            fixture.list(100);
            fixture.lists(2, longKeys);
        }
        assertRefused(0, "c is overloaded");

        fixture.get(2, QuorumMode.SLOPPY);
        read(CoordinatorFixture.KEY.toString(), VALUE, VALUE);
        assertThat(fixture.read).isInstanceOf(ReadOutcome.Value.class);
    }

    @Test
    void aPageOfWhichNothingIsLeftIsFollowedByTheNext() {
        fixture.list(1);
        fixture.lists(2, page(true, "a"));
        fixture.lists(1, page(false, "b"));
        fixture.silence();
        read("a", VALUE, DELETED);
        assertThat(fixture.listed).isNull();
        fixture.lists(1, page(false, "b"));
        fixture.lists(2, page(false, "b"));
        assertThat(listed()).containsExactly("b");
    }

    @Test
    void aNodeThatStillCopiesPartitionsDoesNotCount() {
        fixture.list(10);
        fixture.lists(0, 1, page(false));
        fixture.lists(1, page(false));
        assertThat(fixture.listed).isNull();
        fixture.lists(2, CoordinatorFixture.FAILED);
        assertRefused(
                1,
                "%s is still catching up; %s did not answer within 1 s"
                        .formatted(fixture.id(0), fixture.id(2)));
    }

    @Test
    void aRefusalCountsTheNodesThatAnswerAndNamesThoseThatAreDown() {
        fixture.down(0);
        fixture.down(1);
        fixture.list(10);
        assertThat(fixture.listed).isNull();
        fixture.lists(2, page(false));
        List<NodeId> down = Stream.of(fixture.id(0), fixture.id(1)).sorted().toList();
        assertRefused(1, "c cannot reach " + NodeId.list(down));
    }

    @Test
    void aRefusalPassesOnWhyANodeHasRefused() {
        fixture.list(10);
        fixture.lists(0, CoordinatorFixture.NOT_SYNCHRONISED);
        fixture.lists(1, new Reply.Failed(Reply.Failure.BROKEN, "reset"));
        fixture.lists(2, page(false));
        assertRefused(
                1,
                "%s has refused: it lost its disk; The connection to %s has failed"
                        .formatted(fixture.id(0), fixture.id(1)));
    }

    private String whyRefused() {
        return CauseText.of(((ListOutcome.Unavailable) fixture.listed).cause(), new NodeId("c"));
    }

    private void assertRefused(int answered, String causes) {
        ListOutcome.Unavailable refusal = (ListOutcome.Unavailable) fixture.listed;
        assertThat(whyRefused()).contains(causes.split("; "));
        assertThat(refusal.answered()).isEqualTo(answered);
    }

    @Test
    void whileAllMembersCopyEachListsTwiceAndReadsDecide() {
        fixture.list(10);
        for (String key : List.of("a", "b")) {
            for (int node = 0; node < 3; node++) {
                fixture.lists(node, 1, page(false, key, "c"));
            }
        }
        fixture.silence();
        read("a", VALUE, VALUE);
        read("b", VALUE, VALUE);
        read("c", VALUE, DELETED);
        assertThat(listed()).containsExactly("a", "b");
    }
}
