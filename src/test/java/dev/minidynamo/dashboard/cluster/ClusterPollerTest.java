package dev.minidynamo.dashboard.cluster;

import static org.junit.jupiter.api.Assertions.assertTimeout;

import dev.minidynamo.client.NodeClient;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;

class ClusterPollerTest {

    @Test
    void theStartDoesNotWaitForTheReportOfANodeThatIsNotUp() {
        ClusterConfig.Member down =
                new ClusterConfig.Member(new NodeId("n1"), "127.0.0.1:1", "", null);
        ClusterConfig cluster = new ClusterConfig("test", List.of(down), 1, 1, 1, 1);
        NodeClient http = new NodeClient(null, null, null);
        try (ProcessSupervisor supervisor = ProcessSupervisor.ofAgents(cluster, http)) {
            ClusterPoller poller = new ClusterPoller(cluster, supervisor, http);

            assertTimeout(Duration.ofSeconds(15), poller::awaitReports);
        }
    }
}
