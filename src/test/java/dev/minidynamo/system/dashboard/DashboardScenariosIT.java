package dev.minidynamo.system.dashboard;

import static dev.minidynamo.system.support.Chromium.eventually;
import static dev.minidynamo.system.support.Chromium.seen;
import static dev.minidynamo.system.support.Chromium.violations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions.HasAttributeOptions;
import com.microsoft.playwright.assertions.LocatorAssertions.HasTextOptions;
import com.microsoft.playwright.assertions.LocatorAssertions.IsEnabledOptions;
import com.microsoft.playwright.options.BoundingBox;

import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.system.support.Chromium;
import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.HostedProgram;
import dev.minidynamo.system.support.OwnCluster;
import dev.minidynamo.system.support.RealProcess;
import dev.minidynamo.system.support.ReplayReader;
import dev.minidynamo.system.support.RunningProgram;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The scenarios on three real nodes, each of which must pass and leave the cluster whole. */
class DashboardScenariosIT extends DashboardFixture {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    /** A step can start or remove a node, which takes long on a busy machine. */
    private static final HasAttributeOptions STEP_TIMEOUT =
            new HasAttributeOptions().setTimeout(120_000);

    /** Returns what does not fit into the window: a part of the steps, or of the table. */
    private static final String OUTSIDE =
            """
            () => [...document.querySelectorAll('#scenarios, #story-steps li, #copies tr, #stores .shares, #stores .hints, .exchange')]
              .filter(part => {
                const { top, right, bottom } = part.getBoundingClientRect();
                return top < 0 || right > innerWidth || bottom > innerHeight || part.scrollWidth > part.clientWidth + 8;
              })
              .map(part => part.innerText)\
            """;

    @ParameterizedTest
    @ValueSource(strings = {"tombstone", "quorum-loss", "gray-failure"})
    void aScenarioPassesFromTheCommandLine(String name) throws IOException {
        runByCommand(name);
    }

    /** Java treats SIGTERM like the SIGINT of Ctrl+C. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aCommandThatIsInterruptedAbortsItsScenarioAndWaitsForTheHealing() throws IOException {
        Path output = cluster.folder().resolve("interrupted.txt");
        RealProcess command =
                RealProcess.startFast(
                        ClusterPlan.JVM_FLAGS,
                        List.of("scenario", "quorums", "--url=" + cluster.dashboardUrl()),
                        Map.of(),
                        output);
        await().atMost(Duration.ofMinutes(2))
                .until(() -> Files.readString(output).contains("PASSED"));

        command.handle().destroy();

        assertThat(command.exitStatus()).isNotZero();
        assertThat(Files.readString(output))
                .contains("PASSED  Heal the cluster again", "aborted: Aborted.");
    }

    @Test
    void theComparisonOfQuorumsHasItsTableInATerminalAndOnBothPages() throws IOException {
        Path output = cluster.folder().resolve("quorums.md");
        RunningProgram command =
                HostedProgram.start(
                        List.of("scenario", "quorums", "--url=" + cluster.dashboardUrl()), output);
        cluster.await("the scenario has ended", Duration.ofMinutes(4), () -> !command.isAlive());

        String text = Files.readString(output).replaceAll(" +", " ");
        assertThat(command.exitStatus()).as(text).isZero();
        assertThat(text)
                .containsPattern("n3 is dead . R=1, W=3 . \\d+ of \\d+ . (\\d+) of \\1 ")
                .containsPattern("n3 is cut off . R=1, W=1 (. \\d+ of \\d+ ){2}. [1-9]")
                .containsPattern("- With R=1, W=3, .*[wW]rites waited for the slow node")
                .contains("- With strict R=2, W=2, ");
        for (String path : List.of("/?scenario=quorums", "/big-screen?scenario=quorums")) {
            Page page =
                    chromium.open(
                            cluster.dashboardUrl() + path,
                            new Browser.NewContextOptions().setViewportSize(1024, 768));
            seen(page.locator("#quorum-table [scope=row]")).hasCount(20);
            assertThat(page.locator("#quorum-table li").allTextContents())
                    .hasSize(5)
                    .allMatch(finding -> text.contains(finding));
            assertThat(
                            page.evaluate(
                                    "document.querySelector('#quorum-table"
                                        + " table').getBoundingClientRect().bottom <= innerHeight"))
                    .isEqualTo(true);
            assertThat(Chromium.violations(page)).isEmpty();
            page.setViewportSize(360, 640);
            assertThat(
                            page.evaluate(
                                    "document.querySelector('#quorum-table"
                                        + " table').getBoundingClientRect().right <= innerWidth"))
                    .isEqualTo(true);
        }
    }

    @Test
    @OwnCluster
    void theScenarioThatChangesTheRingPassesFromTheCommandLine() throws IOException {
        runByCommand("grow-and-shrink");
    }

    /**
     * Needs its own cluster, because after another scenario the nodes may be too busy to record
     * every key for the replay.
     */
    @OwnCluster
    @ParameterizedTest
    @CsvSource({
        "read-repair, This is called read repair.",
        "cold-keys, This is called anti-entropy."
    })
    void aScenarioPassesAndLeadsToItsReplay(String name, String sentence) throws IOException {
        runByCommand(name);

        String report = new PageHtml(cluster, "/?scenario=" + name).select("#scenarios").html();
        Matcher link = Pattern.compile("href=\"replay(\\?from=\\d+)&amp;(to=\\d+)").matcher(report);
        assertThat(link.find()).as(report).isTrue();
        assertThat(ReplayReader.steps(cluster, link.group(1) + "&" + link.group(2)))
                .anyMatch(step -> step.contains(sentence));
    }

