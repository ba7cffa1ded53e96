package dev.minidynamo.system.lessons;

import static dev.minidynamo.system.support.Chromium.seen;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.Media;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;

import dev.minidynamo.system.support.Chromium;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Tests the folder of lessons with a browser or a server that lacks something which the lessons
 * need.
 */
class LessonsTroubleIT {

    private static final Path FOLDER = Path.of("target/lessons").toAbsolutePath();

    /**
     * A script that limits changes of the page's address as Safari does: to a hundred in ten
     * seconds.
     */
    private static final String LIKE_SAFARI =
            """
            const written = [];
            const replace = history.replaceState;
            history.replaceState = function (...state) {
              written.push(performance.now());
              if (written.length > 100 && written.at(-1) - written.at(-101) < 10000)
                throw new DOMException("more than 100 calls in 10 seconds", "SecurityError");
              replace.apply(this, state);
            };
            """;

    private static HttpServer server;
    private static Chromium chromium;
    private static String url;

    @BeforeAll
    static void serve() {
        server =
                SimpleFileServer.createFileServer(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        FOLDER,
                        SimpleFileServer.OutputLevel.NONE);
        server.start();
        url = "http://127.0.0.1:" + server.getAddress().getPort() + "/";
        chromium = new Chromium().withMotion();
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            chromium.close();
            server.stop(0);
        }
    }

    private static Page open(String query, Consumer<Page> prepare) {
        return chromium.open(url + query, new Browser.NewContextOptions(), prepare);
    }

    @ParameterizedTest
    @CsvSource({
        "js/simulate/main.js, lesson=quorums",
        "js/bus.js, lesson=quorums",
        "js/simulate/program.wasm, lesson=quorums&r=1",
        "js/simulate/worker.js, lesson=quorums&r=1",
        "js/simulate/runtime.js, lesson=quorums&r=1"
    })
    void thePageSaysThatAFileIsMissing(String file, String life) {
        Page page =
                open(
                        "?" + life,
                        empty ->
                                empty.context()
                                        .route(
                                                "**/" + file,
                                                route ->
                                                        route.fulfill(
                                                                new Route.FulfillOptions()
                                                                        .setStatus(404))));
        seen(page.locator("#sentence")).containsText("could not be loaded");
    }

    @Test
    void thePageSaysThatTheBrowserHasNoWebAssembly() {
        Page page =
                open(
                        "?lesson=quorums&r=1",
                        empty -> empty.addInitScript("delete globalThis.WebAssembly"));
        seen(page.locator("#sentence")).containsText("This browser cannot run the lessons.");
        page.navigate(url + "?lesson=quorums");
        // A recorded lesson needs no WebAssembly.
        seen(page.locator("#count")).containsText("1 of ");
    }

    @Test
    void aFolderThatIsOpenedWithoutAServerSaysThatItNeedsOne() {
        Page page = open("", empty -> {});
        page.navigate(FOLDER.resolve("index.html").toUri().toString());
        seen(page.locator(".intro")).containsText("only from a web server");
        page.locator(".lessons a").first().click();
        seen(page.locator("#sentence")).containsText("python3 -m http.server");
    }

    @Test
    void theTextOfAnExerciseOutlastsAReloadUntilItIsReset() {
        Page page = open("?rule=winner", empty -> {});
        seen(page.locator("#code")).not().isEmpty();
        String given = page.locator("#code").inputValue();

        page.locator("#code").fill("(a, b) => a");
        page.reload();
        seen(page.locator("#code")).hasValue("(a, b) => a");

        page.locator("#first").click();
        page.reload();
        seen(page.locator("#code")).hasValue(given);
    }

    @Test
    void aLessonIsPrintedInTheColoursOfTheLightTheme() {
        assertThat(printedColour("dark")).isEqualTo(printedColour("light"));
    }

    private static Object printedColour(String theme) {
        String choice = "localStorage.setItem('theme', '%s')".formatted(theme);
        Page page = open("?lesson=quorums", empty -> empty.addInitScript(choice));
        seen(page.locator("html")).hasAttribute("data-theme", theme);
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
        return page.locator("#sentence").evaluate("text => getComputedStyle(text).color");
    }

    @Test
    void draggingTheTimeLineWritesFewAddresses() {
        int errors = chromium.scriptErrors().size();
        Page page = open("?lesson=quorums", empty -> empty.addInitScript(LIKE_SAFARI));
        seen(page.locator("#count")).containsText("1 of ");
        page.evaluate(
                """
                async () => {
                  const moment = document.getElementById("moment");
                  for (let i = 0; i <= 300; i++) {
                    moment.value = i % 40;
                    moment.dispatchEvent(new Event("input"));
                    if (i % 10 === 0) await new Promise(requestAnimationFrame);
                  }
                }
                """);
        page.waitForURL("**event=20*");
        page.locator("#change").click();
        seen(page.locator("#menu")).isVisible();
        assertThat(chromium.scriptErrors()).hasSize(errors);
    }
}
