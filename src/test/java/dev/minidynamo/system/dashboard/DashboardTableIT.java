package dev.minidynamo.system.dashboard;

import static dev.minidynamo.system.support.Chromium.eventually;
import static dev.minidynamo.system.support.Chromium.seen;
import static dev.minidynamo.system.support.Chromium.violations;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.LocatorAssertions;

import dev.minidynamo.store.model.Version;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The table "What each node has", on the first screen, without "All controls". */
class DashboardTableIT extends DashboardFixture {

    private static DashboardPage open(String key, boolean scripts) {
        return new DashboardPage(
                chromium.open(
                        cluster.dashboardUrl() + "/?key=" + key,
                        new Browser.NewContextOptions()
                                .setViewportSize(1400, 900)
                                .setJavaScriptEnabled(scripts)));
    }

    private static void onFirstScreen(Locator part, String text) {
        seen(part).containsText(text);
        seen(part).isInViewport(new LocatorAssertions.IsInViewportOptions().setRatio(1));
    }

    /**
     * A script that returns the value tags on the ring that touch the edge of their node's disc. It
     * allows for the rounded ends of the tags.
     */
    private static final String VALUES_ON_EDGES =
            """
            () => [...document.querySelectorAll('.held .values .copy')].filter(copy => {
              const disc = document.querySelector(`.disc[data-node=${copy.closest('.held').dataset.node}] .body`);
              const { a: scale, e: x, f: y } = disc.getScreenCTM();
              const { left, right, top, height } = copy.getBoundingClientRect();
              const inside = (disc.r.baseVal.value - parseFloat(getComputedStyle(disc).strokeWidth) / 2) * scale;
              return [left + height / 2, right - height / 2]
                .some(end => Math.hypot(end - x, top + height / 2 - y) + height / 2 > inside);
            }).map(copy => copy.textContent)\
            """;

    private static JsonNode debug(String node, String path) {
        String url = cluster.url(node) + "/debug/" + path;
        return JsonMapper.shared().readTree(cluster.send("GET", url, null).body());
    }

    @Test
    void aKilledNodeHasAnOldCopyUntilAHintRepairsIt() {
        cluster.put("n1", "lunch", "soup");
        DashboardPage page = open("lunch", true);
        Locator copy = page.cell("lunch", "n2");
        Locator disk = page.find(".disks [data-node=n2]");
        onFirstScreen(copy, "soup");
        post("/control/nodes/n2/snapshot");
        seen(disk).containsText(" 0 since snapshot");
        cluster.send("PUT", cluster.url("n1") + "/kv/supper?w=3", "toast");

        page.labelled("Kill n2").click();
        cluster.awaitDown("n1", "n2");
        page.succeed("put", "lunch", "fish");

        onFirstScreen(copy, "soup old");
        onFirstScreen(page.cell("lunch", "n1"), "fish hint for n2");
        onFirstScreen(page.find(".hints [data-node=n2]"), "1 to receive");
        onFirstScreen(disk, "still on disk 1+ to replay");
        onFirstScreen(page.find(".held[data-node=n1] .tag"), "for n2: fish");
        seen(page.find("#headline"))
                .hasText("n2 is down, but writes go on; n1 keeps 1 hint for n2.");
        seen(page.find("[data-figure='n2.divergence']")).hasText("at least 1");
        seen(open("lunch", false).cell("lunch", "n2")).hasText("soup old");
        page.find(".hints [data-node=n1] button").click();
        seen(page.find("#hint-list tbody tr")).containsText("lunch fish");
        for (String word : List.of("lunch", "soup", "fish")) {
            assertThat(DashboardPage.translatable(page.page(), word)).isEqualTo(List.of());
        }
        assertThat(violations(page.page())).isEmpty();
        page.press("Escape");
        seen(page.find("#hint-list")).hasCount(0);
        page.page().evaluate("scrollTo(0, 0)");

        page.labelled("Restart n2").click();

        onFirstScreen(copy, "fish by a");
        onFirstScreen(
                disk.locator(".loaded"), "loaded a snapshot and replayed 1 record of its log");
        seen(page.find("#events"))
                .containsText("loaded a snapshot and replayed 1 record of its log");
        onFirstScreen(page.find(".hints [data-node=n2]"), "0 kept 1 received");
        seen(page.cell("lunch", "n1")).hasText("fish");
        assertThat(debug("n2", "persist").at("/start/recovery/records").asInt()).isOne();
    }

