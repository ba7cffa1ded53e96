package dev.minidynamo.dashboard.keys.web;

import static dev.minidynamo.api.NodeCondition.DOWN;
import static dev.minidynamo.api.NodeCondition.UP;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.dashboard.AbstractDashboardTest;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.dashboard.keys.KeyCount;
import dev.minidynamo.dashboard.keys.KeyListCache.Count;
import dev.minidynamo.dashboard.keys.KeyListing;
import dev.minidynamo.dashboard.keys.KeysAddress;
import dev.minidynamo.dashboard.keys.KeysException;
import dev.minidynamo.dashboard.lag.FolderLag;
import dev.minidynamo.dashboard.lag.FolderLag.Missed;
import dev.minidynamo.dashboard.live.ClusterView;
import dev.minidynamo.dashboard.live.Fragment;
import dev.minidynamo.dashboard.live.FragmentRenderer;
import dev.minidynamo.dashboard.live.Moment;
import dev.minidynamo.store.storage.index.KeyFolderPage.Tally;

import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** What the list of the page Keys says of a count. */
class KeysHtmlTest extends AbstractDashboardTest {

    private static final FolderLag WHOLE = FolderLag.notOld(2_000, 2_000);
    private static final FolderLag ONE = FolderLag.notOld(1, 1);

    private final long anHourAgo = System.currentTimeMillis() - Duration.ofHours(1).toMillis();

    @Autowired private FragmentRenderer renderer;

    private ClusterSnapshot sample = SampleSnapshots.healthy(3);
    private List<KeyListView.Job> jobs = List.of();
    private boolean readOnly;

    private String html(String query, Supplier<Count> counter) {
        ClusterView cluster = ClusterView.of(sample, Map.of());
        Moment moment = new Moment(sample, cluster, null, List.of(), 0, false, 0);
        KeyListView view = KeyListView.of(KeysAddress.parse(query), counter, moment, jobs);
        Fragment list = view.asFragment(cluster.heads(), readOnly);
        return renderer.render(List.of(list)).get("key-list");
    }

    private Supplier<Count> counted(KeyCount total, String next, KeyListing.Row... rows) {
        return () -> new Count(new KeyListing(List.of(rows), total, next, ""), 1, null, false);
    }

    private Document list(String query, KeyListing.Row... rows) {
        return Jsoup.parse(
                html(query, counted(rows.length == 0 ? null : rows[0].count(), null, rows)));
    }

    private KeyListing.Row row(
            String name, Map<String, FolderLag> shares, Map<String, Missed> missed) {
        boolean folder = name.endsWith("/");
        Tally tally = new Tally(folder ? 2_000 : 1, 2_048, 0, anHourAgo);
        KeyCount count = new KeyCount(tally, missed.isEmpty(), true, shares, missed);
        return new KeyListing.Row(KeysAddress.ofBytes(name), folder, "", name, count, 0, List.of());
    }

    private KeyListing.Row folder(FolderLag ofN2) {
        return row("user/", Map.of("n1", WHOLE, "n2", ofN2, "n3", WHOLE), Map.of());
    }

    @Test
    void aNodeThatIsBehindHasAShortBarAndSaysWhatItLacks() {
        Document list = list("", folder(FolderLag.notOld(20, 2_000)));

        assertThat(list.select("#total").text()).isEqualTo("2,000 keys, 2.0 KiB");
        assertThat(list.select("#list-rows tr > *").eachText())
                .containsExactly(
                        "user/",
                        "2,000",
                        "2.0 KiB",
                        "1 h ago",
                        "2,000",
                        "20 1,980 missing",
                        "2,000");
        assertThat(list.select("#all-rows [data-differs]").text())
                .isEqualTo("20 1 % 1,980 missing");
        assertThat(list.select("#list-rows progress").eachAttr("value"))
                .containsExactly("2000", "20", "2000");
    }

