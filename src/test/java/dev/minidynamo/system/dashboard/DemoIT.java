package dev.minidynamo.system.dashboard;

import static dev.minidynamo.system.support.Chromium.seen;
import static dev.minidynamo.system.support.Chromium.violations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Response;
import com.microsoft.playwright.options.ColorScheme;

import dev.minidynamo.system.support.Chromium;
import dev.minidynamo.system.support.RealCluster;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/**
 * The steps of {@code docs/demo.md} on the live cluster, on a projector with 1024×768 pixels. It
 * leaves a picture of each step in {@code target/demo}.
 */
class DemoIT {

    /** The requests that the traffic makes, four a second, while a speaker explains a split. */
    private static final int REQUESTS_WHILE_SPEAKING = Boolean.getBoolean("thorough") ? 300 : 20;

    private static final List<String> OWNERS_OF_LUNCH = List.of("n1", "n2", "n4");
    private static final List<String> OWNERS_OF_CART = List.of("n2", "n3", "n4");

    private static RealCluster cluster;
    private static Chromium chromium;
    private Page page;
    private BigScreenPage screen;
    private int pictures;

    @BeforeAll
    static void start() {
        cluster = RealCluster.hosted(4).startWithDashboard();
        chromium = new Chromium();
    }

    @AfterAll
    static void end() {
        chromium.close();
        cluster.close();
    }

    @Test
    void theAudienceSeesWhatTheScriptSays() {
        page =
                chromium.open(
                        cluster.dashboardUrl() + "/",
                        new Browser.NewContextOptions().setViewportSize(1024, 768));
        toTheBigScreen();

        anyNodeAnswers();
        aNodeMissesAWrite();
        replay();
        twoAnswers();
        theCartKeepsBoth();
        strictOnBothSides();
        aTableIsImported();
        aNodeJoins();

        assertThat(chromium.scriptErrors()).isEmpty();
    }

    private void anyNodeAnswers() {
        screen.find("#traffic").click();
        screen.shows(traffic(), "succeeded, 0 failed");
        headlineSays("All 4 nodes are up.");
        endOfStep();

        screen.put("n1", "lunch", "soup");
        screen.get("n3", "lunch");
        OWNERS_OF_LUNCH.forEach(node -> has(node, "soup"));
        screen.shows(screen.node("n3"), "not an owner");
        screen.shows(screen.answer("Get through n3"), "have answered (R=2).");
        endOfStep();
    }

    private void aNodeMissesAWrite() {
        page.getByLabel("Kill n2").click();
        cluster.awaitDown("n1", "n2");
        screen.put("n1", "lunch", "fish");
        screen.shows(screen.node("n2"), "down Restart soup old");
        screen.shows(screen.node("n3"), "fallback hint for n2: fish");
        screen.shows(screen.answer("Put fish"), "stored");
        headlineSays("n2 has missed a write of lunch. n3 keeps it as a hint.");
        screen.shows(traffic(), "succeeded, 0 failed");
        endOfStep();

        page.getByLabel("Restart n2").click();
        screen.shows(screen.node("n2"), "fish by a");
        screen.shows(screen.node("n2").locator(".loaded"), "of its log");
        seen(screen.find(".tag")).hasCount(0);
        headlineSays("All 4 nodes are up.");
        endOfStep();
    }

    private void replay() {
        page.locator("[data-nav=replay]").click();
        seen(page.locator("#count")).containsText(" of ");
        Locator sentence = page.locator("#sentence");
        StringBuilder steps = new StringBuilder(sentence.textContent());
        for (int i = 0; i < 15 && page.locator("#next").isEnabled(); i++) {
            String count = page.locator("#count").textContent();
            page.keyboard().press("ArrowRight");
            seen(page.locator("#count")).not().hasText(count);
            steps.append(' ').append(sentence.textContent());
        }
        assertThat(steps)
                .containsPattern("n2 is killed.*lunch = fish.*hint for n2.*n2 is up.*hint");
        page.locator("[data-nav=live]").click();
        toTheBigScreen();
        screen.shows(screen.answer("Put fish"), "stored");
    }

