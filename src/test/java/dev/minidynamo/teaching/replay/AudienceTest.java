package dev.minidynamo.teaching.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/** Where a replay opens, which keys it shows, and how few steps it has. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class AudienceTest {

    private static final List<String> TRAFFIC = List.of("tea", "fruit", "cheese", "bread", "juice");

    private NotedCluster nodes = NotedCluster.of(3);
    private int turn;

    /** Writes and reads the keys of the traffic in turn, through the nodes that are running. */
    private void traffic(int seconds) {
        for (int i = 0; i < seconds * 5 / 4; i++, turn++) {
            String key = "traffic/" + TRAFFIC.get(turn % TRAFFIC.size());
            List<SimNode> up =
                    nodes.cluster.nodes.stream().filter(node -> node.node() != null).toList();
            nodes.put(up.get(turn % up.size()).index + 1, key, "v" + turn);
            nodes.get(up.get((turn + 1) % up.size()).index + 1, key);
        }
    }

    private static List<String> texts(Replay replay) {
        return replay.recording().steps().stream().map(Recording.Step::text).toList();
    }

    @ParameterizedTest
    @CsvSource({"3, NEVER, 60", "3, ALWAYS, 10", "4, ALWAYS, 30", "5, NEVER, 30"})
    void withTrafficAKillAndARestartTakeAtMostFifteenSteps(
            int count, SimClusterSpec.Comparison comparison, int seconds) {
        nodes = new NotedCluster(count, 0, comparison);
        nodes.put(1, "lunch", "soup");
        traffic(seconds);
        nodes.kill(2);
        nodes.run(100);
        traffic(seconds);
        nodes.start(2);
        traffic(seconds / 2);
        Replay replay = nodes.replay(null);
        List<String> steps = texts(replay);
        assertThat(steps).hasSizeLessThanOrEqualTo(15);
        assertThat(replay.scenes().get(replay.latestFaultStep()).key()).isZero();
        assertThat(String.join("\n", steps.subList(replay.latestFaultStep(), steps.size())))
                .startsWith("n2 is killed.")
                .containsSubsequence(
                        "A client writes " + replay.recording().keys().getFirst().name(),
                        "keeps it as a hint for n2.",
                        "n2 is up again.",
                        "delivers its hint to n2");
    }

    @Test
    void aReplayOpensAtTheLatestFaultWithTheKeyThatItHasAffected() {
        nodes.kill(2);
        nodes.run(4_000).put(1, "lunch", "soup").start(2);
        nodes.run(4_000).pause(3);
        nodes.run(4_000).put(1, "dinner", "fish").resume(3);
        nodes.run(4_000);
        List.of("a", "b", "c", "d").forEach(key -> nodes.put(1, key, "x"));
        Replay replay = nodes.replay(null);
        assertThat(texts(replay).get(replay.latestFaultStep())).isEqualTo("n3 is paused.");
        assertThat(nodes.keys()).containsExactly("dinner", "d", "c", "b");
    }

    @Test
    void theEndOfASplitIsNoFault() {
        nodes.put(1, "lunch", "soup").split(1);
        nodes.run(2_000).unite();
        Replay replay = nodes.run(2_000).replay(null);
        assertThat(texts(replay).get(replay.latestFaultStep())).startsWith("The network is split");
    }

    @Test
    void theRequestsForABusyKeyAreOneStepExceptTheOneThatIsAskedFor() {
        long tenth = 0;
        for (int i = 1; i <= 20; i++) {
            tenth = i == 10 ? nodes.nowMicros() + 1_000 : tenth;
            nodes.put(1, "lunch", "v" + i);
        }
        assertThat(nodes.steps("lunch"))
                .containsExactly("Clients write lunch 20 times. The last write is lunch = v20.");
        Replay replay = nodes.replay("lunch", tenth);
        assertThat(texts(replay)).hasSize(4);
        assertThat(texts(replay).get(replay.requestAt(tenth / 1_000)))
                .startsWith("A client writes lunch = v10 ");
    }
}
