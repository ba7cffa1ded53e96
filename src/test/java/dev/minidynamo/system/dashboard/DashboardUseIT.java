package dev.minidynamo.system.dashboard;

import static dev.minidynamo.system.support.Chromium.seen;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;

import dev.minidynamo.system.support.OwnCluster;

import org.junit.jupiter.api.Test;

import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** What users do on the dashboard: keys, faults and events. */
class DashboardUseIT extends DashboardFixture {

    private static final String ODD = "<img src=x onerror=alert(1)>\"'&amp; \u00e9 \ud83e\udd84";

    /** The most connections that a browser opens to one host over HTTP/1.1. */
    private static final int CONNECTIONS_OF_A_BROWSER = 6;

    private static final int MAX_VALUE_BYTES = 1 << 20;

    @Test
    @OwnCluster
    void anEmptyClusterOffersSampleKeysOnThePageKeys() {
        DashboardPage page = live();
        seen(page.find("#events li").last()).containsText("3 nodes are up, and began without data");
        page.find("[data-nav=keys]").click();
        seen(page.find("#key-list .empty")).hasText("No keys yet.");

        page.page().getByText("Load 100 sample keys").click();

        seen(page.find("#key .message")).hasText("100 of 100 sample keys were stored.");
        seen(page.find("#list-rows th")).hasText("sample:");
        seen(page.find("#key-list tbody .keys")).containsText("100");
        page.find("#key-list tbody a").click();
        seen(page.find("#list-rows th").last()).containsText("024");
    }

    @Test
    void theFreshPageIsLiveAndShowsTheWholeCluster() {
        ZoneId zone = ZoneId.of("Pacific/Chatham");
        DashboardPage page = live(new Browser.NewContextOptions().setTimezoneId(zone.getId()));

        seen(page.find("#stream-word")).hasText("live");
        seen(page.find(".sentence")).containsText("3 of 3 nodes up · writes OK (W=2)");
        seen(page.find(".arcs")).hasCount(3);
        seen(page.find(".node[data-condition=up]")).hasCount(3);
        seen(page.find("#scenarios")).isHidden();
        seen(page.find(".chart canvas")).hasCount(3);
        seen(page.find("#events li").first()).isVisible();

        page.find(".legend [data-node=n2]").hover();
        seen(page.find(".arcs[data-on]")).hasAttribute("data-node", "n2");
        seen(page.find(".arcs:not([data-on])").first()).hasCSS("opacity", "0.14");
        page.find("#ring summary").click();
        seen(page.visible("#ring tbody tr")).hasCount(3);
        page.find("#figures-view summary").click();
        seen(page.visible("#figures tbody tr").first()).isVisible();

        List<String> lastMinutes =
                IntStream.range(-1, 20)
                        .mapToObj(ago -> LocalTime.now(zone).minusMinutes(ago))
                        .map(DateTimeFormatter.ofPattern("HH:mm:")::format)
                        .toList();
        for (String time : List.of("#figures tbody th", "#events time", ".u-legend .u-value")) {
            seen(page.find(time).first())
                    .hasText(Pattern.compile("^(" + String.join("|", lastMinutes) + ")"));
        }
    }

    @Test
    void aKeyIsLookedUpAndMarkedOnTheRing() {
        cluster.put("n1", "cat", "miaow");
        DashboardPage page = live();

        page.find("#lookup-offer [data-lookup=cat]").click();

        seen(page.find("#lookup-offer")).isHidden();
        seen(page.find("#lookup-result tbody tr")).hasCount(3);
        assertThat(page.find("#lookup-result tbody td:first-child").allTextContents())
                .containsExactly("1", "2", "3");
        seen(page.find("#lookup-result [data-answer=newest]").first()).isVisible();
        seen(page.find("#key-mark")).hasText("cat");
        seen(page.find(".held .copy")).hasText(new String[] {"miaow", "miaow", "miaow"});
        String first = page.find("#lookup-result tbody tr").first().getAttribute("data-node");
        seen(page.find(".held[data-node=" + first + "] .order")).hasText("1");
        seen(page.find("#walk li").first()).hasText("1 " + first);
    }

