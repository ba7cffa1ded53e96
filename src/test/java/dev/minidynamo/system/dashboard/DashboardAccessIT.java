package dev.minidynamo.system.dashboard;

import static dev.minidynamo.system.support.Chromium.seen;
import static dev.minidynamo.system.support.Chromium.violations;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ReducedMotion;

import org.junit.jupiter.api.Test;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Tests the dashboard's accessibility: without a mouse, JavaScript, colours or animations, and in a
 * small window.
 */
class DashboardAccessIT extends DashboardFixture {

    private static final int NARROW = 360;

    private static final String HOLDS_KEY_AT_EITHER_SIDE =
            """
            box => ['left', 'right'].every(side => {
              box.parentElement.dataset.side = side;
              const [key, around] = [box.querySelector('span'), box].map(each => each.getBoundingClientRect());
              return key.left >= around.left && key.right <= around.right;
            })\
            """;

    @Test
    void withReducedMotionTheStepsAreShownWithoutAnimation() {
        DashboardPage page =
                live(new Browser.NewContextOptions().setReducedMotion(ReducedMotion.REDUCE));
        page.succeed("put", "calm", "value");
        page.page()
                .evaluate(
                        "new MutationObserver(() => document.body.dataset.moved ="
                                + " '').observe(document.getElementById('messages'), {childList:"
                                + " true})");
        page.page()
                .evaluate(
                        "new MutationObserver(() => document.body.dataset.moved ="
                                + " '').observe(requests, {childList: true})");
        page.succeed("get", "calm", "");
        page.find(".trace summary").click();
        page.find("[data-trace-slow]").uncheck();
        page.find("[data-trace-do=play]").click();

        seen(page.find(".trace ol > li").last()).hasAttribute("aria-current", "step");
        seen(page.find("body[data-moved]")).hasCount(0);
    }

    @Test
    void anActionLeavesTheFocusWhereItIs() {
        DashboardPage page = live();
        page.succeed("put", "focused", "value");
        seen(page.find("#console button[value=put]")).isFocused();
    }

    @Test
    void everythingIsDoneByKeyboardAlone() {
        DashboardPage page = live();
        page.press("Tab");
        seen(page.find(".skip")).isFocused();

        page.press("2");
        seen(page.card("n2")).isFocused();
        page.press("s");
        // The form ignores a second key until its request has been answered.
        seen(page.find("#toasts")).containsText("n2");
        page.isIn("n2", "paused");
        page.press("s");
        page.isIn("n2", "up");

        page.press("k");
        page.page().keyboard().type("typed");
        page.press("Enter");
        seen(page.result().locator(".headline")).isVisible();
        page.press("Escape");

        page.press("?");
        seen(page.find("#keys-help")).isVisible();
        page.press("Escape");
        seen(page.find("#keys-help")).isHidden();

        page.press("t");
        seen(page.find("#theme")).hasText("Theme: light");
        page.press("h");
        seen(page.find("#toasts")).containsText("Everything is being healed.");
    }

    @Test
    void withoutJavaScriptTheFormsDoTheSame() {
        DashboardPage page =
                new DashboardPage(
                        chromium.open(
                                cluster.dashboardUrl() + "/",
                                new Browser.NewContextOptions().setJavaScriptEnabled(false)));
        seen(page.find(".node[data-condition=up]")).hasCount(3);
        seen(page.find("#stream")).isHidden();

        page.operate("put", "plain", "form");
        seen(page.cell("plain", "n1")).containsText("form");
        page.find("#everything").check();
        seen(page.result().locator("[data-answer=ack]").nth(1)).isVisible();
        page.operate("get", "plain", "");
        seen(page.result().locator(".value")).hasText("form");
        page.find("#everything").check();
        page.lookUp("plain");

        page.labelled("Kill n3").press("Enter");
        seen(page.find("#toasts")).containsText("n3 was killed");
        assertThat(page.page().url()).endsWith("/#nodes");
        assertThat(page.page().context().cookies())
                .as("other programs on localhost share the cookies, and use JSESSIONID")
                .extracting(cookie -> cookie.name)
                .containsExactly("MINI_DYNAMO_SESSION");
        cluster.await(
                "the page, loaded again, shows n3 down",
                () -> {
                    page.page().reload();
                    return "down".equals(page.card("n3").getAttribute("data-condition"));
                });
        page.find("#everything").check();
        page.labelled("Pause n2").press("Enter");
        seen(page.find("h1")).hasText("This stops all writes");
        page.page().getByText("Cancel").press("Enter");
        page.find("#heal").press("Enter");
        seen(page.find("#toasts")).containsText("Everything is being healed.");
        cluster.awaitAnswers("n3");
        assertThat(cluster.alive("n3")).isTrue();
    }

