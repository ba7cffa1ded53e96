package dev.minidynamo.dashboard.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.client.NodeApi;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.NodeResult;
import dev.minidynamo.client.Server;
import dev.minidynamo.client.ServerAnswer;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.process.LinkFaultRequest;
import dev.minidynamo.process.NodeProcessControl.Action;
import dev.minidynamo.process.ProcessState;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;

class FaultWaiterTest {

    @ParameterizedTest
    @CsvSource({
        "KILL, DOWN, SUSPECT, UP, n1 does not consider n3 down.",
        "KILL, DOWN, DOWN, UP, ''",
        "RESTART, DOWN, DOWN, UP, n3 does not answer.",
        "RESTART, UP, DOWN, UP, n3 and n1 do not see each other as up.",
        "RESUME, UP, UP, SUSPECT, n3 and n1 do not see each other as up.",
        "RESUME, UP, UP, UP, ''"
    })
    void anActionIsNoticedWhenEveryNodeHasNoticedIt(
            Action action, NodeCondition n3, String n3AtN1, String n1AtN3, String missing) {
        ClusterSnapshot cluster = SampleSnapshots.snapshot(NodeCondition.UP, NodeCondition.UP, n3);
        cluster = withOpinion(cluster, "n1", "n3", n3AtN1);
        cluster = withOpinion(cluster, "n2", "n3", n3.name());
        cluster = withOpinion(cluster, "n3", "n1", n1AtN3);

        assertThat(String.join(" ", FaultWaiter.missingAfter(action, "n3", cluster)))
                .isEqualTo(missing);
    }

    @ParameterizedTest
    @CsvSource({
        "KILL, KILLED, ''",
        "KILL, STARTING, n3 was running again before the others had noticed it.",
        "PAUSE, UP, n3 was running again before the others had noticed it.",
        "PAUSE, KILLED, ''",
        "RESTART, STARTING, ''",
        "RESTART, CRASHED, ''",
        "RESTART, KILLED, n3 has been killed since.",
        "RESUME, PAUSED, n3 has been paused since."
    })
    void theStateOfAProcessShowsThatAnActionHasBeenUndone(
            Action action, ProcessState state, String reason) {
        assertThat(FaultWaiter.undoing(action, "n3", withSilentN3(state)).orElse(""))
                .isEqualTo(reason);
    }

    @ParameterizedTest
    @CsvSource({"DOWN, UP", "UP, DOWN"})
    void aCutIsNoticedOnlyWhenBothOfItsNodesHaveNoticedIt(String n2AtN1, String n1AtN2) {
        ClusterSnapshot cluster = withOpinion(SampleSnapshots.healthy(3), "n1", "n2", n2AtN1);
        ClusterPoller poller = mock();
        when(poller.snapshot()).thenReturn(withOpinion(cluster, "n2", "n1", n1AtN2));
        // This control has no cut in force, so a wait that is not over fails at once.
        FaultWaiter waiter = new FaultWaiter(poller, mock(), mock());
        LinkChange cut =
                new LinkChange(LinkChange.Kind.CUT, List.of(LinkFaultRequest.cut("n1", "n2")));

        assertThatThrownBy(() -> waiter.awaitNoticed(cut))
                .hasMessageEndingWith("ended before the nodes had noticed it.");
    }

    @Test
    void aWaitEndsAtOnceIfTheNodeRefusesTheSecret() {
        ClusterPoller poller = mock();
        NodeClient http = mock();
        NodeApi n3 = mock();
        when(poller.snapshot()).thenReturn(withSilentN3(ProcessState.UP));
        when(http.at(any(), any())).thenReturn(n3);
        when(n3.status())
                .thenReturn(
                        new NodeResult.Refused<>(
                                new ServerAnswer(
                                        new Server("n3", "n3:1"),
                                        new NodeClient.Response(401, ""))));
        FaultWaiter waiter = new FaultWaiter(poller, mock(), http);

        assertThatThrownBy(() -> waiter.awaitNoticed("n3", Action.RESTART))
                .hasMessageContaining("n3 answers with 401");
    }

    private static ClusterSnapshot withSilentN3(ProcessState state) {
        return SampleSnapshots.with(
                SampleSnapshots.healthy(3),
                new NodeSnapshot(
                        SampleSnapshots.view("n3", state, ""),
                        NodeCondition.SUSPECT,
                        0,
                        NodeSnapshot.LastReport.NOTHING));
    }

    private static ClusterSnapshot withOpinion(
            ClusterSnapshot cluster, String node, String peer, String liveness) {
        Map<String, ?> peers = Map.of("peers", List.of(Map.of("id", peer, "liveness", liveness)));
        return SampleSnapshots.told(cluster, node, Map.of("node", node, "peers", peers));
    }
}
