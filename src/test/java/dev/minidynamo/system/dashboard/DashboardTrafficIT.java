package dev.minidynamo.system.dashboard;

import static dev.minidynamo.system.support.Chromium.seen;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;

import dev.minidynamo.system.support.Chromium;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.regex.Pattern;

/** Tests that Live and the big screen show what a choice of R and W gains and costs. */
class DashboardTrafficIT extends DashboardFixture {

    private static final int FAILED_READS = 0;
    private static final int FAILED_WRITES = 1;
    private static final int OLD_READS = 2;

    private static final Pattern SOME = Pattern.compile("^[1-9]\\d* of ");
    private static final Pattern ALL = Pattern.compile("^([1-9]\\d*) of \\1$");

    /** Matches once Traffic has had a turn with each of its five keys. */
    private static final Pattern NONE = Pattern.compile("^0 of ([5-9]|\\d\\d+)$");

    @AfterEach
    void trafficEnds() {
        post("/control/traffic?on=false");
    }

    private static DashboardPage projector() {
        return live(new Browser.NewContextOptions().setViewportSize(1024, 768));
    }

    private static void choose(Page page, String name, int value) {
        page.locator("#quorum [name=" + name + "]").selectOption(String.valueOf(value));
    }

    private static Locator figure(Page page, String setting, int column) {
        return page.locator("#traffic-results tr:has(th:text-is('" + setting + "'))")
                .last()
                .locator("td")
                .nth(column);
    }

    @Test
    void withW3AndADeadNodeThePageSaysThatWritesFailAndWhy() {
        DashboardPage live = projector();
        Page page = live.page();
        live.labelled("Kill n2").click();
        live.isIn("n2", "down");
        cluster.awaitDown("n1", "n2");
        cluster.awaitDown("n3", "n2");
        choose(page, "w", 3);
        live.find("#traffic").click();

        seen(figure(page, "R=2, W=3", FAILED_READS)).hasText(NONE);
        seen(figure(page, "R=2, W=3", FAILED_WRITES)).hasText(ALL);
        seen(figure(page, "R=2, W=3", OLD_READS)).hasText("–");
        seen(live.find("#traffic-results .failure")).containsText(Pattern.compile("W=3.*n2"));
        seen(live.find("#traffic-results .failure")).isInViewport();
        seen(live.find("#headline"))
                .containsText("n2 is down, but writes with the default W=2 go on");
        seen(live.find("#sentence")).containsText("With the default setting: ");
        assertThat(Chromium.violations(page)).isEmpty();

        // A second tab has the default for its console, and shows that Traffic has another setting.
        BigScreenPage screen = BigScreenPage.open(chromium, cluster, 1024, 768);
        seen(screen.find("#quorum [name=w]")).hasValue("2");
        screen.shows(screen.find("#traffic-results [aria-current]"), "R=2, W=3");
        screen.shows(screen.find("#traffic-results .failure"), "W=3");
        screen.isWhole();
        assertThat(Chromium.violations(screen.page())).isEmpty();

        choose(screen.page(), "w", 1);
        seen(live.find("#traffic-results [aria-current] th")).hasText("R=2, W=1");
        seen(live.find("#traffic-results .failure")).hasCount(0);
        seen(live.find("#quorum [name=w]")).hasValue("3");
    }

    @Test
    void inASplitEachChoiceGetsARowThatShowsItsFailuresAndOldReads() {
        DashboardPage live = projector();
        Page page = live.page();
        live.find("#traffic").click();
        seen(figure(page, "R=2, W=2", FAILED_WRITES)).hasText(NONE);
        seen(live.find("#traffic-results")).isHidden();
        post("/control/split?wait=true");
        seen(figure(page, "R=2, W=2", FAILED_READS)).hasText(SOME);
        seen(live.find("#traffic-results .failure")).isInViewport();
        seen(live.find("#traffic-results table")).isHidden();

        seen(live.find("#quorum [name=r]")).isInViewport();
        choose(page, "r", 1);
        seen(figure(page, "R=1, W=2", FAILED_READS)).hasText(NONE);
        seen(figure(page, "R=1, W=2", FAILED_WRITES)).hasText(SOME);

        choose(page, "w", 1);
        seen(figure(page, "R=1, W=1", FAILED_WRITES)).hasText(NONE);
        seen(figure(page, "R=1, W=1", OLD_READS)).hasText(SOME);
        seen(live.find(".count")).containsText(Pattern.compile(", 0 failed\\D+[1-9]\\d* old read"));
        seen(live.find("#traffic-results tbody th"))
                .hasText(new String[] {"R=2, W=2", "R=1, W=2", "R=1, W=1"});
        seen(live.find("#traffic-results [aria-current]")).isInViewport();
    }

    @Test
    void theChoiceOfATabStaysInViewAndAppliesToGetOnTheBigScreen() {
        DashboardPage live = projector();
        Page page = live.page();
        choose(page, "r", 1);
        live.find("#everything").uncheck();
        seen(live.find("#quorum [name=r]")).isInViewport();

        live.find("#big-screen").click();
        BigScreenPage screen = BigScreenPage.on(page);
        seen(screen.find("select[name=r]")).hasValue("1");
        screen.get("n1", "chosen");
        screen.shows(screen.answer("Get through"), "with R=1");

        choose(page, "r", 3);
        screen.get("n2", "chosen");
        screen.shows(screen.answer("Get through"), "with R=3");
    }
}
