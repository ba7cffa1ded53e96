package dev.minidynamo.system.dashboard;

import static dev.minidynamo.system.support.Chromium.seen;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;

import dev.minidynamo.system.support.Chromium;
import dev.minidynamo.system.support.RealCluster;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The steps on the dashboard of {@code docs/demo.md}, on a projector with 1024×768 pixels. */
@Tag("soak")
class DemoIT {

    private static RealCluster cluster;
    private static Chromium chromium;
    private DashboardPage page;

    @BeforeAll
    static void start() {
        cluster = RealCluster.of(4).startWithDashboard();
        chromium = new Chromium();
    }

    @AfterAll
    static void end() {
        chromium.close();
        cluster.close();
    }

    private void through(String node) {
        page.find("#console-node").selectOption(node);
    }

    private void put(String node, String key, String value) {
        through(node);
        page.succeed("put", key, value);
    }

    private void returns(String node, String key, String value) {
        through(node);
        page.succeed("get", key, "");
        seen(page.result().locator(".value")).hasText(value);
    }

    private void shows(String key, String node, String text) {
        seen(page.cell(key, node)).containsText(text);
        seen(page.cell(key, node)).isInViewport();
    }

    private void replay() {
        page.press("v");
        page.find("[data-nav=replay]").click();
        seen(page.find("#count")).containsText(" of ");
        Locator sentence = page.find("#sentence");
        StringBuilder steps = new StringBuilder(sentence.textContent());
        for (int i = 0; i < 15 && page.find("#next").isEnabled(); i++) {
            String count = page.find("#count").textContent();
            page.press("ArrowRight");
            seen(page.find("#count")).not().hasText(count);
            steps.append(' ').append(sentence.textContent());
        }
        assertThat(steps)
                .containsPattern("n2 is killed.*lunch = fish.*hint for n2.*n2 is up.*hint");
        page.find("[data-nav=live]").click();
        seen(page.find("#stream")).hasAttribute("data-state", "live");
        page.press("v");
    }

    private void split() {
        page.visible("#split").click();
        seen(page.find(".link[data-state=cut]")).hasCount(4);
        cluster.awaitDown("n1", "n4");
        cluster.awaitDown("n4", "n1");
    }

    private void heal() {
        page.visible("#heal").click();
        seen(page.find(".link[data-state=cut]")).hasCount(0);
        cluster.ids().forEach(cluster::awaitReady);
    }

    @Test
    void theAudienceSeesWhatTheScriptSays() {
        page =
                new DashboardPage(
                        chromium.open(
                                cluster.dashboardUrl() + "/",
                                new Browser.NewContextOptions().setViewportSize(1024, 768)));
        seen(page.find("#stream")).hasAttribute("data-state", "live");
        page.press("v");

        page.visible("#traffic").click();
        Locator traffic = page.visible(".traffic span");
        seen(traffic).containsText("succeeded, 0 failed");
        put("n1", "lunch", "soup");
        returns("n3", "lunch", "soup");
        seen(page.cell("lunch", "n3")).hasAttribute("data-place", "0");

        page.labelled("Kill n2").click();
        cluster.awaitDown("n1", "n2");
        put("n1", "lunch", "fish");
        shows("lunch", "n2", "soup old");
        shows("lunch", "n3", "for n2");
        seen(traffic).containsText("succeeded, 0 failed");
        page.labelled("Restart n2").click();
        shows("lunch", "n2", "fish");
        seen(page.cell("lunch", "n3").locator(".tag")).hasCount(0);
        seen(page.find("#headline")).containsText("n2 is back");

        replay();

        split();
        seen(page.find("#headline")).containsText("split (n1, n2 | n3, n4), but each side takes");
        put("n1", "lunch", "rice");
        put("n4", "lunch", "cake");
        shows("lunch", "n1", "rice old");
        shows("lunch", "n4", "cake");
        returns("n1", "lunch", "rice");
        returns("n4", "lunch", "cake");
        heal();
        cluster.await("the last write wins", () -> "cake".equals(cluster.get("n1", "lunch")));
        returns("n1", "lunch", "cake");

        split();
        put("n1", "cart/ann", "milk");
        put("n4", "cart/ann", "bread");
        heal();
        cluster.await(
                "the cart has both values",
                () ->
                        cluster.send("GET", cluster.url("n2") + "/kv/cart/ann", null).statusCode()
                                == 300);
        through("n2");
        page.succeed("get", "cart/ann", "");
        seen(page.result().locator(".fork li")).hasCount(2);
        page.visible(".merge [value=put]").click();
        seen(page.result().locator(".fork")).hasCount(0);
        seen(page.result().locator(".value")).hasText("milk, bread");
        shows("cart/ann", "n2", "milk, bread");

        page.press("v", "m");
        split();
        page.find("#console select[name=mode]").selectOption("strict");
        put("n1", "lunch", "tea");
        through("n4");
        page.operate("put", "lunch", "tea");
        seen(page.result().locator(".headline")).containsText("Refused");
    }
}
