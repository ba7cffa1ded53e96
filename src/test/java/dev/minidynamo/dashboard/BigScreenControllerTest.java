package dev.minidynamo.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.redirectedUrl;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import org.jsoup.Jsoup;
import org.junit.jupiter.api.Test;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

class BigScreenControllerTest extends AbstractDashboardTest {

    private static MockHttpServletRequestBuilder request(
            String path, String operation, String key) {
        return post(path)
                .header("Host", "localhost")
                .header("Origin", "http://localhost")
                .param("operation", operation)
                .param("key", key);
    }

    @Test
    void theScreenFollowsTheLastRequestOfEitherConsoleUnlessItsAddressNamesAKey() throws Exception {
        mvc.perform(request("/big-screen", "put", "screen-a").param("value", "<b>rice</b>"))
                .andExpect(redirectedUrl("big-screen?node=n1&r=2&w=2&mode=sloppy"));
        assertThat(body(get("/big-screen"))).contains(">screen-a<", "&lt;b&gt;rice");

        mvc.perform(request("/console", "put", "screen-b").param("value", "cake"));
        assertThat(body(get("/big-screen")))
                .contains(">screen-b<", ">cake<")
                .doesNotContain("rice");
        assertThat(body(get("/big-screen").param("key", "screen-a"))).contains("rice");
    }

    @Test
    void anInvalidRequestIsRefusedWithASentence() throws Exception {
        mvc.perform(request("/big-screen", "put", ""))
                .andExpect(status().isBadRequest())
                .andExpect(jsonPath("$.detail").value("a key has 1 to 1024 bytes, not 0"));
        mvc.perform(request("/big-screen", "post", "key"))
                .andExpect(status().isBadRequest())
                .andExpect(jsonPath("$.detail").value("The operation must be get, put or delete."));
        mvc.perform(get("/big-screen").param("key", "k".repeat(1025)))
                .andExpect(status().isBadRequest());
    }

    @Test
    void theRingKeepsTheKeyOfTheAddressAndOutlastsARequestOfTheConsole() throws Exception {
        assertThat(body(get("/big-screen").param("key", "a&b")))
                .contains("big-screen?show=ring&amp;key=a%26b&amp;keyEncoded=a%2526b", "N = 3")
                .doesNotContain("ring-svg");
        assertThat(body(get("/big-screen").param("key", "a&b").param("show", "ring")))
                .contains("ring-svg", "data-drawn=\"a&amp;b\"", "big-screen?key=a%26b", "N = 3");
        mvc.perform(request("/big-screen", "get", "screen-c").param("show", "ring"))
                .andExpect(
                        redirectedUrl(
                                "big-screen?node=n1&r=2&w=2&mode=sloppy&seenOf=screen-c&seen=&ifUnchanged=false&show=ring"));
    }

    @Test
    void onlyThePageThatHasSentAGetOffersTheCondition() throws Exception {
        String offer = "#last-get:not([hidden]) [name=seenOf]";
        String next =
                mvc.perform(request("/big-screen", "get", "screen-d"))
                        .andReturn()
                        .getResponse()
                        .getRedirectedUrl();

        assertThat(Jsoup.parse(body(get("/" + next))).select(offer).val()).isEqualTo("screen-d");
        assertThat(Jsoup.parse(body(request("/console", "get", "screen-d"))).select(offer).val())
                .isEqualTo("screen-d");
        assertThat(Jsoup.parse(body(get("/big-screen"))).select(offer)).isEmpty();
        assertThat(Jsoup.parse(body(get("/"))).select(offer)).isEmpty();
    }

    @Test
    void bothConsolesNameAQuorumAndAModeThatAreNotTheDefault() throws Exception {
        String live =
                body(
                        post("/console?operation=put&key=screen-w&value=tea&node=n1&w=3&mode=strict")
                                .header("Host", "localhost")
                                .header("Origin", "http://localhost"));

        assertThat(Jsoup.parse(live).select(".asked").text())
                .isEqualTo("Put screen-w through n1 (W=3, strict)");
        assertThat(Jsoup.parse(body(get("/big-screen?key=screen-w"))).select(".request").text())
                .isEqualTo("Strict put tea through n1 with W=3");
    }
}
