package dev.minidynamo.dashboard.live;

import dev.minidynamo.api.KeyLine;
import dev.minidynamo.api.ValueLabel;
import dev.minidynamo.client.ClientException;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.QuorumChoice;
import dev.minidynamo.client.Server;
import dev.minidynamo.client.ServerAnswer;
import dev.minidynamo.dashboard.cluster.ClusterPoller;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.copies.TrafficKeys;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Service;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates traffic that is slow enough to watch: twice a second, it reads one of a few keys and
 * writes the next word into it. Each key is always sent to the same coordinator, so that only one
 * node keeps a hint for it.
 *
 * <p>Its values have a content type of their own. If the read finds another client's value, the
 * traffic leaves the key alone and continues with another name, such as {@code traffic/tea-2}.
 *
 * <p>A request that gets no answer is repeated through another node, as client libraries do. It
 * fails if a node refuses it, or if no node answers.
 */
@Service
public final class TrafficGenerator {

    /** The time between two writes. It is long enough for a viewer to follow each write. */
    private static final Duration INTERVAL = Duration.ofMillis(500);

    /** The number of writes after which the traffic ends by itself, in case nobody turns it off. */
    private static final int WRITES_IN_TEN_MINUTES = 1_200;

    /** A key, and the words that it gets in turn. */
    private record Subject(String name, List<String> words) {

        Subject(String name, String words) {
            this(name, List.of(words.split(" ")));
        }
    }

    private static final List<Subject> SUBJECTS =
            List.of(
                    new Subject("tea", "green black mint chai white sage rose"),
                    new Subject("fruit", "pear plum kiwi fig lime date apple"),
                    new Subject("bread", "rye pita naan bagel toast spelt roll"),
                    new Subject("herb", "basil dill chive sorrel cress anise bay"),
                    new Subject("color", "red blue pink gold gray teal olive"));

    /**
     * The maximum time to wait for an answer. A running node answers every request within two
     * seconds.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /**
     * The time to live of a key. It removes keys that the dashboard cannot delete: those of a
     * dashboard that was killed. It is much longer than a run and than any link fault, because a
     * copy that expires on the other side of a split looks as if the split had destroyed it.
     */
    static final Duration TTL = Duration.ofHours(1);

    /** The time for which a failed delete is repeated. After it, the key is left to expire. */
    private static final Duration DELETE_RETRY_TIMEOUT = Duration.ofMinutes(1);

    private final ClusterPoller poller;
    private final NodeClient http;
    private final int maxWrites;
    private final Duration interval;
    private @Nullable Run run;
    private volatile QuorumChoice quorum = QuorumChoice.DEFAULT;
    private volatile boolean closing;

    @Autowired
    public TrafficGenerator(ClusterPoller poller, NodeClient http, ProcessSupervisor supervisor) {
        this(poller, http, WRITES_IN_TEN_MINUTES, INTERVAL);
        supervisor.beforeClose(this::close);
    }

    TrafficGenerator(ClusterPoller poller, NodeClient http, int maxWrites, Duration interval) {
        this.poller = poller;
        this.http = http;
        this.maxWrites = maxWrites;
        this.interval = interval;
    }

    /** Switches the traffic on. If it is on already, it goes on with this quorum. */
    public synchronized void start(QuorumChoice chosen) {
        quorum = chosen;
        if (run == null || !run.on) {
            run = new Run();
            run.thread.start();
            poller.pollSoon();
        }
    }

    /** Returns the highest R and W that the nodes accept, which is N. */
    public int maxQuorum() {
        return poller.snapshot().config().n();
    }

    /** Switches the traffic off. Its keys are then deleted in the background. */
    public synchronized void stop() {
        if (run != null) {
            run.on = false;
            poller.pollSoon();
        }
    }

