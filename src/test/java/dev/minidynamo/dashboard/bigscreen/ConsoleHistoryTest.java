package dev.minidynamo.dashboard.bigscreen;

import static dev.minidynamo.api.NodeCondition.DOWN;
import static dev.minidynamo.api.NodeCondition.UP;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.NOW;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.cut;
import static dev.minidynamo.dashboard.cluster.SampleSnapshots.healthy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.dashboard.console.ConsoleForm;
import dev.minidynamo.dashboard.console.ConsoleForms;
import dev.minidynamo.dashboard.console.ConsoleResult;
import dev.minidynamo.dashboard.console.ResponseExplanation;
import dev.minidynamo.dashboard.copies.SampleCopies;
import dev.minidynamo.store.model.Key;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The answers that the big screen lists. The owners of the key are n1, n2 and n4. */
class ConsoleHistoryTest {

    private static final Key LUNCH = Key.utf8("lunch");
    private static final long WRITTEN_AGO = 5_000;

    private final ConsoleHistory history = new ConsoleHistory();
    private final Map<String, Object> response = new HashMap<>();
    private ClusterSnapshot cluster = healthy(4);
    private long writtenAgo = WRITTEN_AGO;
    private String value = "rice";

    /**
     * Adds a request and its response to the history.
     *
     * @param request the mode, the operation and the node
     * @param replicas the answers, such as "n1:ack", or "n3:ack:n2" for a fallback
     */
    private ConsoleAnswer answer(String request, String outcome, String replicas) {
        String[] words = request.split(" ");
        response.putAll(
                Map.of(
                        "primaries",
                        List.of("n1", "n2", "n4"),
                        "mode",
                        words[0],
                        "required",
                        2,
                        "outcome",
                        outcome,
                        "why",
                        "n1 has decided.",
                        "writtenAtMillis",
                        NOW - writtenAgo,
                        "fallbacks",
                        List.of("n3"),
                        "replicas",
                        Stream.of(replicas.split(" ")).map(this::replica).toList(),
                        "hinted",
                        Stream.of(replicas.split(" "))
                                .filter(one -> one.endsWith("hinted"))
                                .map(one -> one.split(":")[0])
                                .toList()));
        ExplainResponse told = JsonMapping.MAPPER.convertValue(response, ExplainResponse.class);
        history.add(
                form(
                        Map.of(
                                "mode",
                                words[0],
                                "operation",
                                words[1],
                                "node",
                                words[2],
                                "key",
                                "lunch",
                                "value",
                                value)),
                new ConsoleResult(
                        true, false, "As in the console.", told, null, Map.of(), "", List.of()),
                cluster,
                cluster);
        return history.about(LUNCH).getLast();
    }

    private Map<String, String> replica(String answer) {
        String[] parts = answer.split(":");
        return parts.length == 2
                ? Map.of("node", parts[0], "answer", parts[1])
                : Map.of("node", parts[0], "answer", parts[1], "standsFor", parts[2]);
    }

    private ConsoleForm form(Map<String, String> fields) {
        return ConsoleForms.of(fields, cluster);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
sloppy put n1    | written       | n1:ack n2:pending n4:ack       | stored: n1 has decided.
strict delete n1 | written       | n1:ack n2:ack n4:hinted        | deleted: n1 has decided.
sloppy get n1    | found         | n1:newest n2:newest n4:pending | found: n1 has decided.
sloppy get n1    | not found     | n1:newest n2:newest n4:pending | not found: n1 has decided.
sloppy get n1    | unavailable   | n1:missing n2:down n4:down     | refused: n1 has decided.
strict put n4    | rejected      | n1:down n2:down n4:unasked     | refused: n1 has decided.
sloppy put n1    | indeterminate | n1:ack n2:failed n4:failed     | uncertain: n1 has decided.
""")
    void eachAnswerHasAWordAndAReason(
            String request, String outcome, String replicas, String shown) {
        ConsoleAnswer answer = answer(request, outcome, replicas);
        assertThat(answer.outcome().word() + ": " + answer.why()).isEqualTo(shown);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    4000 | old: n1 has decided. The other side of the split had “cake”.
                    6000 | found: n1 has decided. The other side of the split may have a newer value.
                    """)
    void aReadInASplitIsOldOnlyIfTheOtherSideHasALaterWrite(long cakeAgo, String shown) {
        cluster =
                new SampleCopies()
                        .copy("lunch", "rice", WRITTEN_AGO, "n1", "n2")
                        .copy("lunch", "cake", cakeAgo, "n4")
                        .in(cut(cluster, "n1-n3", "n1-n4", "n2-n3", "n2-n4"));
        ConsoleAnswer answer = answer("sloppy get n1", "found", "n1:newest n2:newest n4:down");
        assertThat(answer.outcome().word() + ": " + answer.why()).isEqualTo(shown);
    }

