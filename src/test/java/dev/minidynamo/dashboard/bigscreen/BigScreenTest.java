package dev.minidynamo.dashboard.bigscreen;

import static dev.minidynamo.api.NodeCondition.DOWN;
import static dev.minidynamo.api.NodeCondition.UP;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.NOW;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.cut;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.healthy;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.snapshot;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.told;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.KeyCopy;
import dev.minidynamo.dashboard.bigscreen.BigScreen.NodeCard;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.copies.SampleCopies;
import dev.minidynamo.dashboard.scenario.ScenarioDisplay;
import dev.minidynamo.dashboard.scenario.ScenarioDisplay.Focus;
import dev.minidynamo.dashboard.scenario.ScenarioStory;
import dev.minidynamo.store.model.Key;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

class BigScreenTest {

    private final SampleCopies copies = new SampleCopies();

    private BigScreen screen(ClusterSnapshot cluster) {
        return BigScreen.of(copies.in(cluster), Key.utf8("lunch"), new ConsoleHistory());
    }

    private String sides(ClusterSnapshot cluster) {
        return sides(cluster, cluster);
    }

    private String sides(ClusterSnapshot cluster, ClusterSnapshot atStart) {
        return screen(cluster).columns(atStart.config()).stream()
                .map(side -> side.stream().map(NodeCard::node).collect(Collectors.joining(" ")))
                .collect(Collectors.joining(" | "));
    }

    @Test
    void theColumnsAreTheSidesOfASplitOrThoseThatTheButtonWouldMake() {
        assertThat(sides(healthy(3))).isEqualTo("n1 | n2 n3");
        assertThat(sides(healthy(5))).isEqualTo("n1 n2 | n3 n4 n5");
        assertThat(sides(cut(healthy(3), "n1-n2", "n2-n3"))).isEqualTo("n1 n3 | n2");
        assertThat(sides(cut(snapshot(UP, UP, DOWN), "n1-n2"))).isEqualTo("n1 | n2 | n3");
        assertThat(screen(cut(healthy(3), "n1-n2")).split()).isFalse();
    }

    @Test
    void theHeadlineFollowsTheCopiesOfTheKey() {
        assertThat(screen(healthy(3)).keyHeadline())
                .isEqualTo("No owner has reported a value of lunch.");
        copies.copy("lunch", "soup", 9_000, "n1", "n2", "n3");
        assertThat(screen(healthy(3)).keyHeadline())
                .isEqualTo("n1, n2 and n3 have the newest value of lunch.");
        copies.copy("lunch", "fish", 5_000, "n1", "n3");
        assertThat(screen(healthy(3)).keyHeadline()).isEqualTo("n2 lacks a write of lunch.");
        copies.hint("lunch", "fish", 5_000, "n3", "n2");
        assertThat(screen(healthy(3)).keyHeadline())
                .isEqualTo("n2 has missed a write of lunch. n3 keeps it as a hint.");
        assertThat(screen(cut(healthy(3), "n1-n2", "n2-n3")).keyHeadline())
                .isEqualTo("The sides have different values of lunch.");
        copies.copy("lunch", null, 3_000, "n1", "n2", "n3");
        assertThat(screen(healthy(3)).keyHeadline()).isEqualTo("lunch is deleted.");
    }

    @Test
    void aNodeThatHasLostItsCopyIsNotSaidToHaveMissedAWrite() {
        copies.copy("lunch", "soup", 9_000, "n1", "n3");

        assertThat(screen(healthy(3)).keyHeadline()).isEqualTo("n2 lacks a write of lunch.");
    }

    @Test
    void aHintForOneNodeDoesNotShowThatAnotherHasMissedTheWrite() {
        copies.copy("lunch", "soup", 9_000, "n1").hint("lunch", "soup", 9_000, "n1", "n2");

        assertThat(screen(healthy(3)).keyHeadline()).startsWith("n2 and n3 lack a write of lunch.");
    }

    @Test
    void anAddedNodeMovesNoOtherCard() {
        assertThat(sides(healthy(4), healthy(3))).isEqualTo("n1 n4 | n2 n3");
        assertThat(sides(healthy(5), healthy(3))).isEqualTo("n1 n4 | n2 n3 n5");
        assertThat(sides(cut(healthy(4), "n1-n3", "n1-n4", "n2-n3", "n2-n4"), healthy(3)))
                .isEqualTo("n1 n2 | n3 n4");
    }

    @Test
    void aHintWithAnEarlierWriteIsNotSaidToKeepTheMissedOne() {
        copies.copy("lunch", "soup", 9_000, "n2")
                .copy("lunch", "cake", 3_000, "n1", "n3")
                .hint("lunch", "rice", 5_000, "n1", "n2")
                .hint("lunch", "cake", 3_000, "n3", "n2");
        assertThat(screen(healthy(3)).keyHeadline())
                .isEqualTo("n2 has missed a write of lunch. n3 keeps it as a hint.");
    }

    @Test
    void hintsWithOneValueShareATag() {
        copies.hint("lunch", "fish", 5_000, "n1", "n2")
                .hint("lunch", "fish", 5_000, "n1", "n3")
                .hint("lunch", "soup", 9_000, "n1", "n4");
        assertThat(screen(healthy(4)).sides().getFirst().getFirst().copies().getFirst().hints())
                .extracting(KeyCopy.Hint::target)
                .containsExactly("n2 and n3", "n4");
    }

