package dev.minidynamo.system.dashboard;

import static dev.minidynamo.system.support.Chromium.seen;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ScreenshotAnimations;

import dev.minidynamo.system.support.Chromium;
import dev.minidynamo.system.support.RealCluster;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Takes the pictures of the documentation, of a real cluster: {@code ./mvnw -Pfigures verify
 * -Dit.test=ScreenshotsIT}.
 *
 * <p>If the default ports are free, the pictures show the same addresses as a reader's own cluster.
 */
@Tag("figures")
class ScreenshotsIT {

    private static final Path IMAGES = Path.of("docs", "images");
    private static final int WIDTH = 1280;
    private static final int HEIGHT = 800;
    private static final double SHARPNESS = 1.5;
    private static final int KEYS_PER_BATCH = 1_000;
    private static final List<String> KEYS = List.of("hello", "lunch", "tea", "fruit", "bread");

    private static RealCluster cluster;
    private static Chromium chromium;

    @BeforeAll
    static void start() {
        cluster = RealCluster.of(3).asDelivered().startWithDashboard();
        chromium = new Chromium().withMotion();
        write("old", "first", "second", "third");
        for (String id : cluster.ids()) {
            cluster.send("POST", cluster.url(id) + "/admin/snapshot", "");
        }
        write("world", "soup", "black", "mango", "rye");
        cluster.put("n1", "cart/ann", "milk");
        cluster.put("n2", "cart/ann", "eggs");
    }

    /** Writes twenty values, to the keys in turn. */
    private static void write(String... values) {
        for (int i = 0; i < 20; i++) {
            assertThat(cluster.put("n1", KEYS.get(i % KEYS.size()), values[i % values.length]))
                    .isEqualTo(204);
        }
    }

    @AfterAll
    static void end() {
        chromium.close();
        cluster.close();
    }

    private static Page page(ColorScheme theme) {
        Page page =
                chromium.open(
                        cluster.dashboardUrl() + "/",
                        new Browser.NewContextOptions()
                                .setColorScheme(theme)
                                .setViewportSize(WIDTH, HEIGHT)
                                .setDeviceScaleFactor(SHARPNESS));
        seen(page.locator("#stream")).hasAttribute("data-state", "live");
        seen(page.locator(".arcs")).hasCount(3);
        return page;
    }

    private static void take(Page page, String name) throws IOException {
        Files.createDirectories(IMAGES);
        Path file = IMAGES.resolve(name);
        page.evaluate("document.activeElement.blur(); scrollTo(0, 0)");
        page.screenshot(
                new Page.ScreenshotOptions()
                        .setPath(file)
                        .setAnimations(ScreenshotAnimations.DISABLED));
        assertThat(file).isNotEmptyFile();
        assertThat(chromium.brokenStreams()).isEmpty();
    }

    @Test
    void thePicturesOfTheDashboard() throws IOException {
        cluster.kill("n2");
        cluster.awaitDown("n1", "n2");
        cluster.awaitDown("n3", "n2");
        cluster.put("n3", "tea", "green");
        cluster.send("DELETE", cluster.url("n3") + "/kv/bread", null);
        cluster.put("n1", "hello", "again");
        take(withHints(ColorScheme.LIGHT), "hints.png");
        take(withHints(ColorScheme.DARK), "hints-dark.png");
        takeThePageKeys();
    }

    private static void takeThePageKeys() throws IOException {
        store("customer/", 100_000);
        store("order/", 24_000);
        store("session:", 610);
        cluster.put("n1", "maintenance?ttl=3000", "tonight");
        Page page =
                chromium.open(
                        cluster.dashboardUrl() + "/keys",
                        new Browser.NewContextOptions()
                                .setColorScheme(ColorScheme.LIGHT)
                                .setViewportSize(WIDTH, HEIGHT)
                                .setDeviceScaleFactor(SHARPNESS));
        page.getByLabel("Restart n2").click();
        page.mouse().move(0, 0);
        page.waitForFunction(
                "() => document.querySelector('#all-rows [data-node=n2] progress')?.position > 0.3",
                null,
                new Page.WaitForFunctionOptions().setTimeout(300_000));
        seen(page.locator("#all-rows [data-node=n2]")).containsText("missing");
        take(page, "keys.png");
    }

    private static void store(String folder, int keys) {
        for (int from = 0; from < keys; from += KEYS_PER_BATCH) {
            String lines =
                    IntStream.range(from, Math.min(keys, from + KEYS_PER_BATCH))
                            .mapToObj(i ->
                                    "{\"key\":\"%s%d\",\"value\":{\"id\":%d}}"
                                            .formatted(folder, i, i))
                            .collect(Collectors.joining());
            assertThat(cluster.send("POST", cluster.url("n1") + "/kv", lines).statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void thePictureOfALesson() throws IOException {
        Page page =
                chromium.open(
                        cluster.dashboardUrl() + "/simulate?lesson=quorums&step=3",
                        new Browser.NewContextOptions()
                                .setColorScheme(ColorScheme.LIGHT)
                                .setViewportSize(WIDTH, 720)
                                .setDeviceScaleFactor(SHARPNESS));
        seen(page.locator("#count")).containsText("4 of ");
        seen(page.locator("#play")).hasText("Play"); // the step has ended
        take(page, "lesson.png");
    }

    private static Page withHints(ColorScheme theme) {
        Page page = page(theme);
        seen(page.locator("#node-n2")).hasAttribute("data-condition", "down");
        seen(page.locator("#copies .tag")).hasCount(3);
        seen(page.locator("#copies").getByText("written")).hasCount(0);
        page.locator("#close-steps").click();
        return page;
    }
}