    /** After a heal, the nodes consider each other down until the next heartbeats arrive. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    4000 | old: n1 has decided. n4 had “cake”.
                    6000 | found: n1 has decided. The nodes that did not answer may have a newer value.
                    """)
    void aReadDirectlyAfterAHealMentionsNoSides(long cakeAgo, String shown) {
        considerDown(List.of("n1", "n2"), List.of("n3", "n4"));
        considerDown(List.of("n3", "n4"), List.of("n1", "n2"));
        cluster =
                new SampleCopies()
                        .copy("lunch", "rice", WRITTEN_AGO, "n1", "n2")
                        .copy("lunch", "cake", cakeAgo, "n4")
                        .in(cluster);
        ConsoleAnswer answer = answer("sloppy get n1", "found", "n1:newest n2:newest n4:down");
        assertThat(answer.outcome().word() + ": " + answer.why()).isEqualTo(shown);
    }

    private void considerDown(List<String> observers, List<String> others) {
        var peers = others.stream().map(id -> Map.of("id", id, "liveness", "DOWN")).toList();
        for (String observer : observers) {
            cluster =
                    SampleSnapshots.told(
                            cluster, observer, Map.of("peers", Map.of("peers", peers)));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    sloppy | n1 has decided. n3 had “cake”.
                    strict | n1 has decided. n3 had “cake”, but a strict read can miss a sloppy write.
                    """)
    void aReadThatHasMissedAHintIsOldAndSaysWhy(String mode, String why) {
        cluster = new SampleCopies().hint("lunch", "cake", 4_000, "n3", "n1").in(cluster);
        ConsoleAnswer answer = answer(mode + " get n1", "found", "n1:newest n2:newest n4:pending");
        assertThat(answer.outcome()).isEqualTo(ResponseExplanation.Outcome.OLD);
        assertThat(answer.why()).isEqualTo(why);
    }

    private void put(String newValue, String node, String replicas) {
        value = newValue;
        writtenAgo -= 100;
        answer("sloppy put " + node, "written", replicas);
    }

    private String readAfterAHeal() {
        cluster = healthy(4);
        return answer("sloppy get n1", "found", "n1:newest n2:newest").why();
    }

    private static ClusterSnapshot split() {
        return cut(healthy(4), "n1-n3", "n1-n4", "n2-n3", "n2-n4");
    }

    @Test
    void aValueIsLostIfTheLaterWriterWasOnTheOtherSide() {
        cluster = split();
        put("rice", "n1", "n1:ack n2:ack");
        put("cake", "n4", "n3:ack:n1 n4:ack");
        put("pie", "n4", "n3:ack:n1 n4:ack");
        assertThat(readAfterAHeal())
                .isEqualTo("n1 has decided. The last write wins, so “rice” is lost.");

        put("soup", "n1", "n1:ack n2:ack");
        assertThat(readAfterAHeal()).isEqualTo("n1 has decided.");
    }

    @Test
    void aValueIsLostIfAllItsCopiesWereDown() {
        put("rice", "n1", "n1:ack n2:ack");
        cluster = SampleSnapshots.snapshot(DOWN, DOWN, UP, UP);
        put("soup", "n4", "n3:ack:n1 n4:ack");

        assertThat(readAfterAHeal())
                .isEqualTo("n1 has decided. The last write wins, so “rice” is lost.");
    }

    @Test
    void aValueIsNotLostIfTheLaterWriterCouldReadItAfterACrash() {
        put("rice", "n1", "n1:ack n2:ack");
        cluster = SampleSnapshots.snapshot(UP, DOWN, UP, UP);
        put("soup", "n4", "n1:ack n4:ack");

        assertThat(readAfterAHeal()).isEqualTo("n1 has decided.");
    }

    @Test
    void aValueIsNotLostIfItsThirdCopyHadReachedTheOtherSide() {
        put("rice", "n1", "n1:ack n2:ack n4:pending");
        cluster =
                new SampleCopies().copy("lunch", "rice", writtenAgo, "n1", "n2", "n4").in(split());
        put("soup", "n4", "n3:ack:n1 n4:ack");

        assertThat(readAfterAHeal()).isEqualTo("n1 has decided.");
    }

    @Test
    void theContextOfAReadLastsUntilAWriteIsStored() {
        response.put("context", "seen");
        answer("sloppy get n1", "found", "n1:newest n2:newest");
        response.remove("context");
        answer("sloppy delete n1", "rejected", "n1:unasked n2:down n4:down");
        assertThat(history.contextOfLastRead(LUNCH)).isEqualTo("seen");
        answer("sloppy put n1", "written", "n1:ack n2:ack");
        assertThat(history.contextOfLastRead(LUNCH)).isEmpty();
    }

    @Test
    void siblingsAreOfferedForAMergeUnlessTheyAreTooLong() {
        response.put("context", "seen");
        response.put("siblings", List.of(Map.of("value", "milk"), Map.of("value", "bread")));
        assertThat(answer("sloppy get n1", "found", "n1:newest").merged()).isEqualTo("milk, bread");

        String much = "x".repeat(ConsoleAnswer.MAX_MERGED_LENGTH);
        response.put("siblings", List.of(Map.of("value", "milk"), Map.of("value", much)));
        assertThat(answer("sloppy get n1", "found", "n1:newest").merged()).isNull();
    }

    @Test
    void onlyTheLastAnswersAreKeptAndTheirTextsAreLimited() {
        String huge = "x".repeat(10_000);
        for (int i = 0; i <= ConsoleHistory.MAX_ANSWERS; i++) {
            Map<String, String> fields =
                    Map.of("key", i == 0 ? "first" : "lunch", "node", i + huge);
            history.add(form(fields), ConsoleResult.refused(huge, ""), cluster, cluster);
        }

        assertThat(history.about(Key.utf8("first"))).isEmpty();
        assertThat(history.lastKey()).contains(LUNCH);
        assertThat(history.about(LUNCH)).hasSize(ConsoleHistory.MAX_SHOWN);
        ConsoleAnswer last = history.about(LUNCH).getLast();
        assertThat(last.node()).startsWith("50x").hasSize(ConsoleAnswer.MAX_TEXT_LENGTH);
        assertThat(last.why()).hasSize(ConsoleAnswer.MAX_REASON_LENGTH);
    }
}
