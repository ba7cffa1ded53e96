package dev.minidynamo.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.request;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.jsonPath;
import static org.springframework.test.web.servlet.result.MockMvcResultMatchers.status;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.HttpMethod;

/** Which parts of a request decide what the dashboard does. */
@Tag("slow")
class RequestBindingTest extends AbstractDashboardTest {

    @ParameterizedTest
    @CsvSource({
        "/, key.x",
        "/, key[0]",
        "/keys, prefix[0]",
        "/, keeper.a.b",
        "/plan, add[x]",
        "/big-screen, value[",
        "/, key.class"
    })
    void anUnknownParameterIsIgnored(String path, String name) throws Exception {
        assertThat(body(get(path).param(name, "stray-text"))).doesNotContain("stray-text");
    }

    @ParameterizedTest
    @CsvSource({
        "POST, /console, keptExpiry",
        "POST, /big-screen, valueRequired",
        "GET, /big-screen, ifUnchanged"
    })
    void aValueOfTheWrongTypeIsRefused(String method, String path, String name) throws Exception {
        mvc.perform(
                        request(HttpMethod.valueOf(method), path)
                                .header("Host", "localhost")
                                .header("Origin", "http://localhost")
                                .param(name, "stray-text"))
                .andExpect(status().isBadRequest())
                .andExpect(
                        jsonPath("$.detail").value("The field " + name + " has an invalid value."));
    }

    @Test
    void aHeaderIsNoFieldOfAForm() throws Exception {
        assertThat(body(get("/").param("key", "typed-text"))).contains("typed-text");
        assertThat(body(get("/").header("Key", "stray-text").header("Value", "stray-text")))
                .doesNotContain("stray-text");
    }

    /**
     * A read-only dashboard checks only the parameter {@code operation}, so a JSON body must not be
     * able to override it.
     */
    @Test
    void aJsonBodyDoesNotChangeTheFieldsOfTheConsole() throws Exception {
        String page =
                body(
                        post("/console?operation=get&key=typed-text")
                                .header("Host", "localhost")
                                .header("Origin", "http://localhost")
                                .contentType("application/json")
                                .content("{\"operation\":\"put\",\"key\":\"stray-text\"}"));

        assertThat(page).contains("typed-text").doesNotContain("stray-text");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "application/json, text/*;q=0.5|404",
                "text/*, application/json|404",
                "text/plain|404",
                "*/*|404",
                "*/*, text/html;q=0.5|302",
                "text/html,application/xhtml+xml,*/*;q=0.8|302"
            })
    void anActionLeadsToThePageOnlyIfTheClientNamesHtml(String accept, int expected)
            throws Exception {
        mvc.perform(
                        post("/control/nodes/n9/kill")
                                .header("Host", "localhost")
                                .header("Origin", "http://localhost")
                                .header("Accept", accept))
                .andExpect(status().is(expected));
    }
}
