package dev.minidynamo.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.cli.bench.KeyValueStub;
import dev.minidynamo.cli.servers.CommandLineFixture;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;

/** Commands print no control character that a server has sent. */
class ControlCharactersTest extends CommandLineFixture {

    /**
     * A text with four control characters: escape, line feed, delete, and U+009B, which is the
     * short form of "escape [".
     */
    private static final String STORED = "a\u001b[2J\n\u007f\u009bz";

    private static final String SHOWN = "a\\x1b[2J\\x0a\\x7f\\x9bz";

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    get k --explain | 200 | {"contentType": TEXT, "siblings": [{"value": TEXT}], "replicas": [TEXT]}
                    explain k  | 400 | {"detail": TEXT}
                    nodes      | 200 | {"nodes": [{"id": "n1", "addr": TEXT}]}
                    nodes      | 503 | {"detail": TEXT}
                    scenario x | 200 | {"state": "failed", "verdict": TEXT, "steps": [{"title": TEXT, "evidence": [TEXT]}]}
                    status     | 200 | {"nodes": [{"id": "n1", "address": "HERE"}], "version": TEXT, "peers": {"peers": []}, "node": "n1", "synchronised": true, "notReadyBecause": "", "standing": "USUAL", "problems": [], "nodesFileDifference": "", "hints": {"targets": []}, "antiEntropy": {}, "store": {"log": {}}}
                    export     | 400 | {"detail": TEXT}
                    """)
    void theyAreShownAsNumbers(String command, int status, String answer) throws IOException {
        runAgainst(command, status, answer);

        assertThat(out.toString() + err).contains(SHOWN).doesNotContain("\u001b", "\u009b");
    }

    @Test
    void jsonKeepsThemAsEscapes() throws IOException {
        runAgainst("get k --explain --json", 200, "{\"contentType\": TEXT, \"replicas\": []}");

        assertThat(out.toString()).doesNotContain("\u001b", "\u007f", "\u009b");
        assertThat(JsonMapper.shared().readTree(out.toString()).path("contentType").asString())
                .isEqualTo(STORED);
    }

    private void runAgainst(String command, int status, String answer) throws IOException {
        try (KeyValueStub stub = new KeyValueStub(n -> status)) {
            stub.answerWith(
                    answer.replace("TEXT", JsonMapper.shared().writeValueAsString(STORED))
                            .replace("HERE", stub.uri().getAuthority()));
            run((command + " --url=" + stub.uri()).split(" "));
        }
    }
}
