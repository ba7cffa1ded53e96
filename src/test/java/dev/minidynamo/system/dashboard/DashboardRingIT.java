package dev.minidynamo.system.dashboard;

import static dev.minidynamo.system.support.Chromium.seen;
import static dev.minidynamo.system.support.Chromium.violations;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.LocatorAssertions;

import dev.minidynamo.system.support.OwnCluster;

import org.junit.jupiter.api.Test;

/** Tests what an open page shows while the ring grows and shrinks. */
class DashboardRingIT extends DashboardFixture {

    private static final int KEYS = 100;

    /** The timeout for a join, which starts a node and therefore takes long on a busy machine. */
    private static final LocatorAssertions.ContainsTextOptions LONG =
            new LocatorAssertions.ContainsTextOptions().setTimeout(120_000);

    @Test
    @OwnCluster
    void aNodeJoinsGetsItsShareAndLeavesAgain() {
        post("/control/samples");
        DashboardPage page = live();

        // Makes the page look as if an earlier dashboard with other nodes had served it. Such a
        // page must reload when it connects.
        DashboardPage.hide(page.page(), true);
        page.page()
                .evaluate("Object.assign(document.body.dataset, {started: 'earlier', page: '0'})");
        page.page().evaluate("document.body.dataset.neverReloaded = ''");
        DashboardPage.hide(page.page(), false);
        seen(page.find("[data-never-reloaded]")).hasCount(0);
        seen(page.find("#stream")).hasAttribute("data-state", "live");

        page.press("a");
        seen(page.find("#plan")).containsText("n4 will take about 25 % of all copies: ");
        seen(page.find("#plan")).containsText("it would change for 75 %.");
        seen(page.find("#plan")).isFocused();
        assertThat(page.find("#plan-mark").getAttribute("stroke-dasharray")).hasSizeGreaterThan(64);
        assertThat(violations(page.page())).isEmpty();

        page.find("#plan").getByText("Add n4").click();
        seen(page.find(".node")).hasCount(4);
        seen(page.find("#toasts")).containsText("n4 has joined the ring", LONG);
        seen(page.find(".sentence")).containsText("4 of 4 nodes up");
        seen(page.find(".sentence")).containsText("can lose 1 node (2 for sloppy");
        seen(page.find("#plan")).hasCount(0);
        seen(page.find(".arcs")).hasCount(4);
        seen(page.find("#console-node option")).hasCount(4);
        seen(page.find("footer")).containsText("API of n4");
        seen(page.find("[data-figure='n4.keys']")).not().hasText("0");
        assertThat(violations(page.page())).isEmpty();

        page.labelled("Remove n4").click();
        seen(page.find("#plan")).containsText("n4 will hand over about 25 % of all copies: ");
        page.find("#plan").getByText("Remove n4").click();
        seen(page.find(".node")).hasCount(3);
        seen(page.find(".sentence")).containsText("3 of 3 nodes up");
        seen(page.find(".sentence")).containsText("can lose 1");
        for (int i = 0; i < KEYS; i++) {
            assertThat(cluster.get("n1", "sample:%03d".formatted(i))).isNotNull();
        }

        page.labelled("Remove n3").click();
        seen(page.find("#plan-result .problem")).containsText("add another node first");

        // If its stream is silent, a page polls instead. It must not reload, because that would
        // lose the answer to its action.
        page.page().route("**/events*", (Route held) -> {});
        DashboardPage.hide(page.page(), true);
        DashboardPage.hide(page.page(), false);
        seen(page.find("#stream")).hasAttribute("data-state", "polling");
        page.page().evaluate("document.body.dataset.neverReloaded = ''");
        page.find("#add-node").click();
        seen(page.find("#plan")).isVisible();
        page.find("#five-nodes").click();
        seen(page.find("#toasts")).containsText("The cluster has 5 nodes now", LONG);
        seen(page.find(".sentence")).containsText("5 of 5 nodes up");
        seen(page.find("#five-nodes")).hasCount(0);
        // The preview is gone, because it was for the previous ring.
        seen(page.find("#plan")).hasCount(0);
        seen(page.find("[data-never-reloaded]")).hasCount(1);
        page.page().unroute("**/events*");
        DashboardPage.hide(page.page(), false);
        seen(page.find("#stream")).hasAttribute("data-state", "live");

        page.labelled("Kill n5").click();
        page.isIn("n5", "down");
        page.labelled("Remove n5").click();
        seen(page.find("#plan")).containsText("n5 is down and cannot hand over its data");
        page.find("#plan").getByText("Remove n5 for good").click();
        seen(page.find(".node")).hasCount(4);
    }
}
