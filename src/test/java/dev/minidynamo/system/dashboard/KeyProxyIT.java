package dev.minidynamo.system.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.server.http.RawHttp;
import dev.minidynamo.system.support.RealCluster;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The dashboard's port answers requests for keys as a node does. */
class KeyProxyIT {

    private static final String TOKEN = "Authorization: Bearer token\r\n";

    private static RealCluster cluster;
    private static int dashboard;
    private static int node;

    @BeforeAll
    static void start() {
        cluster = RealCluster.of(1).environment("DYNAMO_API_TOKEN", "token").startWithDashboard();
        dashboard = URI.create(cluster.dashboardUrl()).getPort();
        node = cluster.port("n1");
        cluster.await(
                "the dashboard knows the node",
                () -> send(dashboard, "GET", "/kv", TOKEN, "").status() == 200);
    }

    @AfterAll
    static void end() {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/kv/hello",
                "/kv/a%2Fb//c;d=e",
                "/kv/100%25",
                "/kv/%C3%A4[1]",
                "/kv?key=a/../b%2Bc",
                "/kv?key={a|b}"
            })
    void aValueIsStoredUnderTheKeyThatANodeWouldUse(String target) {
        String form = "Content-Type: application/x-www-form-urlencoded\r\n";
        assertThat(send(dashboard, "PUT", target, TOKEN + form, "100% " + target).status())
                .isEqualTo(204);

        assertThat(send(node, "GET", target, TOKEN, "").text()).isEqualTo("100% " + target);
        assertSameAnswer("GET", target, TOKEN, "");
    }

    @ParameterizedTest
    @CsvSource({
        "GET,/kv/missing",
        "GET,/kv?limit=0",
        "GET,/kv/a?r=9",
        "POST,/kv/a",
        "OPTIONS,/kv/a",
        "DELETE,/kv/gone?w=x"
    })
    void aRefusalIsTheNodes(String method, String target) {
        assertSameAnswer(method, target, TOKEN, "");
    }

    @Test
    void theNodeChecksTheTokenAndTheSize() {
        assertThat(assertSameAnswer("GET", "/kv/a", "", "")).isEqualTo(401);
        assertThat(send(dashboard, "PUT", "/kv/a", TOKEN, "x".repeat((1 << 20) + 1)).status())
                .isEqualTo(413);
    }

    @Test
    void aStoredPageKeepsItsTypeAndCannotActForTheDashboard() {
        send(dashboard, "PUT", "/kv/page", TOKEN + "Content-Type: text/html\r\n", "<p>");
        assertSameAnswer("GET", "/kv/page", TOKEN, "");
        RawHttp.Answer page = send(dashboard, "GET", "/kv/page", TOKEN, "");

        assertThat(page.header("Content-Security-Policy")).isEqualTo("sandbox");
        String unchanged = TOKEN + "If-None-Match: " + page.header("ETag") + "\r\n";
        assertThat(send(dashboard, "GET", "/kv/page", unchanged, "").status()).isEqualTo(304);
    }

    private static int assertSameAnswer(String method, String target, String headers, String body) {
        RawHttp.Answer expected = send(node, method, target, headers, body);
        RawHttp.Answer actual = send(dashboard, method, target, headers, body);
        assertThat(actual.status()).isEqualTo(expected.status());
        assertThat(actual.text()).isEqualTo(expected.text());
        for (String name :
                List.of("Content-Type", "ETag", "Allow", "Dynamo-Replicas", "WWW-Authenticate")) {
            assertThat(actual.header(name)).as(name).isEqualTo(expected.header(name));
        }
        return actual.status();
    }

    private static RawHttp.Answer send(
            int port, String method, String target, String headers, String body) {
        try {
            return RawHttp.send(
                    port, method, target, headers, body.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