    @Test
    void aValueIsPutAndReadBackThroughTheConsole() {
        chromium.withMotion();
        DashboardPage page =
                live(
                        new Browser.NewContextOptions()
                                .setPermissions(List.of("clipboard-read", "clipboard-write")));

        page.succeed("put", "by-page", "first");
        seen(page.result().locator("[data-answer=ack]").nth(1)).isVisible();
        seen(page.result().locator("tbody tr")).hasCount(3);
        assertThat(cluster.get("n3", "by-page")).isEqualTo("first");

        page.succeed("get", "by-page", "");
        seen(page.result().locator(".value")).hasText("first");
        page.result().locator("[data-copy]").click();
        seen(page.find("#toasts")).containsText("Copied.");
        assertThat(page.page().evaluate("navigator.clipboard.readText()").toString())
                .startsWith("curl ")
                .contains(cluster.url("n1") + "/kv?key=by-page");

        page.succeed("delete", "by-page", "");
        seen(page.result().locator(".headline"))
                .containsText(Pattern.compile("Deleted. n\\d.* have stored it \\(W=2\\)"));
        assertThat(cluster.get("n2", "by-page")).isNull();
        page.lookUp("by-page");
        seen(page.find("#lookup-result").getByText("deleted").first()).isVisible();
    }

    @Test
    void anOlderResultIsMarkedUntilTheNextOneIsThere() {
        DashboardPage page = live();
        Locator marked = page.find("#console-result[aria-busy=true]");
        page.succeed("put", "marked", "value");
        List<Route> held = new ArrayList<>();
        page.page().route("**/console", held::add);

        page.find("#console button[value=delete]").press("Enter");
        page.page().waitForCondition(() -> !held.isEmpty());
        seen(marked).hasCount(1);
        held.getFirst().resume();

        seen(marked).hasCount(0);
        assertThat(cluster.get("n2", "marked")).isNull();
    }

    @Test
    void theConsoleTakesTheChosenNodeQuorumAndFormat() {
        DashboardPage page = live();
        page.find("#console select[name=node]").selectOption("n3");
        page.find("#quorum [name=w]").selectOption("3");

        page.find("#console input[value=hex]").check();
        page.succeed("put", "bytes", "00 ff 10");
        seen(page.result().locator(".headline"))
                .containsText("Stored. n1, n2 and n3 have stored it (W=3)");
        seen(page.result().locator(".curl code")).containsText(cluster.url("n3"));
        page.succeed("get", "bytes", "");
        seen(page.result().locator(".value")).hasText("00 ff 10");

        page.find("#console input[value=json]").check();
        page.operate("put", "document", "{\"half\":");
        seen(page.result().locator(".headline")).containsText("The value is not valid JSON");
    }

    @Test
    void aConditionalSaveIsRefusedEvenIfAnotherClientHasWrittenTheSameValue() {

        cluster.put("n1", "exact-counter", "5");
        Page page = chromium.open(cluster.dashboardUrl() + "/keys?key=exact-counter");
        seen(page.locator("#if-unchanged")).not().isChecked();
        page.locator("#if-unchanged").check();
        page.locator("#key-value").fill("6");
        cluster.put("n2", "exact-counter", "6");

        page.locator("#save").click();

        seen(page.locator("#key .message")).containsText("refused the condition with 412");
        seen(page.locator(".stored .value")).hasText("6");
        seen(page.locator("#if-unchanged")).isChecked();
        page.locator("#key-value").fill("7");
        page.locator("#save").click();
        seen(page.locator("#key .message")).hasText("Saved.");
        assertThat(cluster.get("n3", "exact-counter")).isEqualTo("7");
        seen(page.locator("#if-unchanged")).isChecked();
    }

