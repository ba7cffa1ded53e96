package dev.minidynamo.system.dashboard;

import static dev.minidynamo.system.support.Chromium.eventually;
import static dev.minidynamo.system.support.Chromium.seen;
import static dev.minidynamo.system.support.Chromium.violations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;

import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.system.support.OwnCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.util.FileSystemUtils;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The page Keys follows the cluster without a reload. */
class KeysLiveIT extends DashboardFixture {

    /** The timeout for work on 100,000 keys. It allows for a busy machine. */
    private static final double LONG_MILLIS = 300_000;

    /** Returns the length of a cell's bar in percent, and the cell's text. */
    private static final String READ_BAR =
            """
            cell => {
              const { value, max } = cell.querySelector('progress') ?? { value: 0, max: 1 };
              return [Math.floor(100 * value / max), cell.textContent];
            }
            """;

    private Page page;

    private void open(String query) {
        page = chromium.open(cluster.dashboardUrl() + "/keys?" + query);
        seen(page.locator("#stream")).hasAttribute("data-state", "live");
    }

    private static void store(String prefix, int keys) {
        String lines =
                IntStream.range(0, keys)
                        .mapToObj(i -> "{\"key\":\"%s%02d\",\"value\":\"v\"}".formatted(prefix, i))
                        .collect(Collectors.joining("\n"));
        assertThat(cluster.send("POST", cluster.url("n1") + "/kv?w=3", lines).statusCode())
                .isEqualTo(200);
    }

    private Locator row(String name) {
        return page.locator("#list-rows tr").filter(new Locator.FilterOptions().setHasText(name));
    }

    private Locator share(String name, String node) {
        return row(name).locator("[data-node=" + node + "]");
    }

    private void press(String action, String node, String condition) {
        page.getByLabel(action + " " + node).click();
        seen(page.locator("#node-" + node)).hasAttribute("data-condition", condition);
    }

