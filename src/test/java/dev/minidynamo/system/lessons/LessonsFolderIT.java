package dev.minidynamo.system.lessons;

import static dev.minidynamo.system.support.Chromium.seen;
import static dev.minidynamo.system.support.Chromium.violations;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;

import dev.minidynamo.ExternalProgram;
import dev.minidynamo.system.support.Chromium;
import dev.minidynamo.teaching.SimulationRecordingFactory;
import dev.minidynamo.teaching.lessons.LessonCatalog;
import dev.minidynamo.teaching.simulator.generator.PlanGenerator;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.web.util.UriComponentsBuilder;

import tools.jackson.databind.json.JsonMapper;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/** The lessons as a folder, which a plain file server gives to browsers. */
class LessonsFolderIT {

    private static final Path FOLDER = Path.of("target/lessons").toAbsolutePath();
    private static final Path PAGES = Path.of("src/test/resources/lessons").toAbsolutePath();
    private static final int SEEDS = 100;

    private static final String CHROMIUM = "'BROWSER --headless --no-sandbox --user-data-dir='";
    private static final String FIREFOX = "'FIREFOX --headless --no-remote --profile '";

    private static final BlockingQueue<String> TOLD = new LinkedBlockingQueue<>();
    private static final List<String> RUNS = lives();
    private static HttpServer server;
    private static String url;

