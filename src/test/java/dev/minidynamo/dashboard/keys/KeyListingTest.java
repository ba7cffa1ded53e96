package dev.minidynamo.dashboard.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.api.ValueLabel;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.dashboard.copies.KeyCopyComparison;
import dev.minidynamo.dashboard.copies.SampleCopies;
import dev.minidynamo.dashboard.keys.web.KeyShareCell;
import dev.minidynamo.dashboard.lag.FolderLag;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.storage.index.KeyFolderPage;
import dev.minidynamo.store.storage.index.KeyFolderPage.Tally;
import dev.minidynamo.store.storage.index.KeyFolderQuery;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How the counts of the nodes become one list. */
class KeyListingTest {

    private static final KeyFolderQuery QUERY = new KeyFolderQuery("", "", "", 3);
    private static final String FIRST = "n1 n2 n3";
    private static final String SECOND = "n2 n3 n4";
    private static final CountContext QUIET = new CountContext(Set.of(), Set.of(), 1_000);

    private static Tally keys(long count) {
        return new Tally(count, 10 * count, count, 1);
    }

    private static KeyFolderPage folder(Map<String, Tally> byOwners) {
        return new KeyFolderPage(
                List.of(new KeyFolderPage.Row("f/", "f/1", 0, byOwners)), byOwners);
    }

    private static KeyFolderPage page(long writtenMillis, String... keys) {
        Map<String, Tally> one = Map.of(FIRST, new Tally(1, 5, 1, writtenMillis));
        return new KeyFolderPage(
                Stream.of(keys)
                        .map(key ->
                                new KeyFolderPage.Row(key.replaceFirst("/.*", "/"), key, 0, one))
                        .toList(),
                Map.of());
    }

    @Test
    void eachKeyIsCountedOnceAlthoughNoNodeHasAllAndOneIsDead() {
        Map<String, KeyFolderPage> pages =
                Map.of(
                        "n1",
                        folder(Map.of(FIRST, keys(7))),
                        "n3",
                        folder(Map.of(FIRST, keys(7), SECOND, keys(4))),
                        "n4",
                        folder(Map.of(SECOND, keys(4))));

        KeyCount count = KeyListing.of(QUERY, pages, true, QUIET, "").rows().getFirst().count();

        assertThat(count.tally().keys()).isEqualTo(11);
        assertThat(count.tally().bytes()).isEqualTo(110);
        assertThat(count.about()).isEmpty();
        assertThat(count.shares())
                .isEqualTo(
                        Map.of(
                                "n1",
                                FolderLag.notOld(7, 7),
                                "n3",
                                FolderLag.notOld(11, 11),
                                "n4",
                                FolderLag.notOld(4, 4)));
        assertThat(KeyListing.of(QUERY, pages, false, QUIET, "").total().about())
                .isEqualTo("about ");
    }

    @ParameterizedTest
    @CsvSource({"2, 2", "9, 9", "7, 8"})
    void aNodeWithOtherKeysMakesTheCountUncertainButDoesNotChangeIt(long keys, long hash) {
        KeyFolderPage whole = folder(Map.of(FIRST, keys(7)));
        KeyFolderPage other = folder(Map.of(FIRST, new Tally(keys, 10 * keys, hash, 1)));

        KeyCount count =
                KeyListing.of(QUERY, Map.of("n1", whole, "n2", other, "n3", whole), true, QUIET, "")
                        .total();

        assertThat(count.tally().keys()).isEqualTo(7);
        assertThat(count.certain()).isFalse();
        assertThat(count.shares().get("n2")).isEqualTo(FolderLag.notOld(keys, 7));
    }

    @Test
    void aJoiningNodeMissesWhatTheFormerOwnerHasYetToMove() {
        KeyFolderPage whole = folder(Map.of(SECOND, keys(10)));
        Map<String, KeyFolderPage> pages =
                Map.of(
                        "n1",
                        folder(Map.of(SECOND, keys(8))),
                        "n2",
                        whole,
                        "n3",
                        whole,
                        "n4",
                        folder(Map.of(SECOND, keys(3))));
        CountContext joining = new CountContext(Set.of("n4"), Set.of(), 1_000);

        Map<String, FolderLag> shares =
                KeyListing.of(QUERY, pages, true, joining, "").total().shares();

        assertThat(KeyShareCell.remark(shares.get("n1"))).isEqualTo("8 to move");
        assertThat(KeyShareCell.remark(shares.get("n2"))).isEmpty();
        assertThat(KeyShareCell.remark(shares.get("n4"))).isEqualTo("7 missing");
        assertThat(shares.get("n4").percent()).isEqualTo("30 %");
    }