    static void runByCommand(String name) throws IOException {
        Path report = cluster.folder().resolve(name + ".json");
        RunningProgram command =
                HostedProgram.start(
                        List.of("scenario", name, "--json", "--url=" + cluster.dashboardUrl()),
                        report);
        cluster.await(
                "the scenario " + name + " has ended",
                Duration.ofMinutes(3),
                () -> !command.isAlive());

        String text = Files.readString(report);
        assertThat(command.exitStatus()).as(text).isZero();
        JsonNode run = JSON.readTree(text);
        passed(name, run);

        Page page = openOnALaptop("/?scenario=" + name);
        seen(page.locator(".verdict")).hasText(run.path("verdict").asString());
        seen(page.locator("#story-steps > li:not(:has-text('Heal the cluster'))"))
                .hasCount(run.path("steps").size() - 2);
        seen(page.locator("#copies .others")).hasCount(0);
        seen(page.locator("#copies th").first()).hasText(Pattern.compile("^[a-z/]+(-\\d+)?$"));
        assertFits(page);
    }

    private static Page openOnALaptop(String path) {
        Page page =
                chromium.open(
                        cluster.dashboardUrl() + path,
                        new Browser.NewContextOptions().setViewportSize(1366, 680));
        seen(page.locator("#stream")).hasAttribute("data-state", "live");
        return page;
    }

    private static void assertFits(Page page) {
        eventually(() -> assertThat(page.evaluate(OUTSIDE)).isEqualTo(List.of()));
        BoundingBox steps = page.locator("#scenarios").boundingBox();
        assertThat(page.locator("#nodes").boundingBox().x)
                .as("the table is beside the steps")
                .isGreaterThan(steps.x + steps.width);
    }

