package dev.minidynamo.dashboard.live;

import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.KeyLine;
import dev.minidynamo.api.QuorumSetting;
import dev.minidynamo.api.RequestOutcome;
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
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.copies.TrafficKeys;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Service;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates traffic that is slow enough to watch: twice a second, it reads one of a few keys and
 * writes the next word into it. Each key is always written through the same coordinator, so that
 * only one node keeps a hint for it. It is read through the other nodes in turn, which can have an
 * old copy.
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

    /** The number of settings whose counts are kept. This many fit on the big screen. */
    private static final int MAX_ROWS = 4;

    /** The report of the node that has carried out a request. */
    private record Report(Server coordinator, ExplainResponse response) {

        /** Returns the time in the version, or 0. The writes of a key are seconds apart. */
        long versionMillis() {
            return Objects.requireNonNullElse(response.writtenAtMillis(), 0L);
        }

        String context() {
            return Objects.requireNonNullElse(response.context(), "");
        }

        boolean hasValueOfTraffic() {
            return String.valueOf(response.contentType()).endsWith("writer=traffic");
        }
    }

    private final ClusterPoller poller;
    private final NodeClient http;
    private final int maxWrites;
    private final Duration interval;
    private @Nullable Run run;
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
        if (run == null || !run.on) {
            run = new Run(chosen);
            run.thread.start();
        }
        choose(chosen);
    }

    /** Lets the traffic go on with another quorum. Returns false if the traffic is off. */
    public synchronized boolean choose(QuorumChoice chosen) {
        if (run == null || !run.on) {
            return false;
        }
        if (!settingOf(chosen).equals(settingOf(run.tallies.getLast().choice()))) {
            run.beginTally(chosen);
        }
        poller.pollSoon();
        return true;
    }

    private QuorumSetting settingOf(QuorumChoice choice) {
        ClusterSnapshot cluster = poller.snapshot();
        return new QuorumSetting(
                Objects.requireNonNullElse(choice.r(), cluster.config().r()),
                Objects.requireNonNullElse(choice.w(), cluster.config().w()),
                Objects.requireNonNullElse(choice.mode(), cluster.mode()));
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

    public TrafficView view() {
        Run last = lastRun();
        if (last == null) {
            return TrafficView.NEVER_ON;
        }
        boolean on = last.on;
        List<TrafficTally> tallies = last.tallies;
        List<TrafficView.Row> rows =
                tallies.stream()
                        .map(tally ->
                                new TrafficView.Row(settingOf(tally.choice()), tally.counts()))
                        .toList();
        return new TrafficView(
                on,
                rows,
                tallies.getLast().failure(),
                on && !rows.getLast().setting().equals(settingOf(QuorumChoice.DEFAULT)));
    }

    /** A run of the traffic, from switching it on to switching it off. */
    private final class Run {

        /**
         * The current suffix of each subject's key, such as 2 for {@code tea-2}. It increases
         * whenever another client has written to the key.
         */
        private final Map<Subject, Integer> numbers = new ConcurrentHashMap<>();

        /** For each key, the coordinator of its last successful write. */
        private final Map<String, Server> lastWriters = new ConcurrentHashMap<>();

        private final Thread thread =
                Thread.ofPlatform().daemon().name("traffic").unstarted(this::go);

        /** The last tally is the current one. */
        private volatile List<TrafficTally> tallies;

        private volatile boolean on = true;

        Run(QuorumChoice choice) {
            tallies = List.of(new TrafficTally(choice));
        }

        /**
         * Drops a setting that has not reached every key, because a user who changes both R and W
         * has only passed through it.
         */
        private void beginTally(QuorumChoice choice) {
            List<TrafficTally> next = new ArrayList<>(tallies);
            if (next.getLast().counts().reads() < SUBJECTS.size()) {
                next.removeLast();
            } else if (next.size() == MAX_ROWS) {
                next.removeFirst();
            }
            next.add(new TrafficTally(choice));
            tallies = List.copyOf(next);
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
            TrafficTally tally = tallies.getLast();
            int index = turn % SUBJECTS.size();
            int round = turn / SUBJECTS.size();
            Subject subject = SUBJECTS.get(index);
            int number = numbers.getOrDefault(subject, 1);
            String key = key(subject, number);
            Server lastWriter = lastWriters.get(key);
            Report read = read(key, readers(index, round, lastWriter), tally);
            if (read == null) {
                // Without a read, only an earlier write shows that the key is not another client's.
                if (lastWriter != null) {
                    write(key, nextWord(key, subject, round), "", index, tally);
                }
            } else if (read.response.outcome() == RequestOutcome.NOT_FOUND
                    || read.hasValueOfTraffic()) {
                write(key, nextWord(key, subject, round), read.context(), index, tally);
            } else {
                numbers.put(subject, number + 1);
            }
        }

        /** Reads a key and counts the read. Returns null if it fails. */
        private @Nullable Report read(String key, List<Server> nodes, TrafficTally tally) {
            long expectedMillis = tally.newestMillis(key);
            try {
                Report read = send(nodes, KeyLine.get(utf8(key)), tally.choice().forRead());
                tally.countRead(key, read.versionMillis(), expectedMillis);
                return read;
            } catch (IOException e) {
                tally.countFailedRead(String.valueOf(e.getMessage()));
                return null;
            }
        }

        private void write(String key, String word, String context, int index, TrafficTally tally) {
            KeyLine put = KeyLine.put(utf8(key), utf8(word), TrafficKeys.CONTENT_TYPE);
            KeyQuery query = tally.choice().forWrite().ttl(String.valueOf(TTL.toSeconds()));
            try {
                Report written = send(writers(index), put.replacing(context), query);
                lastWriters.put(key, written.coordinator);
                tally.countWrite(key, written.versionMillis());
            } catch (IOException e) {
                tally.countFailedWrite(String.valueOf(e.getMessage()));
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
                    Report read = send(writers(turn), KeyLine.get(key), KeyQuery.NONE);
                    if (read.hasValueOfTraffic()) {
                        send(
                                writers(turn),
                                KeyLine.delete(key).replacing(read.context()),
                                KeyQuery.NONE);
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

    /** Returns the running nodes, beginning with the coordinator for the writes of a subject. */
    private List<Server> writers(int index) {
        List<Server> nodes =
                poller.snapshot().nodes().stream()
                        .filter(node -> node.answering() && !node.condition().stopped())
                        .map(NodeSnapshot::server)
                        .collect(Collectors.toCollection(ArrayList::new));
        Collections.rotate(nodes, -index);
        return nodes;
    }

    /**
     * Returns the running nodes, beginning with another one in each round. The coordinator of the
     * last write comes last, because it would hide that other nodes have missed the write.
     */
    private List<Server> readers(int index, int round, @Nullable Server lastWriter) {
        List<Server> nodes = writers(index);
        int writer = Math.max(0, nodes.indexOf(lastWriter));
        Collections.rotate(nodes, -writer - 1);
        Collections.rotate(nodes.subList(0, Math.max(0, nodes.size() - 1)), -round);
        return nodes;
    }

    /**
     * Sends a request through the first of the nodes that answers. If the request fails, throws an
     * exception with a sentence for the page. The request asks for an explanation, because only
     * that has the version of a deleted key.
     */
    private Report send(List<Server> nodes, KeyLine request, KeyQuery query) throws IOException {
        ServerAnswer answer;
        try {
            answer = new KeyClient(http, () -> nodes, TIMEOUT).send(request, query.explained());
        } catch (ClientException noAnswer) {
            throw new IOException("No node answers.", noAnswer);
        }
        ExplainResponse response = answer.succeeded() ? answer.as(ExplainResponse.class) : null;
        if (response == null) {
            throw new IOException(answer.http().refusal(answer.server().name()));
        }
        return new Report(answer.server(), response);
    }
}
