package dev.minidynamo.system.dashboard;

import static dev.minidynamo.system.support.Chromium.seen;
import static dev.minidynamo.system.support.Chromium.violations;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.BoundingBox;

import dev.minidynamo.system.support.HostedProgram;
import dev.minidynamo.system.support.OwnCluster;
import dev.minidynamo.system.support.ReplayReader;
import dev.minidynamo.system.support.RunningProgram;

import org.junit.jupiter.api.Test;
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
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The scenarios on three real nodes, each of which must pass and leave the cluster whole. */
class DashboardScenariosIT extends DashboardFixture {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private static final double LOOK_AGAIN_MILLIS = 300;

    @ParameterizedTest
    @ValueSource(strings = {"tombstone", "quorum-loss", "gray-failure", "shopping-cart"})
    void aScenarioPassesFromTheCommandLine(String name) throws IOException {
        runByCommand(name);
    }

    @Test
    @OwnCluster
    void theScenarioThatChangesTheRingPassesFromTheCommandLine() throws IOException {
        runByCommand("grow-and-shrink");
    }

    /** After another scenario, the nodes may be too busy to take notes about every key. */
    @OwnCluster
    @ParameterizedTest
    @CsvSource({
        "read-repair, This is called read repair.",
        "cold-keys, This is called anti-entropy."
    })
    void aScenarioPassesAndLeadsToItsReplay(String name, String sentence) throws IOException {
        runByCommand(name);

        String report =
                cluster.send("GET", cluster.dashboardUrl() + "/parts/scenario/" + name, null)
                        .body();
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
        passed(name, JSON.readTree(text));
    }

    @Test
    void aScenarioPassesFromThePageAndItsReportCanBeSaved() throws IOException {

        Page page = chromium.open(cluster.dashboardUrl() + "/?scenario=");
        seen(page.locator("#stream")).hasAttribute("data-state", "live");
        Locator report = page.locator(".report");
        page.locator(".wait input").check();
        page.getByLabel("Run Sloppy quorum and hinted handoff").press("Enter");
        seen(report).hasAttribute("data-state", "running");
        seen(report).isFocused();
        seen(page.locator("#ring")).isInViewport();
        seen(page.locator("#copies")).isInViewport();
        seen(page.locator("#next-step")).isVisible();
        page.evaluate("import('/js/toast.js').then(({ toast }) => toast('A message.'))");
        BoundingBox message = page.locator(".toast").boundingBox();
        BoundingBox step = page.locator(".now").boundingBox();
        assertThat(message.x).as("it hides no step").isGreaterThan(step.x + step.width);
        assertThat(violations(page)).isEmpty();
        while ("running".equals(report.getAttribute("data-state"))) {
            page.keyboard().press("n");
            page.waitForTimeout(LOOK_AGAIN_MILLIS);
        }
        seen(page.locator(".now")).hasCount(0);
        seen(report.locator(".step").first()).containsText("passed in ");
        seen(report.locator(".verdict")).containsText("Passed: ");
        seen(page.locator(".node[data-condition=up]")).hasCount(3);
        seen(report.locator(".steps ul li").first()).isVisible();
        assertThat(violations(page)).isEmpty();

        Download download = page.waitForDownload(report.getByText("JSON report")::click);

        assertThat(download.suggestedFilename()).isEqualTo("scenario-handoff.json");
        try (InputStream saved = download.createReadStream()) {
            String text = new String(saved.readAllBytes(), StandardCharsets.UTF_8);
            passed("handoff", JSON.readTree(text));
        }
    }

    @Test
    void ofTwoScenariosThatChangeAtOnceThePageShowsTheLater() {
        Page page = chromium.open(cluster.dashboardUrl() + "/?scenario=");
        seen(page.locator("#stream")).hasAttribute("data-state", "live");

        page.evaluate(
                "import('/js/bus.js').then(({ tell }) => ['quorum-loss', 'durability'].forEach(name"
                        + " => tell('changed', { part: `scenario/${name}`, version: 1 })))");

        seen(page.locator("[data-scenario][aria-current]"))
                .hasAttribute("data-scenario", "durability");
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
            cluster.awaitReady(node);
            assertThat(cluster.alive(node)).isTrue();
            String healed = cluster.send("GET", cluster.url(node) + "/debug/ae", null).body();
            assertThat(JSON.readTree(healed).path("enabled").asBoolean(false)).isTrue();
        }
    }
}
