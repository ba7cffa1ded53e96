package dev.minidynamo.system.lessons;

import static dev.minidynamo.system.support.Chromium.seen;
import static dev.minidynamo.system.support.Chromium.violations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.ReducedMotion;

import dev.minidynamo.system.support.Chromium;
import dev.minidynamo.system.support.HostedProgram;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RunningProgram;
import dev.minidynamo.teaching.exercises.PuzzleCatalog;
import dev.minidynamo.teaching.lessons.ClientObservationsTest;
import dev.minidynamo.teaching.lessons.Lesson;
import dev.minidynamo.teaching.lessons.LessonCatalog;
import dev.minidynamo.teaching.simulator.OptionalStoreFeature;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The time machine as a teacher uses it, on the screen of a projector. */
class LessonsIT {

    private static final RealFolder FOLDER = RealFolder.create();
    private static final int PORT = RealFolder.freePorts(1).getFirst();
    private static final String URL = "http://127.0.0.1:" + PORT + "/simulate";

    /** Goes through all events, and returns the texts of this selector that a message overlaps. */
    private static final String COVERED =
            """
            texts => {
              const covered = [];
              const boxes = selector => [...document.querySelectorAll(selector)]
                .map(element => [element, element.getBoundingClientRect()]);
              for (let event = 0; event <= +moment.max; event++) {
                moment.value = event;
                moment.dispatchEvent(new Event('input'));
                for (const [text, a] of boxes(texts)) {
                  for (const [message, b] of boxes('.chip-message[visibility=visible]')) {
                    if (message.contains(text)) continue;
                    if (a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom) {
                      covered.push(`${event}: ${text.textContent}`);
                    }
                  }
                }
              }
              return covered;
            }\
            """;

    private static RunningProgram program;
    private static Chromium chromium;

    @BeforeAll
    static void start() {
        program =
                HostedProgram.start(
                        List.of("simulate", "--listen=127.0.0.1:" + PORT),
                        FOLDER.path().resolve("simulate.log"));
        chromium = new Chromium().withMotion();
        await().atMost(Duration.ofMinutes(1)).until(() -> !RealFolder.isFree(PORT));
    }

    @AfterAll
    static void end() throws IOException {
        chromium.close();
        program.terminate();
        FOLDER.remove();
    }

    @AfterEach
    void thePageContactedNoOtherHostAndLoggedNoError() {
        chromium.closePages();
        assertThat(chromium.foreignRequests()).isEmpty();
        assertThat(chromium.scriptErrors()).isEmpty();
    }

    private static Page open(String query) {
        return open(query, 1024, 768);
    }

    /** Opens the page, and waits for its font, which changes the size of every text. */
    private static Page open(String query, int width, int height) {
        Browser.NewContextOptions screen =
                new Browser.NewContextOptions()
                        .setViewportSize(width, height)
                        .setReducedMotion(ReducedMotion.REDUCE);
        Page page = chromium.open(URL + query, screen);
        page.evaluate("async () => { await document.fonts.ready }");
        return page;
    }