    /**
     * Returns what cannot be read in the open replay. It draws the owners of a key at each place of
     * the ring, and a cut of each link.
     */
    private static final String COVERED_IN_REPLAY =
            """
            async () => {
              const [{ film }, { drawRing }, { Stage }] =
                  await Promise.all(['film', 'ring', 'stage'].map(name => import(`/js/simulate/${name}.js`)));
              const replay = await (await fetch(`/simulate/replay${location.search}`)).json();
              const run = { ...film(replay.recording), scenes: replay.scenes };
              const covered = [];
              for (let angle = 0; angle < 360; angle += 3) {
                const ring = drawRing({ ...run, keys: [{ name: 'k', angle }] }, 0, 0, 9);
                const marks = [...ring.querySelectorAll('.owner')].map(mark => mark.transform.baseVal[0].matrix);
                if (marks.some((a, i) => marks.slice(0, i).some(b => Math.hypot(a.e - b.e, a.f - b.f) < 36))) covered.push(`owners at ${angle}`);
              }
              for (const label of document.querySelectorAll('#told bdi')) {
                if (label.offsetWidth < 30 && label.checkVisibility({ opacityProperty: true })) covered.push(label.textContent);
              }
              run.states = run.states.map(state => ({ ...state, condition: 'up', cutOff: [] }));
              run.states.push({ ...run.states[0], cutOff: [1, 2, 3] });
              run.events[0].states[0] = run.states.length - 1;
              new Stage(document.querySelector('.stage svg').parentElement).show(run, 0, { marks: 0 }, 0);
              const client = document.querySelector('.stage .client rect').getBoundingClientRect();
              const free = [...document.querySelectorAll('.stage .cross')].map(cross => cross.getBoundingClientRect())
                  .filter(box => box.right < client.left || box.left > client.right || box.bottom < client.top || box.top > client.bottom);
              if (free.length !== 3) covered.push(`only ${free.length} crosses`);
              return covered;
            }
            """;

    @Test
    void aScenarioPassesFromThePageAndItsReportCanBeSaved() throws IOException {
        Page page = openOnALaptop("/?scenario=");
        seen(page.locator(".scenario-list li")).hasCount(11);
        assertFits(page);
        Locator report = page.locator(".report");
        Locator steps = page.locator("#story-steps > li");
        Locator next = page.locator("#next-step");
        page.locator(".wait input").check();
        page.getByLabel("Run Sloppy quorum and hinted handoff").press("Enter");
        seen(next).isFocused();
        seen(steps).hasCount(7);
        seen(page.locator("#waits")).hasText("This run waits for you before each step.");
        seen(page.locator(".ring-panel")).isHidden();
        seen(page.locator("#stores .disks")).isHidden();
        page.evaluate("import('/js/toast.js').then(({ toast }) => toast('A message.'))");
        BoundingBox message = page.locator(".toast").boundingBox();
        BoundingBox story = report.boundingBox();
        assertThat(message.x).as("it hides no step").isGreaterThan(story.x + story.width);
        assertThat(violations(page)).isEmpty();
        page.keyboard().press("n");
        for (int step = 0; step < 7; step++) {
            seen(steps.nth(step)).hasAttribute("data-state", "passed", STEP_TIMEOUT);
            seen(next).isEnabled();
            seen(steps.nth(step).locator(".watch")).isVisible();

            if (steps.nth(step).innerText().contains("in strict mode")) {
                seen(page.locator(".exchange").last()).containsText("(strict) refused");
                seen(page.locator("#copies :is([data-state=old], .tag)")).hasCount(0);
            }
            if (steps.nth(step).innerText().contains("in sloppy mode")) {
                seen(page.locator("#copies [data-state=old]")).hasCount(10);
                seen(page.locator("#copies [data-node=n4] .tag[data-target=n2]")).hasCount(5);
                seen(page.locator("#copies [data-node=n1] .tag[data-target=n3]")).hasCount(5);
                seen(page.locator("#copies [data-node=n4] .note").first()).hasText("fallback");
            }
            if (steps.nth(step).innerText().contains("Kill and restart")) {
                BigScreenPage screen = BigScreenPage.open(chromium, cluster, 1024, 768);
                screen.shows(screen.node("n4"), "found 5 hints on its disk");
                seen(screen.find(".exchange .response"))
                        .hasText(new String[] {"refused", "stored"});
                seen(screen.find("#headline h1")).hasText("n2 and n3 are down.");
                screen.isLegible();
                screen.page().close();
            }
            assertFits(page);
            page.keyboard().press("n");
        }
        seen(report).hasAttribute("data-state", "passed", STEP_TIMEOUT);
        seen(report.locator(".verdict"))
                .containsText("Without n2 and n3, strict writes failed, but 5 sloppy ones");
        seen(page.locator(".node[data-condition=up]")).hasCount(3);
        assertFits(page);
        seen(page.locator(".again .wait input")).isChecked();
        assertThat(new PageHtml(cluster, "/?scenario=").select(".wait input:not([checked])"))
                .as("another browser does not inherit the choice")
                .hasSize(1);
        seen(page.locator("#leftover")).isHidden();
        report.getByText("All measurements").click();
        seen(report.locator("dt").first()).containsText("passed in ");
        assertThat(violations(page)).isEmpty();

        Download download = page.waitForDownload(report.getByText("JSON report")::click);

        assertThat(download.suggestedFilename()).isEqualTo("scenario-handoff.json");
        try (InputStream saved = download.createReadStream()) {
            String text = new String(saved.readAllBytes(), StandardCharsets.UTF_8);
            passed("handoff", JSON.readTree(text));
        }
        seen(page.locator("#events")).not().containsText("n4 is down");
        seen(report.locator(".lesson")).hasAttribute("href", "simulate?lesson=sloppy-quorum");
        report.getByText("What happened?").click();
        seen(page.locator("#sentence")).containsText(Pattern.compile("n[23] is killed"));
        seen(page.locator(".stage .node")).hasCount(4);
        assertThat(page.evaluate(COVERED_IN_REPLAY)).isEqualTo(List.of());

        cluster.put("n1", "after-n4", "tea");
        page.navigate(cluster.dashboardUrl() + "/replay?key=after-n4");
        seen(page.locator("#count")).containsText(" of ");
        page.locator("#moment").press("End");
        seen(page.locator(".stage .node .name")).hasText(new String[] {"n1", "n2", "n3"});
        seen(page.locator("#beliefs")).containsText("n3 thinks");
        seen(page.locator("#beliefs")).not().containsText("n4");
    }

