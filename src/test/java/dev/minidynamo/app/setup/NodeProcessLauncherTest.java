package dev.minidynamo.app.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;

import dev.minidynamo.api.ThreadLimit;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.config.Settings;
import dev.minidynamo.config.SettingsBinder;
import dev.minidynamo.process.ChildProcessStarter;
import dev.minidynamo.process.NodeLaunchSpec;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.server.runtime.ServerProcess;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.system.support.RealFolder;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.StandardEnvironment;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;

@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class NodeProcessLauncherTest {

    private static final NodeId N1 = new NodeId("n1");

    /**
     * The order matters, because a script may wait for the report that a node is up, and then use
     * the dashboard at once.
     */
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "there is no sleep")
    void aNodeIsNotSaidToBeUpBeforeItsDashboardListens(CapturedOutput output) throws IOException {
        HttpServer node =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext(
                "/health",
                exchange -> {
                    exchange.sendResponseHeaders(200, -1);
                    exchange.close();
                });
        node.start();
        String address = "127.0.0.1:" + node.getAddress().getPort();
        NodeProcessLauncher nodes = new NodeProcessLauncher(settings(), clusterAt(address));
        try (ProcessSupervisor supervisor = start(nodes, address, "sleep", "60")) {
            await().until(() -> supervisor.views().getFirst().state() == ProcessState.UP);
            assertThat(output).contains("n1 is starting").doesNotContain("is up");
            nodes.awaitUp();
            assertThat(output).contains("n1 is up after");
        } finally {
            node.stop(0);
        }
    }

    /**
     * If a node's Java cannot start for lack of threads, the node cannot report the limit, so its
     * parent process has to.
     */
    @ParameterizedTest
    @CsvSource({"'', true", "'12:00:00.000 WARN  A key is named ', false"})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "there is no echo")
    void theLimitOnThreadsIsNamedIfTheJavaOfANodeWarnsOfIt(
            String prefix, boolean named, CapturedOutput output) {
        ThreadLimit.nameNextRefusal();
        String warning =
                "[0.038s][warning][os,thread] Failed to start thread \"VM Thread\" - pthread_create"
                        + " failed (EAGAIN) for attributes: stacksize: 1024k, detached.";
        String address = "127.0.0.1:" + RealFolder.freePorts(1).getFirst();
        NodeProcessLauncher nodes = new NodeProcessLauncher(settings(), clusterAt(address));
        try (var _ = start(nodes, address, "echo", prefix + warning + "\nthe next line")) {
            await().until(() -> output.getOut().contains("the next line"));
        }

        assertThat(output.getErr().contains("ulimit -u")).isEqualTo(named);
    }

    @Test
    void theLinesOfNodesWithNamesOfAnyLengthStandBelowEachOther(CapturedOutput output) {
        String longName = "a-node_with.32-characters-in-it_";
        ClusterConfig cluster =
                new ClusterConfig(
                        "test",
                        List.of(
                                new ClusterConfig.Member(new NodeId("a"), "h:1", "", null),
                                new ClusterConfig.Member(new NodeId(longName), "h:2", "", null)),
                        8,
                        1,
                        1,
                        1);
        NodeProcessLauncher nodes = new NodeProcessLauncher(settings(), cluster);
        nodes.printFrom("a", "one");
        nodes.printFrom(longName, "two");
        assertThat(output.getOut().lines())
                .containsSubsequence("a" + " ".repeat(31) + " | one", longName + " | two");
    }

    private static ClusterConfig clusterAt(String address) {
        return new ClusterConfig(
                "test", List.of(new ClusterConfig.Member(N1, address, "", null)), 8, 1, 1, 1);
    }

    /** Starts a command in the place of a node. */
    private static ProcessSupervisor start(
            NodeProcessLauncher nodes, String address, String... command) {
        BeanFactory beans =
                new StaticListableBeanFactory(
                        Map.of(
                                "process",
                                ServerProcess.JVM,
                                "starter",
                                new ChildProcessStarter(arguments -> arguments)));
        return nodes.start(
                List.of(new NodeLaunchSpec(N1, address, List.of(command))),
                Membership.of(clusterAt(address)),
                new NodeClient(null, null, null),
                null,
                beans);
    }

    private static Settings settings() {
        return SettingsBinder.bind(new StandardEnvironment(), Settings.class);
    }
}
