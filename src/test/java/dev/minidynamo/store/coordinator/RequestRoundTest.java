package dev.minidynamo.store.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.VoteCount;
import dev.minidynamo.store.membership.heartbeat.FailureDetector.Liveness;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.ring.Ring;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The decisions of a round, without a network or a clock. N is 3, R and W are 2. The owners are a,
 * b and c, the fallbacks d and e, and a is the coordinator. "d(c)" is a hint for c that goes to d.
 */
class RequestRoundTest {

    private static final Key KEY = Key.utf8("k");
    private static final Cell CELL =
            new Cell.Live(
                    new Version(1, new NodeId("n1"), 1), new byte[1], "text/plain", Cell.NEVER);
    private static final long SILENCE_MILLIS = 400;

    private final List<NodeId> order = new ArrayList<>();
    private final Map<String, RoundParticipant> sent = new LinkedHashMap<>();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    # nodes | mode | down | events              | sent              | state
                    5 | SLOPPY | -  | a=ok                      | a b c             | PENDING
                    5 | SLOPPY | -  | a=ok b=ok                 | a b c             | REACHED
                    5 | SLOPPY | -  | a=ok b=newer              | a b c             | REACHED
                    5 | SLOPPY | -  | a=ok expire               | a b c             | IMPOSSIBLE
                    5 | SLOPPY | c  | a=ok d(c)=ok              | a b d(c)          | REACHED
                    5 | SLOPPY | cd | a=ok                      | a b e(c)          | PENDING
                    5 | SLOPPY | -  | c=fails d(c)=fails        | a b c d(c) e(c)   | PENDING
                    5 | SLOPPY | -  | a=ok b=ok c=fails         | a b c d(c)        | REACHED
                    5 | SLOPPY | -  | a=ok silence              | a b c d(b) e(c)   | PENDING
                    # An owner and its fallback count once.
                    4 | SLOPPY | -  | silence a=ok d(a)=ok expire | a b c d(a) a(b) a(c) | IMPOSSIBLE
                    # The coordinator's own hint is awaited, but does not count.
                    3 | SLOPPY | c  | a=ok b=ok                 | a b a(c)          | PENDING
                    3 | SLOPPY | c  | a=ok a(c)=ok              | a b a(c)          | PENDING
                    3 | SLOPPY | c  | a=ok b=ok a(c)=ok         | a b a(c)          | REACHED
                    5 | STRICT | c  | a=ok b=fails a(b)=ok a(c)=ok | a b a(c) a(b)  | IMPOSSIBLE
                    # A write that all owners decline leaves no hint.
                    5 | SLOPPY | -  | a=ahead b=ahead c=ahead   | a b c             | IMPOSSIBLE
                    """)
    void aWriteRound(
            int nodes,
            QuorumMode mode,
            String down,
            String events,
            String expected,
            VoteCount.State state) {
        Request.Write write = new Request.Write(KEY, CELL, Request.Cause.CLIENT, null);
        RequestRound round = new WriteRound(write, replicas(nodes, mode, down), 2, null);

        assertThat(play(round, events)).isEqualTo(expected);
        assertThat(round.state()).isEqualTo(state);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    # mode | down | events              | sent    | state
                    SLOPPY | -  | a=value                 | a b c   | PENDING
                    SLOPPY | -  | a=value b=none          | a b c   | REACHED
                    SLOPPY | -  | a=none b=none           | a b c   | REACHED
                    SLOPPY | -  | a=value b=fails c=fails | a b c d | PENDING
                    STRICT | -  | a=value b=fails c=fails | a b c   | IMPOSSIBLE
                    # A fallback may hold the only copy, but does not know that a key is missing.
                    SLOPPY | c  | a=none b=none           | a b d   | PENDING
                    SLOPPY | bc | a=none d=none e=none    | a d e   | IMPOSSIBLE
                    SLOPPY | bc | a=none d=value          | a d e   | REACHED
                    # Hints do not count while an owner, which may hold a delete, can still answer.
                    SLOPPY | bc | silence d=value e=value | a d e   | PENDING
                    """)
    void aReadRound(
            QuorumMode mode, String down, String events, String expected, VoteCount.State state) {
        RequestRound round = ReadRound.ofValues(KEY, replicas(5, mode, down), 2, 2);

        assertThat(play(round, events)).isEqualTo(expected);
        assertThat(round.state()).isEqualTo(state);
    }

    private ReplicaSelector replicas(int nodes, QuorumMode mode, String down) {
        List<ClusterConfig.Member> members =
                IntStream.rangeClosed(1, nodes)
                        .mapToObj(i ->
                                new ClusterConfig.Member(
                                        new NodeId("n" + i), "host:" + i, "", null))
                        .toList();
        Ring ring = new Ring(new ClusterConfig("test", members, 8, 3, 2, 2));
        order.addAll(ring.preferenceList(KEY).owners());
        order.addAll(ring.preferenceList(KEY).fallbacks());
        return new ReplicaSelector(
                order.getFirst(),
                ring,
                KEY,
                mode,
                node -> down.contains(letter(node)) ? Liveness.DOWN : Liveness.UP,
                _ -> 0,
                _ -> false,
                SILENCE_MILLIS);
    }

    /** Gives the events to a round, and returns all requests that it has sent. */
    private String play(RequestRound round, String events) {
        record(round.start(0));
        for (String event : events.split(" ")) {
            String[] parts = event.split("=");
            switch (event) {
                case "expire" -> round.expire();
                case "silence" -> record(round.onTimer(SILENCE_MILLIS * Clock.NANOS_PER_MILLI));
                default -> record(round.onReply(sent.get(parts[0]), reply(parts[1]), 0));
            }
        }
        return String.join(" ", sent.keySet());
    }

    private void record(List<RoundAction> actions) {
        for (RoundAction action : actions) {
            if (action instanceof RoundAction.Send(RoundParticipant to, Request request, _)) {
                String target =
                        request instanceof Request.Write write && write.hintFor() != null
                                ? "(" + letter(write.hintFor()) + ")"
                                : "";
                assertThat(sent.put(letter(to.id) + target, to)).as("an earlier request").isNull();
            }
        }
    }

    private String letter(NodeId node) {
        return Character.toString('a' + order.indexOf(node));
    }

    private static Reply reply(String word) {
        return switch (word) {
            case "ok" -> new Reply.Written();
            case "newer" -> new Reply.Superseded(new Version(2, new NodeId("n2"), 1));
            case "value" -> new Reply.Found(CELL);
            case "none" -> new Reply.Missing();
            case "ahead" -> new Reply.Refused(Reply.Reason.CLOCK_AHEAD, "");
            case "fails" -> new Reply.Failed(Reply.Failure.UNREACHABLE, "");
            default -> throw new IllegalArgumentException(word);
        };
    }
}