    /**
     * Switches the traffic off and waits until its keys are deleted, but only for a few seconds.
     */
    public void stopAndWait() {
        stop();
        Run last = lastRun();
        try {
            if (last != null) {
                last.thread.join(TIMEOUT.multipliedBy(2));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void close() {
        closing = true;
        stopAndWait();
    }

    private synchronized @Nullable Run lastRun() {
        return run;
    }

    /** Returns how many keys the traffic may have in the store now. */
    int keyCount() {
        Run last = lastRun();
        return last != null && last.thread.isAlive() ? SUBJECTS.size() : 0;
    }

    TrafficView view() {
        Run last = lastRun();
        return last == null
                ? TrafficView.NEVER_ON
                : new TrafficView(
                        last.on,
                        DisplayFormat.number(last.succeeded.get()),
                        DisplayFormat.number(last.failed.get()),
                        last.state(),
                        last.failure,
                        quorum);
    }

    /** A run of the traffic, from switching it on to switching it off. */
    private final class Run {

        /**
         * The current suffix of each subject's key, such as 2 for {@code tea-2}. It increases
         * whenever another client has written to the key.
         */
        private final Map<Subject, Integer> numbers = new ConcurrentHashMap<>();

        /** The subjects whose last turn has failed. */
        private final Set<Subject> failing = ConcurrentHashMap.newKeySet();

        private final AtomicLong succeeded = new AtomicLong();
        private final AtomicLong failed = new AtomicLong();
        private final Thread thread =
                Thread.ofPlatform().daemon().name("traffic").unstarted(this::go);
        private volatile String failure = "";
        private volatile boolean on = true;

        /**
         * Returns "ok", "failing" or "recovered". The traffic has recovered once every key with a
         * failed request has been read and written again.
         */
        String state() {
            if (failed.get() == 0) {
                return "ok";
            }
            return failing.isEmpty() ? "recovered" : "failing";
        }

        private void go() {
            try {
                try (ExecutorService threads = Executors.newCachedThreadPool()) {
                    for (int i = 0; on && i < maxWrites; i++) {
                        int number = i;
                        threads.execute(() -> readAndWrite(number));
                        Thread.sleep(interval);
                    }
                    on = false;
                } // waits for every answer, so that no write follows the deletes
                removeKeys();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private void readAndWrite(int turn) {
            int index = turn % SUBJECTS.size();
            Subject subject = SUBJECTS.get(index);
            int number = numbers.getOrDefault(subject, 1);
            String key = key(subject, number);
            try {
                ServerAnswer read = send(index, KeyLine.get(utf8(key)), quorum.forRead());
                succeeded.incrementAndGet();
                if (read.status() != HttpStatus.NOT_FOUND.value() && !isWrittenByTraffic(read)) {
                    numbers.put(subject, number + 1);
                    return;
                }
                String word = nextWord(key, subject, turn / SUBJECTS.size());
                KeyLine put = KeyLine.put(utf8(key), utf8(word), TrafficKeys.CONTENT_TYPE);
                send(
                        index,
                        put.replacing(read.context()),
                        quorum.forWrite().ttl(String.valueOf(TTL.toSeconds())));
                succeeded.incrementAndGet();
                failing.remove(subject);
            } catch (IOException e) {
                failing.add(subject);
                failure = "Last failure: " + e.getMessage();
                failed.incrementAndGet();
            }
        }

        /**
         * Deletes the keys. Repeats a failed delete for {@link #DELETE_RETRY_TIMEOUT}, or until
         * another run has taken the keys over.
         */
        private void removeKeys() throws InterruptedException {
            long deadline = System.nanoTime() + DELETE_RETRY_TIMEOUT.toNanos();
            int turn = 0;
            while (turn < SUBJECTS.size() && System.nanoTime() < deadline && equals(lastRun())) {
                Subject subject = SUBJECTS.get(turn);
                byte[] key = utf8(key(subject, numbers.getOrDefault(subject, 1)));
                try {
                    ServerAnswer read = send(turn, KeyLine.get(key), KeyQuery.NONE);
                    if (isWrittenByTraffic(read)) {
                        send(turn, KeyLine.delete(key).replacing(read.context()), KeyQuery.NONE);
                    }
                    turn++;
                } catch (IOException e) {
                    if (closing) {
                        return;
                    }
                    Thread.sleep(interval.multipliedBy(2));
                }
            }
        }
    }

    private static String key(Subject subject, int number) {
        return TrafficKeys.PREFIX + subject.name + (number == 1 ? "" : "-" + number);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Chooses the next value of a key. Skips the words that some node still has, because its old
     * copy would then look current.
     */
    private String nextWord(String key, Subject subject, int round) {
        ClusterSnapshot snapshot = poller.snapshot();
        List<String> words = new ArrayList<>(subject.words);
        Collections.rotate(words, -round);
        List<String> storedWords =
                snapshot.copies().compare(Key.utf8(key), snapshot.ring()).holdings().stream()
                        .flatMap(holding -> Stream.ofNullable(holding.copy()))
                        .map(copy -> ValueLabel.newest(copy).text())
                        .toList();
        return words.stream()
                .filter(word -> !storedWords.contains(word))
                .findFirst()
                .orElse(words.getFirst());
    }

    private static boolean isWrittenByTraffic(ServerAnswer read) {
        String type = read.http().header("Content-Type");
        return read.http().ok() && String.valueOf(type).endsWith("writer=traffic");
    }

    /**
     * Sends a request through the node whose turn it is. If that node does not answer, tries the
     * next one. If the request fails, throws an exception with a sentence for the page.
     */
    private ServerAnswer send(int turn, KeyLine request, KeyQuery query) throws IOException {
        List<Server> nodes =
                poller.snapshot().nodes().stream()
                        .filter(node -> node.answering() && !node.condition().stopped())
                        .map(NodeSnapshot::server)
                        .collect(Collectors.toCollection(ArrayList::new));
        Collections.rotate(nodes, -turn);
        ServerAnswer answer;
        try {
            answer = new KeyClient(http, () -> nodes, TIMEOUT).send(request, query);
        } catch (ClientException noAnswer) {
            throw new IOException("No node answers.", noAnswer);
        }
        if (!answer.succeeded()) {
            throw new IOException(answer.http().refusal(answer.server().name()));
        }
        return answer;
    }
}
