package dev.minidynamo.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.cli.servers.CommandLineFixture;
import dev.minidynamo.client.bulk.UnreliableProxy;
import dev.minidynamo.server.TestNode;
import dev.minidynamo.system.support.RealFolder;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;

/** The commands {@code put} and {@code delete} with a condition, against one node. */
class ConditionalCommandsTest extends CommandLineFixture {

    private static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.withCarts();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void forget() {
        node.replica.cells.clear();
    }

    private int atNode(String command) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        return run((command + " --url=" + node.port()).split(" "));
    }

    private JsonNode jsonOf(String command, int exitStatus) {
        assertThat(atNode(command + " --json")).as("%s%s", out, err).isEqualTo(exitStatus);
        return JsonMapper.shared().readTree(out.toString());
    }

    private void assertSeatOf(String name) {
        assertThat(jsonOf("get seat", 0).path("valueBase64").binaryValue())
                .asString()
                .isEqualTo(name);
    }

    @Test
    void onlyTheFirstPutFindsTheKeyAbsent() {
        String tag = jsonOf("put seat ann --if-absent", 0).path("version").asString();

        assertThat(atNode("put seat bob --if-absent")).isEqualTo(4);
        assertOneSentence(
                "The condition is false: the key has a value that was written through n1. n1 has"
                    + " answered (a quorum of 1). Nothing was changed. The value has the version "
                        + tag
                        + ".");
        assertThat(jsonOf("put seat bob --if-absent", 4).at("/problem/outcome").asString())
                .isEqualTo("condition failed");
        assertSeatOf("ann");
    }

    @Test
    void aVersionMatchesUntilTheNextWriteWithOrWithoutItsQuotes() {
        atNode("put seat ann");
        String read = jsonOf("get seat", 0).path("version").asString();

        String written = jsonOf("put seat bob --if-match " + read, 0).path("version").asString();

        assertThat(atNode("put seat eve --if-match=" + read)).isEqualTo(4);
        assertThat(atNode("delete seat --if-match=" + read)).isEqualTo(4);
        assertSeatOf("bob");
        assertThat(atNode("delete seat --if-match=" + written.replace("\"", ""))).isZero();
        assertThat(atNode("get seat")).isOne();
    }

    @Test
    void anExpiryCanBeReadAndKept() {
        atNode("put seat ann --ttl=600");
        long expiry = jsonOf("get seat", 0).path("expiresAtMillis").longValue();

        assertThat(atNode("put seat bob --if-match=* --expires=" + expiry)).isZero();
        assertThat(jsonOf("get seat", 0).path("expiresAtMillis").longValue()).isEqualTo(expiry);

        atNode("put seat eve --if-match=*");
        assertThat(jsonOf("get seat", 0).has("expiresAtMillis")).isFalse();
    }

    @Test
    void aStarMatchesAnyValueButNoMissingOne() {
        atNode("put seat ann");

        assertThat(atNode("delete seat --if-match=*")).isZero();
        assertThat(atNode("put seat bob --if-match=*")).isEqualTo(4);
        assertThat(err.toString()).contains("the key has no value");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    put seat bob --if-match=* --if-absent | exclude each other
                    put seat bob --if-match= | is empty
                    put seat bob --if-match="" | is empty
                    delete seat --if-match= | is empty
                    put seat bob --if-match=é | printable ASCII
                    delete seat --if-absent | --if-absent
                    delete --prefix=s --yes --if-match=* | --if-match applies to a single KEY
                    delete --all --yes --if-match= | --if-match applies to a single KEY
                    put seat bob --if-match=* --mode=sloppy | Leave out mode=sloppy
                    put seat bob --expires= | milliseconds since 1970
                    put seat bob --expires=null | milliseconds since 1970
                    put seat bob --expires=1 --if-match=* | milliseconds since 1970
                    put seat bob --expires=1 --ttl=1 | exclude each other
                    put cart/a milk --if-absent | cannot have a condition
                    delete cart/a | pass its context with --context
                    delete cart/a --if-match=* | cannot have a condition
                    """)
    void aWrongCombinationIsExplainedAndChangesNothing(String command, String explanation) {
        atNode("put seat ann");

        assertThat(atNode(command)).isEqualTo(2);
        assertThat(err.toString()).contains(explanation);
        assertSeatOf("ann");
    }

    @Test
    @Tag("slow")
    void aRepeatedWriteThatHasMadeItsOwnConditionFalseIsIndeterminate() throws IOException {
        try (UnreliableProxy proxy = new UnreliableProxy(node.port())) {
            proxy.loseAnswersToWrites();

            JsonNode result =
                    jsonOf("put seat ann --if-absent --url=" + proxy.server().address(), 1);

            assertThat(result.at("/problem/outcome").asString()).isEqualTo("indeterminate");
            assertThat(result.toString())
                    .contains("read the key")
                    .doesNotContain("nothing was changed");
            assertSeatOf("ann");
        }
    }

    @Test
    void anAttemptThatGotNoConnectionLeavesNoDoubt() {
        assertThat(atNode("delete seat --if-match=* --url=" + RealFolder.freePorts(1).getFirst()))
                .isEqualTo(4);
    }
}