    /** Runs the scenario handoff until it has started its spare node. */
    private static Page beginToAddASpareNode() {
        Page page = openOnALaptop("/");
        post("/control/scenarios/handoff");
        cluster.await("n4 is started", () -> cluster.alive("n4"));
        return page;
    }

    private static String runState() {
        return JSON.readTree(
                        cluster.send(
                                        "GET",
                                        cluster.dashboardUrl() + "/control/scenarios/handoff",
                                        null)
                                .body())
                .path("state")
                .asString();
    }

    @Test
    @OwnCluster
    void aKillDuringTheJoinEndsTheScenarioAndItsSpareNodeCanBeRemoved() {
        Page page = beginToAddASpareNode();

        assertThat(post("/control/nodes/n2/kill").statusCode()).isEqualTo(200);
        assertThat(runState()).isEqualTo("aborted");

        BigScreenPage screen = BigScreenPage.open(chromium, cluster, 1024, 768);
        screen.shows(screen.node("n4"), "left by a scenario");
        screen.isLegible();
        screen.page().close();
        page.getByText("Remove it").click();
        seen(page.locator("#plan")).containsText("n4 has not joined the ring");
        page.locator("#plan .danger").click();
        seen(page.locator("#node-n4")).hasCount(0);
        seen(page.locator("#leftover")).isHidden();
        assertThat(cluster.alive("n4")).isFalse();

        cluster.heal();
        post("/control/scenarios/handoff");
        // The name n4 stays taken if that node ran long enough to create its folder.
        cluster.await("a spare node is started", () -> cluster.alive("n4") || cluster.alive("n5"));
        post("/control/scenarios/handoff/abort");
        seen(page.locator(".verdict"))
                .hasText("Aborted.", new HasTextOptions().setTimeout(120_000));
        seen(page.locator("#node-n4, #node-n5")).hasCount(0);
        seen(page.locator("#leftover")).isHidden();
        assertThat(cluster.json("n1", "/admin/ring").path("nodes")).hasSize(3);
    }

