package dev.minidynamo.system.dashboard;

import static dev.minidynamo.system.support.Chromium.seen;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.BoundingBox;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Tests what the page says about a cluster with faults, and that its layout does not move
 * meanwhile.
 */
class DashboardFaultDisplayIT extends DashboardFixture {

    private static final List<String> BUTTONS = List.of("Kill n1", "Remove n2", "Kill n3");

    /**
     * A script that returns whether a button on a node's card covers the text with the age of its
     * figures.
     */
    private static final String COVERS_AGE =
            """
            card => {
              const words = document.createRange();
              words.selectNodeContents(card.querySelector('.asof'));
              const age = words.getBoundingClientRect();
              return [...card.querySelectorAll('button')]
                .map(button => button.getBoundingClientRect())
                .some(button => button.right > age.left && button.left < age.right
                  && button.bottom > age.top && button.top < age.bottom);
            }\
            """;

    private static List<String> places(DashboardPage page) {
        return BUTTONS.stream()
                .map(label -> page.labelled(label).boundingBox())
                .map(box -> Math.round(box.x) + "," + Math.round(box.y))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1400, 1024, 360})
    void noButtonMovesAndRestartTakesThePlaceOfKill(int width) {
        DashboardPage page = live(new Browser.NewContextOptions().setViewportSize(width, 2400));
        List<String> before = places(page);
        seen(page.visible("#node-n2 button")).hasText(new String[] {"Kill", "Pause", "Remove"});
        BoundingBox kill = page.labelled("Kill n2").boundingBox();
        page.labelled("Kill n2").click();
        page.isIn("n2", "down");
        assertThat(places(page)).isEqualTo(before);
        seen(page.visible("#node-n2 button")).hasText(new String[] {"Restart", "Remove"});
        BoundingBox restart = page.labelled("Restart n2").boundingBox();
        assertThat(restart.x).isEqualTo(kill.x);
        assertThat(restart.y).isEqualTo(kill.y);
        page.labelled("Restart n2").dispatchEvent("click", Map.of("detail", 2));
        seen(page.find("#node-n2 [aria-disabled]")).hasCount(0);
        assertThat(cluster.alive("n2")).as("after the second click of a double click").isFalse();
        seen(page.find("#node-n2 .asof")).containsText("as of");
        assertThat(page.find("#node-n2").evaluate(COVERS_AGE)).isEqualTo(false);
        page.labelled("Restart n2").click();
        page.isIn("n2", "up");
        assertThat(places(page)).isEqualTo(before);
    }

    @Test
    void aPutReplacesTheTwoValuesThatTheGetBeforeItHasShown() {
        assertThat(cluster.put("n1", "cart/ann", "milk")).isEqualTo(204);
        assertThat(cluster.put("n2", "cart/ann", "bread")).isEqualTo(204);
        DashboardPage page = live();
        page.succeed("get", "cart/ann", "");
        seen(page.result().locator(".fork li")).hasCount(2);
        page.succeed("put", "cart/ann", "milk, bread");
        page.succeed("get", "cart/ann", "");
        seen(page.result().locator(".value")).hasText("milk, bread");
    }

    @Test
    void thePointerFadesNothingWhileSomethingIsHappening() {
        DashboardPage page = live();
        Locator others = page.find(".disc:not([data-on])").first();
        page.find(".legend [data-node=n3]").hover();
        seen(others).hasCSS("opacity", "0.14");
        cluster.kill("n2");
        page.isIn("n2", "down");
        seen(others).hasCSS("opacity", "1");
    }

    @Test
    void aNodeThatIsCutOffRefusesWritesAndSaysThatWhatItReadsMayBeOld() {
        cluster.put("n1", "alone", "old");
        DashboardPage page = live();
        page.disturb("cut", "n1", "n2", 60);
        page.disturb("cut", "n1", "n3", 60);
        page.isIn("n1", "cut-off");
        cluster.awaitDown("n1", "n2");
        cluster.awaitDown("n1", "n3");
        page.find("#quorum [name=r]").selectOption("1");
        page.succeed("get", "alone", "");
        seen(page.result().locator(".headline")).containsText("may have a newer value");
        seen(page.result().locator(".headline use")).hasAttribute("href", "#icon-suspect");
        seen(page.result().locator("tr[data-node=n2]")).containsText("unreachable from n1");
        page.operate("put", "alone", "new");
        seen(page.result().locator(".headline"))
                .containsText(
                        "Refused. The write needs 2 nodes (W=2), but n1 can reach only itself.");
    }

    @Test
    void aReplicaThatAnswersLaterIsSaidToHaveAnswered() {
        DashboardPage page = live();
        page.find(".link-form input[name=delayMillis]").fill("400");
        page.find(".link-form input[name=lossPercent]").fill("0");
        page.disturb("slow", "n1", "n3", 30);
        seen(page.find(".link[data-a=n1][data-b=n3]")).hasAttribute("data-state", "slow");
        page.succeed("put", "late", "value");
        Locator n3 = page.result().locator("tr[data-node=n3]");
        seen(n3).containsText("answered later");
        assertThat(cluster.get("n3", "late")).isEqualTo("value");
    }

    @Test
    void aLookupGoesOnLiving() {
        DashboardPage page = live();
        page.lookUp("living");
        page.find("#lookup").scrollIntoViewIfNeeded();
        seen(page.find("#lookup-result [data-answer='no copy']")).hasCount(3);
        cluster.put("n2", "living", "value");
        seen(page.find("#lookup-result [data-answer=newest]")).hasCount(3);
    }

    @Test
    void theChartsTellTheirValuesUnderThePointer() {
        DashboardPage page = live();
        Locator chart = page.find("[data-chart=divergence]");
        chart.scrollIntoViewIfNeeded();
        Locator time = chart.locator(".u-legend .u-value").first();
        String last = time.textContent();
        BoundingBox plot = chart.locator(".u-over").boundingBox();
        page.page().mouse().move(plot.x + plot.width - 2, plot.y + 20);
        cluster.await("the legend follows", () -> !time.textContent().equals(last));
        assertThat(time.textContent()).matches("\\d\\d:\\d\\d:\\d\\d");
        seen(chart.locator(".u-legend .u-value").nth(2)).hasText(Pattern.compile("^[\\d–]+$"));
    }

    @Test
    void healingIsListedBeforeItsEffects() {
        DashboardPage page = live();
        cluster.kill("n3");
        page.isIn("n3", "down");
        page.find("#heal").click();
        page.isIn("n3", "up");
        // The list begins with the newest event, and also has those of earlier tests.
        Locator events =
                page.find("#events li").getByText(Pattern.compile("killed|healed|is back"));
        seen(events.nth(0)).containsText("is back");
        seen(events.nth(1)).hasText("faults are being healed");
    }

    @Test
    void temporarySettingsEndByTimeoutAndByHealAll() {
        holdBack(",\"seconds\":1");
        cluster.await("it ends by itself", this::comparesItself);
        holdBack(",\"seconds\":600");
        assertThat(comparesItself()).isFalse();
        post("/control/heal");
        assertThat(comparesItself()).isTrue();
        holdBack("");
        post("/control/heal");
        // Healing does not end a setting without a time limit, because an operator has made it.
        assertThat(comparesItself()).isFalse();
        order("{\"enabled\":true}");
    }

    private static void holdBack(String time) {
        order("{\"enabled\":false" + time + "}");
    }

    private static void order(String json) {
        String url = cluster.url("n1") + "/admin/anti-entropy";
        assertThat(cluster.send("POST", url, json, "Content-Type", "application/json").statusCode())
                .isEqualTo(200);
    }

    private boolean comparesItself() {
        return cluster.send("GET", cluster.url("n1") + "/debug/ae", null)
                .body()
                .contains("\"enabled\":true");
    }

    @Test
    void eachPromiseExplainsItself() {
        DashboardPage page = live();
        page.find("[data-nav=scenarios]").click();
        page.find("a[data-scenario=shopping-cart]").click();
        seen(page.find(".report .promise")).hasText(new String[] {"P14"});
        seen(page.find("#promise-P14")).containsText("Siblings");
        page.find("a[data-scenario=tombstone]").click();
        page.find(".report .promise").getByText("P7").click();
        seen(page.find("#promise-P7")).containsText("none of them brings the old value back");
        page.press("Escape");
        seen(page.find("#promise-P7")).isHidden();
    }
}