    @Test
    void withoutAChosenKeyItFollowsOneThatChangesAndLeavesTheConsoleEmpty() {
        copies.copy("traffic/tea", "mint", 5_000, "n1", "n2", "n3")
                .copy("traffic/herb", "dill", 5_000, "n1", "n3")
                .hint("traffic/herb", "dill", 5_000, "n1", "n2");

        BigScreen screen = BigScreen.of(copies.in(healthy(3)), null, new ConsoleHistory());

        assertThat(screen.keyHeadline())
                .isEqualTo("n2 has missed a write of traffic/herb. n1 keeps it as a hint.");
        assertThat(screen.consoleKey()).isNull();
        assertThat(screen(healthy(3)).consoleKey().text()).isEqualTo("lunch");
    }

    private static NodeCard card(BigScreen screen, String node) {
        return screen.sides().stream()
                .flatMap(List::stream)
                .filter(card -> card.node().equals(node))
                .findFirst()
                .orElseThrow();
    }

    private static BigScreen besideScenario(ClusterSnapshot cluster, Focus focus) {
        return besideScenario(cluster, new ScenarioDisplay(focus, Map.of(), null));
    }

    private static BigScreen besideScenario(ClusterSnapshot cluster, ScenarioDisplay display) {
        List<Key> keys = List.of(Key.utf8("lunch"), Key.utf8("tea"));
        return BigScreen.of(
                cluster,
                new ScenarioStory(
                        "running", true, List.of(), "", 0, 0, keys, List.of(), display, null));
    }

    @Test
    void aNodeThatStandsInIsCalledAFallback() {
        copies.copy("lunch", "fish", 5_000, "n1", "n4");
        assertThat(card(screen(healthy(4)), "n3").copies().getFirst().note())
                .isEqualTo("not an owner");

        copies.hint("lunch", "fish", 5_000, "n3", "n2");
        assertThat(card(screen(healthy(4)), "n3").copies().getFirst().note()).isEqualTo("fallback");
    }

    @Test
    void aScenarioCanSayWhatOneNodeHasFoundAtItsStart() {
        BigScreen screen =
                besideScenario(
                        healthy(4),
                        new ScenarioDisplay(Focus.LAST_KEY, Map.of("n4", "found 5 hints"), null));

        assertThat(card(screen, "n4").loaded()).isEqualTo("found 5 hints");
        assertThat(card(screen, "n1").loaded()).isEmpty();
    }

    @Test
    void aScenarioCanShowTwoKeysOnEachCard() {
        copies.copy("lunch", "soup", 9_000, "n1")
                .copy("lunch", "fish", 5_000, "n2", "n3")
                .copy("tea", "mint", 5_000, "n2", "n3");

        assertThat(card(besideScenario(copies.in(healthy(3)), Focus.ALL_KEYS), "n1").copies())
                .map(copy -> copy.label() + " " + copy.note())
                .containsExactly("lunch old", "tea missing");
    }

    @Test
    void aScenarioShowsAStartFromItsStepOnHoweverLongTheSpeakerTakes() {
        ClusterSnapshot cluster =
                copies.started("n1", 300L, 106)
                        .in(
                                told(
                                        healthy(3),
                                        "n1",
                                        Map.of(
                                                "startedMillis",
                                                NOW - 300_000,
                                                "clock",
                                                Map.of("wallMillis", NOW))));

        assertThat(card(besideScenario(cluster, Focus.STARTS), "n1").loaded())
                .isEqualTo("loaded a snapshot and replayed 106 records of its log");
        assertThat(card(besideScenario(cluster, Focus.LOGS), "n1").loaded()).isEmpty();
        assertThat(card(besideScenario(cluster, Focus.LAST_KEY), "n1").loaded()).isEmpty();
    }

    @Test
    void aScenarioAboutKeysLeavesOutWhatANodeHasJustLoaded() {
        copies.started("n1", null, 7).copy("lunch", "fish", 5_000, "n1");
        ClusterSnapshot cluster =
                told(
                        healthy(3),
                        "n1",
                        Map.of("startedMillis", NOW - 1_000, "clock", Map.of("wallMillis", NOW)));

        assertThat(card(screen(cluster), "n1").loaded()).isEqualTo("replayed 7 records of its log");
        for (Focus focus : List.of(Focus.LAST_KEY, Focus.ALL_KEYS)) {
            assertThat(card(besideScenario(copies.in(cluster), focus), "n1").loaded()).isEmpty();
        }
    }

    @Test
    void theBarsOfAllLogsHaveTheScaleOfTheLongest() {
        copies.log("n1", 400, 300).log("n2", 500, 0).log("n3", 250, 0);
        BigScreen screen = besideScenario(copies.in(snapshot(UP, UP, DOWN)), Focus.LOGS);

        assertThat(card(screen, "n1").log())
                .isEqualTo(new LogCard(60, 20, "100 records after its snapshot"));
        assertThat(card(screen, "n2").log())
                .isEqualTo(new LogCard(0, 100, "500 records in its log"));
        assertThat(card(screen, "n3").log())
                .isEqualTo(new LogCard(0, 50, "at least 250 records in its log"));
    }

    @Test
    void aNewProcessDoesNotSayWhatTheOneBeforeItHasLoaded() {
        ClusterSnapshot before = copies.started("n1", null, 7).in(healthy(3));
        ClusterSnapshot restarted =
                new ClusterSnapshot(
                        NOW,
                        before.ring(),
                        told(healthy(3), "n1", Map.of("startedMillis", NOW - 1_000)).nodes(),
                        before.links(),
                        before.copies(),
                        0);

        assertThat(card(besideScenario(before, Focus.STARTS), "n1").loaded()).isNotEmpty();
        assertThat(card(besideScenario(restarted, Focus.STARTS), "n1").loaded()).isEmpty();
    }
}