    @BeforeAll
    static void serve() {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        server =
                SimpleFileServer.createFileServer(
                        address, FOLDER, SimpleFileServer.OutputLevel.NONE);
        server.createContext("/test", SimpleFileServer.createFileHandler(PAGES));
        server.createContext("/lives", request -> answer(request, String.join("\n", RUNS)));
        server.createContext("/told", LessonsFolderIT::hear);
        server.start();

        url = "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.stop(0);
        }
    }

    private static List<String> lives() {
        List<String> lives = new ArrayList<>();
        LessonCatalog.ALL.forEach(lesson -> lives.add("lesson=" + lesson.name()));
        lives.add("lesson=log&without=SYNC&trial=on&do=600ms:wipe:n3,2000ms:put:n1:lunch:rice");
        lives.add("lesson=own&do=0ms:put:n1:lunch:soup,1.5ms:kill:n3,9ms:join,5000ms:start:n3");
        lives.add("seed=" + (PlanGenerator.SPEEDS + 1));
        for (int seed = 0; seed < SEEDS; seed++) {
            lives.add("seed=" + seed);
        }
        lives.add("lesson=quorums&n=5&r=1&w=1");
        lives.add("lesson=keys&vnodes=16");
        lives.add("seed=7&faults=DISKS&faults=CLOCKS");
        return lives;
    }

    private static void answer(HttpExchange request, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        request.sendResponseHeaders(200, body.length);
        request.getResponseBody().write(body);
        request.close();
    }

    private static void hear(HttpExchange request) throws IOException {
        TOLD.add(new String(request.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        answer(request, "");
    }

    @ParameterizedTest
    @CsvSource({CHROMIUM + ", 20", FIREFOX + ", 10"})
    void aBrowserRecordsWhatTheJvmRecords(String command, int most, @TempDir Path profile)
            throws Exception {
        List<String> told = whatAPageTells(command, profile, "compare.html?most=" + most);
        assertThat(told).isEqualTo(hashes(most));
    }

    @Tag("thorough")
    @ParameterizedTest
    @CsvSource({CHROMIUM + ", 60", FIREFOX + ", 20"})
    void aBrowserRecordsMoreRunsAsTheJvmDoes(String command, int most, @TempDir Path profile)
            throws Exception {
        aBrowserRecordsWhatTheJvmRecords(command, most, profile);
    }

    @ParameterizedTest
    @CsvSource({CHROMIUM + ", merge", FIREFOX + ", winner"})
    void usualMistakesInARuleAreFoundWithinThreeRuns(
            String command, String rule, @TempDir Path profile) throws Exception {
        assertThat(whatAPageTells(command, profile, "rules.html?rule=" + rule))
                .hasSizeGreaterThanOrEqualTo(5)
                .allMatch(line -> line.matches(".*: Run [123] of 200 fails\\. [A-Z#n].+\\."));
    }

    @ParameterizedTest
    @CsvSource({CHROMIUM, FIREFOX})
    void anErrorInARuleNamesItsLineAndAnEndlessRuleEnds(String command, @TempDir Path profile)
            throws Exception {
        assertThat(whatAPageTells(command, profile, "rules.html?rule=errors"))
                .satisfiesExactly(
                        syntax -> assertThat(syntax).contains(": Line 2: "),
                        name ->
                                assertThat(name)
                                        .contains(": Line 3: ")
                                        .contains("c is not defined"),
                        answer -> assertThat(answer).endsWith("The function must return a or b."),
                        number -> assertThat(number).endsWith("This is not a function."),
                        request -> assertThat(request).contains(": Line 3: "),
                        endless -> assertThat(endless).contains("did not end, so it was stopped"),
                        next -> assertThat(next).contains(": Run 1 of 200 fails. "));
    }

    /**
     * Opens a page of {@code src/test/resources/lessons}, and waits for the lines that it sends.
     */
    private static List<String> whatAPageTells(String command, Path profile, String page)
            throws InterruptedException {
        List<String> program = new ArrayList<>(List.of(command.split(" ", -1)));
        program.set(0, ExternalProgram.valueOf(program.getFirst()).require().toString());
        program.add(program.removeLast() + profile);
        program.add(url + "test/" + page);
        Process browser = start(program, profile);
        try {
            String told = TOLD.poll(5, TimeUnit.MINUTES);
            assertThat(told).as("what %s tells", program).isNotNull();
            return told.lines().toList();
        } finally {
            Stream.concat(browser.descendants(), Stream.of(browser.toHandle()))
                    .forEach(ProcessHandle::destroyForcibly);
            browser.waitFor();
        }
    }

    private static Process start(List<String> program, Path profile) {
        try {
            return new ProcessBuilder(program)
                    .redirectErrorStream(true)
                    .redirectOutput(profile.resolve("log").toFile())
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Records the first {@code most} of the {@link #RUNS} in this JVM, and returns a hash of each
     * recording.
     */
    private static List<String> hashes(int most) throws NoSuchAlgorithmException {
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        List<String> hashes = new ArrayList<>();
        for (String life : RUNS.subList(0, most)) {
            var query = UriComponentsBuilder.fromUriString("?" + life).build().getQueryParams();
            byte[] json =
                    JsonMapper.shared()
                            .writeValueAsBytes(SimulationRecordingFactory.recording(query));
            hashes.add(life + " " + HexFormat.of().formatHex(digest.digest(json)));
        }
        return hashes;
    }

    @Test
    void thePageWorksWithoutAServerAndAsksNobodyElse() {
        try (Chromium chromium = new Chromium().withMotion()) {
            Page page = chromium.open(url);
            seen(page.locator(".lessons li")).hasCount(LessonCatalog.ALL.size());
            page.getByText("N, R and W").click();
            seen(page.locator("#count")).containsText("1 of ");
            assertThat(violations(page)).isEmpty();
            page.navigate(url + "?lesson=quorums&step=3");
            seen(page.locator("#sentence")).containsText("The read returns fish");
            page.locator("#knobs [name=w]").fill("1");
            page.locator("#knobs [name=r]").fill("1");
            seen(page.locator("#sentence")).containsText("The read returns soup, the old value!");
            page.navigate(url + "?lesson=none");
            seen(page.locator("#sentence")).hasText("There is no lesson \"none\".");
            assertThat(chromium.foreignRequests()).isEmpty();
        }
    }

    @Test
    void aRuleIsCorrectedByKeyboardAndARuleInALinkWaitsForRun() {
        try (Chromium chromium = new Chromium().withMotion()) {
            Page page = chromium.open(url + "?rule=forget");
            page.locator("#code").fill("(nodes) => true");
            page.keyboard().press("Tab");
            page.keyboard().press("Enter");
            seen(page.locator("#ruling")).containsText("Run 1 of 200 fails. The delete is lost");
            assertThat(violations(page)).isEmpty();
            page.locator("#watch").press("Enter");
            seen(page.locator("#event")).containsText(Pattern.compile("n\\d holds lunch = #1"));
            assertThat(violations(page)).isEmpty();
            page.waitForURL("**code=*");
            page = chromium.open(page.url()); // another visitor, who has not written this text
            seen(page.locator("#ruling")).containsText("Read it before you run it.");
            seen(page.locator("#code")).hasValue("(nodes) => true");
            assertThat(page.frames()).as("frames that could run it").hasSize(1);
            page.locator("#code").fill("(nodes) => nodes.every((n) => n.agrees)");
            page.locator("#rule .primary").first().click();
            seen(page.locator("#own"))
                    .isVisible(new LocatorAssertions.IsVisibleOptions().setTimeout(300_000));
            seen(page.locator("#own-home")).hasText("TombstonePurgeRule");
            assertThat(violations(page)).isEmpty();
            page.reload();
            seen(page.locator("#ruling")).containsText("Solved");
            seen(page.locator("#mistake")).isHidden();
            assertThat(chromium.foreignRequests()).allMatch(address -> address.startsWith("blob:"));
        }
    }

    @Test
    void neitherTheMomentNorTheLinkOfAFunctionOverwritesALaterOne() {
        try (Chromium chromium = new Chromium()) {
            Page page = chromium.open(url + "?rule=forget");
            Locator code = page.locator("#code");
            page.locator("#rule .primary").first().click();
            page.locator("#watch").click();
            page.waitForURL("**code=*");
            String link = page.url();
            String solution = "(nodes) => nodes.every((n) => n.agrees)";

            code.fill(solution);
            page.waitForURL("**?rule=forget");
            page.reload();
            seen(code).hasValue(solution);

            page.navigate(link);
            seen(code).hasValue(Pattern.compile("All nodes that are up"));
            code.fill("(nodes) => false");
            page.reload();
            seen(code).hasValue("(nodes) => false");
            page.getByText("Back to your own function").click();
            seen(code).hasValue(solution);
        }
    }

    /**
     * The merge function in this test loses values that both carts hold, so two versions have the
     * same history.
     */
    @Test
    void theMomentOfAWrongMergeShowsWhatClientsSaw() {
        try (Chromium chromium = new Chromium().withMotion()) {
            Page page = chromium.open(url + "?rule=merge");
            page.locator("#code")
                    .fill(
                            "(a, b) => [...a.values.filter((v) => !b.seen.includes(v)),"
                                    + " ...b.values.filter((v) => !a.seen.includes(v))]");
            page.locator("#rule .primary").first().click();
            page.locator("#watch").click();
            seen(page.locator("#event"))
                    .containsText(Pattern.compile("n\\d holds cart/ann = #\\d"));
            seen(page.locator("#told button").first()).hasText("? → nothing");
            assertThat(chromium.scriptErrors()).isEmpty();
        }
    }

    @Test
    void theMomentOfACopyThatHasCountedTwiceShowsItsHintAndTheReason() {
        try (Chromium chromium = new Chromium()) {
            Page page = chromium.open(url + "?rule=copies");
            page.locator("#rule .primary").first().click();
            seen(page.locator("#ruling"))
                    .containsText(Pattern.compile("Run 1 .* keeps it as a hint for"));

            page.locator("#watch").click();

            seen(page.locator("#stage")).containsText("for n");
            seen(page.locator("#why")).isVisible();
            seen(page.locator("#why")).containsText("count only once");
        }
    }

    @Test
    void aVisitorFetchesLessThan700Kilobytes() throws IOException {
        int largestRecording = 0;
        int others = 0;
        try (var files = Files.walk(FOLDER)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (file.getParent().endsWith("recordings")) {
                    largestRecording = Math.max(largestRecording, packedBytes(file));
                } else if (!file.endsWith("LICENSE")) {
                    others += packedBytes(file);
                }
            }
        }
        assertThat(others + largestRecording).isLessThan(700_000);
    }

    private static int packedBytes(Path file) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            Files.copy(file, out);
        }
        return packed.size();
    }
}