    static List<String> lessons() {
        return LessonCatalog.ALL.stream().map(Lesson::name).toList();
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void aLessonGoesFromItsFirstStepToItsLast(String lesson) {
        Page page = open("?lesson=" + lesson);
        Locator next = page.locator("#next");
        Locator count = page.locator("#count");
        seen(count).containsText("1 of ");
        int steps = Integer.parseInt(count.textContent().replaceAll(".* ", ""));
        for (int step = 2; step <= steps; step++) {
            page.keyboard().press("ArrowRight");
            seen(count).hasText(step + " of " + steps);
            seen(page.locator("#sentence")).not().isEmpty();
            if (page.locator("#guess button").count() > 0) {
                page.locator("#guess button").last().click();
                seen(page.locator("#guess")).containsText("Your guess: ");
            }
        }
        seen(next).isDisabled();
        seen(page.locator("#end")).containsText("With real nodes");
        page.locator("#log summary").click(); // as it is for those who see it move
        BoundingBox links = page.locator("#end").boundingBox();
        assertThat(links.y + links.height)
                .as("no link is hidden behind the buttons")
                .isLessThanOrEqualTo(page.locator(".turn").boundingBox().y);
        assertThat(violations(page)).isEmpty();
    }

    @Test
    void theFirstLessonShowsNothingThatItDoesNotExplain() {
        Page page = open("?lesson=why&step=4");
        seen(page.locator(".client[data-client=Ann][data-fault=old] .heard")).hasText("soup");
        seen(page.locator("#verdict")).containsText("has asked for only one copy");
        seen(page.locator(".band, .order, .hint")).hasCount(0);
        page.getByText("Legend").click();
        seen(page.getByText("Each part of the ring")).isHidden();

        Page end = open("?lesson=why&step=9");
        seen(end.locator(".client[data-client=Ann] .heard")).hasText("fish");
        seen(end.locator("#verdict")).isHidden();
    }

    @Test
    void tryItTellsItsOwnStoryFromTheBeginningEvenAfterOtherChanges() {
        Page page = open("?lesson=keys&vnodes=9&step=9");
        page.locator("#trial button").click();
        seen(page.locator("#count")).hasText("1 of 4");
        seen(page.locator("#trying")).containsText("What if an owner is down");
        seen(page.locator("#knobs")).isHidden();
        page.locator("#next").click();
        page.getByText("It succeeds").click();
        seen(page.locator("#sentence")).containsText("two of the three owners are enough");

        page.locator("#pins button").click();
        seen(page.locator("#count")).hasText("1 of 10");
        page.waitForURL(address -> !address.contains("trial"));
    }

    @Test
    void theAddressHasAChangeAsSoonAsThePageShowsIt() {
        Page page = open("?lesson=quorums&step=1");
        seen(page.locator("#count")).containsText("2 of ");
        // With a clock that stands still, the pause between two changes of the address never ends.
        page.clock().install();
        page.clock().pauseAt(System.currentTimeMillis() + Duration.ofHours(1).toMillis());
        page.locator("#back").click();

        page.locator("#knob-w").fill("3");

        seen(page.locator("#differences")).isVisible();
        assertThat((String) page.evaluate("location.search")).contains("w=3");
    }

    @Test
    void aReloadAtAQuestionAsksItAgainAndOneAfterItShowsTheAnswer() {
        Page page = open("?lesson=why&step=2");
        page.locator("#next").click();
        page.waitForURL("**step=3");
        page.reload();
        seen(page.locator("#sentence")).containsText("What should n3 do");
        seen(page.locator(".client[data-client=Ann] .heard")).hasText("soup");

        page.getByText("Refuse").click();
        page.waitForURL("**step=3&event=*");
        page.reload();
        seen(page.locator("#sentence")).containsText("n3 refuses");
        seen(page.locator(".client[data-client=Ann] .heard")).hasText("no");
    }

    @Test
    void aReloadDuringAnAnimationPlaysTheSameStepAndAPauseSaysThatItIsNotOver() {
        Page page = chromium.open(URL + "?lesson=last-seat&step=6&event=9999");
        seen(page.locator("#count")).hasText("7 of 10");
        int endOfStep = Integer.parseInt(page.locator("#moment").inputValue());
        page.locator("#speed").selectOption("0.25");
        page.locator("#next").click();
        page.waitForURL("**step=7");
        page.reload();
        seen(page.locator("#count")).hasText("8 of 10");

        page.locator("#moment").fill(Integer.toString(endOfStep + 1));
        seen(page.locator("#midway")).isVisible();
    }

    @ParameterizedTest
    @CsvSource({
        "step=abc, 1",
        "step=-3, 1",
        "step=2.5, 3",
        "step=99, 10",
        "event=abc, 1",
        "at=x, 1"
    })
    void anAddressWithAnImpossibleMomentShowsTheNearestStep(String moment, int step) {
        seen(open("?lesson=why&" + moment).locator("#count")).hasText(step + " of 10");
    }

    /** Version 1.7.0 has made these links. Their events have other numbers now. */
    @ParameterizedTest
    @CsvSource({
        "lesson=why&step=3&event=23, n3",
        "lesson=quorums&n=3&r=1&w=1&step=3&event=16, 'The read returns soup, the old value!'",
        "lesson=keys&step=8&event=19, The arcs of n3",
        "'lesson=quorums&without=HINTS&do=2ms:kill:n5,60ms:start:n5&step=0&event=10', 'Its value is"
                + " soup'",
        "lesson=shopping-cart&without=SIBLINGS&step=2&event=19, Bob adds bread"
    })
    void aLinkOfAnEarlierReleaseOpensAtItsStep(String link, String text) {
        Page page = open("?" + link);
        int step = Integer.parseInt(link.replaceAll(".*step=(\\d+).*", "$1"));
        seen(page.locator("#count")).containsText(step + 1 + " of ");
        seen(page.locator("#sentence")).containsText(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"replay-f78f614b.json", "replay-1.7.0.json", "replay-2.0.0.json"})
    void aReplayThatAnEarlierReleaseHasSavedPlaysToItsEnd(String file) {
        Page page = open("");
        seen(page.locator("#saved-replay")).isEnabled();
        page.locator("#saved-replay").setInputFiles(Path.of("src/test/resources/lessons", file));
        seen(page.locator("#count")).containsText(" of ");
        while (page.locator("#next").isEnabled()) {
            page.locator("#next").click();
        }
        seen(page.locator(".chip-copy").first()).isVisible();
        page.locator("#told button").first().dispatchEvent("click");
        seen(page.locator("#why")).containsText("does not include the replies");
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void onAPhoneNextStaysInItsPlaceAndHidesNoChoice(String lesson) {
        Page page = open("?lesson=" + lesson, 360, 740);
        seen(page.locator("#count")).containsText("1 of ");
        Object problems =
                page.evaluate(
                        """
                        () => {
                          const place = () => JSON.stringify(next.getBoundingClientRect());
                          const [first, problems] = [place(), []];
                          while (!next.disabled) {
                            if (place() !== first) problems.push(`${count.textContent}: Next has moved`);
                            const bar = next.parentElement.getBoundingClientRect();
                            for (const choice of guess.querySelectorAll("button")) {
                              if (choice.getBoundingClientRect().bottom > bar.top) problems.push(choice.textContent);
                            }
                            if (bar.bottom > innerHeight) problems.push("Next is below the window");
                            next.click();
                          }
                          return problems;
                        }
                        """);
        assertThat(problems).isEqualTo(List.of());
    }

    @Test
    void theLastLessonLeadsToThePuzzles() {
        Page page = open("?lesson=last-seat&step=9");
        page.getByText("To the puzzles").click();
        seen(page.locator("#where")).containsText("Puzzle 1 of");
    }

    @Test
    void theLogEndsInHalfARecordWhichTheRestartCutsOff() {
        Page page = open("?lesson=log&step=2");
        Locator records = page.locator(".record");
        seen(records).containsText(new String[] {"lunch = soup", "half a record"});
        seen(page.locator(".disk .gone")).isVisible();
        page.locator("#next").click();
        page.locator("#guess button").first().click();
        seen(records).hasCount(1);
        seen(records).hasAttribute("data-state", "replayed");
        seen(page.locator(".disk")).containsText("torn one cut off");
    }

    @Test
    void theLessonAboutAWrongClockShowsTheTimestamps() {
        Page page = open("?lesson=clock&step=2");
        seen(page.locator(".timestamps [data-later]"))
                .containsText(Pattern.compile("Ann: fish.*4\\d\\d ms"));
        seen(page.locator(".timestamps tr").last()).containsText("Bob: cake");
        seen(page.locator(".node .timestamp")).hasCount(3);
    }

    @Test
    void eachSiblingHasItsOwnFrame() {
        Page page = open("?lesson=shopping-cart&step=4");
        Locator copies = page.locator(".node[data-node=n1] .chip-copy");
        seen(copies).hasText(new String[] {"milk", "bread"});
        page.locator("#next").click();
        seen(copies).hasText(new String[] {"milk,bread"});
    }

    @Test
    void aChangeIsShownAtOnceInAStepOfItsOwn() {
        Page page = open("?lesson=sloppy-quorum&step=4");
        seen(page.locator(".hint")).hasCount(2);
        act(page, "n2", "wipe");
        seen(page.locator("#differences")).containsText("n2 loses its disk");
        seen(page.locator(".hint")).hasCount(1);
        seen(page.locator(".node[data-node=n2] .word")).hasText("disk lost");
    }

    @Test
    void aChangedStepShowsItsDifferencesAndTheReasonForItsAnswer() {
        Page page = open("?lesson=log&step=3&do=3.411ms:cut:n3:n1");

        seen(page.locator("#differences tbody tr")
                        .filter(new Locator.FilterOptions().setHasText("The read")))
                .containsText(Pattern.compile("soup.*rejected"));
        seen(page.locator("#why"))
                .containsText("The read needs 2 answers (R=2), but only n2 has answered.");
        seen(page.locator("#why")).containsText("it has just started");
        seen(page.locator("#usually")).containsText("n3 restarts and replays its log");
        assertThat(violations(page)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "lesson=quorums&step=3, .client[data-request], had fish",
        "lesson=last-seat&step=6, .lane[data-client=Bob] [data-outcome=no], to check the condition",
        "puzzle=old, #told button, stored it (W=2)"
    })
    void aRequestShowsItsReasonWhenItIsPressed(String address, String request, String reason) {
        Page page = open("?" + address);
        seen(page.locator(request)).isVisible();
        seen(page.locator("#why")).isHidden();

        page.locator(request).press("Enter");

        seen(page.locator("#why")).containsText(reason);
    }

    @Test
    void neitherTheEventsNorTheFramesAnswerAQuestion() {
        Page page = open("?lesson=shopping-cart&without=SIBLINGS&trial=on&step=3");
        seen(page.locator("#log[open]")).containsText("appear after your guess");
        seen(page.locator("#log button")).hasCount(0);
        seen(page.locator(".chip-copy[data-old] rect")).hasCSS("stroke", "none");

        page.locator("#guess button").first().click();

        seen(page.locator("#log")).containsText("holds cart/ann = bread");
    }

    @Test
    void backWhileTheServerIsSlowReturnsToTheStepThatWasLeft() {
        Page page = open("?lesson=keys&step=9");
        seen(page.locator("#count")).hasText("10 of 10");
        List<Route> held = new ArrayList<>();
        page.route(Pattern.compile("/recording[?]"), held::add);

        page.locator("#trial button").click();
        page.waitForCondition(() -> held.size() == 1);
        page.evaluate("history.back()");
        page.waitForCondition(() -> held.size() == 2);
        page.waitForResponse("**trial=on*", () -> held.getFirst().resume());
        held.getLast().resume();

        seen(page.locator("#event")).not().hasText("Recomputing…");
        seen(page.locator("#count")).hasText("10 of 10");
        page.waitForURL(
                address -> address.contains("lesson=keys&step=9") && !address.contains("trial"));
    }

    @Test
    void onASmallPhoneTheVerdictAndTheStartOfATrialAreInView() {
        Page page = open("?lesson=log&step=9", 360, 640);
        page.locator("#guess button").first().click();
        BoundingBox verdict = page.locator("#guess").boundingBox();
        assertThat(verdict.y + verdict.height)
                .isLessThanOrEqualTo(page.locator(".turn").boundingBox().y);
        Object smallest =
                page.evaluate(
                        "Math.min(...[...stage.querySelectorAll('text')].map(text =>"
                                + " parseFloat(getComputedStyle(text).fontSize) *"
                                + " text.getScreenCTM().a))");
        assertThat(((Number) smallest).doubleValue()).isGreaterThan(10);

        page.locator("#trial button").click();

        seen(page.locator("#count")).hasText("1 of 5");
        assertThat(page.locator("#stage").boundingBox().y).isGreaterThan(-1);
    }

    @Test
    void aReadIsOldWhenOneAskedForTooLittle() {
        Page page = open("?lesson=quorums&step=3");
        seen(page.locator("#sentence")).containsText("The read returns fish");
        page.locator("#knobs [name=w]").fill("1");
        page.locator("#knobs [name=r]").fill("1");
        page.waitForURL("**r=1**");
        seen(page.locator("#sentence")).containsText("The read returns soup, the old value!");
        page.goBack();
        seen(page.locator("#knobs [name=r]")).hasValue("2");
    }

    @ParameterizedTest
    @ValueSource(ints = {1400, 1024, 360})
    void noSliderMovesWhileTheLessonChanges(int width) {
        Page page = open("?lesson=quorums&step=3", width, 768);
        seen(page.locator("#sentence")).containsText("The read returns fish");
        String place =
                "e => { const b = e.getBoundingClientRect(); return [b.x, b.y + scrollY,"
                        + " b.width].map(Math.round) }";
        Object before = page.locator("#knobs [name=r]").evaluate(place);
        for (String change : List.of("w=1", "r=1", "n=5", "r=5", "n=1")) {
            page.locator("#knobs [name=" + change.charAt(0) + "]").fill(change.substring(2));
            page.waitForURL(Pattern.compile("&" + change));
            assertThat(page.locator("#knobs [name=r]").evaluate(place))
                    .as(change)
                    .isEqualTo(before);
        }
    }

    @Test
    void ballotAndProposalAreShownBesideTheirKeyUntilTheProposalIsCleared() {
        Page page = open("?lesson=last-seat&step=5");
        Locator tags = page.locator(".chip-hidden");
        seen(tags.getByText("proposal 1: Ann").first()).isVisible();
        seen(page.locator("#key option")).hasCount(1);
        seen(page.locator(".lane[data-client=Bob]")).containsText("waits");
        seen(page.locator(".band, .order")).hasCount(0);
        seen(page.locator(".lane[data-client=Bob]")).containsText("write “Bob” if v7");
        seen(page.locator(".chip-copy").getByText("free v7")).hasCount(3);
        seen(page.locator(".tally")).containsText("have the proposal of ballot 1");

        page.keyboard().press("ArrowRight");

        seen(page.locator(".lane[data-client=Ann]")).containsText("✓ booked");
        seen(page.locator(".lane[data-client=Bob]")).containsText("412");
        seen(page.locator(".client[data-client=Ann] .heard")).hasText("done");
        seen(page.locator(".client[data-client=Bob] .heard")).hasText("412");
        seen(page.locator(".tally")).containsText("3 of 3 nodes have the name that ballot 1 chose");
        seen(tags).hasCount(3);
        seen(tags.getByText("ballot 1 by")).hasCount(3);

        page.keyboard().press("ArrowRight");
        seen(page.locator(".tally")).hasText("2 of 3 nodes have refused ballot 2");
    }

    @Test
    void aQuizSaysWhetherTheGuessWasRight() {
        Page page = open("?lesson=last-seat&step=1");
        Locator guess = page.locator("#guess");
        seen(page.locator(".chip-copy").getByText("free")).hasCount(3);
        guess.getByText("Both").click();
        seen(guess).hasText("Your guess: Both. ✓ Right.");
        page.keyboard().press("ArrowRight");
        page.keyboard().press("ArrowRight");
        guess.getByText("Ann").click();
        seen(guess).hasText("Your guess: Ann. ✕ The right answer is “Bob”.");
    }

    @Test
    void theLegendCoversNeitherTheSentenceNorThePicture() {
        Page page = open("?lesson=last-seat&step=5", 1366, 680);
        page.locator("#log[open] summary").click();
        page.getByText("Legend").click();
        for (String part : List.of("#sentence", "#stage")) {
            BoundingBox box = page.locator(part).boundingBox();
            assertThat(box.y + box.height)
                    .as(part)
                    .isLessThanOrEqualTo(page.locator("#legend").boundingBox().y);
        }
    }

    @Test
    void aVectorClockIsWrittenAsInThePaper() {
        Page page = open("?lesson=vector-clocks&step=2");
        seen(page.locator(".history text").last()).hasText("D3 [n1, 1] [n3, 2]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorums", "sloppy-quorum", "shopping-cart", "read-repair", "delete"})
    void noMessageCoversAHintOrAnotherMessage(String lesson) {
        Page page = open("?lesson=" + lesson);
        seen(page.locator("#count")).containsText("1 of ");
        assertThat(page.evaluate(COVERED, ".hint text, .chip-message[visibility=visible] text"))
                .isEqualTo(List.of());
    }

    @Test
    void theArrowsStayWithTheLessonAfterASliderAndLeadOnToTheNextOne() {
        Page page = open("?lesson=slow-node&step=4");
        seen(page.locator("#count")).hasText("5 of 6");
        page.locator("#knobs [name=r]").click();
        page.waitForURL("**r=2**"); // the lesson has been computed again
        page.keyboard().press("ArrowRight");
        seen(page.locator("#count")).hasText("6 of 6");
        page.keyboard().press("ArrowRight"); // which shows what was asked
        seen(page.locator("#next")).isDisabled();
        page.keyboard().press("ArrowRight");
        seen(page.locator("#count")).hasText("1 of 10");
        page.waitForURL("**lesson=sloppy-quorum*");
    }

    @Test
    void anOldAnswerIsTiedToTheWriteThatItMissed() {
        Page page = open("?lesson=quorums&r=1&w=1");
        Locator requests = page.locator("#told button");
        Locator verdict = page.locator("#verdict");
        seen(requests).hasCount(6);
        requests.nth(2).click();
        seen(requests.nth(2)).hasText("? → soup");
        seen(page.locator("#told span")).isVisible();
        seen(verdict).containsText("although lunch was already “fish”");
        seen(page.locator(".client[data-fault=old] .heard")).hasText("soup");
        assertThat(
                        new AxeBuilder(page)
                                .withRules(List.of("label-content-name-mismatch"))
                                .analyze()
                                .getViolations())
                .isEmpty();
        assertThat(violations(page)).isEmpty();
        page.keyboard().press("ArrowLeft");
        page.keyboard().press("Enter");
        seen(verdict).isHidden();
        seen(requests.nth(2)).not().containsText("soup");
    }

    @Test
    void aBrokenPromiseIsNamed() {
        Page page =
                open(
                        "?lesson=own&without=TOMBSTONES&do="
                                + ClientObservationsTest.DELETED_WHILE_ONE_IS_DOWN);
        page.locator("#told button").last().click();
        seen(page.locator("#verdict[data-level=broken]")).containsText("breaks promise P5");
        assertThat(violations(page)).isEmpty();
        page.locator("#pins button").first().click();
        seen(page.locator("#told button")).hasCount(3);
        page.locator("#told button").last().click();
        seen(page.locator("#verdict")).isHidden();
    }

    @Test
    void smallQuorumsShowHowOftenAReadIsStale() {
        Page page = open("?lesson=quorums&r=1&w=1");
        page.locator("#often").click();
        Locator result = page.locator("#odds [role=status]");
        seen(result).containsText("returned an old value");
        assertThat(violations(page)).isEmpty();
        page.keyboard().press("Escape");
        seen(result).isHidden();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "Wed, 21 Oct 2015 07:28:00 GMT"})
    void aBusyServerIsAskedAgainAfterASecond(String retryAfter) {
        Page page = open("");
        List<Long> asked = new ArrayList<>();
        page.route(
                Pattern.compile("/recording[?]"),
                route -> {
                    asked.add(System.nanoTime());
                    if (asked.size() == 3) {
                        route.resume();
                    } else {
                        route.fulfill(
                                new Route.FulfillOptions()
                                        .setStatus(503)
                                        .setHeaders(Map.of("Retry-After", retryAfter))
                                        .setBody("<h1>Busy</h1>"));
                    }
                });
        page.navigate(URL + "?lesson=quorums");
        seen(page.locator("#count")).containsText("1 of ");
        assertThat(asked).hasSize(3);
        assertThat(asked.getLast() - asked.getFirst()).isGreaterThan(1_900_000_000L);
    }

    @Test
    void theAddressHoldsTheMomentOfASeed() {
        Page page = open("?seed=7");
        seen(page.locator(".node").first()).isVisible();
        page.locator("#moment").fill("40");
        String told = page.locator("#event").textContent();
        page.waitForURL("**event=40");
        Page other = open(page.url().replaceFirst(".*\\?", "?"));
        seen(other.locator(".node").first()).isVisible();
        seen(other.locator("#event")).hasText(told);
        other.locator("#event-next").click();
        other.locator("#event-back").click();
        seen(other.locator("#event")).hasText(told);
        assertThat(violations(other)).isEmpty();
    }

    @Test
    void theChoiceOfLessonsCanBeReadByAll() {
        Page page = open("");
        seen(page.locator(".lessons li")).hasCount(LessonCatalog.ALL.size());
        assertThat(violations(page)).isEmpty();
    }

    /** Carries out each action on a node, on the link between two nodes, and on the ring. */
    @ParameterizedTest
    @CsvSource({
        "n2, put delete get kill start pause resume leave ahead behind correct wipe",
        "n2 n3, cut slow mend",
        "'', key join"
    })
    void eachActIsAPinThatCanBeTakenBack(String on, String verbs) {
        Page page = open("?lesson=own");
        Locator pins = page.locator("#pins button");
        int acts = 0;
        for (String verb : verbs.split(" ")) {
            page.locator(on.isEmpty() ? ".band" : ".node[data-node=n2]").focus();
            page.keyboard().press("Enter");
            if (on.contains(" ")) {
                page.locator("#peers button").getByText("n3").click();
            }
            Locator button = page.locator("#menu button[value=" + verb + "]");
            seen(button).isVisible();
            String deed = button.textContent();
            button.press("Enter");
            seen(pins).hasCount(++acts);
            seen(pins.last()).containsText(deed);
        }
        page.locator("#change").click();
        assertThat(violations(page)).isEmpty();
        page.keyboard().press("Escape");
        pins.last().click();
        seen(pins).hasCount(acts - 1);
        page.goBack();
        seen(pins).hasCount(acts);
    }

    @ParameterizedTest
    @ValueSource(ints = {1400, 1024, 360})
    void theMenuOfAPuzzleCoversNeitherTheRingNorTheGoal(int width) {
        Page page = open("", width, 768);
        page.locator(".puzzles a").first().click();
        seen(page.locator("nav [aria-current=page]")).hasText("Lessons");
        page.locator(".node[data-node=n1]").click();
        var menu = page.locator("#menu").boundingBox();
        for (String part : List.of("#stage", "#sentence")) {
            var box = page.locator(part).boundingBox();
            assertThat(menu.x >= box.x + box.width || menu.y >= box.y + box.height)
                    .as(part)
                    .isTrue();
        }
    }

    private static void act(Page page, String node, String verb) {
        page.locator(".node[data-node=" + node + "]").focus();
        page.keyboard().press("Enter");
        page.locator("#menu button[value=" + verb + "]").press("Enter");
    }

    @Test
    void aPuzzleIsSolvedByKeyboardAndEndsWithWhatThePaperSays() {
        Page page = open("");
        page.locator(".puzzles a").getByText("Caught up").click();
        Locator result = page.locator("#result");
        seen(result).containsText("You have 3 acts.");
        act(page, "n3", "kill");
        seen(result).hasText("Not yet. No client has written after soup. You have 2 acts left.");
        page.getByText("Hint", new Page.GetByTextOptions().setExact(true)).click();
        seen(page.locator("#help details p")).isVisible();
        seen(page.locator("#help a")).hasText("Lesson: Two Merkle trees");
        act(page, "n1", "put");
        seen(result).containsText("has not got it later. You have 1 act left.");
        act(page, "n2", "kill");
        seen(result).containsText("You have no acts left");
        page.locator("#pins button").last().click();
        seen(result).containsText("has not got it later. You have 1 act left.");
        act(page, "n3", "start");
        seen(result).hasText("Solved. n3 missed pizza, and has it now.");
        seen(page.locator("#moral")).containsText("hash trees");
        assertThat(violations(page)).isEmpty();
        page.getByText("Next puzzle").click();
        seen(page.locator("#where")).hasText("Puzzle 4 of " + PuzzleCatalog.ALL.size());
    }

    @Test
    void aLessonEndsWithThePartThatItIsAboutAndShowsWhatGoesWrongWithoutIt() {
        Page page = open("?lesson=sloppy-quorum&step=9");
        page.locator("#trial button").click();
        seen(page.locator("#trying")).containsText("keep no hints");
        seen(page.locator("#pins")).containsText("Hints");
        page.locator("#change").click();
        for (OptionalStoreFeature part : OptionalStoreFeature.values()) {
            seen(page.locator("#menu label:has([value=" + part + "])")).hasText(part.sentence());
        }
        page.locator("#menu [value=READ_REPAIR]").uncheck();
        Locator pins = page.locator("#pins button");
        seen(pins).hasCount(2);
        seen(pins.last()).containsText(OptionalStoreFeature.READ_REPAIR.sentence());
        pins.first().click();
        seen(pins).hasCount(1);
    }

    @Test
    void theOpenListOfEventsLeavesTheLastLinkInViewOnALaptop() {
        Page page = open("?lesson=last-seat&step=9", 1366, 680);
        seen(page.locator("#log[open]")).isVisible();
        seen(page.locator("#log")).not().containsText("Ann gets no answer"); // the step before

        BoundingBox link = page.locator(".real").boundingBox();
        assertThat(link.y + link.height).isLessThanOrEqualTo(page.locator(".turn").boundingBox().y);
    }

    @Test
    void aSliderShowsWhatItChangesAndTheTimeOfEachAnswer() {
        Page page = open("?lesson=quorums&step=1");
        seen(page.locator("#count")).containsText("2 of ");
        seen(page.locator("#differences")).isHidden();

        page.locator("#knob-w").fill("3");

        seen(page.locator("#differences tbody tr").first()).hasText("W23");
        seen(page.locator("#differences"))
                .containsText(Pattern.compile("write of fish.*done.*ms.*done.*ms"));
        page.goBack();
        seen(page.locator("#differences")).isHidden();
    }

    @Test
    void aMessageInFlightCanBeLost() {
        Page page = open("?lesson=quorums&step=1");
        Locator message = page.locator(".chip-message[aria-label*='n3 to n1']").first();
        String text = message.locator("title").textContent();

        message.press("Enter");
        seen(page.locator("#menu h2")).hasText(text);
        page.locator("#menu button[value=lose]").click();

        seen(page.locator("#pins")).containsText("a message n3→n1 is lost");
        seen(page.locator(".chip-message[data-kind=lost] title")).hasText(text + " (lost)");
    }

    @Test
    void onAPhoneTheMenuOfAMessageLeavesThePictureInView() {
        Page page = open("?lesson=quorums&step=1", 360, 640);

        page.locator(".chip-message[aria-label*='n3 to n1']").first().press("Enter");

        seen(page.locator("#menu button[value=lose]")).isFocused();
        BoundingBox picture = page.locator("#stage").boundingBox();
        BoundingBox menu = page.locator("#menu").boundingBox();
        assertThat(picture.y).isGreaterThan(-1);
        assertThat(menu.y).isGreaterThanOrEqualTo(picture.y + picture.height);
        assertThat(menu.y + menu.height).isLessThanOrEqualTo(640);
    }

    @Test
    void theMenuAsksForAMissingValue() {
        Page page = open("?lesson=own");
        page.locator("#stage [data-act=n1]").click();
        page.locator("#menu [name=put]").fill(" ");

        page.locator("#menu button[value=put]").click();

        assertThat(page.locator("#menu [name=put]").evaluate("field => field.validationMessage"))
                .isEqualTo("Type the value to put.");
        seen(page.locator("#pins")).isHidden();
        page.locator("#menu [name=put]").fill("tea");
        page.locator("#menu button[value=put]").click();
        seen(page.locator("#pins")).containsText("tea");
    }

    @Test
    void theReasonOfTheAnswerThatHasChangedOpens() {
        Page page = open("?lesson=clock");
        page.locator("#stage [data-act=n2]").click();
        page.locator("#menu button[value=ahead]").click();
        page.waitForURL("**do=*");

        page.navigate(page.url().replaceAll("&(step|event)=\\d+", "") + "&step=7");

        seen(page.locator("#why")).containsText("assigns no version");
    }

    @Test
    void aGuessOutlastsAReloadButIsNotInTheLink() {
        Page page = open("?lesson=quorums&step=2");
        page.locator("#guess button").first().click();
        seen(page.locator("#guess")).containsText("Your guess: soup");
        page.waitForURL("**step=2&event=*");

        page.reload();

        seen(page.locator("#guess")).containsText("Your guess: soup");
        Page other = open(page.url().substring(URL.length()));
        seen(other.locator("#count")).containsText("3 of");
        seen(other.locator("#guess")).not().containsText("Your guess");
    }

    @Test
    void theRequestsCanBeReadAndPressedOnAPhone() {
        Page page = open("?lesson=quorums&step=6", 360, 740);
        Locator bar = page.locator("#told button:visible").last();
        seen(bar).containsText("cake");

        assertThat(bar.boundingBox().width).isGreaterThanOrEqualTo(44);
        assertThat(bar.boundingBox().height).isGreaterThanOrEqualTo(44);
        assertThat(
                        bar.locator("bdi")
                                .evaluate(
                                        "text => text.scrollWidth <= text.clientWidth &&"
                                                + " getComputedStyle(text).opacity"))
                .isEqualTo("1");
        bar.click();
        seen(page.locator("#why")).containsText("(R=1)");
        assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(360);
    }
}
