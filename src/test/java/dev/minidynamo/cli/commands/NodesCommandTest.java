package dev.minidynamo.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.cli.bench.KeyValueStub;
import dev.minidynamo.cli.servers.CommandLineFixture;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** {@code nodes}, {@code nodes add} and {@code nodes remove}. */
class NodesCommandTest extends CommandLineFixture {

    /** The body with which the stub answers every request. */
    private static final String ANSWER =
            """
            {"settled":true,"self":"n4",
             "nodes":[
              {"id":"n1","addr":"127.0.0.1:1","ownership":0.662,"answers":true,"keysToHandOver":7},
              {"id":"n2","addr":"127.0.0.1:2","ownership":0.338,"answers":false}],
             "moves":[{"from":"n1","to":"n4","partitions":12,"keys":34}]}
            """;

    private int status = 200;
    private KeyValueStub stub;

    @BeforeEach
    void answer() throws IOException {
        stub = new KeyValueStub(n -> status);
        stub.answerWith(ANSWER);
    }

    @AfterEach
    void end() {
        stub.close();
    }

    private int nodes(String... arguments) {
        List<String> all = new ArrayList<>(List.of("nodes"));
        all.addAll(List.of(arguments));
        all.add("--url=" + stub.uri());
        return run(all.toArray(String[]::new));
    }

    @Test
    void theTableShowsEachMember() {
        assertThat(nodes()).isZero();
        assertThat(out.toString().lines().map(line -> line.replaceAll(" +", " ")))
                .containsExactly(
                        "node address share state left to move",
                        "n1 127.0.0.1:1 66 % up 7 copies to hand over",
                        "n2 127.0.0.1:2 34 % no answer -");
    }

    @Test
    void theColumnsAreAlignedForLongNames() {
        stub.answerWith(ANSWER.replace("\"n1\"", "\"dynamo-0\""));
        assertThat(nodes()).isZero();
        List<String> lines = out.toString().lines().toList();
        assertThat(lines.stream().skip(1).map(line -> line.indexOf("127.")))
                .containsOnly(lines.getFirst().indexOf("address"));
    }

    @Test
    void aNodeThatRunsIsLetInByItsAddress() {
        assertThat(nodes("add", "n4", "--addr=127.0.0.1:9", "--zone=b")).isZero();
        assertThat(stub.asked().getFirst())
                .startsWith("POST /admin/ring/nodes {")
                .contains("\"id\":\"n4\"", "\"addr\":\"127.0.0.1:9\"", "\"zone\":\"b\"");
        assertThat(out.toString()).startsWith("The node has joined the ring");
    }

    @Test
    void theNodeItselfTellsItsNameWhereNoneIsGiven() {
        assertThat(nodes("add", "--addr=" + stub.uri().getAuthority())).isZero();
        assertThat(stub.asked()).first().isEqualTo("GET /debug/ring");
        assertThat(stub.asked().get(1)).contains("\"id\":\"n4\"");
        assertThat(nodes("add", "--addr=127.0.0.1:1")).isEqualTo(2);
        assertOneSentence(
                "the node at 127.0.0.1:1 did not report its name; give the name too, such as: nodes"
                        + " add n4 --addr=127.0.0.1:1.");
    }

    @Test
    void withoutAnAddressTheDashboardStartsOne() {
        assertThat(nodes("add", "--dashboard=" + stub.uri())).isZero();
        assertThat(nodes("add", "n7", "--dashboard=" + stub.uri())).isZero();
        assertThat(stub.asked())
                .contains("POST /control/nodes {}", "POST /control/nodes {\"id\":\"n7\"}");
        assertThat(nodes("add", "--dashboard=http://127.0.0.1:1")).isEqualTo(3);
        assertThat(err.toString()).contains("start the node with --id=n4 --join=HOST:PORT");
    }

    @Test
    void aDefaultAddressIsNotCombinedWithAGivenOne() {
        assertThat(nodes("add")).isEqualTo(2);
        assertOneSentence(
                "--url is given without --dashboard; add --dashboard=URL, the dashboard of the same"
                        + " cluster, which starts the node.");
        assertThat(run("nodes", "add", "--dry-run", "--dashboard=" + stub.uri())).isEqualTo(2);
        assertThat(stub.asked()).isEmpty();
    }

    @Test
    void progressIsReadFromTheNodesThatTheDashboardLists() {
        stub.answerWith(
                "{\"settled\":true,\"addresses\":[\"%s\"]}".formatted(stub.uri().getAuthority()));
        assertThat(run("nodes", "add", "--dashboard=" + stub.uri())).isZero();
        assertThat(stub.asked()).containsExactly("POST /control/nodes {}", "GET /admin/ring");
    }

    @Test
    void aDryRunShowsWhatWouldMove() {
        assertThat(nodes("add", "--dry-run")).isZero();
        assertThat(nodes("remove", "n1", "--dry-run")).isZero();
        assertThat(stub.asked()).last().asString().contains("dry-run=true");
        assertThat(out.toString())
                .contains("n1     to n4         12 partitions, about 34 keys")
                .contains("Nothing was changed.");
    }

    @Test
    void aMemberLeavesOrIsTakenOut() {
        assertThat(nodes("remove", "n2")).isZero();
        assertThat(nodes("remove", "n2", "--dead")).isZero();
        assertThat(nodes("remove", "n1", "n2", "--dead")).isZero();
        assertThat(out.toString()).contains("n1 and n2 are removed from the ring");
        assertThat(stub.asked())
                .contains(
                        "DELETE /admin/ring/nodes/n2?dead=false",
                        "DELETE /admin/ring/nodes/n2?dead=true",
                        "DELETE /admin/ring/nodes/n1,n2?dead=true");
    }

    @Test
    void aConflictIsReportedWithTheSentenceOfTheServer() {
        status = 409;
        stub.answerWith("{\"detail\":\"n2 has yet to compare 5 partitions\"}");
        assertThat(nodes("remove", "n1")).isEqualTo(1);
        assertOneSentence("n2 has yet to compare 5 partitions.");
        assertThat(nodes("remove", "n1", "--json")).isEqualTo(1);
        assertThat(out.toString()).contains("\"status\" : 409");
    }
}