    @Test
    void liveShowsAScenarioThatWasStartedElsewhereAndStaysWithItsResult() {
        Page page = openOnALaptop("/");
        seen(page.locator("#scenarios")).isHidden();

        post("/control/scenarios/tombstone?wait=true");
        seen(page.locator("#next-step")).isEnabled();
        page.locator("#abort-scenario").click();

        seen(page.locator(".verdict")).hasText("Aborted.");
        assertThat(page.url()).endsWith("/?scenario=tombstone");
        page.getByText("All scenarios").click();
        seen(page.locator("#scenario-tombstone")).containsText("aborted");
    }

    @Test
    void aClickerLeadsThroughTheLastSeatOnTheBigScreen() {
        Page page = openOnALaptop("/?scenario=last-seat");
        page.getByText("Run on the big screen").click();

        seen(page.locator("#stream")).hasAttribute("data-state", "live");
        List<String> keys = List.of("ArrowRight", "PageDown", "Space");
        List<String> seats = List.of("free", "Ann", "Bob", "free", "Ann", "Ann");
        Locator title = page.locator("#scenario-step .title");
        for (int step = 0; step < seats.size(); step++) {
            seen(page.locator("#next-step")).isEnabled();
            String before = title.innerText();
            page.keyboard().press(keys.get(step % keys.size()));
            seen(title).not().hasText(before);
            String seat = seats.get(step);
            seen(page.locator(".node .copy")).hasText(new String[] {seat, seat, seat});
        }
        seen(page.locator(".exchange").last()).containsText("412 condition failed");
        seen(page.locator("#nodes-title .key-name")).hasText("seat-2");
        assertThat(violations(page)).isEmpty();
        page.locator("#next-step").click();
        seen(page.locator("[data-side-by-side] .copy")).hasText(new String[] {"Bob", "Ann"});
        page.locator("button:text-is('Finish')").click();
        seen(page.locator("#scenario-step")).containsText("Passed: Without a condition");
        page.getByText("The lesson behind it").click();
        page.waitForURL("**/simulate?lesson=last-seat*");
    }

    private static BigScreenPage present(String scenario) {
        post("/control/scenarios/" + scenario + "?wait=true&pause=5");
        return BigScreenPage.open(chromium, cluster, 1024, 768);
    }

    /** Runs the next step, and waits for its end. */
    private static void advance(BigScreenPage screen, String title) {
        screen.find("#next-step").click();
        seen(screen.find("#scenario-step .title")).containsText(title);
        seen(screen.find("#next-step")).isEnabled(new IsEnabledOptions().setTimeout(120_000));
    }

    @Test
    void theBigScreenShowsWhichWriteHasWonAndNoControlThatWouldEndTheScenario() {
        BigScreenPage screen = present("shopping-cart");
        seen(screen.find("button:visible")).hasText(new String[] {"Next step", "Abort"});
        screen.page().keyboard().press("h");
        seen(screen.find("#confirm")).containsText("This ends the scenario");
        screen.find("#confirm [value=no]").click();

        List.of("Cut n1 off", "Write milk", "Write bread").forEach(step -> advance(screen, step));
        screen.shows(screen.node("n1"), "plain milk old cart/ann milk incomplete");
        advance(screen, "Heal the network");
        screen.shows(screen.node("n1"), "plain bread cart/ann milk bread");
        screen.shows(screen.find(".exchange").first(), "milk” into plain");
        screen.isWhole();
        advance(screen, "Read the cart");
        advance(screen, "Compare the two keys");

        String key =
                cluster.json("n1", "/kv?prefix=scenario:").findValuesAsString("key").stream()
                        .filter(name -> name.endsWith(":plain"))
                        .max(Comparator.naturalOrder())
                        .orElseThrow();
        long won =
                cluster.json("n1", "/kv/" + key + "?explain=true").get("writtenAtMillis").asLong();
        Locator writes = screen.find(".competing").first().locator("li");
        screen.shows(writes.first(), "milk lost written through n1 at ");
        screen.shows(
                writes.last(), "bread kept written through n2 at " + DisplayFormat.exactClock(won));
        screen.isLegible();
        assertThat(violations(screen.page())).isEmpty();

        screen.find("#next-step").click();
        seen(screen.find("#scenario-step")).hasAttribute("data-state", "passed", STEP_TIMEOUT);
        seen(screen.page().getByLabel("Kill n2")).isVisible();
        assertFits(openOnALaptop("/?scenario=shopping-cart"));
    }

