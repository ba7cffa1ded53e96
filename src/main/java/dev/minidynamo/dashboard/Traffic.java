package dev.minidynamo.dashboard;

import dev.minidynamo.client.NodeHttp;
import dev.minidynamo.client.NodeHttp.Answer;
import dev.minidynamo.client.NodeHttp.Body;
import dev.minidynamo.processes.Fleet;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Service;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A steady load that shows what a fault does to clients: it writes a few keys through all nodes in
 * turn, and reads each key through the next node.
 *
 * <p>A request that gets no answer is repeated through another node, as client libraries do. It
 * fails if a node refuses it, or if no node answers.
 */
@Service
public final class Traffic {

    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int REQUESTS_IN_TEN_MINUTES = 6_000;
    private static final int KEYS = 10;

    /**
     * The maximum time to wait for an answer. A running node answers every request within two
     * seconds.
     */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    /**
     * The time to live of a key. It removes keys that the dashboard cannot delete: those of a
     * dashboard that was killed, and a write that a paused node received and carries out when it is
     * resumed.
     */
    private static final Duration TTL = Duration.ofMinutes(1);

    private final ClusterWatch watch;
    private final NodeHttp http;
    private final int requests;
    private final Duration pause;
    private @Nullable Run run;
    private volatile boolean closing;

    @Autowired
    public Traffic(ClusterWatch watch, NodeHttp http, Fleet fleet) {
        this(watch, http, REQUESTS_IN_TEN_MINUTES, PAUSE);
        fleet.beforeClose(this::close);
    }

    Traffic(ClusterWatch watch, NodeHttp http, int requests, Duration pause) {
        this.watch = watch;
        this.http = http;
        this.requests = requests;
        this.pause = pause;
    }

    /** Switches the traffic on, unless it is on already. */
    synchronized void start() {
        if (run == null || !run.on) {
            run = new Run();
            run.thread.start();
            watch.lookSoon();
        }
    }

    /** Switches the traffic off. Its keys are then deleted in the background. */
    synchronized void stop() {
        if (run != null) {
            run.on = false;
            watch.lookSoon();
        }
    }

    /**
     * Switches the traffic off and waits until its keys are deleted, but only for a few seconds.
     */
    void stopAndWait() {
        stop();
        Run last = last();
        try {
            if (last != null) {
                last.thread.join(PATIENCE.multipliedBy(2));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void close() {
        closing = true;
        stopAndWait();
    }

    private synchronized @Nullable Run last() {
        return run;
    }

    /** Returns how many keys the traffic may have in the store now. */
    int keys() {
        Run last = last();
        return last != null && last.thread.isAlive() ? KEYS : 0;
    }

    /**
     * Returns the texts about the traffic that the page shows, by name, like {@link LiveValues}.
     */
    Map<String, String> values() {
        Run last = last();
        boolean on = last != null && last.on;
        return Map.of(
                "traffic.on",
                String.valueOf(on),
                "traffic.next",
                String.valueOf(!on),
                "traffic.text",
                last == null ? "" : last.counts(),
                "traffic.failure",
                last == null ? "" : last.failure);
    }

    /**
     * A run of the traffic, from switching it on to switching it off. Each run has its own keys.
     */
    private final class Run {

        private final String prefix =
                "traffic:" + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX) + ":";
        private final AtomicLong succeeded = new AtomicLong();
        private final AtomicLong failed = new AtomicLong();
        private final Thread thread =
                Thread.ofPlatform().daemon().name("traffic").unstarted(this::go);
        private volatile String failure = "";
        private volatile boolean on = true;

        String counts() {
            String good = Words.number(succeeded.get());
            String counts = good + " succeeded, " + Words.number(failed.get()) + " failed";
            return on ? counts : counts + "; its keys are removed";
        }

        private void go() {
            try {
                try (ExecutorService threads = Executors.newCachedThreadPool()) {
                    for (int i = 0; on && i < requests; i++) {
                        int number = i;
                        threads.execute(() -> request(number));
                        Thread.sleep(pause);
                    }
                    on = false;
                } // waits for every answer, so that no write follows the deletes
                removeKeys();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        /** Writes a key if the number is even, and reads the same key if it is odd. */
        private void request(int number) {
            int pair = number / 2;
            String path = path(pair % KEYS);
            try {
                if (number % 2 == 0) {
                    Body value = Body.of("text/plain", "write " + pair);
                    send(pair, "PUT", path + "&ttl=" + TTL.toSeconds(), value);
                } else {
                    send(pair + 1, "GET", path, null);
                }
                succeeded.incrementAndGet();
            } catch (IOException e) {
                failure = "Last failure: " + e.getMessage();
                failed.incrementAndGet();
            }
        }

        private String path(int key) {
            return "/kv?key=" + TypedKey.encode(prefix + key);
        }

        /** Deletes the keys. Repeats a failed delete until the time to live of the keys is over. */
        private void removeKeys() throws InterruptedException {
            long deadline = System.nanoTime() + TTL.toNanos();
            for (int key = 0; key < KEYS && System.nanoTime() < deadline; ) {
                try {
                    send(key, "DELETE", path(key), null);
                    key++;
                } catch (IOException e) {
                    if (closing) {
                        return;
                    }
                    Thread.sleep(pause.multipliedBy(10));
                }
            }
        }
    }

    /**
     * Sends a request through the node whose turn it is. If that node does not answer, tries the
     * next one. If the request fails, throws an exception with a sentence for the page.
     */
    private void send(int turn, String method, String path, @Nullable Body body)
            throws IOException {
        List<NodeSnapshot> nodes =
                watch.snapshot().nodes().stream()
                        .filter(node -> node.answering() && !node.condition().stopped())
                        .toList();
        for (int i = 0; i < nodes.size(); i++) {
            NodeSnapshot node = nodes.get((turn + i) % nodes.size());
            Answer answer;
            try {
                answer = http.send(method, node.view().address(), path, body, PATIENCE);
            } catch (IOException e) {
                continue;
            }
            if (!answer.ok() && answer.status() != HttpStatus.NOT_FOUND.value()) {
                throw new IOException(answer.refusal(node.id()));
            }
            return;
        }
        throw new IOException("No node answers.");
    }
}
