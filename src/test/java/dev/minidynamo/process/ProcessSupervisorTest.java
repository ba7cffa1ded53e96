package dev.minidynamo.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.ExternalProgram;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** How the nodes that are watched follow the ring. */
@Tag("slow")
class ProcessSupervisorTest {

    private static final NodeClient HTTP = new NodeClient(null, null, null);

    /** Plans processes that never answer. */
    private static final NodePlanner PLANNER =
            new NodePlanner() {
                @Override
                public NodeId nextName(ClusterConfig members) {
                    return new NodeId("n" + (members.nodes().size() + 1));
                }

                @Override
                public NodeLaunchSpec planJoin(ClusterConfig members, NodeId id) {
                    return sleeping(id);
                }

                @Override
                public NodeLaunchSpec planRestart(NodeLaunchSpec previous) {
                    return previous;
                }
            };

    private static NodeLaunchSpec sleeping(NodeId id) {
        return new NodeLaunchSpec(id, "127.0.0.1:1", List.of("sleep", "600"));
    }

    private static ClusterConfig cluster(String... ids) {
        List<ClusterConfig.Member> members =
                Stream.of(ids)
                        .map(id -> new ClusterConfig.Member(new NodeId(id), id + ":1", "", null))
                        .toList();
        return new ClusterConfig("demo", members, 1, 1, 1, 1);
    }

    private static Membership ring(long epoch, String... ids) {
        return new Membership(epoch, cluster(ids), null, true);
    }

    private static ProcessSupervisor ofSleepers(Membership ring, String... ids) {
        return ProcessSupervisor.ofProcesses(
                ring,
                Stream.of(ids).map(id -> sleeping(new NodeId(id))).toList(),
                new ChildProcessStarter(command -> command),
                HTTP,
                (node, line) -> {},
                PLANNER);
    }

    private static List<String> names(ProcessSupervisor supervisor) {
        return supervisor.views().stream().map(view -> view.id().value()).toList();
    }

    @BeforeAll
    static void findTheShell() {
        ExternalProgram.SHELL.require();
    }

    @Test
    void joinedNodesAreAddedAndLeftNodesAreRemoved() {
        try (ProcessSupervisor supervisor = ProcessSupervisor.ofAgents(cluster("n1", "n2"), HTTP)) {
            supervisor.updateMembers(ring(0, "n1", "n2", "n3"));
            assertThat(names(supervisor)).containsExactly("n1", "n2", "n3");
            supervisor.updateMembers(ring(0, "n2", "n3"));
            assertThat(names(supervisor)).containsExactly("n2", "n3");
        }
    }

    @Test
    void aNodeThatHasYetToJoinIsKeptAndOneThatLeftIsEnded() {
        try (ProcessSupervisor supervisor = ofSleepers(ring(0, "n1"), "n1")) {
            supervisor.start();
            NodeProcessControl n2 =
                    supervisor.add(cluster("n1"), supervisor.nextName(cluster("n1")));
            assertThat(names(supervisor)).containsExactly("n1", "n2");
            supervisor.updateMembers(ring(0, "n1"));
            assertThat(names(supervisor)).containsExactly("n1", "n2");

            supervisor.updateMembers(ring(0, "n1", "n2"));
            supervisor.updateMembers(ring(0, "n1"));
            assertThat(names(supervisor)).containsExactly("n1");
            await().atMost(Duration.ofSeconds(20))
                    .until(() -> n2.view().state() == ProcessState.STOPPED);
        }
    }

    @Test
    void theEndOfANodeThatHasLeftIsReportedAtOnce() {
        try (ProcessSupervisor supervisor = ofSleepers(ring(0, "n1", "n2"), "n1", "n2")) {
            NodeProcessControl n2 = supervisor.node(new NodeId("n2"));
            supervisor.start();
            supervisor.updateMembers(ring(1, "n1"));
            await().during(Duration.ofMillis(500)).until(() -> n2.view().state().running());

            ProcessHandle.of(n2.view().pid()).orElseThrow().destroy();

            await().atMost(Duration.ofSeconds(3)).until(() -> !n2.view().state().running());
        }
    }

    @Test
    void aNodeThatHasLeftIsStoppedBeforeItsSuccessorStarts() {
        try (ProcessSupervisor supervisor = ofSleepers(ring(0, "n1", "n2"), "n1", "n2")) {
            NodeProcessControl first = supervisor.node(new NodeId("n2"));
            supervisor.start();
            supervisor.updateMembers(ring(1, "n1"));

            NodeProcessControl second = supervisor.add(cluster("n1"), first.id());

            assertThat(first.view().state()).isEqualTo(ProcessState.STOPPED);
            assertThat(second.view().state()).isEqualTo(ProcessState.STARTING);
        }
    }

    @Test
    void aNodeThatTheFileAddsIsKeptWhateverOlderRingsAreReported() {
        try (ProcessSupervisor supervisor = ofSleepers(ring(2, "n1"), "n1", "n2")) {
            supervisor.updateMembers(ring(1, "n1", "n2")); // from the old folder of n2
            supervisor.updateMembers(ring(2, "n1"));

            assertThat(names(supervisor)).containsExactly("n1", "n2");
        }
    }

    @Test
    void anErrorDoesNotEndTheSupervisionOfANode() {
        List<String> crash = List.of("sh", "-c", "exit 3");
        List<NodeLaunchSpec> plans =
                List.of(new NodeLaunchSpec(new NodeId("n1"), "127.0.0.1:1", crash));
        try (ProcessSupervisor supervisor =
                ProcessSupervisor.ofProcesses(
                        ring(0, "n1"),
                        plans,
                        new ChildProcessStarter(command -> command),
                        HTTP,
                        (node, line) -> {},
                        PLANNER)) {
            AtomicInteger starts = new AtomicInteger();
            supervisor.onEvent(event -> {
                if (event.text().startsWith("is starting")) {
                    starts.incrementAndGet();
                } else if (starts.get() == 1 && event.text().startsWith("ended")) {
                    throw new NoClassDefFoundError("as if the jar had been replaced");
                }
            });
            supervisor.start();
            await().atMost(Duration.ofSeconds(20)).until(() -> starts.get() > 1);
        }
    }

    @Test
    void aDashboardWithRemoteAgentsRefusesToStartNodes() {
        try (ProcessSupervisor supervisor = ProcessSupervisor.ofAgents(cluster("n1"), HTTP)) {
            assertThatExceptionOfType(ControlException.class)
                    .isThrownBy(() -> supervisor.nextName(cluster("n1")))
                    .withMessageStartingWith("This dashboard cannot start nodes");
        }
    }
}
