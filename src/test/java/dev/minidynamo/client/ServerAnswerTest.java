package dev.minidynamo.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.net.http.HttpHeaders;
import java.util.List;
import java.util.Map;

class ServerAnswerTest {

    @Test
    void aReleaseWithoutConditionsIsNamedWithTheAdviceToUpgrade() {
        String problem =
                """
                {"status":400,"detail":"conditional writes are not supported (If-Match)"}
                """;
        ClientException refusal =
                new ServerAnswer(
                                new Server("n3", "127.0.0.1:9003"),
                                new NodeClient.Response(400, problem))
                        .refusal();

        assertThat(refusal.kind()).isEqualTo(ClientException.Kind.FAILED);
        assertThat(refusal.sentence()).contains("n3", "upgrade every member");
    }

    @Test
    void thePolicyShowsADashboardOnlyIfTheServerDoesNotSayWhatItIs() {
        String policy = "Content-Security-Policy";
        List<String> ofPages = List.of("default-src 'none'; script-src 'self'");

        assertThat(isOfDashboard(Map.of("Dynamo-Server", List.of("dashboard")))).isTrue();
        assertThat(isOfDashboard(Map.of("Dynamo-Server", List.of("node"), policy, ofPages)))
                .isFalse();
        assertThat(isOfDashboard(Map.of(policy, ofPages))).isTrue();
        assertThat(isOfDashboard(Map.of())).isFalse();
    }

    private static boolean isOfDashboard(Map<String, List<String>> headers) {
        var response =
                new NodeClient.Response(404, new byte[0], HttpHeaders.of(headers, (_, _) -> true));
        return new ServerAnswer(new Server("n1", "n1"), response).isOfDashboard();
    }
}