    /** Returns the time of the count that the dashboard gives to a page with this list. */
    private static String countedAt(String query) {
        String list =
                cluster.send(
                                "GET",
                                cluster.dashboardUrl()
                                        + "/events/state?page=keys&list=true&"
                                        + query,
                                null)
                        .body();
        return Pattern.compile("data-moment=\\W+\\d+")
                .matcher(list)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    private void awaitUpdate() {
        DashboardPage.awaitSample(page);
    }

    @Test
    void theListShowsWritesExpiriesAndFaultsAndKeepsTheFocusAndItsPlace() {
        store("live/k", 20);
        open("prefix=live/");
        page.setViewportSize(1400, 500);
        Locator link = row("live/k15").locator("a");
        link.focus();
        double top = link.boundingBox().y;
        assertThat(page.evaluate("scrollY")).isNotEqualTo(0);

        cluster.kill("n2");
        cluster.put("n1", "live/a/1", "x");
        cluster.put("n1", "live/a/2", "x");
        cluster.put("n1", "live/k15", "changed");
        seen(row("live/k15")).containsText("changed");
        seen(share("live/a/", "n3")).hasText("2");
        seen(share("live/a/", "n2")).containsText("2 missed");
        seen(link).isFocused();
        assertThat(link.boundingBox().y).isCloseTo(top, within(1.0));

        page.getByLabel("Kill n3").click();
        seen(page.locator("#confirm")).containsText("This stops all writes");
        page.keyboard().press("Escape");
        press("Restart", "n2", "up");
        seen(share("live/a/", "n2")).hasText("2");
        seen(share("live/k15", "n2")).hasText("✓");
        eventually(() -> assertThat(cluster.ownCopy("n2", "live/k15")).isEqualTo("changed"));
        assertThat(violations(page)).isEmpty();

        cluster.put("n1", "live/brief?ttl=8", "x");
        seen(row("live/brief")).containsText("expires in");
        seen(row("live/brief")).hasCount(0);
    }

    @Test
    void theGuideNamesTheKilledNodeAndHealAllRestartsIt() {
        open("#guide");
        press("Kill", "n3", "down");
        seen(page.locator("#guide [data-done]")).hasText("Kill n3");
        page.locator("#heal").click();
        seen(page.locator("#guide [data-step=kill]:not([data-done])")).hasText("Kill n2");
    }

    @Test
    void visitorsShareACountThatIsRepeatedOnlyAfterAChangeAndForAVisiblePage() {
        store("quiet/", 2);
        open("prefix=quiet/");
        cluster.await(
                "the count stays the same through three updates",
                () -> {
                    String before = countedAt("prefix=quiet/");
                    IntStream.range(0, 3).forEach(_ -> awaitUpdate());
                    return before.equals(countedAt("prefix=quiet/"));
                });

        Page hidden = page;
        DashboardPage.hide(hidden, true);
        List<String> requests = new ArrayList<>();
        hidden.onRequest(request -> requests.add(request.url()));
        open("prefix=quiet/");
        requests.clear();
        cluster.put("n1", "quiet/00", "news");
        seen(row("quiet/00")).containsText("news");
        awaitUpdate();
        assertThat(requests).isEmpty();

        DashboardPage.hide(hidden, false);
        seen(hidden.locator("#list-rows")).containsText("news");
    }

    @Test
    void theEditorKeepsItsTextAndItsPlaceEvenIfTheMembersHaveChanged() {
        store("edited/", 2);
        open("key=edited/00");
        Locator editor = page.locator("#key-value");
        editor.fill("not saved");
        double top = editor.boundingBox().y;

        DashboardPage.hide(page, true);
        page.evaluate("document.body.dataset.page = 'of another ring'");
        cluster.put("n1", "edited/00", "theirs");
        DashboardPage.hide(page, false);

        seen(row("edited/00")).containsText("theirs");
        seen(page.locator("body")).not().hasAttribute("data-page", "of another ring");
        seen(editor).hasValue("not saved");
        seen(editor).isFocused();
        assertThat(editor.boundingBox().y).isEqualTo(top);
    }

    @Test
    void aSuccessIsShownUntilItIsDismissedOrThePageIsLoadedAgain() {
        store("gone/", 3);
        open("prefix=gone/&deleteFolder");
        Page asking = page;
        open("prefix=elsewhere/");
        asking.locator("#delete-folder-confirmed").click();

        Locator result =
                page.locator(".job").filter(new Locator.FilterOptions().setHasText("gone/"));
        seen(result).containsText("Delete gone/ is done. Deleted 3 keys.");
        assertThat(violations(page)).isEmpty();
        result.getByText("Dismiss").click();
        seen(result).hasCount(0);
        seen(page.locator("#key-list")).isFocused();
        page.reload();
        seen(result).hasCount(0);

        store("gone/", 3);
        asking.navigate(cluster.dashboardUrl() + "/keys?prefix=gone/&deleteFolder");
        asking.locator("#delete-folder-confirmed").click();
        seen(result).containsText("is done");
        page.reload();
        seen(result).hasCount(0);
    }

    @Test
    void withoutScriptsTheButtonsLeadBackToTheListAndAFailedDeletionSaysWhatToDo() {
        store("kept/", 3);
        String list = cluster.dashboardUrl() + "/keys?prefix=kept%2F";
        page = chromium.open(list, new Browser.NewContextOptions().setJavaScriptEnabled(false));
        page.getByLabel("Kill n2").click();
        seen(page.locator("#key .message")).hasText("n2 was killed.");
        cluster.await("the dashboard knows it", () -> state().contains("2 of 3 nodes up"));
        page.getByLabel("Kill n3").click();
        page.getByText("Kill n3").click();
        page.waitForURL(list);
        cluster.await("the dashboard knows it", () -> state().contains("1 of 3 nodes up"));

        page.locator("#delete-folder").click();
        page.locator("#delete-folder-confirmed").click();
        seen(page.locator("#job .message")).containsText("the list needs 2 of the owners");
        page.navigate(list);
        seen(page.locator(".job").last()).containsText("n1 cannot reach n2 and n3. Retry");
        page.getByLabel("Dismiss the result of Delete kept/").click();
        page.waitForURL(list);
        seen(page.getByText("Delete kept/")).hasCount(0);
    }

    @Test
    @OwnCluster
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void noFrameContradictsItselfThroughTheGuideAnEmptyDiskAndAJoin() throws IOException {
        Page live = live().page();
        open("");
        List<PageRecorder> recorders = List.of(new PageRecorder(live), new PageRecorder(page));

        followTheGuideTwice();
        awaitEvent(live, "n2 missed writes: .* kept 1\\d\\d,\\d+ hints for it");

        press("Kill", "n2", "down");
        assertThat(FileSystemUtils.deleteRecursively(cluster.folder().resolve("data/n2"))).isTrue();
        page.locator("#heal").click();
        awaitEvent(live, "n2 started with an empty disk");
        long keys = cluster.json("n1", "/debug/status").at("/store/liveKeys").asLong();
        awaitEvent(live, "n2 has caught up in .*: it got " + DisplayFormat.count(keys, "key"));

        live.locator("#add-node").click();
        live.locator("#plan").getByText("Add n4").click();
        awaitEvent(live, "n4 joined the ring");
        awaitEvent(live, "n4 has caught up in .*: it got");

        for (PageRecorder recorder : recorders) {
            recorder.frames().forEach(frame -> frame.check(Set.of("n1", "n3")));
            assertThat(recorder.frames())
                    .map(frame -> frame.column("n2").orElseThrow().word())
                    .containsSubsequence("down", "catching up", "up");
        }
    }

    private static void awaitEvent(Page live, String pattern) {
        seen(live.locator("#events li")
                        .filter(new Locator.FilterOptions().setHasText(Pattern.compile(pattern)))
                        .first())
                .isVisible(new LocatorAssertions.IsVisibleOptions().setTimeout(LONG_MILLIS));
    }

    /** The second time, the guide asks before it replaces the keys. */
    private void followTheGuideTwice() {
        page.locator("#open-guide").click();
        killAndWrite();
        restartAndWatch("missing");

        assertThat(cluster.put("n1", "customer/000007?w=3", "mine")).isEqualTo(204);
        killAndWrite();
        seen(page.locator("#guide-question")).containsText("has 100,000 keys already");
        assertThat(cluster.get("n1", "customer/000007")).isEqualTo("mine");
        page.locator("#guide-replace").click();
        restartAndWatch("old");
    }

    private void killAndWrite() {
        seen(page.locator("#stream")).hasAttribute("data-state", "live");
        press("Kill", "n2", "down");
        seen(page.locator("#guide")).hasAttribute("data-next", "write");
        page.locator("#guide-write").click();
    }

    private void restartAndWatch(String lack) {
        LocatorAssertions.HasAttributeOptions inTheEnd =
                new LocatorAssertions.HasAttributeOptions().setTimeout(LONG_MILLIS);
        seen(page.locator("#guide")).hasAttribute("data-next", "restart", inTheEnd);
        page.evaluate("window.neverReloaded = true");
        LocatorAssertions.ContainsTextOptions patiently =
                new LocatorAssertions.ContainsTextOptions().setTimeout(LONG_MILLIS);
        seen(page.locator("#jobs")).containsText("Stored 100,000 keys.");
        seen(share("customer/", "n2")).containsText("100,000 missed");

        page.getByLabel("Restart n2").click();
        seen(share("customer/", "n2")).containsText(lack, patiently);
        cluster.await(
                "the bar of n2 is near the estimate of the page Live",
                Duration.ofMillis((long) LONG_MILLIS),
                this::isBarNearEstimate);
        seen(page.locator("#guide")).hasAttribute("data-next", "", inTheEnd);
        assertThat(cluster.json("n2", "/debug/ae").get("total_pulled").asLong()).isLessThan(30_000);

        for (String node : cluster.ids()) {
            seen(share("customer/", node)).hasText("100,000");
            long own = cluster.json(node, "/debug/status").at("/store/liveKeys").asLong();
            seen(page.locator("#all-rows [data-node=" + node + "]"))
                    .hasText(DisplayFormat.number(own));
        }
        seen(row("customer/").locator(".keys")).hasText("100,000");
        assertThat(page.evaluate("window.neverReloaded")).isEqualTo(true);
        assertThat(violations(page)).isEmpty();
    }

    private boolean isBarNearEstimate() {
        List<?> total = (List<?>) page.locator("#all-rows [data-node=n2]").evaluate(READ_BAR);
        int percent = ((Number) total.getFirst()).intValue();
        Matcher estimate = Pattern.compile("(\\d+) % caught up").matcher(state());
        if (percent <= 20 || percent == 100 || !estimate.find()) {
            return false;
        }
        assertThat((String) total.getLast()).contains(" " + percent + " %");
        return Math.abs(percent - Integer.parseInt(estimate.group(1))) < 25;
    }
}