    @Test
    void theBarOfANodeThatIsBehindLeavesOutItsOldCopies() {
        assertThat(shareOf(new Tally(100, 5, 1, 1, 8, 20), true)).isEqualTo("60: 40 old");
        assertThat(shareOf(new Tally(90, 5, 2, 1, 8, 20), true)).isEqualTo("60: 40 to get");
        assertThat(shareOf(new Tally(60, 5, 2, 1, 8, 20), true)).isEqualTo("60: 40 missing");
        assertThat(shareOf(new Tally(100, 5, 1, 1, 8, 60), true)).isEqualTo("no bar: some are old");
        assertThat(shareOf(new Tally(103, 5, 2, 1, 8, 60), true)).isEqualTo("103: 3 only here");
        assertThat(shareOf(new Tally(100, 5, 1, 1, 8, 59), false))
                .as("under traffic")
                .isEqualTo("100: ");
    }

    /**
     * n1 and n2 have the same copies, and n3 is on the other side of a split. Each row has the
     * tallies of n1 and of n3, and then the expected remarks about these two nodes.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    # keys, key hash, newest, recent: of n1 and n2, and of n3
                    only n3 has the newest value | 1 1 10 1 | 1 1 20 1 | some are old  | ''
                    only n3 has written          | 9 1 10 0 | 9 1 20 2 | 2 old         | ''
                    only n3 has a new key        | 0 0 0 0  | 1 1 20 1 | 1 missing     | ''
                    n3 may have deleted a key    | 9 1 10 0 | 8 2 10 0 | copies differ | copies differ
                    both sides have written      | 9 1 10 2 | 9 1 20 2 | some are old  | copies differ
                    n3 has written less, later   | 9 1 10 5 | 9 1 20 2 | some are old  | 3 old
                    """)
    void inASplitTheTotalBlamesOnlyNodesThatAreKnownToLackAWrite(
            String what, String ofN1, String ofN3, String remarkOfN1, String remarkOfN3) {
        KeyCount total =
                KeyCount.of(
                        Map.of("n1", tally(ofN1, 7), "n2", tally(ofN1, 7), "n3", tally(ofN3, 8)),
                        true,
                        new CountContext(Set.of("n1", "n2", "n3"), Set.of(), 0));

        assertThat(KeyShareCell.remark(total.shares().get("n1"))).isEqualTo(remarkOfN1);
        assertThat(KeyShareCell.remark(total.shares().get("n3"))).isEqualTo(remarkOfN3);
        assertThat(total.shares().get("n3").differs()).isEqualTo(!remarkOfN3.isEmpty());
    }

    /** The total and the row must agree regardless of which nodes are behind on other keys. */
    @ParameterizedTest
    @CsvSource({"''", "n1", "n3", "n1 n2", "n1 n3", "n1 n2 n3"})
    void theTotalOfOneKeyAgreesWithItsRow(String behind) {
        Map<String, KeyFolderPage> pages =
                Map.of(
                        "n1", folder(tally("1 1 10 1", 7)),
                        "n2", folder(tally("1 1 10 1", 7)),
                        "n3", folder(tally("1 1 20 1", 8)));
        CountContext context = new CountContext(Set.of(behind.split(" ")), Set.of(), 1_000);

        KeyListing listing = KeyListing.of(QUERY, pages, true, context, "");

        assertThat(listing.total().shares())
                .isEqualTo(listing.rows().getFirst().count().shares())
                .containsEntry("n3", FolderLag.notOld(1, 1));
    }

    private static Map<String, Tally> tally(String figures, long cellHash) {
        long[] of = Stream.of(figures.split(" ")).mapToLong(Long::parseLong).toArray();
        return of[0] == 0
                ? Map.of()
                : Map.of(FIRST, new Tally(of[0], of[0], of[1], of[2], cellHash, of[3]));
    }

    /** Counts a folder of which n1 and n3 have 100 keys, 60 of them recent. */
    private static KeyCount countWith(Tally ofN2, boolean behind) {
        Map<String, Tally> whole = Map.of(FIRST, new Tally(100, 9, 1, 1, 7, 60));
        return KeyCount.of(
                Map.of("n1", whole, "n2", Map.of(FIRST, ofN2), "n3", whole),
                true,
                behind ? new CountContext(Set.of("n2"), Set.of(), 0) : QUIET);
    }

    private static String shareOf(Tally ofN2, boolean behind) {
        FolderLag share = countWith(ofN2, behind).shares().get("n2");
        return (share.hasBar() ? share.current() : "no bar") + ": " + KeyShareCell.remark(share);
    }