    @Test
    @OwnCluster
    void theBigScreenShowsWhatEachNodeHasReplayedAndWhatASnapshotSaves() {
        BigScreenPage screen = present("durability");
        advance(screen, "Write 300 keys");
        screen.shows(screen.node("n1"), "300 records in its log");
        advance(screen, "Take a snapshot on n1");
        screen.shows(screen.node("n1"), "snapshot 0 records after its snapshot");
        advance(screen, "Kill all nodes");
        screen.shows(screen.node("n2").locator(".records"), "at least");
        screen.shows(screen.find(".exchange").last(), "cut off by the kill");
        advance(screen, "Start all nodes");

        List<Long> replayed =
                cluster.ids().stream()
                        .map(node ->
                                cluster.json(node, "/debug/persist")
                                        .at("/start/recovery/records")
                                        .asLong())
                        .toList();
        assertThat(replayed.get(0)).isLessThan(replayed.get(1) - 200);
        screen.shows(
                screen.node("n1"),
                "loaded a snapshot and replayed " + replayed.get(0) + " records of its log");
        seen(screen.node("n2").locator(".records"))
                .hasText("replayed " + replayed.get(1) + " records of its log");
        seen(screen.find(".big-screen")).containsText("All 3 nodes are up.");
        screen.isLegible();
        assertThat(violations(screen.page())).isEmpty();

        advance(screen, "Read every acknowledged write");
        screen.find("#next-step").click();
        seen(screen.find("#scenario-step"))
                .containsText("n1 loaded a snapshot and replayed " + replayed.get(0) + " records");
    }

    @Test
    void aScenarioGuardsItsKeysAndEndsOnlyAfterAQuestion() {
        Page page = openOnALaptop("/");
        post("/control/scenarios/shopping-cart?wait=true");
        page.locator("#next-step").click();
        seen(page.locator("#story .watch")).containsText("is a cart");
        String cart =
                page.locator("#copies tr[data-key^='cart/scenario']")
                        .first()
                        .getAttribute("data-key");
        Page editor = openOnALaptop("/keys?key=" + cart);
        editor.locator("textarea[name=value]").fill("eggs");
        editor.locator("button:text-is('Save')").click();
        seen(editor.locator(".toast"))
                .containsText("the running scenario needs its keys unchanged");

        seen(page.locator("#next-step")).isEnabled();
        page.getByLabel("Kill n2").click();
        page.locator("#confirm [value=no]").click();
        seen(page.locator("#next-step")).isFocused();
        page.locator("#heal").click();
        seen(page.locator("#confirm")).containsText("This ends the scenario");
        page.locator("#confirm [value=yes]").click();

        seen(page.locator(".verdict")).hasText("Stopped: you healed the network.");
    }

    private static void passed(String name, JsonNode report) {
        assertThat(report.path("scenario").asString("")).isEqualTo(name);
        assertThat(report.path("state").asString("")).isEqualTo("passed");
        assertThat(report.path("promises").size()).isPositive();
        for (JsonNode step : report.path("steps")) {
            assertThat(step.path("state").asString("")).isEqualTo("PASSED");
        }
        JsonNode last = report.path("steps").path(report.path("steps").size() - 1);
        assertThat(last.path("title").asString("")).isEqualTo("Heal the cluster again");
        assertThat(last.path("evidence").size()).isPositive();
        for (String node : cluster.ids()) {
            assertThat(cluster.json(node, "/actuator/health/readiness").path("status").asString())
                    .isEqualTo("UP");
            assertThat(cluster.alive(node)).isTrue();
            String healed = cluster.send("GET", cluster.url(node) + "/debug/ae", null).body();
            assertThat(JSON.readTree(healed).path("enabled").asBoolean(false)).isTrue();
        }
    }
}
