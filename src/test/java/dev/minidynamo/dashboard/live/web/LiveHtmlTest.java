package dev.minidynamo.dashboard.live.web;

import static dev.minidynamo.api.NodeCondition.DOWN;
import static dev.minidynamo.api.NodeCondition.UP;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.NOW;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.QuorumSetting;
import dev.minidynamo.api.RequestCounts;
import dev.minidynamo.dashboard.AbstractDashboardTest;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.EventTimeline;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.dashboard.console.ConsoleTarget;
import dev.minidynamo.dashboard.copies.SampleCopies;
import dev.minidynamo.dashboard.live.ClusterView;
import dev.minidynamo.dashboard.live.Fragment;
import dev.minidynamo.dashboard.live.FragmentRenderer;
import dev.minidynamo.dashboard.live.KeyCopiesTable;
import dev.minidynamo.dashboard.live.Moment;
import dev.minidynamo.dashboard.live.RingFragments;
import dev.minidynamo.dashboard.live.TrafficView;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;

import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.parser.Parser;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Tests the HTML of the page Live for given snapshots of a cluster. */
class LiveHtmlTest extends AbstractDashboardTest {

    private static final long MINUTE = 60_000;

    @Autowired private LiveFragments fragments;

    @Autowired private FragmentRenderer renderer;

    private static Moment moment(ClusterSnapshot sample, EventTimeline.Event... events) {
        TrafficView traffic =
                new TrafficView(
                        true,
                        List.of(
                                new TrafficView.Row(
                                        new QuorumSetting(2, 2, "sloppy"),
                                        new RequestCounts(48, 1, 47, 2, 5))),
                        "<n1> refused",
                        false);
        return new Moment(
                sample, ClusterView.of(sample, Map.of()), traffic, List.of(events), 0, false, NOW);
    }

    private Document page(ClusterSnapshot sample, EventTimeline.Event... events) {
        return page(moment(sample, events));
    }

    private Document page(Moment moment) {
        String html =
                String.join(
                        "",
                        renderer.render(
                                        fragments.at(
                                                moment,
                                                ConsoleTarget.NONE,
                                                new LivePageQuery(null, null)))
                                .values());
        // An HTML parser would drop the fragments that are table rows without a table.
        return Jsoup.parse(html, Parser.xmlParser());
    }

    /** Renders only the ring, which may have other nodes than the dashboard of this test. */
    private Document ring(ClusterSnapshot sample) {
        List<Fragment> picture =
                RingFragments.picture(
                        ClusterView.of(sample, Map.of()), KeyCopiesTable.of(sample, null, 0));
        return Jsoup.parse(String.join("", renderer.render(picture).values()), Parser.xmlParser());
    }

    @Test
    void aDeadNodeHasItsOldCopyItsHintsAndARestartButton() {
        SampleCopies copies =
                new SampleCopies()
                        .copy("lunch", "soup", MINUTE, "n2")
                        .copy("lunch", "fish", 5_000, "n1", "n3")
                        .hint("lunch", "fish", 5_000, "n1", "n2");
        Document page = page(copies.in(SampleSnapshots.hinted(1, UP, DOWN, UP)));

        assertThat(page.select("#headline").text())
                .isEqualTo("n2 is down, but writes go on; n1 keeps 1 hint for n2.");
        assertThat(page.select("#node-n2 .state b, .disc[data-node=n2] .word").eachText())
                .containsExactly("down", "down");
        assertThat(page.select("#node-n2 .asof").text()).isEqualTo("as of 14 s ago");
        assertThat(page.select("#copies td").eachText())
                .startsWith("fish hint for n2", "soup old", "fish");
        assertThat(page.select(".hints td").eachText())
                .containsExactly("keeps 1 for n2 oldest 0 s", "1 to receive", "0 kept");
        assertThat(page.select(".shares [data-differs]").eachAttr("data-node"))
                .containsExactly("n2");
        assertThat(page.select("#node-n2 button:not([disabled])").eachText())
                .containsExactly("Restart", "Remove");
        assertThat(page.select("#heal").text()).isEqualTo("Heal all1");
    }

    @Test
    void aNodeWithOldCopiesAndNoHintsHasNoFullBar() {
        SampleCopies copies =
                new SampleCopies()
                        .copy("tea", "chai", MINUTE, "n2")
                        .copy("tea", "mint", 9_000, "n1", "n3");
        Document page = page(copies.in(SampleSnapshots.healthy(3)));

        assertThat(page.select(".shares [data-differs]").eachAttr("data-node"))
                .containsExactly("n2");
        assertThat(page.select(".shares [data-node=n2]").text()).endsWith("lacks writes");
        assertThat(page.select(".shares [data-node=n2] progress")).isEmpty();
    }

