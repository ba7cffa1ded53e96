package dev.minidynamo.server.log;

import dev.minidynamo.store.NodeStatus;
import dev.minidynamo.store.antientropy.AntiEntropyStatus;
import dev.minidynamo.store.coordinator.CoordinatorStatus.ModeStatus;
import dev.minidynamo.store.hints.HintStatus;
import dev.minidynamo.store.membership.heartbeat.FailureDetectorStatus;

import org.slf4j.event.Level;

import java.util.ArrayList;
import java.util.List;

/**
 * The part of a node's status that {@link OutageLog} reports.
 *
 * @param catchingUp whether the node's replica refuses the reads of some or all keys
 */
record OutageSample(
        List<FailureDetectorStatus.Peer> peers,
        List<Counter> counters,
        boolean catchingUp,
        boolean refusesNewKeys,
        long keys) {

    /**
     * A counter whose increases are logged.
     *
     * @param subject the beginning of the line, which also identifies the counter
     * @param underWay whether the counted work goes on, so that the line waits for its end
     */
    record Counter(Level level, String subject, long total, boolean underWay) {
        static Counter ofFailures(String subject, long total) {
            return new Counter(Level.WARN, subject, total, false);
        }
    }

    static OutageSample of(NodeStatus status) {
        AntiEntropyStatus repair = status.antiEntropy();
        boolean catchingUp = !status.synchronised() || repair.partitionsToSynchronise() > 0;
        List<Counter> counters = new ArrayList<>(ofRequests(status.coordinator().modes()));
        status.hints()
                .targets()
                .forEach(target ->
                        counters.addAll(ofHints(target, status.hints().overflowReason())));
        counters.add(
                new Counter(
                        Level.INFO,
                        "Copies fetched by anti-entropy",
                        repair.totalPulled(),
                        catchingUp || repair.pullingMany()));
        return new OutageSample(
                status.failureDetector().peers(),
                counters,
                catchingUp,
                status.store().refusesNewKeys(),
                status.store().liveKeys());
    }

    private static List<Counter> ofRequests(List<ModeStatus> modes) {
        return List.of(
                Counter.ofFailures(
                        "Writes that failed for lack of memory for keys or disk space (507)",
                        modes.stream().mapToLong(ModeStatus::diskFull).sum()),
                Counter.ofFailures(
                        "Writes that were rejected",
                        modes.stream().mapToLong(ModeStatus::rejected).sum()),
                Counter.ofFailures(
                        "Writes that too few replicas acknowledged",
                        modes.stream().mapToLong(ModeStatus::indeterminate).sum()),
                Counter.ofFailures(
                        "Reads and lists that failed",
                        modes.stream()
                                .mapToLong(mode -> mode.unavailable() + mode.listsUnavailable())
                                .sum()));
    }

    private static List<Counter> ofHints(HintStatus.Target hints, String overflowReason) {
        String dropped = "Hints for " + hints.target() + " dropped because ";
        return List.of(
                Counter.ofFailures(dropped + overflowReason, hints.overflowed()),
                Counter.ofFailures(dropped + "they are too old", hints.expired()),
                Counter.ofFailures(dropped + "it cannot read them", hints.setAside()),
                Counter.ofFailures(dropped + "they are damaged", hints.damaged()),
                new Counter(
                        Level.INFO,
                        "No hints for " + hints.target() + " are left. Delivered",
                        hints.delivered(),
                        hints.count() > 0));
    }
}