    @Test
    void withADeadNodeTheNewestKeysAndTheHintsAndDisksStayInView() {
        DashboardPage page = open("", true);
        seen(page.find("#stream")).hasAttribute("data-state", "live");
        page.labelled("Kill n1").click();
        seen(page.find("#console-node")).hasValue("n2");
        cluster.awaitDown("n2", "n1");
        for (int i = 1; i <= 15; i++) {
            cluster.put(
                    "n2", "order/" + i, "{\"id\": %d, \"state\": \"paid and sent\"}".formatted(i));
        }

        onFirstScreen(page.cell("order/15", "n2"), "hint for n1");
        seen(page.find("#copies [data-key^='order/']")).hasCount(8);
        seen(page.find(".held[data-node=n2] .copy")).containsText("paid and sent");
        eventually(() -> assertThat(page.page().evaluate(VALUES_ON_EDGES)).isEqualTo(List.of()));
        long keys = debug("n2", "status").at("/store/liveKeys").asLong();
        onFirstScreen(page.find("#copies .others"), keys - 8 + " more keys");
        page.page().setViewportSize(1024, 768);
        onFirstScreen(page.find(".disks [data-node=n1]"), "still on disk");
        page.page().setViewportSize(1366, 680);
        onFirstScreen(page.find(".disks [data-node=n2] .measures"), "records");
        page.page().setViewportSize(360, 740);
        onFirstScreen(page.card("n3"), "up");

        page.find(".hints [data-node=n2] button").click();
        seen(page.find("#hint-list tbody tr").first()).containsText("order/15");
        post("/control/heal");
        seen(page.find("#hint-list")).containsText("There are none now.");
    }

