package dev.minidynamo.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.startsWith;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.content;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.redirectedUrl;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import dev.minidynamo.api.FaultList;
import dev.minidynamo.api.JsonMapping;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.test.web.servlet.request.RequestPostProcessor;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** {@code /control}: what the dashboard does to nodes, links and the ring, by forms and by JSON. */
@Tag("slow")
class ControlTest extends AbstractDashboardTest {

    /** Makes a request look as if it came from the dashboard's own page. */
    private static final RequestPostProcessor OWN =
            request -> {
                request.addHeader("Host", "localhost");
                request.addHeader("Origin", "http://localhost");
                return request;
            };

    @Test
    void aFormLeadsBackToThePageWithItsOutcome() throws Exception {
        Object notice =
                mvc.perform(form("/control/nodes/n9/kill"))
                        .andExpect(status().isFound())
                        .andExpect(redirectedUrl("../../../#nodes"))
                        .andReturn()
                        .getFlashMap()
                        .get("notice");
        assertThat(body(get("/").flashAttr("notice", notice))).contains("There is no node n9.");
    }

    @Test
    void aCallIsAnsweredInJson() throws Exception {
        mvc.perform(post("/control/nodes/n1/explode").with(OWN))
                .andExpect(status().isBadRequest())
                .andExpect(content().contentType(MediaType.APPLICATION_PROBLEM_JSON))
                .andExpect(
                        jsonPath("$.detail")
                                .value(
                                        "There is no action \"explode\"; it must be kill, pause,"
                                                + " resume or restart."));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "*/*|404",
                "application/json|404",
                "application/json, text/plain, */*|404",
                "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8|302"
            })
    void onlyAClientThatAsksForHtmlIsRedirected(String accept, int status) throws Exception {
        for (String path :
                List.of("nodes/n9/kill", "nodes/n9/compact", "nodes/n9/remove", "scenarios/none")) {
            mvc.perform(post("/control/" + path).header("Accept", accept).with(OWN))
                    .andExpect(status().is(status));
        }
    }

    @Test
    void theFieldsOfAQueryAndAJsonBodyAreCombined() throws Exception {
        mvc.perform(
                        post("/control/links?a=n1&seconds=3")
                                .with(OWN)
                                .contentType(MediaType.APPLICATION_JSON)
                                .content("{\"b\":\"n2\",\"seconds\":7}"))
                .andExpect(jsonPath("$.done").value(true))
                .andExpect(
                        jsonPath("$.detail").value("The link between n1 and n2 is cut for 7 s."));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "split|sides|nodes, seconds, wait",
                "links?a=n1&b=n2|delay|a, b, kind, delayMillis, lossPercent, seconds, wait",
                "nodes/n1/snapshot|force|no fields"
            })
    void anUnknownFieldIsRefusedAndChangesNothing(String path, String field, String known)
            throws Exception {
        int before = nodes.all().getFirst().rules.get();
        for (MockHttpServletRequestBuilder request :
                List.of(
                        post("/control/" + path).param(field, "5"),
                        post("/control/" + path)
                                .contentType(MediaType.APPLICATION_JSON)
                                .content("{\"%s\":5}".formatted(field)))) {
            mvc.perform(request.with(OWN))
                    .andExpect(status().isBadRequest())
                    .andExpect(
                            jsonPath("$.detail")
                                    .value(
                                            "There is no field \"%s\"; this request takes %s."
                                                    .formatted(field, known)));
        }
        assertThat(nodes.all().getFirst().rules.get()).isEqualTo(before);
    }

    @Test
    void aListIsRefusedAsTheValueOfAField() throws Exception {
        mvc.perform(
                        post("/control/traffic")
                                .with(OWN)
                                .contentType(MediaType.APPLICATION_JSON)
                                .content("{\"w\":[1]}"))
                .andExpect(status().isBadRequest())
                .andExpect(
                        jsonPath("$.detail").value(startsWith("The field \"w\" must be a text")));
    }

    @Test
    void theFirstValueOfARepeatedFieldCounts() throws Exception {
        assertThat(body(get("/?key=apple,pear&key=plum")))
                .contains("value=\"apple,pear\"")
                .doesNotContain("plum");
    }

    @ParameterizedTest
    @CsvSource({
        "nodes/.x/kill, 400",
        "nodes/.x/compact, 400",
        "nodes/.x/remove, 400",
        "nodes?id=.x, 400",
        "nodes/n1/remove?dead=perhaps, 400",
        "heal?wait=perhaps, 400",
        "scenarios/handoff?wait=no, 400",
        "links?a=n1&b=, 400",
        "split?nodes=, 400",
        "split?nodes=n1&nodes=n2&nodes=n3, 400",
        "split?nodes=n9, 404",
        "split?seconds=601, 400"
    })
    void anInvalidIdOrSwitchIsRefused(String path, int status) throws Exception {
        mvc.perform(post("/control/" + path).with(OWN)).andExpect(status().is(status));
        mvc.perform(form("/control/" + path)).andExpect(status().isFound());
    }

    @Test
    void aRefusedJoinOrRemovalHasAReason() throws Exception {
        mvc.perform(post("/control/nodes").with(OWN))
                .andExpect(status().isConflict())
                .andExpect(jsonPath("$.detail").value(startsWith("This dashboard cannot start")));
        mvc.perform(delete("/control/nodes/n9").with(OWN))
                .andExpect(status().isNotFound())
                .andExpect(jsonPath("$.detail").value("The cluster has no node n9."));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a=n1&b=n2&kind=slow&lossPercent=101|400|lossPercent is 101; it must be 0 to 100.",
                "a=n1&b=n2&kind=cut&lossPercent=200|400|lossPercent is 200; it must be 0 to 100.",
                "b=n2|400|a is missing; it must be the id of a node.",
                "a=n1&b=n2&seconds=abc|400|seconds is \"abc\"; it must be a whole number.",
                "a=n1&b=n2&seconds=601|400|seconds is 601; it must be 1 to 600.",
                "a=n1&b=n2&kind=bend|400|kind is \"bend\"; it must be cut or slow.",
                "a=n1&b=.x|400|a node id is 1 to 32 letters, digits, '-', '_' or '.', not \".x\"",
                "a=n1&b=n1|400|a and b must be two different nodes.",
                "a=n1&b=n9|404|There is no node n9."
            })
    void aFaultThatIsNotAcceptedIsRefusedWithASentence(String query, int status, String sentence)
            throws Exception {
        mvc.perform(post("/control/links?" + query).with(OWN))
                .andExpect(status().is(status))
                .andExpect(content().contentType(MediaType.APPLICATION_PROBLEM_JSON))
                .andExpect(jsonPath("$.detail").value(sentence));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"a\":\"n1\",\"b\":\"n2\",\"seconds\":7}|200|The link between n1 and n2 is cut"
                        + " for 7 s.",
                "{\"a\":\"n1\",\"b\":\"n2\",\"seconds\":601}|400|seconds is 601; it must be 1 to"
                        + " 600.",
                "{}|400|a is missing; it must be the id of a node."
            })
    void aLinkIsDisturbedByJsonToo(String json, int status, String sentence) throws Exception {
        mvc.perform(
                        post("/control/links")
                                .with(OWN)
                                .contentType(MediaType.APPLICATION_JSON)
                                .content(json))
                .andExpect(status().is(status))
                .andExpect(jsonPath("$.detail").value(sentence));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/control/links", "/control/scenarios/handoff"})
    void aBodyThatIsNoJsonIsRefusedWithASentence(String path) throws Exception {
        mvc.perform(post(path).with(OWN).contentType(MediaType.APPLICATION_JSON).content("{\"a\":"))
                .andExpect(status().isBadRequest())
                .andExpect(jsonPath("$.detail").value(startsWith("The body is not a JSON object")));
    }

    @ParameterizedTest
    @CsvSource({
        "'', is cut for 30 s",
        "'&lossPercent=10', is slowed by 0 ms and loses 10 % of its messages for 30 s",
        "'&delayMillis=50&seconds=5', is slowed by 50 ms for 5 s"
    })
    void aDelayOrALossSlowsTheLinkInsteadOfCuttingIt(String fields, String words) throws Exception {
        mvc.perform(post("/control/links?a=n1&b=n2" + fields).with(OWN))
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.detail").value("The link between n1 and n2 " + words + "."));
    }

    @Test
    void theNetworkIsSplitByOneRequest() throws Exception {
        int before = nodes.all().getFirst().rules.get();
        mvc.perform(post("/control/split").with(OWN))
                .andExpect(status().isOk())
                .andExpect(
                        jsonPath("$.detail")
                                .value(
                                        "The network is split: n1 on one side, n2 and n3 on the"
                                                + " other."));
        assertThat(nodes.all().getFirst().rules.get()).isEqualTo(before + 2);
    }

    @Test
    void theDashboardKnowsOfAHealWhenItAnswers() throws Exception {
        FakeNode n3 = nodes.all().getLast();
        n3.links = Map.of("n1", Map.of("drop", true, "leftMillis", 20_000));
        await().until(() -> !poller.snapshot().links().isEmpty());
        n3.links = Map.of();
        n3.statusDelay = Duration.ofMillis(200);
        try {
            mvc.perform(post("/control/heal").with(OWN)).andExpect(status().isOk());
            assertThat(poller.snapshot().links()).isEmpty();
        } finally {
            n3.statusDelay = Duration.ZERO;
        }
    }

    @Test
    void aFormNeedsAConfirmationBeforeItStopsAllWrites() throws Exception {
        FakeNode n3 = nodes.all().getLast();
        n3.links =
                Map.of(
                        "n1", Map.of("drop", true, "leftMillis", 20_000),
                        "n2", Map.of("drop", true, "leftMillis", 20_000));
        await().until(() -> poller.snapshot().up() == 2);
        try {
            for (String path :
                    List.of(
                            "/control/split",
                            "/control/split?nodes=n2",
                            "/control/links?a=n2&b=n1&kind=cut&seconds=7")) {
                String page = body(form(path));
                assertThat(page).contains("This stops all writes").contains("rel=\"icon\"");
                mvc.perform(form(path).param("confirm", "yes")).andExpect(status().isFound());
            }
            mvc.perform(form("/control/split?nodes=n3")).andExpect(status().isFound());
            mvc.perform(form("/control/links?a=n2&b=n1&delayMillis=1"))
                    .andExpect(status().isFound());
            assertThat(body(form("/control/links?a=n2&b=n1&seconds=7")))
                    .contains("name=\"seconds\" value=\"7\"")
                    .contains("Cut the link between n2 and n1");
        } finally {
            n3.links = Map.of();
        }
    }

    private static MockHttpServletRequestBuilder form(String path) {
        return post(path).with(OWN).accept(MediaType.TEXT_HTML);
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://evil.example", "null", "http://localhost:81"})
    void aPageOfAnotherSiteCannotControlTheCluster(String origin) throws Exception {
        for (String path :
                List.of(
                        "/control/nodes/n1/kill",
                        "/control/heal",
                        "/control/traffic",
                        "/control/traffic/quorum",
                        "/console",
                        "/control/scenarios/handoff")) {
            mvc.perform(post(path).header("Host", "localhost").header("Origin", origin))
                    .andExpect(status().isForbidden());
        }
        mvc.perform(delete("/control/links").header("Host", "localhost").header("Origin", origin))
                .andExpect(status().isForbidden());
    }

    @Test
    void trafficIsSwitchedByTheFormOfThePage() throws Exception {
        assertThat(body(get("/")))
                .containsPattern("name=\"on\"[^>]* value=\"true\"")
                .containsPattern("id=\"traffic\"[^>]* aria-checked=\"false\"");
        mvc.perform(form("/control/traffic").param("on", "true")).andExpect(status().isFound());
        await().until(() -> body(get("/")).contains("aria-checked=\"true\""));
        mvc.perform(form("/control/traffic").param("on", "false")).andExpect(status().isFound());
        await().until(() -> body(get("/")).contains("aria-checked=\"false\""));
        mvc.perform(post("/control/traffic").param("on", "yes").with(OWN))
                .andExpect(status().isBadRequest())
                .andExpect(jsonPath("$.detail").value("on is \"yes\"; it must be true or false."));
    }

    @Test
    void noTrafficStartsWhileAScenarioRuns() throws Exception {
        mvc.perform(post("/control/scenarios/handoff").param("wait", "true").with(OWN))
                .andExpect(status().isAccepted());
        mvc.perform(post("/control/traffic").with(OWN))
                .andExpect(status().isConflict())
                .andExpect(
                        jsonPath("$.detail").value(startsWith("The scenario handoff is running")));
        mvc.perform(delete("/control/scenarios/handoff").with(OWN))
                .andExpect(status().isAccepted());
        await().untilAsserted(() ->
                assertThat(body(get("/?scenario=handoff"))).contains("Aborted.", "Run again"));
    }

    @Test
    void aPageAsksBeforeAControlEndsAScenarioAndAScriptDoesNot() throws Exception {
        String run = "/control/scenarios/cold-keys";
        mvc.perform(form(run).param("wait", "true").param("from", "big-screen"))
                .andExpect(redirectedUrl("../../big-screen?scenario=cold-keys"));
        for (String control : List.of("heal", "split", "links?a=n1&b=n2")) {
            assertThat(body(form("/control/" + control)))
                    .contains("This ends the scenario", "Cold keys");
            assertThat(body(post("/control/" + control).header("X-Ask-First", "true").with(OWN)))
                    .startsWith("<dialog")
                    .contains("This ends the scenario");
        }

        // These nodes have no agent that could control or start a process.
        for (String refused :
                List.of(
                        "nodes/n9/kill",
                        "nodes/n1/kill",
                        "nodes/n1/resume",
                        "nodes",
                        "nodes?id=n1",
                        "nodes/n9/remove",
                        "split?nodes=n9",
                        "links?a=n1&b=n1")) {
            mvc.perform(post("/control/" + refused).with(OWN))
                    .andExpect(status().is4xxClientError());
            mvc.perform(get(run)).andExpect(jsonPath("$.state").value("running"));
        }

        mvc.perform(post("/control/split").with(OWN)).andExpect(status().isOk());
        mvc.perform(get(run)).andExpect(jsonPath("$.state").value("aborted"));
        assertThat(body(get("/?scenario=cold-keys")))
                .contains(
                        "Stopped: you split the network.",
                        "formaction=\"control/scenarios/cold-keys\"");
    }

    @Test
    void aSplitSeparatesTheChosenNodes() throws Exception {
        for (MockHttpServletRequestBuilder request :
                List.of(
                        post("/control/split?nodes=n3,n1"),
                        post("/control/split?nodes=n3&nodes=n1"),
                        post("/control/split")
                                .contentType(MediaType.APPLICATION_JSON)
                                .content("{\"nodes\":[\"n3\",\"n1\"]}"))) {
            assertThat(body(request.with(OWN))).contains("n3 and n1 on one side, n2 on the other.");
        }
    }

    @Test
    void aWaitEndsAsSoonAsItsCutHasEnded() throws Exception {
        // These nodes never consider each other down.
        mvc.perform(post("/control/links?a=n1&b=n2&seconds=1&wait=true").with(OWN))
                .andExpect(status().isConflict())
                .andExpect(
                        jsonPath("$.detail")
                                .value(
                                        "The action was carried out, but the cut between n1 and n2"
                                                + " ended before the nodes had noticed it."));
    }

    @Test
    void theFaultsThatTheNodesReportAreListed() throws Exception {
        FakeNode n3 = nodes.all().getLast();
        n3.links = Map.of("n1", Map.of("delayMillis", 300, "leftMillis", 20_000));
        try {
            await().untilAsserted(() ->
                    assertThat(
                                    JsonMapping.MAPPER
                                            .readValue(
                                                    body(get("/control/faults")), FaultList.class)
                                            .links())
                            .containsExactly(
                                    new FaultList.Link("n3", "n1", false, 300, 0, 20_000)));
        } finally {
            n3.links = Map.of();
        }
    }

    @Test
    void theFormOfAScenarioLeadsToItsSteps() throws Exception {
        mvc.perform(form("/control/scenarios/read-repair").param("wait", "true"))
                .andExpect(redirectedUrl("../../?scenario=read-repair"));
        await().untilAsserted(() ->
                assertThat(body(get("/"))).contains("Read every key through n1", "Next step"));
        mvc.perform(form("/control/scenarios/read-repair/abort"))
                .andExpect(redirectedUrl("../../../?scenario=read-repair"));
        await().untilAsserted(() ->
                assertThat(body(get("/?scenario=read-repair"))).contains("Aborted.", "Run again"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1", "61", "soon"})
    void aPauseThatIsNotAcceptedIsRefused(String pause) throws Exception {
        mvc.perform(post("/control/scenarios/handoff").param("pause", pause).with(OWN))
                .andExpect(status().isBadRequest())
                .andExpect(jsonPath("$.detail").value(startsWith("pause is ")));
    }

    @Test
    void aBrowserGetsAReportAsJsonOrIsLedBackToThePage() throws Exception {
        mvc.perform(get("/control/scenarios/tombstone").accept(MediaType.TEXT_HTML))
                .andExpect(content().contentType(MediaType.APPLICATION_JSON));
        mvc.perform(get("/control/scenarios/nonsense").accept(MediaType.TEXT_HTML))
                .andExpect(redirectedUrl("../../#nodes"));
    }

    @ParameterizedTest
    @CsvSource({
        "w, 4, w is 4; it must be 1 to 3.",
        "r, 0, r is 0; it must be 1 to 3.",
        "mode, fast, mode is \"fast\"; it must be sloppy or strict."
    })
    void theTrafficRefusesAQuorumThatTheClusterCannotHave(String name, String value, String why)
            throws Exception {
        for (String path : List.of("/control/traffic", "/control/traffic/quorum")) {
            mvc.perform(post(path).param(name, value).with(OWN))
                    .andExpect(status().isBadRequest())
                    .andExpect(jsonPath("$.detail").value(why));
        }
    }

    @Test
    void anUnknownScenarioIsNotFound() throws Exception {
        mvc.perform(post("/control/scenarios/nonsense").with(OWN))
                .andExpect(status().isNotFound())
                .andExpect(jsonPath("$.detail").isNotEmpty());
        mvc.perform(get("/control/scenarios/tombstone"))
                .andExpect(status().isOk())
                .andExpect(jsonPath("$.promises[1]").value("P7"));
    }
}
