package dev.minidynamo.dashboard.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.cluster.SampleReports;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.dashboard.copies.TrafficKeys;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Tests what the console shows of a request: its outcome, each replica's answer, and its steps. */
class ConsoleResultTest {

    private static final ClusterConfig CONFIG = SampleSnapshots.cluster(3);

    /** Returns the result of a request through n1, while the dashboard sees that n2 is running. */
    private static ConsoleResult result(String operation, Map<String, Object> response) {
        NodeSnapshot n2 =
                new NodeSnapshot(
                        new NodeProcessView(
                                new NodeId("n2"),
                                "n2:1",
                                ProcessState.UP,
                                7L,
                                0,
                                null,
                                0,
                                "",
                                true),
                        NodeCondition.UP,
                        0,
                        new NodeSnapshot.LastReport(SampleReports.with(Map.of()), 0, true));
        return ConsoleResult.of(
                ConsoleForms.of(Map.of("operation", operation, "key", "k"), CONFIG),
                new ExplainedRequest(
                        "n1",
                        200,
                        JsonMapping.MAPPER.convertValue(response, ExplainResponse.class),
                        0),
                "",
                new ClusterSnapshot(0, new Ring(CONFIG), List.of(n2), List.of()));
    }

    /** Returns the result of a read through this node, while n1 and n2 are split from n3 and n4. */
    private static ConsoleResult readInSplit(String node) {
        ClusterSnapshot all = SampleSnapshots.healthy(4);
        Map<String, Object> response =
                answers("found", replica("n1", "newest", 300), replica("n2", "newest", 400));
        return ConsoleResult.of(
                ConsoleForms.of(Map.of("key", "k", "node", node), all.config()),
                new ExplainedRequest(
                        "n1",
                        200,
                        JsonMapping.MAPPER.convertValue(response, ExplainResponse.class),
                        0),
                "",
                SampleSnapshots.cut(all, "n1-n3", "n1-n4", "n2-n3", "n2-n4"));
    }

    private static List<ConsoleResult.Row> rows(ConsoleResult result) {
        return result.rounds().values().stream().flatMap(List::stream).toList();
    }

    private static List<String> steps(Map<String, Object> response) {
        return result("put", response).trace().stream()
                .map(step -> step.kind() + " " + step.from() + ">" + step.to())
                .toList();
    }

    private static Map<String, Object> replica(String node, String answer, long elapsedMicros) {
        return Map.of("node", node, "answer", answer, "elapsedMicros", elapsedMicros);
    }

    private static Map<String, Object> answers(String outcome, Object... replicas) {
        return Map.of(
                "token",
                "9f",
                "primaries",
                List.of("n1", "n2", "n3"),
                "fallbacks",
                List.of(),
                "outcome",
                outcome,
                "required",
                1,
                "replicas",
                List.of(replicas));
    }

    @Test
    void theTraceHasNoMessagesForNodesThatWereNotAsked() {
        assertThat(
                        steps(
                                answers(
                                        "rejected",
                                        replica("n1", "unasked", 0),
                                        replica("n2", "down", 0),
                                        replica("n3", "unasked", 0))))
                .containsExactly(
                        "client >n1",
                        "place n1>n1",
                        "skip n1>n1",
                        "skip n1>n2",
                        "skip n1>n3",
                        "done n1>");
    }

    @Test
    void aNodeForWhichAHintIsStoredAnswersNothing() {
        assertThat(
                        steps(
                                answers(
                                        "written",
                                        replica("n1", "ack", 900),
                                        replica("n2", "hinted", 0),
                                        replica("n3", "hinted", 700))))
                .containsExactly(
                        "client >n1",
                        "place n1>n1",
                        "ask n1>n1",
                        "ask n1>n3",
                        "hint n3>n3",
                        "answer n1>n1",
                        "hint n2>n2",
                        "done n1>");
    }

    @Test
    void anAnswerThatDoesNotSayWhereTheKeyLivesNamesNoPlace() {
        Map<String, Object> refusal = Map.of("status", 413, "detail", "the value is too large");
        assertThat(steps(refusal)).containsExactly("client >n1", "done n1>");
        assertThat(result("put", refusal).headline()).isEqualTo("Refused: the value is too large.");
    }

    @Test
    void aReadThatMayHaveMissedTheLastWriteSaysSo() {
        Map<String, Object> n1 = replica("n1", "newest", 300);
        Map<String, Object> n2 = replica("n2", "down", 0);
        ConsoleResult alone = result("get", answers("found", n1, n2, replica("n3", "down", 0)));
        assertThat(alone.mayBeOld()).isTrue();
        assertThat(alone.headline())
                .isEqualTo("Found. The nodes that did not answer may have a newer value.");
        assertThat(rows(alone).getFirst().meaning()).isEqualTo("is the only replica that answered");
        assertThat(result("get", answers("not found", n1, replica("n3", "pending", 0))).headline())
                .isEqualTo("Not found. The nodes that did not answer may have a newer value.");
    }

    @Test
    void aReadInASplitSaysThatTheOtherSideMayBeAhead() {
        assertThat(readInSplit("n1").headline())
                .endsWith("The other side of the split may have a newer value.");
    }

    @Test
    void aWriteThatKeepsSiblingsIsNotExplainedAsAStrictOne() {
        Map<String, Object> add =
                Map.of(
                        "round",
                        "ask",
                        "replicas",
                        List.of(replica("n1", "ack", 200), replica("n2", "unasked", 0)));
        Map<String, Object> store =
                Map.of("round", "store", "replicas", List.of(replica("n2", "ack", 300)));
        Map<String, Object> response =
                Map.of(
                        "token",
                        "9f",
                        "outcome",
                        "written",
                        "consistency",
                        "sloppy",
                        "rounds",
                        List.of(add, store));
        ConsoleResult result = result("put", response);
        assertThat(result.rounds())
                .containsOnlyKeys(
                        "First round: one replica adds the change to the values that it has",
                        "Second round: send the result to all replicas");
        assertThat(rows(result))
                .extracting(row -> row.replica().node())
                .containsExactly("n1", "n2");
    }