    @Test
    void afterAGetAPutNeitherEmptiesTheKeyNorChangesItsTypeOrExpiry() {
        String url = cluster.url("n1") + "/kv/typed";
        cluster.send("PUT", url + "?ttl=3600", "{\"a\":1}", "Content-Type", "application/json");
        DashboardPage page = open("typed", true);
        page.succeed("get", "typed", "");
        seen(page.result().locator(".asked a")).hasAttribute("href", "keys?key=typed");

        page.operate("put", "typed", "");
        seen(page.result()).containsText("The field Value is empty");
        assertThat(cluster.get("n2", "typed")).isEqualTo("{\"a\":1}");
        for (String edit : List.of("{\"a\":2}", "{\"a\":3}")) {
            page.succeed("put", "typed", edit);
            var stored = cluster.send("GET", url, null);
            assertThat(stored.body()).isEqualTo(edit);
            assertThat(stored.headers().firstValue("Content-Type")).hasValue("application/json");
            assertThat(stored.headers().firstValue("Dynamo-Expires")).isPresent();
        }
        assertThat(violations(page.page())).isEmpty();

        page.labelled("Put keeps the expiry").uncheck();
        page.succeed("put", "typed", "{}");
        assertThat(cluster.send("GET", url, null).headers().firstValue("Dynamo-Expires")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'', true", "'', false", "big-screen, true", "big-screen, false"})
    void theConsoleAsksBeforeItChangesAKeyThatALinkHasFilledIn(String path, boolean scripts) {
        String key = "linked-" + path + scripts;
        cluster.put("n1", key, "real");
        DashboardPage page =
                new DashboardPage(
                        chromium.open(
                                cluster.dashboardUrl() + "/" + path + "?key=" + key,
                                new Browser.NewContextOptions().setJavaScriptEnabled(scripts)));
        Locator question = page.find(".question[open] h2");
        page.find("#console-value").fill("typed");

        page.find("#console-form [value=put]").press("Enter");
        seen(question).hasText("Replace the value of " + key + "?");
        page.find(".question [value=no]").press("Enter");
        seen(question).hasCount(0);
        seen(page.find("#console-value")).hasValue("typed");
        seen(page.find(".key-name")).hasText(key);
        assertThat(page.page().url()).matches(scripts ? ".*key=" + key : ".*/(console|big-screen)");
        page.find("#console-form [value=delete]").press("Enter");
        seen(question).hasText("Delete " + key + "?");
        assertThat(cluster.get("n2", key)).isEqualTo("real");

        page.find(".question [value=yes]").press("Enter");
        cluster.await("the key is deleted", () -> cluster.get("n2", key) == null);
    }

    @Test
    void theConsoleShowsNoAnswerOfAnotherKeyAndHidesNoChoiceThatApplies() {
        cluster.put("n1", "other", "two");
        DashboardPage page = open("one", true);
        page.succeed("put", "one", "first");
        page.find("#copies [data-lookup=other]").click();
        seen(page.result()).isEmpty();
        page.find("#console-form [value=delete]").click();
        seen(page.find(".question[open] h2")).hasText("Delete other?");
        assertThat(violations(page.page())).isEmpty();
        page.press("Escape");

        seen(page.find("#quorum [name=mode]")).isHidden();
        page.find("#everything").check();
        page.find("#quorum [name=mode]").selectOption("strict");
        page.find("#everything").uncheck();
        seen(page.find("#quorum [name=mode]")).isVisible();
    }

    @Test
    void aPressChoosesTheKeyThatWasSeenAndBackReturnsToIt() {
        cluster.put("n1", "aimed", "at");
        DashboardPage page = open("", true);
        Locator link = page.find("#copies [data-lookup=aimed]");
        link.hover();
        DashboardPage.hide(
                page.page(), true); // ends the stream, so that only the test changes rows
        page.page().mouse().down();

        link.evaluate(
                """
                async link => {
                  Object.assign(link.dataset, { lookup: 'newer', encoded: 'newer' });
                  (await import('/js/bus.js')).tell('delta', { values: {} });
                }\
                """);
        page.page().mouse().up();
        DashboardPage.hide(page.page(), false);

        seen(page.find("#console-key")).hasValue("aimed");
        assertThat(page.page().url()).endsWith("/?key=aimed");
        cluster.put("n1", "written-later", "so that the ring would follow it");
        page.find("[data-nav=keys]").click();
        seen(page.find("#key-list")).isVisible();
        page.page().goBack();
        seen(page.cell("written-later", "n1")).isVisible();
        seen(page.find("#key-mark")).hasText("aimed");
    }

    @Test
    void anActionWithoutAResponseSaysSoUntilTheResponseComes() {
        DashboardPage page = open("", true);
        List<Route> held = new ArrayList<>();
        page.page().route("**/control/heal", held::add);

        page.find("#heal").click();

        seen(page.find(".toast.waiting")).containsText("Still waiting for the dashboard");
        held.getFirst().resume();
        seen(page.find(".toast:not(.waiting)")).isVisible();
        seen(page.find(".toast.waiting")).hasCount(0);
    }

    @Test
    void compactRemovesTheDeadRecords() {
        cluster.send("PUT", cluster.url("n1") + "/kv/twice?w=3", "first");
        cluster.send("PUT", cluster.url("n1") + "/kv/twice?w=3", "second");
        DashboardPage page = open("twice", true);
        Locator disk = page.find(".disks [data-node=n3]");
        assertThat(debug("n3", "persist").get("dead_bytes").asLong()).isPositive();

        page.find("#everything").check();
        page.labelled("Compact the log of n3").click();

        cluster.await(
                "the log is compacted",
                Duration.ofSeconds(30),
                () -> debug("n3", "persist").get("dead_bytes").asLong() == 0);
        seen(disk).containsText(debug("n3", "status").at("/store/keys").asLong() + " record");
        page.labelled("Snapshot now on n3").click();
        seen(disk).containsText(" 0 since snapshot");
    }

    @Test
    void aWriteOfAnyClientAppearsAndMovesOverTheRing() {
        chromium.withMotion();
        DashboardPage page = open("cart/bob", true);
        seen(page.find("#stream")).hasAttribute("data-state", "live");
        page.page()
                .evaluate(
                        "new MutationObserver(() => document.body.dataset.moved +="
                                + " requests.textContent).observe(requests, {childList: true})");

        cluster.put("n3", "cart/bob", "milk");
        seen(page.find("body[data-moved*=milk]")).hasCount(1);
        cluster.put("n2", "cart/bob", "eggs");
        cluster.send("DELETE", cluster.url("n1") + "/kv/never-chosen", null);

        seen(page.cell("cart/bob", "n1").locator(".copy")).hasText(new String[] {"milk", "eggs"});
        seen(page.cell("never-chosen", "n2").locator("[data-described]")).hasText("deleted");

        for (int values = 3; values <= 5; values++) {
            cluster.put("n1", "cart/bob", "a rather long item " + values);
            seen(page.find(".held[data-node=n1] .copy")).hasCount(values);
            eventually(
                    () -> assertThat(page.page().evaluate(VALUES_ON_EDGES)).isEqualTo(List.of()));
        }
    }

    @Test
    void afterAMergeTheConsoleShowsWhatTheStoreHas() {
        cluster.put("n1", "cart/eve", "milk");
        DashboardPage page = open("cart/eve", true);
        page.succeed("put", "cart/eve", "bread");
        page.succeed("get", "cart/eve", "bread");
        assertThat(DashboardPage.translatable(page.page(), "milk")).isEqualTo(List.of());

        page.find(".merge [value=put]").click();

        seen(page.result().locator(".fork")).hasCount(0);
        seen(page.result().locator(".value")).hasText("milk, bread");
        seen(page.find("#console-value")).hasValue("milk, bread");
        assertThat(cluster.get("n2", "cart/eve")).isEqualTo("milk, bread");
    }

    private static String lackingKeys(String node) {
        return new PageHtml(cluster, "/").select("[data-figure='" + node + ".divergence']").text();
    }

    @Test
    void watchingRepairsNothing() {
        // A node that has just restarted compares its copies, even without anti-entropy.
        cluster.await(
                "all nodes have caught up",
                () -> cluster.ids().stream().map(id -> lackingKeys(id)).allMatch("0"::equals));
        for (String node : cluster.ids()) {
            order(node, "anti-entropy", "{\"enabled\":false,\"seconds\":120}");
        }
        long now = Version.timestampOf(System.currentTimeMillis());
        String write = "{\"key\":\"watched\",\"value\":\"%s\",\"ts\":%d}";
        cluster.send("POST", cluster.url("n2") + "/internal/put", write.formatted("b2xk", now - 1));
        cluster.send("POST", cluster.url("n1") + "/internal/put", write.formatted("bmV3", now));
        List<String> before = repairs();

        DashboardPage page = open("watched", true);
        page.press("m");
        for (int second = 0; second < 3; second++) {
            DashboardPage.awaitSample(page.page());
        }

        seen(page.cell("watched", "n2").locator(".note")).hasText("old");
        seen(page.cell("watched", "n3")).hasText("missing");
        assertThat(repairs()).isEqualTo(before);
        eventually(() -> assertThat(lackingKeys("n3")).isEqualTo("at least 1"));
        post("/control/heal");
        seen(page.cell("watched", "n3")).hasText("new by anti-entropy");
    }

    private static void order(String node, String what, String json) {
        String url = cluster.url(node) + "/admin/" + what;
        assertThat(cluster.send("POST", url, json, "Content-Type", "application/json").statusCode())
                .isEqualTo(200);
    }

    /** Returns what each node holds of the watched key, and its counters of repairs. */
    private static List<String> repairs() {
        return cluster.ids().stream()
                .flatMap(node ->
                        Stream.of(
                                debug(node, "explain/watched").findValues("version"),
                                debug(node, "status").required("coordinator").required("repairs"),
                                debug(node, "status")
                                        .required("antiEntropy")
                                        .required("totalPulled")))
                .map(Object::toString)
                .toList();
    }

    @Test
    void aNodeRefusesABadRequestForItsCopies() {
        String url = cluster.url("n1") + "/copies";
        String tooMany = "{\"keys\":[" + "\"aw==\",".repeat(64) + "\"aw==\"]}";
        for (String body : List.of(tooMany, "{}", "{\"keys\":[null]}", "{\"keys\":[\"\"]}", "[")) {
            var answer = cluster.send("POST", url, body, "Content-Type", "application/json");
            assertThat(answer.statusCode()).as(body).isEqualTo(400);
        }
        for (String query : List.of("", "?target=%20", "?target=n2&cursor=-1")) {
            assertThat(cluster.send("GET", url + "/hints" + query, null).statusCode())
                    .isEqualTo(400);
        }
    }
}
