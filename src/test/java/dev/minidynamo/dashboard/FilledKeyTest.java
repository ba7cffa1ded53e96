package dev.minidynamo.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;

import java.util.List;
import java.util.Queue;

/**
 * Tests the question that a console asks before it changes a key which the page has filled in. The
 * stub nodes report no copies, so the console assumes that every key may have a value.
 */
@Tag("slow")
class FilledKeyTest extends AbstractDashboardTest {

    private static MockHttpServletRequestBuilder request(String path, String fields) {
        return post(path + "?key=linked&value=typed&node=n1&" + fields)
                .header("Host", "localhost")
                .header("Origin", "http://localhost");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/big-screen"})
    void aPageMarksTheKeyThatALinkHasFilledIn(String page) throws Exception {
        assertThat(body(get(page).param("key", "a b")))
                .containsPattern("name=\"filledKey\"[^>]*value=\"a%20b\"");
    }

    @ParameterizedTest
    @CsvSource({
        "operation=delete&filledKey=linked, true",
        "operation=delete&filledKey=linked&contextOf=linked, true",
        "operation=delete&filledKey=linked&confirm=yes, false",
        "operation=delete&filledKey=other, false",
        "operation=delete, false",
        "operation=put&filledKey=linked, true",
        "operation=put&filledKey=linked&contextOf=other, true",
        "operation=put&filledKey=linked&contextOf=linked, false",
        "operation=get&filledKey=linked, false"
    })
    void aWriteOfAKeyThatThePageHasFilledInIsSentOnlyAfterAQuestion(String fields, boolean asks)
            throws Exception {
        Queue<String> requests = nodes.all().getFirst().asked;
        requests.clear();
        for (String console : List.of("/console", "/big-screen")) {
            String page =
                    mvc.perform(request(console, fields))
                            .andReturn()
                            .getResponse()
                            .getContentAsString();

            assertThat(page.contains("id=\"confirm-title\"")).as(console).isEqualTo(asks);
            assertThat(requests).as(console).hasSize(asks ? 0 : 1);
            requests.clear();

            MockHttpServletResponse forScript =
                    mvc.perform(request(console, fields).header("X-Ask-First", "true"))
                            .andReturn()
                            .getResponse();
            assertThat(forScript.containsHeader("X-Ask-First")).as(console).isEqualTo(asks);
            assertThat(forScript.getContentAsString().startsWith("<dialog")).isEqualTo(asks);
            assertThat(requests).as(console).hasSize(asks ? 0 : 1);
            requests.clear();
        }
    }
}
