package dev.minidynamo.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.cli.bench.KeyValueStub;
import dev.minidynamo.cli.servers.CommandLineFixture;
import dev.minidynamo.store.NodeProblem;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;

/** The command {@code status} during an upgrade. */
class StatusVersionsTest extends CommandLineFixture {

    private static final String NEW = "\"version\": \"1.1.0\", \"commit\": \"0a1b2c3d\",";

    @Test
    void eachNodeHasItsVersionAndADifferenceIsNamed() throws IOException {
        status("\"version\": \"1.0.0\",");

        assertThat(out.toString())
                .containsPattern("n1 .* 1\\.1\\.0\\+0a1b2c3d\\Rn2 .* 1\\.0\\.0\\R")
                .contains("The versions differ: 1.1.0+0a1b2c3d on n1; 1.0.0 on n2.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {NodeProblem.REPLACEMENT, NodeProblem.LISTED_ADDRESS, NodeProblem.UNREACHED})
    void aProblemThatAnotherMemberCausesIsPrinted(String subject) throws IOException {
        status(
                "\"problems\": [{\"subject\": \"%s\", \"text\": \"Look at n1.\"}],"
                        .formatted(subject));

        assertThat(out.toString()).containsOnlyOnce("Look at n1.");
    }

    @Test
    void aDifferenceBetweenTheFileAndTheRingIsShown() throws IOException {
        status("\"nodesFileDifference\": \"Restart n3 with this file.\",");

        assertThat(out.toString()).containsOnlyOnce(": Restart n3 with this file.");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                NEW + "|1.1.0+0a1b2c3d|false",
                "\"version\": \"1.1.0\", \"commit\": \"ffffffff\",|1.1.0+ffffffff|true",
                "''|unknown|false"
            })
    void jsonSaysWhetherTheKnownVersionsDiffer(String fields, String shown, boolean differ)
            throws IOException {
        status(fields, "--json");

        assertThat(out.toString())
                .contains("\"version\" : \"" + shown + "\"", "\"versionsDiffer\" : " + differ);
    }

    /** Runs the command on a new node n1, and on a node n2 that reports these fields. */
    private void status(String fields, String... flags) throws IOException {
        try (KeyValueStub n1 = new KeyValueStub(n -> 200);
                KeyValueStub n2 = new KeyValueStub(n -> 200)) {
            String answer =
                    """
                    {"notReadyBecause": "", "standing": "USUAL", "problems": [], "nodesFileDifference": "",
                     %s "nodes": [{"id": "n1", "address": "%s"}, {"id": "n2", "address": "%s"}],
                     "peers": {"peers": []}, "node": "n1", "synchronised": true, "hints": {"targets": []}, "antiEntropy": {}, "store": {"log": {}}}
                    """;
            String first = n1.uri().getAuthority();
            String second = n2.uri().getAuthority();
            n1.answerWith(answer.formatted(NEW, first, second));
            n2.answerWith(answer.formatted(fields, first, second));
            run(("status --url=" + first + " " + String.join(" ", flags)).split(" "));
        }
    }
}
