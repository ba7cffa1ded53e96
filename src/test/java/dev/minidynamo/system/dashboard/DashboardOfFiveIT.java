package dev.minidynamo.system.dashboard;

import static dev.minidynamo.system.support.Chromium.eventually;
import static dev.minidynamo.system.support.Chromium.seen;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.system.support.Chromium;
import dev.minidynamo.system.support.RealCluster;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.util.FileSystemUtils;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/** A cluster with more nodes than replicas, where other nodes stand in. */
class DashboardOfFiveIT {

    /**
     * The timeout for a scenario. It starts nodes three times, and each start takes long on a busy
     * machine.
     */
    private static final LocatorAssertions.HasAttributeOptions LONG =
            new LocatorAssertions.HasAttributeOptions().setTimeout(150_000);

    private static RealCluster cluster;
    private static Chromium chromium;

    @BeforeAll
    static void start() {
        cluster = RealCluster.hosted(5).flags("--ae-interval=1s").startWithDashboard();
        chromium = new Chromium();
    }

    @BeforeEach
    void theClusterIsWhole() {
        cluster.heal();
    }

    @AfterAll
    static void end() {
        chromium.close();
        cluster.close();
    }

    private static void control(String action) {
        String url = cluster.dashboardUrl();
        assertThat(cluster.send("POST", url + "/control/" + action, "", "Origin", url).statusCode())
                .isLessThan(400);
    }

    private static DashboardPage live() {
        return DashboardPage.live(
                chromium, cluster.dashboardUrl(), new Browser.NewContextOptions());
    }

    @Test
    void theHintsOfTheScenarioWaitOnTheFallback() {
        DashboardPage page = live();
        page.find("[data-nav=scenarios]").click();
        page.find(".scenario-list [name=pause]").evaluate("field => field.value = 0");
        page.labelled("Run Sloppy quorum and hinted handoff").click();
        Locator report = page.find(".report");
        seen(report).hasAttribute("data-state", "running");
        seen(report).hasAttribute("data-state", "passed", LONG);
        seen(report).containsText("succeeded with the fallbacks n4 and n5");
    }

    @Test
    void eachConditionFitsIntoAColumnAt1024Pixels() {
        Page page =
                chromium.open(
                        cluster.dashboardUrl() + "/",
                        new Browser.NewContextOptions().setViewportSize(1024, 768));
        String fits =
                """
                (head, [condition, word]) => {
                  head.dataset.condition = condition;
                  head.querySelector('.state b').textContent = word;
                  return head.querySelector('.state').scrollWidth <= head.querySelector('.state').clientWidth;
                }\
                """;
        for (NodeCondition condition : NodeCondition.values()) {
            assertThat(
                            page.locator("#node-n3")
                                    .evaluate(fits, List.of(condition.key(), condition.word())))
                    .as(condition.word())
                    .isEqualTo(true);
        }
    }

    @Test
    void theBigScreenHasRoomForFiveNodesWithValuesAndHints() {
        BigScreenPage screen = BigScreenPage.open(chromium, cluster, 1024, 768);
        screen.find("#split").click();
        cluster.awaitDown("n1", "n5");
        cluster.awaitDown("n4", "n1");
        screen.put("n1", "cart/ann", "milk, bread");
        screen.put("n4", "cart/ann", "eggs");
        screen.shows(screen.node("n2").locator(".values"), "milk, bread incomplete");
        screen.shows(screen.node("n3").locator(".tag"), "hint for n2: eggs");
        screen.isLegible();

        screen.find("#heal").click();
        screen.shows(screen.node("n5").locator(".values"), "milk, bread eggs");
        screen.isLegible();
    }

    /** Deletes a node's data to make it catch up, as it would also have to after a long outage. */
    @Test
    void aNodeThatCannotCatchUpSaysForWhichNodeItWaits() throws IOException {
        PageHtml page = new PageHtml(cluster, "/");
        for (String node : List.of("n5", "n2")) {
            cluster.kill(node);
            page.says("#node-" + node + " .state b", "down");
        }
        assertThat(FileSystemUtils.deleteRecursively(cluster.folder().resolve("data/n5"))).isTrue();
        control("nodes/n5/restart");

        page.says("#node-n5 .detail", "waits for n2");
        page.says("#headline", "n5 needs n2 to catch up");
        BigScreenPage screen = BigScreenPage.open(chromium, cluster, 1024, 768);
        screen.shows(screen.node("n5").locator(".condition"), "catching up");
        screen.isWhole();
        screen.page().close();
        control("nodes/n2/restart");
        page.says(".sentence", "can lose 1 node (2 for sloppy");
        eventually(
                () -> assertThat(page.select("#node-n5 .detail").text()).doesNotContain("waits"));
    }

    private static List<Integer> statuses(String mode) {
        return IntStream.range(0, 40)
                .mapToObj(i -> cluster.url("n1") + "/kv/five-" + i + "?mode=" + mode)
                .map(url -> cluster.send("GET", url, null).statusCode())
                .toList();
    }

    @Test
    void withEachDeadNodeThePageSaysWhichRequestsFail() {
        PageHtml page = new PageHtml(cluster, "/");
        page.says(".sentence", "5 of 5 nodes up");
        page.says(".sentence", "can lose 1 node (2 for sloppy");
        for (int i = 0; i < 40; i++) {
            String url = cluster.url("n1") + "/kv/five-" + i + "?w=3";
            assertThat(cluster.send("PUT", url, "value").statusCode()).isEqualTo(204);
        }
        cluster.kill("n3");
        page.says(".sentence", "can lose 0 more nodes (1 for sloppy");
        assertThat(statuses("strict")).containsOnly(200);
        assertThat(cluster.send("GET", cluster.url("n1") + "/kv?prefix=five-", null).statusCode())
                .isEqualTo(200);

        cluster.kill("n4");
        page.says(".sentence", "lists and some strict requests refused");
        assertThat(statuses("sloppy")).containsOnly(200);
        assertThat(statuses("strict")).containsOnly(200, 503);
        assertThat(cluster.send("GET", cluster.url("n1") + "/kv?prefix=five-", null).statusCode())
                .isEqualTo(503);

        cluster.kill("n5");
        page.says(".sentence", "writes OK (W=2) · some keys cannot be read");
        cluster.awaitDown("n1", "n5");
        assertThat(statuses("sloppy")).contains(503);
        control("heal");
        page.says(".sentence", "can lose 1 node (2 for sloppy");
    }
}