    private void twoAnswers() {
        split();
        screen.put("n1", "lunch", "rice");
        screen.put("n4", "lunch", "cake");
        has("n1", "rice old");
        has("n2", "rice old");
        has("n4", "cake");
        screen.shows(screen.node("n1"), "hint for n4: rice");
        screen.shows(screen.node("n3"), ": cake");
        headlineSays("The sides have different values of lunch.");
        endOfStep();

        screen.get("n1", "lunch");
        screen.get("n4", "lunch");
        mode("strict");
        screen.put("n4", "lunch", "pie");
        mode("sloppy");
        speak();
        screen.shows(screen.answer("Get through n1"), "rice old n1 and n2 have answered (R=2).");
        screen.shows(screen.answer("Get through n1"), "The other side of the split had “cake”.");
        screen.shows(screen.answer("Get through n4"), "cake n3 and n4 have answered (R=2).");
        screen.shows(
                screen.answer("Strict put pie"),
                "refused A strict write needs 2 of the owners n1, n2 and n4 (W=2), but n4 can reach"
                        + " only itself.");
        assertThat(violations(page)).isEmpty();
        endOfStep();

        heal();
        OWNERS_OF_LUNCH.forEach(node -> has(node, "cake"));
        screen.get("n1", "lunch");
        screen.shows(screen.answer("Get through n1"), "The last write wins, so “rice” is lost.");
        endOfStep();
    }

    private void theCartKeepsBoth() {
        split();
        screen.put("n1", "cart/ann", "milk");
        screen.put("n4", "cart/ann", "bread");
        speak();
        has("n2", "milk incomplete");
        has("n3", "bread incomplete");
        has("n4", "bread incomplete");
        endOfStep();

        heal();
        OWNERS_OF_CART.forEach(node -> has(node, "milk bread"));
        screen.get("n2", "cart/ann");
        screen.shows(screen.answer("Get through n2"), "The values are concurrent");
        screen.shows(screen.find(".merge"), "Merge to “milk, bread”");
        endOfStep();

        screen.find(".merge button").click();
        OWNERS_OF_CART.forEach(node -> has(node, "milk, bread"));
        seen(screen.find(".values .copy")).hasCount(OWNERS_OF_CART.size());
        endOfStep();
    }

    private void strictOnBothSides() {
        split();
        mode("strict");
        screen.put("n1", "lunch", "tea");
        screen.put("n4", "lunch", "pie");
        speak();
        screen.shows(screen.answer("Strict put tea through n1"), "stored");
        screen.shows(screen.answer("Strict put pie through n4"), "refused");
        has("n1", "tea");
        has("n4", "cake old");
        endOfStep();
        heal();
    }

    private void aTableIsImported() {
        page.keyboard().press("v");
        page.locator("[data-nav=keys]").click();
        page.locator("#import").click();
        page.locator("#import-sample").click();
        page.getByText("Import 100,000 keys").click();
        patiently(() -> page.locator("#show-keys").isVisible());
        page.locator("[data-nav=keys]").click();
        eachNodeHasAbout(4, 75_000);
    }

    private void aNodeJoins() {
        page.locator("[data-nav=live]").click();
        seen(page.locator("#copies")).isVisible();
        seen(page.locator("#stream")).hasAttribute("data-state", "live");
        page.keyboard().press("m");
        page.locator("#add-node").click();
        Locator preview = page.locator("#plan");
        screen.shows(preview, "With hash modulo number of nodes, it would change for 80 %.");
        seen(preview).containsText("n5 will take about 19 % of all copies");
        seen(preview).containsText(Pattern.compile("(\\d,\\d{3} keys from n\\d.*){4}"));

        page.keyboard().press("Escape");
        seen(preview).hasCount(0);
        patiently(this::addsN5);
        page.locator("[data-nav=keys]").click();
        seen(customers()).hasCount(5);
        takePictures();
        eachNodeHasAbout(5, 60_000);
        assertThat(violations(page)).isEmpty();
    }

