package dev.minidynamo.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.server.http.RawHttp;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.annotation.DirtiesContext;

import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.util.Collection;

/** The two forms of the answers of {@code /debug}. */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
@DirtiesContext
class DebugControllerTest {

    private static final String BROWSER = "text/html,application/xhtml+xml,*/*;q=0.8";

    @LocalServerPort int port;

    private RawHttp.Answer get(String target, String accept) throws IOException {
        return RawHttp.send(port, "GET", target, "Accept: " + accept + "\r\n", new byte[0]);
    }

    private String body(String target, String accept) throws IOException {
        RawHttp.Answer answer = get(target, accept);
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(answer.header("Content-Type")).isEqualTo("application/json");
        assertThat(answer.header("Vary")).isEqualTo("Accept");
        return answer.text();
    }

    private static Collection<String> fields(String json) {
        return JsonMapper.shared().readTree(json).propertyNames();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "status?",
                "hints?",
                "ae?",
                "persist?",
                "tombstones?",
                "ring?",
                "explain/a?",
                "explain?key=a&"
            })
    void aRouteIsIndentedForAPersonAndOneLineForAScript(String route) throws IOException {
        String line = body("/debug/" + route, "*/*");
        assertThat(line).startsWith("{\"").doesNotContain("\n");

        for (String indented :
                new String[] {
                    body("/debug/" + route + "pretty", "*/*"), body("/debug/" + route, BROWSER)
                }) {
            assertThat(indented).startsWith("{\n  \"").endsWith("\n}\n");
            assertThat(fields(indented)).containsExactlyElementsOf(fields(line));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "pretty=true, application/json, true",
        "pretty=1, */*, true",
        "pretty=false, text/html, false",
        "pretty=0, text/html, false",
        "'', 'text/html, image/gif, image/jpeg, */*; q=0.2', false",
        "'', text/plain, false"
    })
    void theParameterOrElseTheClientDecides(String query, String accept, boolean indented)
            throws IOException {
        assertThat(body("/debug/hints?" + query, accept).contains("\n")).isEqualTo(indented);
    }

    @Test
    void anIndentedAnswerKeepsTheCharactersOfAKey() throws IOException {
        assertThat(body("/debug/explain/%C3%A9?pretty", "*/*"))
                .contains("\"key\": \"é\",\n", "\"fallbacks\": [],\n");
    }

    @ParameterizedTest
    @CsvSource({
        "status?node=n2, is unknown here",
        "hints?target=n2, is unknown here",
        "hints?key=lunch, /debug/explain?key=",
        "ae?peer=n2, is unknown here",
        "persist?x, is unknown here",
        "tombstones?key=a, is unknown here",
        "ring?key=a, is unknown here",
        "explain/a?r=3, is unknown here",
        "explain?key=a&prety, is unknown here",
        "ring?pretty=no, must be true or false"
    })
    void aParameterThatARouteWouldIgnoreIsRefused(String target, String reason) throws IOException {
        RawHttp.Answer answer = get("/debug/" + target, "*/*");

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.text()).contains(reason);
    }
}