    @Test
    void theLookupHasTheVersionsAndHintsOfTheSample() {
        ClusterSnapshot sample =
                new SampleCopies()
                        .copy("lunch", "soup", MINUTE, "n2")
                        .copy("lunch", "fish", 5_000, "n1")
                        .hint("lunch", "fish", 5_000, "n1", "n2")
                        .in(SampleSnapshots.healthy(3));
        ConsoleTarget lunch = new ConsoleTarget("lunch", null, null, null, null, null);

        Document lookup =
                Jsoup.parse(
                        renderer.render(List.of(LookupPart.at(moment(sample), lunch)))
                                .get("lookup-result"));

        assertThat(lookup.select("tbody tr").eachAttr("data-node"))
                .isEqualTo(
                        sample.ring().owners(Key.utf8("lunch")).stream()
                                .map(Object::toString)
                                .toList());
        assertThat(lookup.select("[data-node=n1]").text())
                .contains("newest 4 B hint for n2", "UTC by n1");
        assertThat(lookup.select("[data-node=n2] .answer").text()).isEqualTo("old");
        assertThat(lookup.select("[data-node=n3] .answer").text()).isEqualTo("missing");
    }

    @Test
    void theKeysOfAScenarioLoseTheirRunAndOnlyTheLastRunHasARow() {
        SampleCopies copies = new SampleCopies();
        for (String key :
                List.of(
                        "scenario:mydviyz1:tea",
                        "cart/scenario:mydviyz1:ann",
                        "scenario:mydviyz1:soup",
                        "scenario:mydviyz2:soup")) {
            copies.copy(key, "leek", MINUTE, "n1");
        }

        Document page = page(copies.in(SampleSnapshots.healthy(3)));

        assertThat(page.select("#copies th").eachText()).containsExactly("tea", "cart/ann", "soup");
        assertThat(page.select("#copies tr[data-key]").last().attr("data-key"))
                .isEqualTo("scenario:mydviyz2:soup");
    }

    @Test
    void theKeysOfScenariosGiveWayToTheUsersOwn() {
        SampleCopies copies = new SampleCopies();
        copies.copy("scenario:mydviyz1:tea", "green", MINUTE, "n1");
        copies.copy("soup", "leek", MINUTE, "n1");

        assertThat(page(copies.in(SampleSnapshots.healthy(3))).select("#copies th").eachText())
                .containsExactly("soup");
    }

    @Test
    void aSplitIsALineBetweenTheColumnsAndCutsLinksOnTheRing() {
        Document page = page(SampleSnapshots.cut(SampleSnapshots.healthy(3), "n1-n2", "n1-n3"));

        assertThat(page.select(".node .side").eachText())
                .containsExactly("side 1", "side 2", "side 2");
        assertThat(page.select(".node[data-divided]").eachAttr("data-node")).containsExactly("n2");
        assertThat(page.select(".link").eachAttr("data-state")).containsExactly("cut", "cut", "ok");
        assertThat(page.select(".link-list [data-filled]").first().text())
                .isEqualTo("n1 – n2 cut, ends in 21 s");
        assertThat(page(SampleSnapshots.healthy(3)).select("[data-divided]")).isEmpty();
    }

    @Test
    void aSplitIsOneLineOnTheRingInsteadOfItsCutLinks() {
        ClusterSnapshot four = SampleSnapshots.healthy(4);
        Document halves = ring(SampleSnapshots.cut(four, "n1-n3", "n1-n4", "n2-n3", "n2-n4"));
        Document crossed = ring(SampleSnapshots.cut(four, "n1-n2", "n2-n3", "n3-n4", "n1-n4"));

        assertThat(halves.select(".ring-divide path").attr("d"))
                .as("from between n2 and n3 to between n4 and n1")
                .isEqualTo("M400 400L609 609M400 400L191 191");
        assertThat(halves.select(".link:not([data-divided])").eachAttr("data-state"))
                .containsExactly("ok", "ok");
        assertThat(crossed.select(".ring-divide, .link[data-divided]"))
                .as("no line can separate n1 and n3 from n2 and n4")
                .isEmpty();
    }

    @Test
    void theCutBetweenOppositeNodesIsMarkedBesideTheClient() {
        Document page = ring(SampleSnapshots.cut(SampleSnapshots.healthy(4), "n1-n3"));

        assertThat(page.select(".link[data-state=cut] .cross").attr("transform"))
                .isEqualTo("translate(463 400)");
    }