    @Test
    void aPageThatHasNotHeardFromTheClusterYetAsksAsWell() {
        cluster.pause("n3");
        cluster.await("n3 is seen paused", () -> state().contains("n3 paused"));
        Page page =
                chromium.open(
                        cluster.dashboardUrl() + "/",
                        new Browser.NewContextOptions(),
                        fresh -> fresh.route("**/events{,/state}*", neverAnswered -> {}));
        seen(page.locator("#stream")).isVisible();

        page.getByLabel("Kill n2").press("Enter");

        seen(page.locator("#confirm")).isVisible();
        seen(page.locator("#confirm")).containsText("This stops all writes");
        assertThat(cluster.alive("n2")).isTrue();
    }

    @Test
    void axeFindsNoViolationInEitherThemeNorInTheDialogs() {
        DashboardPage page = live();
        page.succeed("put", "seen-by-axe", "value");
        page.lookUp("seen-by-axe");
        page.find(".trace summary").click();
        page.find("#ring summary").click();
        page.labelled("Pause n3").click();
        page.isIn("n3", "paused");
        seen(page.find(".toast")).hasCount(0);
        assertThat(violations(page.page())).isEmpty();

        page.labelled("Kill n2").click();
        seen(page.find("#confirm")).isVisible();
        seen(page.find("#confirm-yes")).hasText("Kill n2");
        assertThat(violations(page.page())).isEmpty();
        page.press("Enter");
        seen(page.find("#confirm")).isHidden();
        assertThat(cluster.alive("n2")).isTrue();

        page.press("?");
        seen(page.find("#keys-help")).isVisible();
        assertThat(violations(page.page())).isEmpty();
    }

    @Test
    void aNarrowScreenNeedsNoSidewaysScrolling() {
        DashboardPage page = live(new Browser.NewContextOptions().setViewportSize(NARROW, 740));
        page.succeed("put", "a-rather-long-key-for-such-a-narrow-screen", "v".repeat(200));
        page.lookUp("a-rather-long-key-for-such-a-narrow-screen");
        page.find("#ring summary").click();
        page.find("#figures-view summary").click();

        assertThat(page.page().evaluate("document.documentElement.scrollWidth")).isEqualTo(NARROW);
        seen(page.find("#key-mark")).containsText("narrow-screen");
        assertThat(page.find("#key-mark foreignObject").evaluate(HOLDS_KEY_AT_EITHER_SIDE))
                .isEqualTo(true);
    }

    @Test
    void aFileThatTheBrowserHasIsNotSaidToBeEmpty() {
        String url = cluster.dashboardUrl() + "/css/base.css";
        String tag = cluster.send("GET", url, null).headers().firstValue("ETag").orElseThrow();
        var known = cluster.send("GET", url, null, "If-None-Match", tag);
        assertThat(known.statusCode()).isEqualTo(304);
        assertThat(known.headers().firstValue("Content-Length")).isEmpty();
    }

    /**
     * A class name in a label would change the metric whenever that class moves to another package.
     */
    @Test
    void metricsNameNoClassButTheReleasedOne() {
        String url = cluster.dashboardUrl() + "/actuator/prometheus";
        String metrics = cluster.send("GET", url, null).body();
        assertThat(metrics).contains("\napplication_ready_time_seconds ");
        assertThat(Pattern.compile("dev\\.minidynamo[\\w.]*").matcher(metrics).results())
                .extracting(MatchResult::group)
                .allMatch("dev.minidynamo.dashboard.cluster.ClusterPoller"::equals);
    }
}