    /**
     * Presses Add n5, and returns whether the node has joined. The dashboard refuses while a node
     * is slow to answer, as it can be on a busy machine. Any other failure fails the test.
     */
    private boolean addsN5() {
        Locator add = page.locator("#plan").getByText("Add n5");
        if (add.count() == 0) {
            page.locator("#add-node").click();
        }
        Response response =
                page.waitForResponse(
                        "**/control/nodes",
                        new Page.WaitForResponseOptions().setTimeout(120_000),
                        add::click);
        assertThat(response.text())
                .contains(
                        response.ok() ? "n5 has joined the ring" : "only while all others are up");
        return response.ok();
    }

    /** Returns what each node has of the imported folder. */
    private Locator customers() {
        return page.locator("[id='row-customer%2F'] .has");
    }

    private void eachNodeHasAbout(int nodes, int keys) {
        patiently(() ->
                String.join(" ", customers().allTextContents()).strip().matches("[\\d,\\s]+")
                        && customers().count() == nodes);
        List<Integer> shown =
                customers().allTextContents().stream()
                        .map(text -> Integer.valueOf(text.strip().replace(",", "")))
                        .toList();
        assertThat(shown).allMatch(count -> Math.abs(count - keys) < keys / 8);
        assertThat(shown.stream().mapToInt(Integer::intValue).sum()).isEqualTo(300_000);
        takePictures();
    }

    private static void patiently(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(5)).pollInSameThread().until(condition);
    }

    private void toTheBigScreen() {
        seen(page.locator("#stream")).hasAttribute("data-state", "live");
        page.keyboard().press("v");
        screen = BigScreenPage.on(page);
    }

    private void split() {
        screen.find("#split").click();
        screen.shows(screen.find(".divide"), "split");
        for (String left : List.of("n1", "n2")) {
            for (String right : List.of("n3", "n4")) {
                cluster.awaitDown(left, right);
                cluster.awaitDown(right, left);
            }
        }
    }

    private void heal() {
        screen.find("#heal").click();
        headlineSays("All 4 nodes are up.");
        seen(screen.find(".tag")).hasCount(0);
    }

    /**
     * Keeps the split for as long as a speaker would explain it. Then checks on the page Live that
     * no value of the traffic has expired or been deleted.
     */
    private void speak() {
        int before = succeededRequests();
        await().atMost(Duration.ofMinutes(3))
                .pollInSameThread()
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> succeededRequests() >= before + REQUESTS_WHILE_SPEAKING);
        String table = new PageHtml(cluster, "/").select("#copies").html();
        assertThat(table).contains("traffic/tea").doesNotContain("expired", "deleted");
    }

    private int succeededRequests() {
        return Integer.parseInt(traffic().textContent().split(" ")[0].replace(",", ""));
    }

    private Locator traffic() {
        return screen.find(".traffic span");
    }

    private void mode(String mode) {
        screen.find("#quorum [name=mode]").selectOption(mode);
    }

    private void has(String node, String values) {
        screen.shows(screen.node(node).locator(".values"), values);
    }

    private void headlineSays(String sentence) {
        screen.shows(screen.find("#headline"), sentence);
    }

    /** Checks that every text of the screen is whole and large, and takes its pictures. */
    private void endOfStep() {
        screen.isLegible();
        takePictures();
    }

    private void takePictures() {
        pictures++;
        for (ColorScheme theme : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
            page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(theme));
            String name =
                    "%02d%s.png".formatted(pictures, theme == ColorScheme.DARK ? "-dark" : "");
            page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target/demo", name)));
        }
    }
}
