package dev.minidynamo.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;

/** Keys that clients write once each, so that every read of one has a single right answer. */
public final class KeysWrittenOnce {

    private static final int CONNECTIONS = 16;

    private final RealCluster cluster;
    private final Set<Integer> acknowledged = new ConcurrentSkipListSet<>();

    public KeysWrittenOnce(RealCluster cluster) {
        this.cluster = cluster;
    }

    /** Writes a key through a node. Returns the status, or 0 if there was no answer. */
    public int put(String node, int key) {
        return send(node, key).map(HttpResponse::statusCode).orElse(0);
    }

    /** Writes a key through a node, and returns the answer if there was one. */
    public Optional<HttpResponse<String>> send(String node, int key, String... headers) {
        try {
            // The four rounds of a conditional write take seconds on new nodes of a busy machine.
            String url =
                    cluster.url(node)
                            + "/kv/key-"
                            + key
                            + (headers.length > 0 ? "?timeout=9000" : "");
            HttpResponse<String> answer = cluster.send("PUT", url, "value-" + key, headers);
            if (answer.statusCode() == 204) {
                acknowledged.add(key);
            }
            return Optional.of(answer);
        } catch (UncheckedIOException noAnswer) {
            return Optional.empty();
        }
    }

    public int acknowledged() {
        return acknowledged.size();
    }

    /**
     * Asserts that every acknowledged key can be read, each through a different node than it was
     * written through.
     */
    public void areAllThere() throws InterruptedException {
        Set<String> wrong = new ConcurrentSkipListSet<>();
        Integer[] keys = acknowledged.toArray(Integer[]::new);
        AtomicInteger next = new AtomicInteger();
        ParallelClients.inParallel(
                CONNECTIONS,
                () -> {
                    for (int k = next.getAndIncrement();
                            k < keys.length;
                            k = next.getAndIncrement()) {
                        String other = nodeOf(keys[k] + 1);
                        String value = cluster.get(other, "key-" + keys[k]);
                        if (!("value-" + keys[k]).equals(value)) {
                            wrong.add("key-" + keys[k] + " through " + other + " is " + value);
                        }
                    }
                });
        assertThat(wrong).isEmpty();
    }

    /** Returns the node to which clients send a key. The keys are assigned to the nodes in turn. */
    public String nodeOf(int key) {
        return cluster.ids().get(key % cluster.ids().size());
    }
}
