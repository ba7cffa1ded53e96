package dev.minidynamo.dashboard.live;

import dev.minidynamo.api.NodeLag;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NetworkSplit;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.store.coordinator.CoordinatorStatus;
import dev.minidynamo.store.coordinator.CoordinatorStatus.Latency;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The data of the charts: the last five minutes, with one point per second. */
public final class ChartSeries {

    /**
     * The time span of the charts. It is long enough to show a failure together with the recovery
     * from it.
     */
    private static final long MAX_AGE_MILLIS = 300_000;

    private static final String NETWORK = "";

    /**
     * One point: the requests per second of all nodes together, and the highest latencies of any
     * node in ms, which are null if there were no requests.
     *
     * @param lacking the keys that each node is known to lack; see {@link NodeLag}
     * @param lackingUnknown the nodes that have 0 in {@code lacking} only because nothing is known
     */
    public record Sample(
            long t,
            double ops,
            double errors,
            @Nullable Double p50,
            @Nullable Double p99,
            Map<String, Long> hints,
            Map<String, Long> lacking,
            List<String> lackingUnknown) {}

    /**
     * A mark in the charts at the time when a node's state changed. If {@code node} is {@link
     * #NETWORK}, it marks a change of the faults of the links.
     */
    public record Mark(long t, String node, String what) {}

    private final Map<String, NodeReport> previousReports = new HashMap<>();
    private final Deque<Sample> samples = new ArrayDeque<>();
    private final Deque<Mark> marks = new ArrayDeque<>();
    private final Map<String, String> lastMarks = new HashMap<>();
    private final Set<String> everUp = new HashSet<>();

    public synchronized Sample add(ClusterSnapshot snapshot) {
        long now = snapshot.atMillis();
        Sample sample = sampleOf(snapshot);
        samples.addLast(sample);
        mark(now, NETWORK, stateOfLinks(snapshot));
        snapshot.running().forEach(node -> everUp.add(node.id()));
        for (String id : List.copyOf(everUp)) {
            if (snapshot.node(id).isEmpty()) {
                mark(now, id, "up");
                everUp.remove(id);
            }
        }
        snapshot.nodes().forEach(node -> mark(now, node.id(), stateOf(snapshot, node)));
        samples.removeIf(old -> now - old.t() > MAX_AGE_MILLIS);
        removeOldMarks(now);
        return sample;
    }

    private Sample sampleOf(ClusterSnapshot snapshot) {
        double ops = 0;
        double errors = 0;
        long p50 = 0;
        long p99 = 0;
        Map<String, Long> lacking = new LinkedHashMap<>();
        List<String> lackingUnknown = new ArrayList<>();
        Map<String, Long> hints = new LinkedHashMap<>();
        for (NodeSnapshot node : snapshot.nodes()) {
            String id = node.id();
            NodeReport now = node.report();
            hints.put(id, snapshot.hintsFor(id));
            NodeLag lag = snapshot.lagOf(node);
            lacking.put(id, lag.keys());
            if (lag.isUnknown()) {
                lackingUnknown.add(id);
            }
            if (node.condition().stopped()) {
                // Forget the node's last report. Otherwise its next request rate would be averaged
                // over the whole outage.
                previousReports.remove(id);
            } else if (node.answering()) {
                NodeReport previous = previousReports.put(id, now);
                if (previous != null && isLater(now, previous)) {
                    long millis = now.clock().wallMillis() - previous.clock().wallMillis();
                    ops += (operations(now) - operations(previous)) * 1000.0 / millis;
                    errors += (errors(now) - errors(previous)) * 1000.0 / millis;
                }
                for (Latency latency : latencies(now)) {
                    p50 = Math.max(p50, latency.p50Micros());
                    p99 = Math.max(p99, latency.p99Micros());
                }
            }
        }
        return new Sample(
                snapshot.atMillis(),
                ops,
                errors,
                ops > 0 ? (Double) (p50 / 1000.0) : null,
                ops > 0 ? (Double) (p99 / 1000.0) : null,
                hints,
                lacking,
                lackingUnknown);
    }

    /** Whether both reports are from the same process, and {@code now} is the later one. */
    private static boolean isLater(NodeReport now, NodeReport previous) {
        return previous.startedMillis() == now.startedMillis()
                && previous.clock().wallMillis() < now.clock().wallMillis();
    }

    private static List<Latency> latencies(NodeReport node) {
        return List.of(node.coordinator().readLatency(), node.coordinator().writeLatency());
    }

    private static long operations(NodeReport node) {
        return latencies(node).stream().mapToLong(Latency::count).sum();
    }

    private static long errors(NodeReport node) {
        CoordinatorStatus coordinator = node.coordinator();
        return coordinator.rejected()
                + coordinator.indeterminate()
                + coordinator.readsUnavailable();
    }

    /** Returns words such as "split, slow links", or "up" if no link has a fault. */
    private static String stateOfLinks(ClusterSnapshot snapshot) {
        long cut = snapshot.links().stream().filter(link -> link.fault().drop()).count();
        long slow = snapshot.links().size() - cut;
        List<String> faults = new ArrayList<>();
        if (NetworkSplit.of(snapshot).filter(NetworkSplit::cut).isPresent()) {
            faults.add("split");
        } else if (cut > 0) {
            faults.add(cut == 1 ? "cut link" : "cut links");
        }
        if (slow > 0) {
            faults.add(slow == 1 ? "slow link" : "slow links");
        }
        return faults.isEmpty() ? "up" : String.join(", ", faults);
    }

    private String stateOf(ClusterSnapshot snapshot, NodeSnapshot node) {
        return switch (node.condition()) {
            case UP ->
                    snapshot.isCatchingUp(node) && snapshot.keys() > 0 ? NodeLag.CATCHING_UP : "up";
            case PAUSED -> "paused";
            case DOWN, STARTING, UNKNOWN -> everUp.contains(node.id()) ? "down" : "up";
            case SUSPECT, CUT_OFF, DISK_FULL -> "up";
        };
    }

    /**
     * Removes the marks that are older than five minutes, except a mark whose fault lasted into the
     * time that the charts show.
     */
    private void removeOldMarks(long nowMillis) {
        Set<String> superseded = new HashSet<>();
        for (Mark mark : List.copyOf(marks).reversed()) {
            if (nowMillis - mark.t() > MAX_AGE_MILLIS
                    && (!superseded.add(mark.node()) || mark.what().equals("up"))) {
                marks.remove(mark);
            }
        }
    }

    private void mark(long atMillis, String node, String what) {
        if (!what.equals(lastMarks.getOrDefault(node, "up"))) {
            lastMarks.put(node, what);
            marks.addLast(new Mark(atMillis, node, what));
        }
    }

    public synchronized List<Sample> samples() {
        return List.copyOf(samples);
    }

    public synchronized List<Mark> marks() {
        return List.copyOf(marks);
    }
}
