package dev.minidynamo.system.dashboard;

import static dev.minidynamo.system.support.Chromium.seen;
import static dev.minidynamo.system.support.Chromium.violations;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;

import org.junit.jupiter.api.Test;

import java.util.List;

/** The big screen with three nodes. {@link DemoIT} plays the whole demo script on it. */
class DashboardBigScreenIT extends DashboardFixture {

    @Test
    void aSplitIsALineAndItsAnswersStandTogether() {
        BigScreenPage screen = BigScreenPage.open(chromium, cluster, 1024, 768);
        screen.put("n1", "shopping", "milk, bread");
        screen.shows(screen.node("n1"), "milk, bread");

        screen.find("#split").click();
        cluster.awaitDown("n1", "n2");
        cluster.awaitDown("n1", "n3");
        cluster.awaitDown("n2", "n1");
        screen.put("n2", "shopping", "milk, eggs");
        screen.put("n1", "shopping", "tea");

        screen.shows(screen.find(".divide"), "split");
        screen.shows(screen.node("n1"), "milk, bread old");
        screen.shows(screen.node("n2"), "hint for n1: milk, eggs");
        screen.shows(
                screen.answer("Put milk, eggs"),
                "stored n2 and n3 have stored it (W=2). n2 cannot reach n1, and keeps a hint for"
                        + " it.");
        screen.shows(
                screen.answer("Put tea"),
                "refused The write needs 2 nodes (W=2), but n1 can reach only itself.");
        screen.isLegible();
        for (String word : List.of("shopping", "milk")) {
            assertThat(DashboardPage.translatable(screen.page(), word)).isEqualTo(List.of());
        }
        assertThat(violations(screen.page())).isEmpty();
    }

    @Test
    void aCartIsDeletedAndANodePausedAndResumedByKeyboard() {
        cluster.put("n1", "cart/keys", "milk");
        BigScreenPage screen = BigScreenPage.open(chromium, cluster, 1024, 768);
        DashboardPage keyboard = new DashboardPage(screen.page());
        screen.find("#console-key").fill("cart/keys");
        screen.find("#console-form [value=delete]").press("Enter");
        screen.shows(screen.answer("Delete"), "Press Get first.");

        keyboard.press("k", "Enter");
        screen.shows(screen.answer("Get"), "milk");
        keyboard.press("Tab", "Tab", "Tab", "Tab", "Tab", "Enter");
        screen.shows(screen.answer("Delete"), "deleted");
        assertThat(cluster.get("n2", "cart/keys")).isNull();

        keyboard.press("2", "s");
        screen.shows(screen.node("n2"), "paused Resume");
        screen.isLegible();
        keyboard.press("s");
        screen.shows(screen.node("n2"), "Pause Kill");
        keyboard.press("?");
        seen(screen.find("#keys-help")).containsText("pause or resume");
        assertThat(violations(screen.page())).isEmpty();
    }

    /** A screen of 1366 by 768 at 125 % leaves 1093 by 490 points for the page. */
    @Test
    void longValuesStayWholeOnASmallLaptopAndAreShownAsText() {
        BigScreenPage screen = BigScreenPage.open(chromium, cluster, 1093, 490);
        String key = "cart/" + "long-".repeat(20);
        String value = "<img src=x onerror=alert(1)> and more ";
        for (int i = 1; i <= 4; i++) {
            screen.put("n1", key, value + i);
        }
        screen.get("n2", key);

        screen.shows(screen.node("n3").locator(".copy").last(), value + 4);
        screen.shows(screen.find(".merge"), "Merge to");
        screen.isWhole();

        screen.page().setViewportSize(360, 740);
        assertThat(screen.page().evaluate("document.documentElement.scrollWidth")).isEqualTo(360);
    }

    @Test
    void onTheLargeRingTheKeyWalksToItsOwners() {
        chromium.withMotion();
        BigScreenPage screen = BigScreenPage.open(chromium, cluster, 1024, 768);
        screen.put("n1", "walker", "boots");
        screen.shows(screen.find("#quorum"), "N = 3 copies per key");

        screen.page().keyboard().press("o");

        screen.shows(screen.find("#key-mark .key-name"), "walker");
        seen(screen.find(".held .copy")).hasText(new String[] {"boots", "boots", "boots"});
        screen.page()
                .evaluate(
                        "new MutationObserver(() => document.body.dataset.moved +="
                                + " requests.textContent).observe(requests, {childList: true})");
        screen.find("#ring").click();
        seen(screen.find("body[data-moved*=walkerwalkerwalker]")).hasCount(1);
        screen.get("n2", "walker");
        screen.shows(screen.answer("Get"), "boots");
        screen.shows(screen.node("n3"), "Kill");
        assertThat(screen.page().url()).endsWith("/big-screen?show=ring");
        screen.page().evaluate("document.getAnimations().forEach(each => each.finish())");
        assertThat(violations(screen.page())).isEmpty();
    }

    @Test
    void withoutJavaScriptItsFormsLeadBackToIt() {
        BigScreenPage screen =
                new BigScreenPage(
                        chromium.open(
                                cluster.dashboardUrl() + "/big-screen",
                                new Browser.NewContextOptions().setJavaScriptEnabled(false)));
        screen.put("n2", "by-form", "plain");
        seen(screen.answer("Put plain through n2")).containsText("stored");
        seen(screen.find("#console-node")).hasValue("n2");

        screen.find("#heal").click();
        seen(screen.find(".key-name")).hasText("by-form");

        screen.find("#switch-ring").click();
        screen.page().waitForResponse("**/big-screen?show=ring", screen.find("#heal")::click);
        seen(screen.find("#key-mark")).hasText("by-form");
    }

    @Test
    void eachTabWritesOnlyIfTheKeyIsUnchangedSinceItsOwnGet() {

        BigScreenPage bob = BigScreenPage.open(chromium, cluster, 1024, 768);
        bob.get("n2", "last-seat");
        bob.find("#if-unchanged").check();
        Page ann = live().page();
        ann.locator("#console-key").fill("last-seat");
        ann.locator("#console-form [value=get]").click();
        ann.locator("#if-unchanged").check();
        ann.locator("#console-value").fill("Ann");
        ann.locator("#console-form [value=put]").click();
        seen(ann.locator("#console-result")).containsText("The key had no value");
        ann.locator("#console-form [value=get]").click();
        seen(ann.locator("#console-result .value")).hasText("Ann");

        bob.find("#console-value").fill("Bob");
        bob.find("#console-form [value=put]").click();

        bob.shows(bob.answer("Conditional put Bob"), "No value was expected");
        seen(bob.find("#if-unchanged")).isChecked();
        bob.isLegible();
        assertThat(cluster.get("n3", "last-seat")).isEqualTo("Ann");
    }
}
