package dev.minidynamo.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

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
}
