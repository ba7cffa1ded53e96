package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.system.support.ParallelClients;
import dev.minidynamo.system.support.RealCluster;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A counter that clients at all nodes increment at once, by conditional writes. Its value has a
 * line with the id of each increment, so a client finds its number even after an unknown outcome.
 */
final class ContendedCounter {

    private static final int CLIENTS_PER_NODE = 2;
    private static final int INCREMENTS_PER_CLIENT = 4;

    private final RealCluster cluster;
    private final AtomicInteger clients = new AtomicInteger();

    /** For each number that a client has got from the counter, the id of its increment. */
    private final Map<Integer, String> idsByNumber = new ConcurrentSkipListMap<>();

    ContendedCounter(RealCluster cluster) {
        this.cluster = cluster;
    }

    /** Fails unless every client finishes, and each increment so far has been counted once. */
    void incrementAtAllNodes() throws InterruptedException {
        List<String> nodes = cluster.ids();
        ParallelClients.inParallel(
                CLIENTS_PER_NODE * nodes.size(),
                () -> {
                    int client = clients.getAndIncrement();
                    String node = nodes.get(client % nodes.size());
                    for (int i = 0; i < INCREMENTS_PER_CLIENT; i++) {
                        String id = "increment %d of client %d at %s".formatted(i, client, node);
                        cluster.await(id + " is counted", () -> tryIncrement(node, id));
                    }
                });
        for (String node : nodes) {
            assertThat(cluster.send("GET", url(node), null).body().lines())
                    .as("the counter at " + node)
                    .containsExactlyElementsOf(idsByNumber.values());
        }
    }

    private boolean tryIncrement(String node, String id) {
        HttpResponse<String> read = cluster.send("GET", url(node), null);
        assertThat(read.statusCode()).as(read.body()).isIn(200, 404, 503);
        if (read.statusCode() == 503) {
            return false;
        }
        boolean exists = read.statusCode() == 200;
        String value = exists ? read.body() : "";
        List<String> counted = value.lines().toList();
        if (counted.contains(id)) {
            handOut(counted.indexOf(id), id);
            return true;
        }
        HttpResponse<String> written =
                cluster.send(
                        "PUT",
                        url(node),
                        value + id + "\n",
                        exists ? "If-Match" : "If-None-Match",
                        exists ? read.headers().firstValue("ETag").orElseThrow() : "*");
        assertThat(written.statusCode()).as(written.body()).isIn(204, 412, 503);
        assertThat(written.body()).doesNotContain("upgrade");
        if (written.statusCode() != 204) {
            return false;
        }
        handOut(counted.size(), id);
        return true;
    }

    private void handOut(int number, String id) {
        assertThat(idsByNumber.put(number, id))
                .as("the other holder of the number of " + id)
                .isNull();
    }

    private String url(String node) {
        return cluster.url(node) + "/kv/counter?mode=strict&timeout=7000";
    }
}
