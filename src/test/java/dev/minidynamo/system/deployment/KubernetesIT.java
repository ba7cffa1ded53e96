package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RealProcess;
import dev.minidynamo.system.support.TestRequests;

import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.json.JsonMapper;

import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Tests the life cycle of a cluster on Kubernetes, with the test itself in the role of Kubernetes.
 * The processes are configured as {@code deploy/kubernetes} specifies. They all run on one machine,
 * so each node has its own port instead of its own address.
 */
class KubernetesIT {

    private static final int KEYS = 60;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /**
     * The time within which the nodes must find a pod at its new address. It is less than the 30
     * seconds for which Java usually caches the address of a host.
     */
    private static final Duration SOON = Duration.ofSeconds(15);

    private final RealFolder folder = RealFolder.create();
    private final List<Integer> ports = RealFolder.freePorts(6);

    /** The address of each pod. On Linux, a machine has all addresses that begin with 127. */
    private final List<String> hosts = new ArrayList<>(Collections.nCopies(6, "127.0.0.1"));

    private final List<SimulatedPod> nodes = new ArrayList<>();
    private final SimulatedPod dashboard =
            new SimulatedPod(
                    "dashboard", KubernetesFiles.pod("Deployment"), this::here, folder.path());
    private final TestRequests requests = new TestRequests("the secret");
    private final TestRequests probes = new TestRequests(null);

    @AfterEach
    void end() throws Exception {
        dashboard.stop();
        for (SimulatedPod node : nodes) {
            node.stop();
        }
        requests.close();
        probes.close();
        folder.remove();
    }

    @Test
    void aClusterStartsGrowsToFiveAndGoesBackToThree() throws Exception {
        folder.write("nodes.json", here(KubernetesFiles.read("nodes.json")));
        scale(1);
        until(
                "the first node waits for the others",
                () ->
                        send("GET", 0, "/actuator/health/readiness", null)
                                .body()
                                .contains("dynamo-1 and dynamo-2 have not answered yet"));
        scale(3);
        awaitSettled(3);
        for (int i = 0; i < KEYS; i++) {
            assertThat(put(i % 3, "key-" + i)).isEqualTo(204);
        }

        dashboard.start();
        scale(5);
        awaitSettled(5);
        until("the dashboard shows them", () -> state().contains("5 of 5 nodes up"));

        assertThat(execute("nodes", "remove", "dynamo-4", "dynamo-3")).isZero();
        for (SimulatedPod left : nodes.subList(3, 5)) {
            assertThat(left.exitStatus()).isZero();
            // Kubernetes restarts every container that exits.
            left.start();
        }
        scale(3);
        awaitSettled(3);

        SimulatedPod restarted = nodes.get(2);
        assertThat(restarted.stop()).isTrue();
        hosts.set(2, "127.0.0.2");
        folder.write("hosts", hosts());
        restarted.start();
        until("it answers", () -> send("GET", 2, "/health", null).statusCode() == 200);
        await("the others look its new address up")
                .atMost(SOON)
                .until(() -> restarted.isReady(probes, address(2)));
        assertThat(send("GET", 0, "/kv/key-0?r=3", null).statusCode()).isEqualTo(200);
        for (int i = 0; i < KEYS; i++) {
            assertThat(send("GET", i % 3, "/kv/key-" + i, null).body()).isEqualTo("key-" + i);
        }
    }

    /** Changes the number of pods: starts the missing ones all at once, or stops the last ones. */
    private void scale(int replicas) throws InterruptedException {
        while (nodes.size() > replicas) {
            assertThat(nodes.removeLast().stop()).as("it ends in time").isTrue();
        }
        int before = nodes.size();
        for (int i = before; i < replicas; i++) {
            int pod = i;
            String data = folder.path() + "/data/dynamo-" + i;
            nodes.add(
                    new SimulatedPod(
                            "dynamo-" + i,
                            KubernetesFiles.pod("StatefulSet"),
                            text ->
                                    here(text)
                                            .replace("0.0.0.0:9001", address(pod))
                                            .replace("=/data", "=" + data),
                            folder.path()));
        }
        folder.write("hosts", hosts());
        nodes.subList(before, nodes.size()).forEach(SimulatedPod::start);
    }

    /** Returns a hosts file with the names of all existing pods, whether they are ready or not. */
    private String hosts() {
        StringBuilder text = new StringBuilder("127.0.0.1 localhost\n");
        for (int i = 0; i < nodes.size(); i++) {
            text.append(hosts.get(i)).append(" dynamo-").append(i).append(".dynamo\n");
        }
        return text.toString();
    }

    /** Replaces the addresses and paths of the containers in a text by those on this machine. */
    private String here(String text) {
        String here =
                text.replace("=/config", "=" + folder.path())
                        .replace("--drain=6s", "--drain=1s")
                        .replace("0.0.0.0:8080", "127.0.0.1:" + ports.getLast());
        for (int i = 0; i < ports.size(); i++) {
            String name = "dynamo-" + i + ".dynamo:";
            here = here.replace(name + "9001", name + ports.get(i));
        }
        return here;
    }

    private String address(int node) {
        return hosts.get(node) + ":" + ports.get(node);
    }

    private void awaitSettled(int members) {
        for (int i = 0; i < members; i++) {
            int node = i;
            until(
                    "dynamo-" + node + " is ready",
                    () -> nodes.get(node).isReady(probes, address(node)));
        }
        assertThat(execute("status", "--wait=25")).as(folder::logs).isZero();
        assertThat(
                        JsonMapper.shared()
                                .readTree(send("GET", 0, "/admin/ring", null).body())
                                .path("nodes"))
                .hasSize(members);
    }

    private void until(String what, Callable<Boolean> condition) {
        try {
            await(what).atMost(TIMEOUT).ignoreExceptions().until(condition);
        } catch (ConditionTimeoutException late) {
            throw new AssertionError(folder.logs(), late);
        }
    }

    /** Runs a command as {@code kubectl exec dynamo-0} would, and returns its exit status. */
    private int execute(String... words) {
        List<String> command = new ArrayList<>(List.of(words));
        command.add("--url=127.0.0.1:" + ports.getFirst());
        List<String> jvm = new ArrayList<>(ClusterPlan.JVM_FLAGS);
        jvm.add("-Djdk.net.hosts.file=" + folder.path().resolve("hosts"));
        return RealProcess.startFast(
                        jvm,
                        command,
                        nodes.getFirst().variables(),
                        folder.path().resolve("exec.log"))
                .exitStatus();
    }

    private int put(int node, String key) {
        return send("PUT", node, "/kv/" + key, key).statusCode();
    }

    private String state() throws UncheckedIOException {
        return requests.send(
                        "GET",
                        "http://127.0.0.1:" + ports.getLast() + "/events/state?page=live",
                        null)
                .body();
    }

    private HttpResponse<String> send(String method, int node, String path, String body) {
        return requests.send(method, "http://" + address(node) + path, body);
    }
}
