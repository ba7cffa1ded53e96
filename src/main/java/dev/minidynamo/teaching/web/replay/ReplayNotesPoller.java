package dev.minidynamo.teaching.web.replay;

import dev.minidynamo.client.AllNodes;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.client.NodeClient.Response;
import dev.minidynamo.client.NodeResult;
import dev.minidynamo.process.NodeProcessEvent;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.teaching.node.ReplayNotesJson;
import dev.minidynamo.teaching.replay.capture.ReplayNotePage;
import dev.minidynamo.teaching.replay.merge.CollectedReplayNotes;
import dev.minidynamo.teaching.replay.merge.ReplayNoteArchive;

import jakarta.annotation.PreDestroy;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.stereotype.Component;

import tools.jackson.core.JacksonException;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Reads the notes of all nodes once a second, and before the dashboard kills a node. A process that
 * is killed in another way takes its notes of the last second with it.
 */
@Component
public final class ReplayNotesPoller {

    private static final Logger LOG = LoggerFactory.getLogger(ReplayNotesPoller.class);

    /**
     * A compromise: a longer interval loses more notes in a crash, and a shorter one puts more load
     * on the nodes.
     */
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /**
     * The timeout of a request for notes. It is short, because the dashboard reads the notes of a
     * node before it kills the node.
     */
    private static final Duration TIMEOUT = Duration.ofMillis(700);

    /**
     * The maximum number of pages in one read. Without it, the read would never end if a node takes
     * notes faster than they are read, and a kill waits for the read.
     */
    private static final int MAX_PAGES = 8;

    /** The time after which a node that takes no notes is asked again. */
    private static final long ASK_AGAIN_MILLIS = 30_000;

    private final ProcessSupervisor supervisor;
    private final NodeClient http;
    private final TaskScheduler timer;
    private final ReplayNoteArchive archive = new ReplayNoteArchive();
    private final Map<NodeId, Object> locks = new ConcurrentHashMap<>();
    private final Map<NodeId, Long> withoutNotes = new ConcurrentHashMap<>();

    /** Drops the reads whose turn comes after {@link #close}. */
    private final ExecutorService threads =
            new ThreadPoolExecutor(
                    0,
                    Integer.MAX_VALUE,
                    1,
                    TimeUnit.MINUTES,
                    new SynchronousQueue<>(),
                    Thread.ofPlatform().daemon().name("notes").factory(),
                    new ThreadPoolExecutor.DiscardPolicy());

    /**
     * Creates the poller and starts polling.
     *
     * @param timer runs the polling. It is used instead of {@code @Scheduled}, which would put the
     *     name of this class into a metric
     */
    ReplayNotesPoller(ProcessSupervisor supervisor, NodeClient http, TaskScheduler timer) {
        this.supervisor = supervisor;
        this.http = http;
        this.timer = timer;
        supervisor.onEvent(this::add);
        supervisor.beforeEnd(this::read);
        var _ = timer.scheduleWithFixedDelay(this::readSoon, INTERVAL);
    }

    @PreDestroy
    void close() {
        threads.shutdownNow();
    }

    private void add(NodeProcessEvent event) {
        CollectedReplayNotes.State state =
                switch (event.state()) {
                    case STARTING -> CollectedReplayNotes.State.STARTING;
                    case UP -> CollectedReplayNotes.State.UP;
                    case PAUSED -> CollectedReplayNotes.State.PAUSED;
                    case KILLED -> CollectedReplayNotes.State.KILLED;
                    case CRASHED -> CollectedReplayNotes.State.CRASHED;
                    case STOPPED -> CollectedReplayNotes.State.STOPPED;
                    case UNKNOWN -> CollectedReplayNotes.State.SILENT;
                };
        archive.add(new CollectedReplayNotes.Event(event.atMillis() * 1_000, event.node(), state));
    }

    /** Whether a node takes notes, as far as is known. */
    boolean mayHaveNotes() {
        return supervisor.views().stream().anyMatch(node -> !withoutNotes.containsKey(node.id()));
    }

    /** Spreads the reads over the interval, so that they do not take all processors at once. */
    private void readSoon() {
        List<NodeProcessView> nodes = supervisor.views();
        for (int i = 0; i < nodes.size(); i++) {
            NodeProcessView node = nodes.get(i);
            Instant turn = Instant.now().plus(INTERVAL.multipliedBy(i).dividedBy(nodes.size()));
            var _ = timer.schedule(() -> threads.execute(() -> read(node)), turn);
        }
    }

    /** Reads the latest notes of all nodes. */
    void readAll() {
        AllNodes.forEach(supervisor.views(), this::read);
    }

    /** Returns all notes and events that the archive holds. */
    CollectedReplayNotes collected() {
        return archive.collected();
    }

    private void read(NodeProcessView node) {
        long now = System.currentTimeMillis();
        boolean paused = node.state() == ProcessState.PAUSED;
        if (paused || now - withoutNotes.getOrDefault(node.id(), 0L) < ASK_AGAIN_MILLIS) {
            return;
        }
        synchronized (locks.computeIfAbsent(node.id(), _ -> new Object())) {
            try {
                boolean full = true;
                for (int page = 0; full && page < MAX_PAGES; page++) {
                    full = readPage(node);
                }
            } catch (JacksonException e) {
                LOG.debug("{} sent notes of another version.", node.id(), e);
                withoutNotes.put(node.id(), now);
            }
        }
    }

    /** Reads the next page of a node's notes, and returns whether it was full. */
    private boolean readPage(NodeProcessView node) {
        ReplayNoteArchive.Mark mark = archive.mark(node.id());
        long askedAt = nowMicros();
        NodeResult<Response> result =
                http.at(node.server(), TIMEOUT).notes(mark.process(), mark.sequence());
        long answered = nowMicros();
        Response answer = result.orNull();
        if (answer == null) {
            if (result.isRefusedWith(HttpStatus.NOT_FOUND.value())) {
                withoutNotes.put(node.id(), System.currentTimeMillis());
            }
            return false;
        }
        ReplayNotePage page = ReplayNotesJson.read(answer.bytes());
        archive.add(
                node.id(),
                page,
                new CollectedReplayNotes.Reading(askedAt, page.nowMicros(), answered));
        withoutNotes.remove(node.id());
        return answer.bytes().length >= ReplayNotesJson.FULL_BYTES;
    }

    private static long nowMicros() {
        return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    }
}
