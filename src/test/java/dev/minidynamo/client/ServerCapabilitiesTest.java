package dev.minidynamo.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

class ServerCapabilitiesTest {

    private static final Server SERVER = new Server("n1", "0");

    private final KeyClient client = new ScriptedCluster().client(Duration.ofSeconds(1), 1);
    private final List<Boolean> sentComplete = new ArrayList<>();

    private void listAtServerThatRefusesComplete(int statusWithoutIt) throws IOException {
        ServerCapabilities.QuerySender sender =
                query -> {
                    sentComplete.add(query.isComplete());
                    int status = query.isComplete() ? 400 : statusWithoutIt;
                    return Attempt.answered(
                            new ServerAnswer(SERVER, new NodeClient.Response(status, "")));
                };
        client.capabilities().completeIfKnown(SERVER, KeyQuery.NONE.complete(), sender);
    }

    @Test
    void aServerThatLacksCompleteListsIsRememberedAndReported() throws IOException {
        listAtServerThatRefusesComplete(200);
        listAtServerThatRefusesComplete(200);

        assertThat(sentComplete).containsExactly(true, false, false);
        assertThat(client.gaps().warning()).contains("older version");
    }

    @Test
    void anInvalidRequestDoesNotMakeAServerCountAsOlder() throws IOException {
        listAtServerThatRefusesComplete(400);
        listAtServerThatRefusesComplete(400);

        assertThat(sentComplete).containsExactly(true, false, true, false);
        assertThat(client.gaps().warning()).isEmpty();
    }
}
