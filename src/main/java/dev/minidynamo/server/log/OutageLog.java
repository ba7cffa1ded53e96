package dev.minidynamo.server.log;

import dev.minidynamo.server.log.OutageSample.Counter;
import dev.minidynamo.server.log.OutageSample.Hints;
import dev.minidynamo.server.log.OutageSample.Peer;
import dev.minidynamo.store.Node;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ports.Clock;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.store.storage.StoreStatus;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Logs the story of an outage: which peers were away, what became of their hints, what this node
 * replayed at its start, when it caught up, which copies were repaired, and how many requests
 * failed.
 *
 * <p>Once a second, it compares the node's status with what it has logged so far. So this logging
 * adds no work to requests. If a {@link LineLimiter} holds a line back, a later line has the
 * current state and the whole count, and says which time it covers or how late it is.
 */
public final class OutageLog {
    private static final Logger LOG = LoggerFactory.getLogger(OutageLog.class);

    private static final long PERIOD_MILLIS = 1_000;

    /**
     * A gap of this length between two samples counts as an outage of this node, because its peers
     * may have considered it down meanwhile.
     */
    private static final long OWN_PAUSE_MILLIS = 3_000;

    /**
     * How long repairs are logged after an outage. This is long enough for someone who types the
     * commands of a demonstration by hand.
     */
    private static final long RECOVERY_MILLIS = 600_000;

    private final LogLines lines;
    private final ProblemLines problems;
    private final Map<NodeId, PeerLines> peers = new HashMap<>();
    private final Map<NodeId, HintLines> hints = new HashMap<>();
    private final Map<String, CounterLines> counters = new HashMap<>();
    private final LoggedState catchingUp = new LoggedState();
    private final LoggedState memoryFull = new LoggedState();
    private @Nullable Long checkedMillis;
    private long recoveredAtMillis = Long.MIN_VALUE;

    OutageLog(BiConsumer<Level, String> log) {
        this.lines = new LogLines(log);
        this.problems = new ProblemLines(lines);
    }

    /**
     * Logs what the node has found on its disk, and then its outages until the timer is cancelled.
     * Must be called on the event loop.
     *
     * @param overloads gives the number of requests that have failed at one of the node's limits
     */
    public static Scheduler.Timer start(Node node, LongSupplier overloads) {
        OutageLog outages = new OutageLog((level, line) -> LOG.atLevel(level).log("{}", line));
        Clock clock = node.environment().clock();
        StoreStatus store = node.store().status();
        outages.logReplay(store.start(), store.liveKeys(), clock.monotonicMillis());
        Runnable check =
                () ->
                        outages.check(
                                OutageSample.of(node, overloads.getAsLong()),
                                clock.monotonicMillis());
        check.run();
        return node.environment().scheduler().every(PERIOD_MILLIS, check);
    }

    void logReplay(StoreStatus.Start start, long keys, long nowMillis) {
        if (!start.foundData()) {
            return;
        }
        long records = start.recovery().records();
        lines.write(
                Level.INFO,
                "%s %,d %s of the write-ahead log in %,d ms. Keys: %,d.",
                start.snapshotKeys() == null ? "Replayed" : "Loaded a snapshot, and replayed",
                records,
                records == 1 ? "record" : "records",
                start.millis(),
                keys);
        recoveredAtMillis = nowMillis + RECOVERY_MILLIS;
    }

    void check(OutageSample sample, long nowMillis) {
        forgetFormerMembers(sample);
        boolean outage = checkedMillis != null && nowMillis - checkedMillis >= OWN_PAUSE_MILLIS;
        checkedMillis = nowMillis;
        for (Peer peer : sample.peers()) {
            outage |=
                    peers.computeIfAbsent(peer.id(), _ -> new PeerLines(lines))
                            .check(peer, nowMillis);
        }
        checkCatchUp(sample, nowMillis);
        if (outage || catchingUp.holds()) {
            recoveredAtMillis = nowMillis + RECOVERY_MILLIS;
        }
        boolean recovering = nowMillis < recoveredAtMillis;

        problems.check(sample.problems(), nowMillis);
        checkMemory(sample, nowMillis);
        for (Hints kept : sample.hints()) {
            hints.computeIfAbsent(kept.target(), _ -> new HintLines(lines))
                    .check(kept, sample.awayMillis(kept.target()), recovering, nowMillis);
        }
        for (Counter counter : sample.counters()) {
            counters.computeIfAbsent(counter.subject(), _ -> new CounterLines(lines))
                    .check(counter, recovering, nowMillis);
        }
    }

    private void forgetFormerMembers(OutageSample sample) {
        List<NodeId> members = sample.peers().stream().map(Peer::id).toList();
        peers.keySet().retainAll(members);
        counters.keySet().retainAll(sample.counters().stream().map(Counter::subject).toList());
    }

    private void checkCatchUp(OutageSample sample, long nowMillis) {
        // The nodes of a new cluster also wait for each other before they answer reads. They have
        // no keys to catch up on, so this is not logged.
        boolean behind = sample.catchingUp() && (sample.keys() > 0 || catchingUp.holds());
        if (!catchingUp.update(behind, nowMillis)) {
            return;
        }
        String delay = catchingUp.delay(nowMillis);
        if (behind) {
            lines.write(
                    Level.INFO, "This node catches up before its copies count in reads.%s", delay);
        } else {
            lines.write(
                    Level.INFO,
                    "This node has caught up enough to count in reads, after %s. Keys: %,d.%s",
                    catchingUp.duration(),
                    sample.keys(),
                    delay);
        }
    }

    private void checkMemory(OutageSample sample, long nowMillis) {
        if (!memoryFull.update(sample.refusesNewKeys(), nowMillis)) {
            return;
        }
        String delay = memoryFull.delay(nowMillis);
        if (sample.refusesNewKeys()) {
            lines.write(
                    Level.WARN,
                    "This node refuses new keys, because its memory for keys is full.%s",
                    delay);
        } else {
            lines.write(
                    Level.INFO,
                    "This node takes new keys again, after %s.%s",
                    memoryFull.duration(),
                    delay);
        }
    }
}
