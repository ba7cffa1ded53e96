package dev.minidynamo.system.dashboard;

import static dev.minidynamo.system.support.Chromium.seen;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;

import dev.minidynamo.system.support.Chromium;
import dev.minidynamo.system.support.RealCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Records the moving picture of the README from a real cluster: a node is killed, the others keep
 * hints for it, and it gets them after its restart: {@code ./mvnw -Pfigures verify
 * -Dit.test=RecordingIT}. It needs {@code img2webp}, which Debian has in the package webp.
 */
@Tag("figures")
class RecordingIT {

    private static final Path PICTURE = Path.of("docs", "images", "dashboard.webp");
    private static final int WIDTH = 1200;
    private static final int HEIGHT = 780;
    private static final long MAX_BYTES = 2_000_000;
    private static final long FRAME_MILLIS = 80;
    private static final long MAX_MILLIS = 400;

    @TempDir private Path folder;
    private final List<Path> frames = new ArrayList<>();
    private final List<Long> takenMillis = new ArrayList<>();

    @Test
    void aNodeDiesAndComesBack() throws Exception {
        try (RealCluster cluster = RealCluster.of(3).asDelivered().startWithDashboard();
                Chromium chromium = new Chromium().withMotion()) {
            String url = cluster.dashboardUrl();
            cluster.put("n1", "lunch", "soup");
            Page page =
                    chromium.open(
                            url + "/",
                            new Browser.NewContextOptions()
                                    .setColorScheme(ColorScheme.LIGHT)
                                    .setViewportSize(WIDTH, HEIGHT));
            seen(page.locator("#stream")).hasAttribute("data-state", "live");
            page.locator("#close-steps").click();
            page.locator("#traffic").click();
            seen(page.locator("#copies tr")).hasCount(6);
            record(page, 4);
            page.getByLabel("Kill n2").click();
            record(page, 4);
            page.locator("#console-key").fill("lunch");
            page.locator("#console-value").fill("fish");
            record(page, 1);
            page.locator("#console-form [value=put]").click();
            record(page, 4);
            page.getByLabel("Restart n2").click();
            record(page, 2);
            seen(page.locator("#node-n2")).hasAttribute("data-condition", "up");
            record(page, 5);
            seen(page.locator("#headline")).containsText("n2 is back");
        }
        write();
    }

    /** Takes screenshots for the given number of seconds, and at least one. */
    private void record(Page page, int seconds) throws IOException {
        long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
        do {
            page.waitForTimeout(FRAME_MILLIS);
            takenMillis.add(System.currentTimeMillis());
            frames.add(folder.resolve(frames.size() + ".png"));
            Files.write(frames.getLast(), page.screenshot());
        } while (System.nanoTime() < end);
    }

    /**
     * Writes the animation. Each frame is shown for the time until the next one was taken, but for
     * at most {@link #MAX_MILLIS}, in case the machine was slow.
     */
    private void write() throws IOException, InterruptedException {
        takenMillis.add(takenMillis.getLast() + MAX_MILLIS);
        List<String> command = new ArrayList<>(List.of("img2webp", "-loop", "0", "-lossy"));
        command.addAll(List.of("-q", "60", "-m", "6"));
        for (int i = 0; i < frames.size(); i++) {
            long shown = Math.min(MAX_MILLIS, takenMillis.get(i + 1) - takenMillis.get(i));
            command.addAll(List.of("-d", String.valueOf(shown), frames.get(i).toString()));
        }
        command.addAll(List.of("-o", PICTURE.toString()));
        assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
        assertThat(Files.size(PICTURE)).isLessThan(MAX_BYTES);
    }
}
