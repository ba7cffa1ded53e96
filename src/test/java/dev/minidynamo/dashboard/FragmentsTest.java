package dev.minidynamo.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import dev.minidynamo.dashboard.live.EventStreamHub;
import dev.minidynamo.dashboard.live.Fragment;
import dev.minidynamo.dashboard.live.FragmentRenderer;
import dev.minidynamo.dashboard.live.HealthView;
import dev.minidynamo.dashboard.live.NodeHead;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.mock.web.MockHttpServletResponse;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Tests how a snapshot of the cluster becomes the HTML fragments of an open page. */
class FragmentsTest extends AbstractDashboardTest {

    @Autowired private EventStreamHub hub;
    @Autowired private FragmentRenderer renderer;

    private JsonNode fragments(String query) throws Exception {
        return JsonMapper.shared()
                .readTree(body(get("/events/state?" + query)))
                .required("fragments");
    }

    /**
     * A fragment that uses a variable which is not in its model would render differently in an
     * update than in the whole page.
     */
    @ParameterizedTest
    @CsvSource({
        "/?key=lunch, page=live&key=lunch&node=n1, 28",
        "/?scenario=&keeper=n1&target=n2, page=live&scenario=&keeper=n1&target=n2&node=n1, 28",
        "/big-screen?key=lunch, page=big-screen&key=lunch&node=n1, 11",
        "/big-screen?key=lunch&show=ring, page=big-screen&key=lunch&node=n1&show=ring, 16",
        "/keys?import, page=keys, 1",
        "/keys?prefix=&key=lunch, prefix=&key=lunch&page=keys&list=true, 5"
    })
    void anUpdatedPageEqualsAReloadedOne(String address, String query, int count) throws Exception {
        // The comparison is repeated, because a new poll of the nodes can change the page between
        // the two requests.
        await().untilAsserted(() -> {
            String page = withoutTimes(body(get(address)));
            JsonNode fragments = fragments(query);
            assertThat(fragments).hasSize(count);
            fragments.forEachEntry((id, html) -> {
                assertThat(html.asString()).as(id).matches("(?s)<[^>]* id=\"" + id + "\".*");
                assertThat(page).as(id).contains(withoutTimes(html.asString()));
            });
        });
    }

    /**
     * Removes what legitimately differs on the page Keys: the time of the request, and the return
     * address in the views of imports.
     */
    private static String withoutTimes(String html) {
        return html.replaceAll(
                "<time data-(moment|at).*?</time>|name=\"from\" value=\"[^\"]*\"", "");
    }

    @Test
    void aStreamSendsOnlyTheFragmentsThatHaveChanged() throws Exception {
        MockHttpServletResponse stream =
                mvc.perform(get("/events?page=live")).andReturn().getResponse();
        try {
            await().until(() -> stream.getContentAsString().contains("ring-head"));
            hub.showAction("n2", "sneezing…");
            await().until(() -> stream.getContentAsString().matches("(?s).*sneezing.*\n\n"));

            String message =
                    stream.getContentAsString()
                            .lines()
                            .filter(line -> line.contains("sneezing"))
                            .findFirst()
                            .orElseThrow();
            JsonNode delta = JsonMapper.shared().readTree(message.substring("data:".length()));
            assertThat(delta.required("fragments").propertyNames())
                    .contains("node-heads")
                    .doesNotContain("ring-head", "ring-links", "console-node");
        } finally {
            hub.showAction("n2", "");
            hub.closeStreams();
        }
    }

    @Test
    @Tag("slow")
    void aSlowCountDoesNotHoldBackTheStateOfTheNodes() throws Exception {
        CompletableFuture<Void> answering = new CompletableFuture<>();
        nodes.all().forEach(node -> node.answering = answering);
        try {
            JsonNode late = fragments("prefix=slow&page=keys&list=true");

            assertThat(late.propertyNames()).containsExactly("cluster-health", "list-head");
            assertThat(late.required("list-head").asString()).contains("data-outdated");
        } finally {
            answering.complete(null);
        }
    }

    @Test
    void pagesRenderSideBySide() {
        record Legend(List<NodeHead> heads, int page) {}
        List<NodeHead> heads = hub.moment().cluster().heads();
        List<Fragment> different =
                IntStream.range(0, 400)
                        .mapToObj(i ->
                                new Fragment("parts/ring", "ring-legend", new Legend(heads, i)))
                        .toList();

        assertThat(different.parallelStream().map(one -> renderer.render(List.of(one))).distinct())
                .hasSize(1);
    }

    @Test
    void equalFragmentsAreRenderedOnce() {
        record Sentence(HealthView health) {}
        HealthView health = hub.moment().cluster().health();
        String first =
                renderer.render(
                                List.of(
                                        new Fragment(
                                                "parts/health", "sentence", new Sentence(health))))
                        .get("sentence");

        assertThat(
                        renderer.render(
                                        List.of(
                                                new Fragment(
                                                        "parts/health",
                                                        "sentence",
                                                        new Sentence(health))))
                                .get("sentence"))
                .contains("3 of 3 nodes up")
                .isSameAs(first);
    }

    @Test
    void aKeyStaysTextInFragments() throws Exception {
        for (String page :
                List.of("live", "big-screen", "big-screen&show=ring", "keys&list=true")) {
            assertThat(fragments("key=<script>x&page=" + page).toString())
                    .doesNotContain("<script>");
        }
        assertThat(fragments("key=<script>x&page=live").required("copies").asString())
                .contains("&lt;script&gt;x");
    }

    @Test
    void theTableHasTheKeysOfEachNode() throws Exception {
        JsonNode live = fragments("page=live");

        assertThat(live.required("stores").asString())
                .containsPattern("(?s)class=\"shares\".*<span>\\d.*<progress");
        assertThat(live.required("node-apis").asString()).contains("API of n1", "API of n3");
    }

    @ParameterizedTest
    @CsvSource({"/", "/keys", "/big-screen"})
    void withoutJavaScriptAPageSaysThatItStandsStill(String address) throws Exception {
        assertThat(body(get(address)))
                .containsPattern("<noscript>.*stands still at \\d\\d:\\d\\d:\\d\\d");
    }
}
