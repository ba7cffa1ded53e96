package dev.minidynamo.dashboard.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.process.ControlException;
import dev.minidynamo.process.NodeProcessControl;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mockito.InOrder;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tests the addition of a node. A new node that may have joined the ring must not be left behind as
 * a dead member.
 */
class ControlServiceTest {

    private static final NodeId N2 = new NodeId("n2");

    private final ProcessSupervisor supervisor = mock();
    private final ClusterPoller poller = mock();
    private final NodeProcessControl node = mock();
    private final ControlService control =
            new ControlService(supervisor, mock(), mock(), poller, mock());

    private ClusterSnapshot snapshot = withMembers("n1");

    private static ClusterSnapshot withMembers(String... ids) {
        List<ClusterConfig.Member> members =
                Stream.of(ids)
                        .map(id -> new ClusterConfig.Member(new NodeId(id), id + ":1", "", null))
                        .toList();
        return new ClusterSnapshot(
                0, new Ring(new ClusterConfig("demo", members, 1, 1, 1, 1)), List.of(), List.of());
    }

    @BeforeEach
    void planTheNode() {
        when(poller.snapshot()).thenAnswer(_ -> snapshot);
        when(supervisor.add(any(), any())).thenReturn(node);
        when(node.id()).thenReturn(N2);
    }

    private void nodeIs(ProcessState state) {
        when(node.view())
                .thenReturn(new NodeProcessView(N2, "n2:1", state, null, 0, null, 0, "", true));
    }

    @Test
    void aNodeThatTakesTooLongKeepsRunning() {
        nodeIs(ProcessState.UP);

        assertThatThrownBy(() -> control.add("n2", Duration.ZERO))
                .hasMessageContaining("keeps trying");

        verify(node, never()).stop();
        verify(supervisor, never()).remove(any());
    }

    @Test
    void anInterruptEndsTheWaitAndLeavesTheNodeRunning() {
        nodeIs(ProcessState.UP);
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> control.add("n2", Duration.ofDays(1)))
                    .hasMessageContaining("keeps trying");
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        verify(node, never()).stop();
    }

    @Test
    void aMemberIsNotRemovedWhileAnotherIsDown() {
        show(ProcessState.KILLED, NodeCondition.DOWN, "n1", "n2", "n3");

        assertThatThrownBy(() -> control.remove("n3", false))
                .hasMessage(
                        "n3 can be removed only while all others are up, but n2 is down. Press Heal"
                                + " all first.");
        assertThatThrownBy(() -> control.planToRemove("n3")).hasMessageContaining("Heal all");
        assertThat(control.planToRemove("n2").dead()).isTrue();
    }

    @Test
    void anActionEndsWithAPollEvenIfItFails() {
        nodeIs(ProcessState.UP);
        when(supervisor.node(N2)).thenReturn(node);
        when(supervisor.act(any(), any())).thenThrow(new ControlException("Too late."));

        assertThatThrownBy(() -> control.act("n2", NodeProcessControl.Action.KILL))
                .hasMessage("Too late.");

        InOrder order = inOrder(supervisor, poller);
        order.verify(supervisor).act(any(), any());
        order.verify(poller).look();
    }

    @Test
    void aNodeThatCrashesJustAsItJoinsIsStartedAgain() {
        nodeIs(ProcessState.CRASHED);
        doAnswer(_ -> snapshot = withMembers("n1", "n2")).when(node).stop();

        assertThat(control.add("n2")).startsWith("n2 has joined");

        verify(node).act(NodeProcessControl.Action.RESTART);
        verify(supervisor, never()).remove(any());
    }

    @Test
    void aNodeThatWasKilledBeforeItJoinedLetsOthersJoin() {
        show(ProcessState.UP, NodeCondition.STARTING, "n1");
        assertThatThrownBy(control::requireJoinPossible).hasMessageContaining("n2 is starting");

        show(ProcessState.KILLED, NodeCondition.DOWN, "n1", "n2");
        assertThatThrownBy(control::requireJoinPossible).hasMessageContaining("n2 is down");

        show(ProcessState.KILLED, NodeCondition.DOWN, "n1");
        assertThatCode(control::requireJoinPossible).doesNotThrowAnyException();
    }

    private void show(ProcessState state, NodeCondition condition, String... members) {
        nodeIs(state);
        NodeSnapshot n2 =
                new NodeSnapshot(node.view(), condition, 0, NodeSnapshot.LastReport.NOTHING);
        snapshot = new ClusterSnapshot(0, withMembers(members).ring(), List.of(n2), List.of());
    }
}