    @Test
    void onlyABarThatIsNotFullHasAPercentage() {
        assertThat(FolderLag.notOld(999, 1_000).percent()).isEqualTo("99 %");
        assertThat(FolderLag.withOldCopies(100, 100, 70).percent()).isEqualTo("30 %");
        assertThat(FolderLag.notOld(100, 100).percent()).isEmpty();
        assertThat(FolderLag.withOldCopies(90, 100, 0).percent()).isEmpty();
    }

    @Test
    void otherValuesOfTheSameKeysMakeOnlyTheSizeUncertain() {
        KeyCount count = countWith(new Tally(100, 5, 1, 1, 8, 20), true);
        assertThat(count.about()).isEmpty();
        assertThat(count.aboutSize()).isEqualTo("about ");
    }

    @Test
    void aPageHasTheFirstRowsOfAllNodesAndAFolderOfOneKeyIsThatKey() {
        KeyListing listing =
                KeyListing.of(
                        QUERY,
                        Map.of(
                                "n1",
                                page(1, "z/only", "b", "c"),
                                "n2",
                                page(2, "z/only", "a", "b"),
                                "n4",
                                page(0)),
                        true,
                        QUIET,
                        "");

        assertThat(listing.rows()).extracting(KeyListing.Row::name).containsExactly("z/only", "a");
        assertThat(listing.rows()).noneMatch(KeyListing.Row::folder);
        assertThat(KeyListing.nameOf(listing.next())).isEqualTo("a");
        assertThat(listing.rows().getFirst().count().shares())
                .isEqualTo(
                        Map.of(
                                "n1",
                                FolderLag.withOldCopies(1, 1, 0),
                                "n2",
                                FolderLag.notOld(1, 1),
                                "n4",
                                FolderLag.notOld(0, 0)));
        assertThat(listing.rows().getLast().count().shares().get("n1"))
                .isEqualTo(FolderLag.notOld(0, 1));
        assertThatThrownBy(() -> KeyListing.nameOf("?")).hasMessageContaining("not valid");
    }

    @Test
    void aKeyShowsItsNewestValueAndIsLeftOutIfItsNewestWriteIsADelete() {
        ClusterSnapshot cluster =
                new SampleCopies()
                        .copy("a", "old", 9_000, "n1", "n3")
                        .copy("a", "new", 5_000, "n2")
                        .copy("b", "old", 9_000, "n1")
                        .copy("b", null, 5_000, "n2")
                        .copy("c", "\0", 5_000, "n1")
                        .in(SampleSnapshots.healthy(3));
        Map<Key, KeyCopyComparison> copies =
                cluster.copies().rows().stream()
                        .collect(Collectors.toMap(KeyCopyComparison::key, key -> key));
        KeyFolderQuery query = new KeyFolderQuery("", "", "", 9);

        KeyListing listing =
                KeyListing.of(query, Map.of("n1", page(1, "a", "b", "c", "d")), true, QUIET, "");

        assertThat(listing.withValues(copies).rows())
                .extracting(KeyListing.Row::name, KeyListing.Row::values)
                .containsExactly(
                        tuple("a", List.of(new ValueLabel("new", true))),
                        tuple("c", List.of(new ValueLabel("binary or large", false))),
                        tuple("d", List.of()));
    }

    @ParameterizedTest
    @CsvSource({"3000, 5000", "5400, 5400", "8000, 5000"})
    void theMissedWritesBeginWithTheOldestHintOrWithAnEndInItsSecond(
            long endMillis, long sinceMillis) {
        Map<String, Object> hints = Map.of("target", "n2", "count", 1, "oldestAgeMillis", 4_000);
        ClusterSnapshot hinted =
                SampleSnapshots.told(
                        SampleSnapshots.healthy(3),
                        "n1",
                        Map.of(
                                "clock",
                                Map.of("wallMillis", 9_000),
                                "hints",
                                Map.of("targets", List.of(hints))));
        NodeProcessView killed =
                new NodeProcessView(
                        new NodeId("n2"),
                        "n2:1",
                        ProcessState.KILLED,
                        null,
                        endMillis,
                        137,
                        0,
                        "",
                        true);
        NodeSnapshot dead =
                new NodeSnapshot(killed, NodeCondition.DOWN, 0, NodeSnapshot.LastReport.NOTHING);

        assertThat(CountContext.sinceMillis(SampleSnapshots.with(hinted, dead)))
                .isEqualTo(sinceMillis);
    }
}
