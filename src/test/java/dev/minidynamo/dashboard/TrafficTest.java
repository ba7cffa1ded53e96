package dev.minidynamo.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.client.NodeHttp;
import dev.minidynamo.model.ClusterConfig;
import dev.minidynamo.model.ClusterConfig.Member;
import dev.minidynamo.model.NodeId;
import dev.minidynamo.processes.Fleet;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;

/** A run of twenty requests, which writes and reads each of the ten keys once. */
class TrafficTest {

    private final FakeNodes nodes = new FakeNodes();
    private final NodeHttp http = new NodeHttp(null, null, null);
    private Fleet fleet;
    private ClusterWatch watch;
    private Traffic traffic;

    TrafficTest() throws IOException {}

    @BeforeEach
    void theNodesHaveAnswered() {
        ClusterConfig cluster =
                new ClusterConfig(
                        "demo",
                        nodes.all().stream()
                                .map(node ->
                                        new Member(new NodeId(node.id()), node.address(), "", null))
                                .toList(),
                        64,
                        3,
                        2,
                        2);
        fleet = Fleet.ofAgents(cluster, http);
        fleet.start();
        watch = new ClusterWatch(cluster, fleet, http);
        await().until(() -> {
            watch.look();
            return watch.snapshot().up() == 3;
        });
        traffic = new Traffic(watch, http, 20, Duration.ofMillis(1));
    }

    @AfterEach
    void end() {
        fleet.close();
        nodes.close();
    }

    private String value(String name) {
        return traffic.values().get("traffic." + name);
    }

    private Set<String> keys(String method) {
        return nodes.all().stream()
                .flatMap(node -> node.asked.stream())
                .filter(request -> request.startsWith(method))
                .map(request -> request.substring(method.length()))
                .collect(Collectors.toSet());
    }

    @Test
    void itEndsByItselfAndRemovesItsKeys() {
        assertThat(value("on")).isEqualTo("false");
        traffic.start();
        await().until(() -> keys("DELETE").size() == 10);

        assertThat(value("on")).isEqualTo("false");
        assertThat(value("text")).isEqualTo("20 succeeded, 0 failed; its keys are removed");
        assertThat(keys("DELETE")).isEqualTo(keys("PUT")).isEqualTo(keys("GET"));
        assertThat(nodes.all()).allSatisfy(node -> assertThat(node.asked).hasSizeGreaterThan(8));
    }

    @Test
    void aRequestThatGetsNoAnswerGoesToAnotherNode() {
        nodes.all().get(1).close();
        traffic.start();
        await().until(() -> keys("DELETE").size() == 10);

        assertThat(value("text")).isEqualTo("20 succeeded, 0 failed; its keys are removed");
    }

    @Test
    void aRefusedRequestFailsAndKeysAreRemovedOnceANodeAllowsIt() {
        nodes.all().forEach(node -> node.refuses = true);
        traffic.start();
        await().until(() -> !keys("DELETE").isEmpty());

        assertThat(value("text")).isEqualTo("0 succeeded, 20 failed; its keys are removed");
        assertThat(value("failure")).matches("Last failure: n\\d says: too few replicas");
        nodes.all().forEach(node -> node.refuses = false);
        await().until(() -> keys("DELETE").size() == 10);
    }

    @Test
    void theKeysAreRemovedBeforeTheNodesEnd() {
        new Traffic(watch, http, fleet).start();
        await().until(() -> !keys("PUT").isEmpty());
        fleet.close();

        assertThat(keys("DELETE")).hasSize(10).containsAll(keys("PUT"));
    }
}
