package dev.minidynamo.it;

import static dev.minidynamo.it.Chromium.seen;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;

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
 * Records the moving picture of the README from a real cluster: a node dies and comes back, and the
 * replay shows how it got what it missed: {@code ./mvnw -Pfigures verify -Dit.test=RecordingIT}. It
 * needs {@code img2webp}, which Debian has in the package webp.
 */
@Tag("figures")
class RecordingIT {

    private static final Path PICTURE = Path.of("docs", "images", "dashboard.webp");
    private static final int WIDTH = 1120;
    private static final int HEIGHT = 720;
    private static final long MOST_BYTES = 2_000_000;
    private static final long FRAME_MILLIS = 200;
    private static final long LONGEST_MILLIS = 400;
    private static final int MOST_STEPS = 30;

    @TempDir private Path folder;
    private final List<Path> frames = new ArrayList<>();
    private final List<Long> takenMillis = new ArrayList<>();

    @Test
    void aNodeDiesAndComesBack() throws Exception {
        try (RealCluster cluster = RealCluster.of(3).asDelivered().startWithDashboard();
                Chromium chromium = new Chromium()) {
            String url = cluster.dashboardUrl();
            cluster.send("POST", url + "/control/samples", "", "Origin", url);
            Page page =
                    chromium.open(
                            url + "/",
                            new Browser.NewContextOptions()
                                    .setColorScheme(ColorScheme.LIGHT)
                                    .setViewportSize(WIDTH, HEIGHT));
            seen(page.locator("#stream")).hasAttribute("data-state", "live");
            record(page, 2);
            page.locator("#traffic").click();
            record(page, 3);
            page.getByLabel("Kill n2").click();
            record(page, 3);
            assertThat(cluster.put("n1", "lunch", "pizza")).isEqualTo(204);
            record(page, 2);
            page.getByLabel("Restart n2").click();
            while (!page.locator(".sentence").textContent().contains("3 of 3 nodes up")) {
                record(page, 0);
            }
            record(page, 3);
            replay(page);
        }
        write();
    }

    /** Steps through the replay until n2 has the write that it missed. */
    private void replay(Page page) throws IOException {
        page.locator("#replay").click();
        seen(page.locator("#count")).containsText(" of ");
        for (int step = 0; step < MOST_STEPS && !tells(page, "delivers its hint"); step++) {
            page.keyboard().press("ArrowRight");
            record(page, 1);
        }
        assertThat(tells(page, "delivers its hint")).isTrue();
        record(page, 3);
    }

    private static boolean tells(Page page, String words) {
        return page.locator("#sentence").textContent().contains(words);
    }

    /** Goes on for so many seconds, and takes one picture at least. */
    private void record(Page page, int seconds) throws IOException {
        long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
        do {
            page.waitForTimeout(FRAME_MILLIS);
            takenMillis.add(System.currentTimeMillis());
            frames.add(folder.resolve(frames.size() + ".png"));
            Files.write(frames.getLast(), page.screenshot());
        } while (System.nanoTime() < end);
    }

    /** Each frame is shown until the next one was taken, or shorter where the machine was slow. */
    private void write() throws IOException, InterruptedException {
        takenMillis.add(takenMillis.getLast() + LONGEST_MILLIS);
        List<String> command = new ArrayList<>(List.of("img2webp", "-loop", "0", "-lossy"));
        command.addAll(List.of("-q", "60", "-m", "6"));
        for (int i = 0; i < frames.size(); i++) {
            long shown = Math.min(LONGEST_MILLIS, takenMillis.get(i + 1) - takenMillis.get(i));
            command.addAll(List.of("-d", String.valueOf(shown), frames.get(i).toString()));
        }
        command.addAll(List.of("-o", PICTURE.toString()));
        assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
        assertThat(Files.size(PICTURE)).isLessThan(MOST_BYTES);
    }
}
