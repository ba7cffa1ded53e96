package dev.minidynamo.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.header;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.redirectedUrl;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import org.jsoup.Jsoup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.MediaType;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The pages, and the state behind them. */
class DashboardPageTest extends AbstractDashboardTest {

    private static final String OWN = "http://localhost";
    private static final String NASTY = "<script>alert('k')</script>\"&";

    private String shown(String selector) throws Exception {
        return Jsoup.parse(body(get("/"))).select(selector).text();
    }

    @Test
    void thePageIsWholeWithoutJavaScript() throws Exception {
        String page = body(get("/"));

        assertThat(page).contains("3 of 3 nodes up · writes OK (W=2)");
        assertThat(
                        Pattern.compile("<circle class=\"fill\"[^>]*stroke-dasharray=\"0 ")
                                .matcher(page)
                                .results())
                .hasSize(3);
        assertThat(page).contains("action=\"control/nodes/n2/kill\"");
        assertThat(page).contains("action=\"control/heal\"");
        assertThat(page).containsPattern("data-figure=\"n1.keys\"[^>]*>\\d");
        assertThat(body(get("/?scenario=")))
                .contains("id=\"scenario-handoff\"", "id=\"scenario-gray-failure\"");
        assertThat(Jsoup.parse(page).select("#quorum [form=console-form] [selected]").eachText())
                .containsExactly("R=2", "W=2", "sloppy");
        assertThat(
                        Jsoup.parse(page)
                                .select("noscript [form=traffic-setting] [selected]")
                                .eachText())
                .containsExactly("R=2", "W=2", "sloppy");
    }

    @Test
    void aReplayIsMadeAgainWithALaterEnd() throws Exception {
        String first = mvc.perform(get("/replay")).andReturn().getResponse().getRedirectedUrl();
        String number = String.valueOf(first).replaceAll(".*replay=(\\d+).*", "$1");

        mvc.perform(get("/replay").param("again", number))
                .andExpect(status().isFound())
                .andExpect(redirectedUrl("simulate?replay=%d&step=0".formatted(next(number))));
        mvc.perform(get("/replay").param("again", "1")).andExpect(status().isNotFound());
    }

    private static long next(String number) {
        return Long.parseLong(number) + 1;
    }

    /** The fake nodes answer 401 to {@code /copies}. */
    @Test
    void aNodeThatCannotReportItsCopiesIsShownWithoutThem() throws Exception {
        assertThat(body(get("/").param("key", "lunch")))
                .contains("data-state=\"unknown\"", "<b>11.8 MiB</b> on disk");
    }

    @Test
    void theLinksOfTheFooterAreSeparated() throws Exception {
        assertThat(body(get("/"))).contains("API of n1</a>, <a ");
    }

    /** A proxy can serve the dashboard below a path that the dashboard does not know. */
    @Test
    void noLinkOrRequestOfThePagesBeginsAtTheRootOfTheServer() throws IOException {
        Pattern absolute =
                Pattern.compile(
                        "(?:href|src|action|fetch|refresh)=\"(?:[|]|@\\{)?/"
                                + "|(?:fetch|fetchPart|EventSource)\\([\"`]/");
        try (var files = Files.walk(Path.of("src/main/resources"))) {
            for (Path file :
                    files.filter(f -> f.toString().matches(".*/(templates|js)/.*")).toList()) {
                if (Files.isRegularFile(file)) {
                    assertThat(Files.readString(file))
                            .as("%s", file)
                            .doesNotContainPattern(absolute);
                }
            }
        }
    }

    @Test
    void thePageHasNoInlineScriptOrStyleAndAsksNoOtherHost() throws Exception {
        String page = body(get("/"));

        assertThat(page)
                .doesNotContain("<style")
                .doesNotContain(" style=\"")
                .doesNotContain(" onclick");
        assertThat(Pattern.compile("<script(?![^>]*src=)").matcher(page).find()).isFalse();
        assertThat(page).doesNotContainPattern("<(?!a )[^>]*(?:src|href)=\"(?:https?:)?//");
        mvc.perform(get("/"))
                .andExpect(header().string("Content-Security-Policy", SecurityHeadersFilter.POLICY))
                .andExpect(header().string("Dynamo-Server", "dashboard"))
                .andExpect(header().string("X-Content-Type-Options", "nosniff"));
    }

    @Test
    void nginxIsToldNotToHoldAnswersBack() throws Exception {
        mvc.perform(get("/")).andExpect(header().string("X-Accel-Buffering", "no"));
    }

    @Test
    void keysAndValuesAreShownEscapedEverywhere() throws Exception {
        String console =
                body(
                        post("/console")
                                .header("Host", "localhost")
                                .header("Origin", OWN)
                                .param("operation", "put")
                                .param("key", NASTY)
                                .param("value", NASTY));
        String read =
                body(
                        post("/console")
                                .header("Host", "localhost")
                                .header("Origin", OWN)
                                .header("X-Fragment", "true")
                                .param("operation", "get")
                                .param("key", NASTY));
        String lookup = body(get("/").param("key", NASTY));
        String browser = body(get("/keys").queryParam("prefix", "<script>"));

        assertThat(read).contains("&lt;script&gt;alert(&#39;k&#39;)");
        assertThat(browser).contains("&lt;script&gt;");
        for (String page : List.of(console, read, lookup, browser)) {
            assertThat(page).doesNotContain("<script>alert");
            assertThat(Pattern.compile("<[^>]*\"&\"").matcher(page).find()).isFalse();
        }
    }