    @Test
    void aReplicaThatStandsInForAnotherMayNotKnowTheLastWrite() {
        Map<String, Object> n1 = replica("n1", "newest", 300);
        Map<String, Object> n4 = new HashMap<>(replica("n4", "missing", 400));
        assertThat(result("get", answers("found", n1, n4)).mayBeOld()).isFalse();
        n4.put("standsFor", "n2");
        assertThat(result("get", answers("found", n1, n4)).mayBeOld()).isTrue();
    }

    @Test
    void aReadOfAQuorumIsNotSaidToBeOld() {
        Map<String, Object> response =
                new HashMap<>(
                        answers(
                                "found",
                                replica("n1", "newest", 300),
                                replica("n3", "newest", 400)));
        assertThat(result("get", response).mayBeOld()).isFalse();
        assertThat(rows(result("get", response)))
                .extracting(ConsoleResult.Row::meaning)
                .containsOnly("has the latest version of the 2 that answered");
        response.put("consistency", "strict");
        assertThat(rows(result("get", response)))
                .extracting(ConsoleResult.Row::meaning)
                .containsOnly("has the latest version");
    }

    @Test
    void aNodeThatRunsIsUnreachableAndNotDown() {
        ConsoleResult result =
                result("get", answers("found", replica("n2", "down", 0), replica("n3", "down", 0)));
        assertThat(rows(result))
                .extracting(row -> row.answer() + " " + row.meaning())
                .containsExactly("unreachable from n1, so it was not asked", "down was not asked");
        assertThat(result.trace())
                .extracting(ConsoleRequestTrace.Step::text)
                .contains(
                        "n2 is unreachable from n1, so it was not asked.",
                        "n3 is down, and was not asked.");
    }

    private static String merged(String... siblings) {
        List<Map<String, String>> values =
                Stream.of(siblings).map(value -> Map.of("value", value)).toList();
        return result("get", Map.of("outcome", "found", "siblings", values))
                .merged(ConsoleValueFormat.TEXT);
    }

    @Test
    void aMergeKeepsEachSiblingWhole() {
        assertThat(merged("apples, 2, pears, 3", "plums, 2"))
                .isEqualTo("apples, 2, pears, 3, plums, 2");
        assertThat(merged("egg, egg", "tea")).isEqualTo("egg, egg, tea");
        assertThat(merged("[1, 2]", "[3, 2]")).isEqualTo("[1, 2], [3, 2]");
    }

    @Test
    void theTypeOfTheTrafficAndOfBytesIsNotKeptForAText() {
        ConsoleForm get = ConsoleForms.of(Map.of("key", "k"), CONFIG);
        Map.of("text/csv", "text/csv", TrafficKeys.CONTENT_TYPE, "", "text/plain; charset=none", "")
                .forEach((type, kept) -> {
                    Map<String, Object> read =
                            Map.of("outcome", "found", "contentType", type, "valueBase64", "YQ==");
                    assertThat(result("get", read).kept(get).type()).isEqualTo(kept);
                });
    }

    @ParameterizedTest
    @CsvSource({
        "put, written, Stored.",
        "delete, written, Deleted.",
        "put, rejected, Refused.",
        "put, indeterminate, Uncertain.",
        "put, disk full, Uncertain.",
        "get, unavailable, Refused.",
        "get, found, Found.",
        "get, not found, Not found."
    })
    void theHeadlineIsTheOutcomeAndTheSentenceOfTheCoordinator(
            String operation, String outcome, String word) {
        Map<String, Object> response =
                Map.of("outcome", outcome, "consistency", "strict", "why", "n1 has decided.");
        assertThat(result(operation, response).headline()).isEqualTo(word + " n1 has decided.");
    }

    @Test
    void aStrictRequestShowsBothOfItsRounds() {
        Map<String, Object> ask =
                Map.of("round", "ask", "replicas", List.of(replica("n1", "newest", 200)));
        Map<String, Object> store =
                Map.of("round", "store", "replicas", List.of(replica("n1", "ack", 300)));
        Map<String, Object> response =
                Map.of("token", "9f", "outcome", "written", "rounds", List.of(ask, store));
        assertThat(steps(response))
                .containsExactly(
                        "client >n1",
                        "place n1>n1",
                        "place n1>n1",
                        "ask n1>n1",
                        "answer n1>n1",
                        "place n1>n1",
                        "ask n1>n1",
                        "answer n1>n1",
                        "done n1>");
        assertThat(result("put", response).rounds())
                .containsOnlyKeys(
                        "First round: ask a quorum for the newest version",
                        "Second round: store a newer version on a quorum");
    }

    @ParameterizedTest
    @CsvSource({"200, found, true", "300, found, true", "404, not found, false"})
    void aReadOfSeveralValuesIsASuccess(int status, String outcome, boolean ok) {
        ClusterSnapshot cluster = SampleSnapshots.healthy(3);
        ExplainResponse response =
                JsonMapping.MAPPER.convertValue(
                        answers(outcome, replica("n1", "newest", 300)), ExplainResponse.class);

        ConsoleResult result =
                ConsoleResult.of(
                        ConsoleForms.of(Map.of("key", "k"), cluster.config()),
                        new ExplainedRequest("n1", status, response, 0),
                        "",
                        cluster);

        assertThat(result.good()).isEqualTo(ok);
    }
}