    @Test
    void aSaveSaysThatTheOpenValueHasExpired() {
        Page page = chromium.open(cluster.dashboardUrl() + "/keys");
        cluster.put("n1", "brief?ttl=4", "tea");
        page.navigate(cluster.dashboardUrl() + "/keys?key=brief");
        seen(page.locator("#key-value")).hasValue("tea");
        page.locator("#key-value").fill("coffee");
        page.waitForCondition(() ->
                cluster.send("GET", cluster.url("n1") + "/kv/brief", null).statusCode() == 404);

        page.locator("#save").click();

        seen(page.locator("#key .message"))
                .hasText("The value has expired since you opened it. Nothing was changed.");
        seen(page.locator("#key")).not().containsText("had no value");
    }

    @Test
    void oddKeysAndValuesAreShownAsTheyAre() {
        DashboardPage page = live();

        page.succeed("put", ODD, ODD);
        page.operate("get", ODD, "");
        seen(page.result().locator(".value")).hasText(ODD);

        seen(page.find("#console-key")).hasValue(ODD);
        seen(page.find("#copies [data-shown] .copy").first()).hasText(ODD);
        seen(page.find("#lookup-result [data-answer=newest]").first()).isVisible();
        assertThat(page.find("main img").count()).isZero();
    }

    @Test
    void aRequestIsReplayedOnTheRing() {
        chromium.withMotion();
        DashboardPage page = live();
        Locator play = page.find("[data-trace-do=play]");
        Locator steps = page.find(".trace ol > li");
        page.succeed("put", "traced", "value");
        page.find(".trace summary").click();

        page.find("[data-trace-do=step]").click();
        seen(steps.first()).hasAttribute("aria-current", "step");
        play.click();
        seen(play).hasText("Pause");
        seen(page.find("#messages circle").first()).isVisible();
        play.click();
        seen(play).hasText("Continue");
        page.find("[data-trace-slow]").uncheck();
        play.click();

        seen(steps.last()).hasAttribute("aria-current", "step");
        seen(play).hasText("Replay on the ring");
    }

    @Test
    void writesGoOnWhileANodeIsKilledUnderLoad() {
        DashboardPage page = live();
        page.press("w");
        seen(page.find("#traffic")).hasAttribute("aria-checked", "true");
        page.labelled("Kill n2").click();
        page.isIn("n2", "down");
        int before = page.succeededRequests();
        cluster.await("requests succeed", () -> page.succeededRequests() > before + 12);
        seen(page.find(".traffic span")).containsText("succeeded, 0 failed");
        seen(page.find(".held .tag").first()).containsText("for n2");

        page.find("#traffic").click();
        seen(page.find("#traffic")).hasAttribute("aria-checked", "false");
        seen(page.find(".traffic span")).isHidden();
        String keys = cluster.url("n1") + "/kv?prefix=traffic/";
        cluster.await(
                "the keys are gone",
                () -> cluster.send("GET", keys, null).body().startsWith("{\"keys\":[]"));
        seen(page.find("#copies [data-key^='traffic/']")).hasCount(0);
    }

    @Test
    void linksAreCutAndSlowedAndHealBySelfOrByOneButton() {
        DashboardPage page = live();
        Locator line = page.find(".link[data-a=n1][data-b=n3]");

        page.disturb("cut", "n1", "n2", 60);
        seen(page.find(".link[data-a=n1][data-b=n2]")).hasAttribute("data-state", "cut");
        seen(page.visible(".link-list li")).containsText("cut, ends in");
        page.disturb("cut", "n2", "n3", 60);
        page.isIn("n2", "cut-off");
        seen(page.find("#heal .badge")).hasText("1");
        page.find("#heal").click();
        page.isIn("n2", "up");
        seen(page.visible(".link-list li")).hasCount(0);

        page.disturb("slow", "n1", "n3", 2);
        seen(line).hasAttribute("data-state", "slow");
        seen(page.visible(".link-list li")).containsText("slow: +300 ms, 10 % lost");
        seen(line).hasAttribute("data-state", "ok");
    }