    @Test
    void theConsoleTellsWhatEachReplicaAnswered() throws Exception {
        String result =
                body(
                        post("/console")
                                .header("Host", "localhost")
                                .header("Origin", OWN)
                                .header("X-Fragment", "true")
                                .param("operation", "put")
                                .param("node", "n3")
                                .param("key", "it's")
                                .param("value", "v")
                                .param("w", "3"));

        assertThat(result).doesNotContain("<html");
        assertThat(result).contains("data-answer=\"hinted\"", "data-answer=\"ack\"");
        assertThat(result).contains("missed the write, and will get it later");
        assertThat(result).contains("--data-raw &#39;v&#39;").contains("w=3");
        assertThat(result).contains("http://localhost:9003/kv?key=it%27s");
    }

    @ParameterizedTest
    @CsvSource({
        "key=k&r=9, r is 9; it must be 1 to 3",
        "key=k&node=n9, nodes.json has [n1",
        "key=k&format=xml, it must be text"
    })
    void aBadRequestIsAnsweredWithASentence(String query, String sentence) throws Exception {
        MockHttpServletRequestBuilder request =
                post("/console?" + query)
                        .header("Host", "localhost")
                        .header("Origin", OWN)
                        .header("X-Fragment", "true");

        assertThat(body(request)).contains("data-good=\"false\"").contains(sentence);
    }

    @Test
    void theLookupCallsTheCopiesOfNodesThatDoNotReportThemUnknown() throws Exception {
        for (String path : List.of("/?key=cat", "/events/state?page=live&key=cat")) {
            await().untilAsserted(() ->
                    assertThat(body(get(path)))
                            .contains("What each node holds", ">unknown<")
                            .doesNotContain(">no copy<"));
        }
    }

    @Test
    void anAddressFillsTheConsole() throws Exception {
        assertThat(body(get("/").param("key", "lunch").param("value", "soup")))
                .containsPattern("id=\"console-key\"[^>]* value=\"lunch\"")
                .containsPattern("id=\"console-value\"[^>]*>soup</textarea>");
    }

    @Test
    void whatAChangeOfTheRingMovesIsShownWithoutJavaScriptToo() throws Exception {
        assertThat(body(get("/").param("remove", "n1")))
                .contains("n1 cannot go: each key has 3 replicas");
        assertThat(body(get("/").param("add", "node")))
                .contains("This dashboard cannot start nodes");
    }

    @Test
    void scriptsAreRevalidatedByAHashOfTheirContent() throws Exception {
        MockHttpServletResponse first =
                mvc.perform(get("/js/main.js"))
                        .andExpect(status().isOk())
                        .andExpect(header().string("Cache-Control", "no-cache"))
                        .andExpect(header().doesNotExist("Last-Modified"))
                        .andReturn()
                        .getResponse();
        String tag = first.getHeader("ETag");
        mvc.perform(get("/js/main.js").header("If-None-Match", tag))
                .andExpect(status().isNotModified());
        mvc.perform(get("/js/bus.js").header("If-None-Match", tag)).andExpect(status().isOk());
    }

    @Test
    @Tag("slow")
    void aLinkIsShownAsTheNodesReportIt() {
        FakeNode n1 = nodes.all().getFirst();
        n1.links =
                Map.of(
                        "n3",
                        Map.of(
                                "drop",
                                true,
                                "delayMillis",
                                0,
                                "lossPercent",
                                0,
                                "leftMillis",
                                20_000));
        String fault = "#links [data-between='n1 n3'] span";
        await().until(() -> shown(fault).startsWith("cut, ends in "));

        n1.links = Map.of();
        await().until(() -> shown(fault).isEmpty());
    }

    @Test
    @Tag("slow")
    void pausedHintDeliveryIsShown() {
        FakeNode n1 = nodes.all().getFirst();
        n1.hintsPaused = true;
        await().until(() -> shown("body").contains("delivery is paused"));

        n1.hintsPaused = false;
        await().until(() -> !shown("body").contains("delivery is paused"));
    }

    @Test
    void aForeignHostIsRefusedEvenForReading() throws Exception {
        mvc.perform(get("http://evil.example/")).andExpect(status().isForbidden());
        mvc.perform(get("http://evil.example/events/state")).andExpect(status().isForbidden());
    }

    @Test
    void theStateForPollingHoldsEverything() throws Exception {
        mvc.perform(get("/events/state?page=live"))
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.page").isNotEmpty())
                .andExpect(jsonPath("$.started").isNotEmpty())
                .andExpect(jsonPath("$.fragments.sentence").isNotEmpty())
                .andExpect(jsonPath("$.samples").isNotEmpty())
                .andExpect(jsonPath("$.timeline[0].text").isNotEmpty());
    }

    @Test
    void theDescriptionOfTheApiHasOnlyThePathsThatTheDashboardServes() throws Exception {
        assertThat(body(get("/swagger-ui.html"))).contains("./swagger-ui/start.js");
        assertThat(body(get("/swagger-ui/start.js"))).contains("SwaggerUIBundle");
        assertThat(body(get("/v3/api-docs")))
                .contains("\"/kv/{key}\"")
                .doesNotContain("\"/health\"");
    }

    @Test
    void anUnknownPathIsAnsweredWithProblemDetails() throws Exception {
        mvc.perform(get("/nothing"))
                .andExpect(status().isNotFound())
                .andExpect(content().contentType(MediaType.APPLICATION_PROBLEM_JSON));
    }
}