    @Test
    void aDeadNodeHasMissedWritesAndItsEarlierCountIsNotShown() {
        sample = SampleSnapshots.snapshot(UP, DOWN, UP);
        Map<String, Missed> missed = Map.of("n2", new Missed(5, 2_000));

        Document list =
                list(
                        "",
                        row("a/", Map.of("n1", WHOLE, "n3", WHOLE), missed),
                        row("b", Map.of("n1", ONE, "n3", ONE), missed),
                        folder(WHOLE));

        assertThat(list.select("#total").text()).startsWith("about 2,000 keys");
        assertThat(list.select("#list-rows [data-node=n2]").eachText())
                .containsExactly("– 5 missed", "missed", "–not known");
        assertThat(list.select("#list-rows [data-differs] progress").eachAttr("value"))
                .containsExactly("1995");
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1, false, false, ✓, false",
        "1, 1, true, false, old, true",
        "0, 1, false, false, missing, true",
        "0, 0, false, false, '', false",
        "0, 0, false, true, …a write is under way, false"
    })
    void theCellOfAKeySaysWhatItsNodeHas(
            int keys, int owned, boolean old, boolean pending, String text, boolean differs) {
        FolderLag share =
                old ? FolderLag.withOldCopies(keys, owned, 0) : FolderLag.notOld(keys, owned);
        share = pending ? share.asPending() : share;

        var cell =
                list("", row("k", Map.of("n2", share), Map.of()))
                        .select("#list-rows [data-node=n2]");

        assertThat(cell.text()).isEqualTo(text);
        assertThat(cell.hasAttr("data-differs")).isEqualTo(differs);
        assertThat(cell.hasAttr("data-unowned")).isEqualTo(text.isEmpty());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    prefix=           |    | No keys yet. Load 100 sample keys
                    prefix=a          |    | No key begins with this prefix. Only keys are searched, not values. Find *a*, which looks in the whole key.
                    find=*a*          |    | No key matches this pattern. Only keys are searched, not values.
                    prefix=&cursor=YQ |    | No more keys.
                    prefix=           | YQ | This page has no keys, but the next may have.
                    """)
    void anEmptyPageSaysWhy(String query, String next, String text) {
        Document list = Jsoup.parse(html(query, counted(null, next)));

        assertThat(list.select("#no-rows").text()).isEqualTo(text);
        assertThat(list.select("#next")).hasSize(next == null ? 0 : 1);
    }

    @ParameterizedTest
    @CsvSource({
        "prefix=, false, import export new-key memory free-disk open-guide",
        "prefix=user/, false, delete-folder import export new-key",
        "prefix=user/&key=user/1, false, import export new-key",
        "find=user/*, false, import new-key",
        "prefix=user/, true, export"
    })
    void theListOffersOnlyWhatCanBeDone(String query, boolean readOnly, String ids) {
        this.readOnly = readOnly;

        Document list = list(query, folder(WHOLE));

        assertThat(list.select("#list-buttons a, #list-room tr, #open-guide").eachAttr("id"))
                .containsExactly(ids.split(" "));
    }

    @Test
    void aFailedCountIsShownWithTheJobsAndTextStaysText() {
        jobs =
                List.of(
                        new KeyListView.Job("1", "keys?job=1", "<i>", "is running. <b>", null),
                        new KeyListView.Job("2", "keys?job=2", "Delete a/", "is done.", true));

        Document list =
                Jsoup.parse(
                        html(
                                "prefix=<u>",
                                () -> {
                                    throw new KeysException("No node answered.");
                                }));

        assertThat(list.select("#list-summary").text()).isEqualTo("No node answered.");
        assertThat(list.select("#list-title").text()).isEqualTo("All keys › <u>");
        assertThat(list.select(".job").eachText())
                .containsExactly("<i> is running. <b>", "Delete a/ is done. Dismiss");
    }

    @Test
    void aLongKeyIsShortenedInTheMiddle() {
        String key = "first" + "x".repeat(1_015) + "last";

        var link = list("", row(key, Map.of(), Map.of())).select("#list-rows a");

        assertThat(link.text()).matches("firstx+…x+last").hasSizeLessThan(50);
        assertThat(link.attr("title")).isEqualTo(key);
    }

    @Test
    void theLongFolderOfAKeyIsShortenedToo() {
        String parent = "first" + "x".repeat(1_000) + "/";
        KeyCount count = row("a", Map.of(), Map.of()).count();
        var row =
                new KeyListing.Row(
                        KeysAddress.ofBytes(parent + "a"), false, parent, "a", count, 0, List.of());

        assertThat(list("", row).select("#list-rows a").text())
                .matches("firstx+…x+/a")
                .hasSizeLessThan(30);
    }

    @Test
    void aListThatHasNotChangedIsNotRenderedAgain() {
        Supplier<Count> count = counted(null, null, folder(WHOLE));

        assertThat(html("", count)).isSameAs(html("", count));
    }
}