    @Test
    void eventsAreFilteredAndHalted() {
        DashboardPage page = live();
        Locator storage = page.visible("#events li[data-category=storage]");
        cluster.put("n1", "compacted?w=3", "dead");
        cluster.put("n1", "compacted?w=3", "alive");
        cluster.send("POST", cluster.url("n1") + "/admin/snapshot", "");
        cluster.send("POST", cluster.url("n1") + "/admin/compact", "");
        seen(storage.getByText("wrote a snapshot").first()).isVisible();
        seen(storage.getByText("of its log").first()).isVisible();
        page.find("#timeline-tools input[value=storage]").uncheck();
        seen(storage).hasCount(0);

        Locator first = page.find("#events li").first();
        page.find("#timeline-pause").click();
        String before = first.textContent();
        post("/control/heal");
        seen(live().find("#events li").first()).containsText("faults are being healed");
        assertThat(first.textContent()).isEqualTo(before);
        page.find("#timeline-pause").click();
        seen(first).containsText("faults are being healed");
    }

    @Test
    void eventsThatGrowOrComeLateAreShownOnceEachInTheirOrder() {
        DashboardPage page = live();
        page.page()
                .evaluate(
                        "import('/js/bus.js').then(({ tell }) => [[1, 9e12], [2, 8e12], [1, 9e12]]"
                                + ".forEach(([id, atMillis], i) => tell('timeline', { id, atMillis,"
                                + " node: 'n1', kind: 'told', text: `as ${id}`, times: i })))");
        seen(page.find("#events li").nth(0)).containsText("as 1 ×2");
        seen(page.find("#events li").nth(1)).containsText("as 2");
        seen(page.find("#events").getByText("as 1")).hasCount(1);
    }

    @Test
    void whatHappensWhileEventsAreHaltedAndTheStreamIsDownIsShownAfterwards() {
        DashboardPage page = live();
        page.find("#timeline-pause").click();
        DashboardPage.hide(page.page(), true);
        post("/control/heal");
        DashboardPage.hide(page.page(), false);
        cluster.put("n1", "after-the-gap", "value");
        DashboardPage other = live();
        seen(other.find("#events li").first()).containsText("faults are being healed");
        String newest = other.find("#events li").first().textContent();

        seen(page.find("#stream-word")).hasText("live");
        page.find("#timeline-pause").click();

        seen(page.find("#events").getByText(newest).first()).isVisible();
    }

    @Test
    void aTabThatNobodySeesTakesNoConnectionFromTheOthers() {
        DashboardPage first = live();
        DashboardPage.hide(first.page(), true);
        for (int i = 0; i < CONNECTIONS_OF_A_BROWSER; i++) {
            Page tab = first.page().context().newPage();
            tab.navigate(cluster.dashboardUrl() + "/");
            seen(tab.locator("#stream-word")).hasText("live");
            if (i < CONNECTIONS_OF_A_BROWSER - 1) {
                DashboardPage.hide(tab, true);
            } else {
                new DashboardPage(tab).succeed("put", "seventh", "value");
            }
        }
    }

    @Test
    void aKeyThatIsNoTextIsLookedUpAndReadByItsBytes() {
        String url = cluster.url("n1") + "/kv?key=odd-%FF%00";
        assertThat(cluster.send("PUT", url, "bytes").statusCode()).isEqualTo(204);
        DashboardPage page = live();
        page.find("#copies a[data-encoded='odd-%FF%00']").press("Enter");

        seen(page.find("#lookup-result [data-answer=newest]").first()).isVisible();
        page.find("#console button[value=get]").press("Enter");
        seen(page.result().locator(".value")).hasText("bytes");
    }

    @Test
    void theLongestValueIsTakenInHexAndReadingItSaysWhyItIsNotShown() {
        String form = "operation=put&key=long&format=hex&value=" + "00+".repeat(MAX_VALUE_BYTES);
        String url = cluster.dashboardUrl();
        String type = "application/x-www-form-urlencoded";

        var answer =
                cluster.send(
                        "POST",
                        url + "/console",
                        form,
                        "Origin",
                        url,
                        "X-Fragment",
                        "true",
                        "Content-Type",
                        type);

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body()).contains("data-good=\"true\"");
        DashboardPage page = live();
        page.succeed("get", "long", "");
        seen(page.result().locator(".unshown")).containsText("too long to show here (1.0 MiB)");
        seen(page.result().locator(".value")).hasCount(0);
    }
}