    @Test
    void anEmptyClusterShowsItsQuorumsAndTheOwnersOfAnExampleKey() {
        ClusterSnapshot five = SampleSnapshots.healthy(5);
        List<NodeId> owners = five.ring().owners(Key.utf8("hello"));

        Document page = ring(new SampleCopies().in(five));

        assertThat(page(SampleSnapshots.healthy(3)).select("#quorum p").text())
                .isEqualTo("N = 3 copies per key. Default: write W = 2, read R = 2.");
        assertThat(page.select("#key-mark").text()).isEqualTo("example: hello");
        assertThat(page.select("#walk [data-owner]").eachAttr("data-owner"))
                .isEqualTo(owners.stream().map(NodeId::value).toList());
        assertThat(page.select(".held[data-node=" + owners.get(1) + "]").text())
                .isEqualTo("owner 2");
        assertThat(page.select(".held .copy")).isEmpty();
    }

    @Test
    void hintsThatRepeatAKeyComeWithTheNumberOfKeys() {
        Map<String, Object> oneHint =
                Map.of(
                        "ringFingerprint",
                        Long.toHexString(SampleSnapshots.healthy(3).ring().fingerprint()),
                        "hints",
                        Map.of("targets", List.of(Map.of("target", "n2", "count", 1))));
        SampleCopies copies =
                new SampleCopies()
                        .hint("tea", "mint", MINUTE, "n1", "n2")
                        .hint("herb", "dill", MINUTE, "n1", "n2")
                        .hint("tea", "rose", 5_000, "n3", "n2");
        IntFunction<Document> withHintsOnN1 =
                count ->
                        page(
                                copies.in(
                                        SampleSnapshots.told(
                                                SampleSnapshots.hinted(count, UP, DOWN, UP),
                                                "n3",
                                                oneHint)));

        Document page = withHintsOnN1.apply(2);

        assertThat(page.select("#headline").text()).endsWith("keep 3 hints for n2 (2 keys).");
        assertThat(page.select(".hints [data-node=n2]").text()).isEqualTo("3 to receive 2 keys");
        assertThat(withHintsOnN1.apply(9).select(".hints [data-node=n2]").text())
                .as("the keys of hints without a row are not known")
                .isEqualTo("10 to receive");
    }

    @Test
    void similarKeysLookDifferent() {
        SampleCopies copies =
                new SampleCopies()
                        .copy("user/1001/profile", "Ann", MINUTE, "n1")
                        .copy("user/1002/profile", "Bob", MINUTE, "n1");

        assertThat(page(copies.in(SampleSnapshots.healthy(3))).select("#copies th").eachText())
                .containsExactly("user/1001/profile", "user/1002/profile");
    }

    @Test
    void theLastThreeEventsAndTheCountsOfTheTrafficAreShown() {
        EventTimeline.Event[] events =
                IntStream.of(4, 3, 2, 1)
                        .mapToObj(i ->
                                new EventTimeline.Event(
                                        i, NOW + i, "n1", "nodes", "told", "<b>" + i, 1))
                        .toArray(EventTimeline.Event[]::new);
        Document page = page(SampleSnapshots.healthy(3), events);

        assertThat(page.select("#last-events .text").eachText())
                .containsExactly("<b>4", "<b>3", "<b>2");
        assertThat(page.select(".count bdi").eachText()).containsExactly("92", "3", "5");
        assertThat(page.select("#traffic-results tbody tr > *").eachText())
                .containsExactly("R=2, W=2", "1 of 48", "2 of 47", "5 of 47");
        assertThat(page.select("#traffic-results .failure").text())
                .isEqualTo("Traffic: <n1> refused");
    }

    @Test
    void theCounterLeavesOutOldReadsIfEveryWriteHasFailed() {
        ClusterSnapshot sample = SampleSnapshots.healthy(3);
        TrafficView.Row row =
                new TrafficView.Row(
                        new QuorumSetting(1, 3, "sloppy"), new RequestCounts(13, 0, 12, 12, 0));
        TrafficView traffic = new TrafficView(true, List.of(row), "refused", true);
        ClusterView view = ClusterView.of(sample, Map.of());

        Document page = page(new Moment(sample, view, traffic, List.of(), 0, false, NOW));

        assertThat(page.select(".count bdi").eachText()).containsExactly("13", "12");
    }

    @Test
    void anEmptyTableOffersTrafficUntilItIsOn() {
        ClusterSnapshot empty = SampleSnapshots.healthy(3);
        TrafficView off = TrafficView.NEVER_ON;
        Moment moment =
                new Moment(empty, ClusterView.of(empty, Map.of()), off, List.of(), 0, true, NOW);

        Document copies =
                Jsoup.parse(
                        renderer.render(
                                        fragments.at(
                                                moment,
                                                ConsoleTarget.NONE,
                                                new LivePageQuery(null, null)))
                                .get("copies"),
                        Parser.xmlParser());

        assertThat(copies.select("button[form=traffic-form]").text())
                .as("the button sends the form that has the chosen R, W and mode")
                .isEqualTo("Start Traffic");
        assertThat(page(empty).select("#start-traffic")).isEmpty();
    }
}
