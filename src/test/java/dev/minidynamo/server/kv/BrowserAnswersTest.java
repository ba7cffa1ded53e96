package dev.minidynamo.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.server.AbstractOneNodeTest;
import dev.minidynamo.server.http.RawHttp;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** What a node answers when a person opens one of its addresses in a browser. */
class BrowserAnswersTest extends AbstractOneNodeTest {

    @ParameterizedTest
    @ValueSource(strings = {"/kv/page", "/kv/page?r=1", "/kv?key=page"})
    void aStoredPageHasNoRightsInABrowser(String target) throws IOException {
        byte[] page = "<script>fetch('/admin/ring')</script>".getBytes(StandardCharsets.UTF_8);
        send("PUT", "/kv/page", "Content-Type: text/html\r\n", page);

        RawHttp.Answer answer = get(target);

        assertThat(answer.header("Content-Type")).isEqualTo("text/html");
        assertThat(answer.header("Content-Security-Policy")).isEqualTo("sandbox");
        assertThat(answer.header("X-Content-Type-Options")).isEqualTo("nosniff");
    }

    /**
     * The parameters are the content types that curl and other clients send if the user chooses
     * none.
     */
    @ParameterizedTest
    @ValueSource(strings = {"", "Content-Type: application/x-www-form-urlencoded\r\n"})
    void aBrowserShowsTextWhoseTypeNobodyChose(String type) throws IOException {
        send("PUT", "/kv/hello", type, "world".getBytes(StandardCharsets.UTF_8));
        String browser = "Accept: text/html,application/xhtml+xml,*/*;q=0.8\r\n";

        RawHttp.Answer shown = send("GET", "/kv/hello", browser, new byte[0]);
        assertThat(shown.header("Content-Type")).isEqualTo("text/plain;charset=utf-8");
        assertThat(shown.text()).isEqualTo("world");
        for (String program :
                List.of(
                        "*/*",
                        "text/html;q=0, */*",
                        "text/html, image/gif, image/jpeg, *; q=.2, */*; q=.2")) {
            String accept = "Accept: " + program + "\r\n";
            assertThat(send("GET", "/kv/hello", accept, new byte[0]).header("Content-Type"))
                    .startsWith("application/");
        }

        send("PUT", "/kv/hello", type, new byte[] {(byte) 0xff});
        assertThat(send("GET", "/kv/hello", browser, new byte[0]).header("Content-Type"))
                .startsWith("application/");
    }

    @Test
    void aNodeSaysWhatItIsExceptInResponsesForKeys() throws IOException {
        assertThat(get("/health").header("Dynamo-Server")).isEqualTo("node");
        assertThat(get("/control/nodes").header("Dynamo-Server")).isEqualTo("node");
        assertThat(get("/kv/page").head()).doesNotContain("Dynamo-Server");
    }

    @Test
    void theAddressOfANodeLeadsToItsApi() throws IOException {
        RawHttp.Answer answer = get("/");
        assertThat(answer.status()).isEqualTo(302);
        assertThat(get("/" + answer.header("Location")).text()).contains("swagger-ui");
    }
}
