package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.api.NodeReport;
import dev.minidynamo.dashboard.cluster.EventTimeline.Entry;
import dev.minidynamo.dashboard.process.ProcessState;
import dev.minidynamo.store.NodeEvent;
import dev.minidynamo.store.heartbeat.FailureDetector.Liveness;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Holds back the events that every start of a cluster has: processes come up, and nodes find each
 * other. If the start succeeds, one event replaces them. Otherwise they are all listed.
 *
 * <p>Each method returns the events that are to be listed now.
 */
final class ClusterStart {

    /** A start that takes longer has a problem. */
    static final long MAX_MILLIS = 60_000;

    /** A node records that it has caught up within a second after its status says so. */
    private static final long LATE_MILLIS = 2_000;

    private static final String BLANK = "blank";
    private static final String SYNCHRONISED = "synchronised";
    private static final Set<String> USUAL_KINDS =
            Set.of(BLANK, SYNCHRONISED, "peer_up", "peer_suspected", "peer_down");
    private static final Set<ProcessState> USUAL_STATES =
            Set.of(ProcessState.UNKNOWN, ProcessState.STARTING, ProcessState.UP);

    private enum Phase {
        STARTING,
        SUCCEEDED,
        FAILED
    }

    private final List<Entry> held = new ArrayList<>();
    private Phase phase = Phase.STARTING;
    private long phaseSinceMillis;

    ClusterStart(long nowMillis) {
        this.phaseSinceMillis = nowMillis;
    }

    synchronized List<Entry> onProcessEvent(ProcessState state, Entry entry) {
        if (phase != Phase.STARTING) {
            return List.of(entry);
        }
        held.add(entry);
        return USUAL_STATES.contains(state) ? List.of() : end(Phase.FAILED, entry.atMillis());
    }

    synchronized List<Entry> onNodeEvent(NodeReport node, NodeEvent event, Entry entry) {
        // A dashboard that starts later than the nodes also gets their earlier faults.
        boolean usual =
                USUAL_KINDS.contains(event.kind())
                        && event.atMillis() - node.startedMillis() < MAX_MILLIS;
        if (phase == Phase.STARTING && usual) {
            held.add(entry);
            return List.of();
        }
        boolean late =
                phase == Phase.SUCCEEDED
                        && event.kind().equals(SYNCHRONISED)
                        && event.atMillis() < phaseSinceMillis + LATE_MILLIS;
        return usual && late ? List.of() : List.of(entry);
    }

    /** Must be called after the events of this snapshot. */
    synchronized List<Entry> onSnapshot(ClusterSnapshot cluster) {
        long now = cluster.atMillis();
        if (phase != Phase.STARTING) {
            return List.of();
        }
        if (!cluster.nodes().stream().allMatch(node -> isReady(node, cluster))) {
            return now - phaseSinceMillis < MAX_MILLIS ? List.of() : end(Phase.FAILED, now);
        }
        int nodes = cluster.nodes().size();
        long blank = held.stream().filter(entry -> entry.kind().equals(BLANK)).count();
        if (blank > 0 && blank < nodes) {
            return end(Phase.FAILED, now); // a node may have lost its disk
        }
        held.clear();
        String text =
                (nodes == 1 ? "1 node is up" : nodes + " nodes are up")
                        + (blank == 0 ? "" : ", and began without data");
        held.add(new Entry(now, "all", "process", "started", text));
        return end(Phase.SUCCEEDED, now);
    }

    private static boolean isReady(NodeSnapshot node, ClusterSnapshot cluster) {
        NodeReport report = node.report();
        return node.healthy()
                && report.synchronised()
                && cluster.nodes().stream()
                        .allMatch(peer ->
                                NodeReport.liveness(report.peers(), peer.id()) == Liveness.UP);
    }

    private List<Entry> end(Phase outcome, long nowMillis) {
        phase = outcome;
        phaseSinceMillis = nowMillis;
        List<Entry> released = List.copyOf(held);
        held.clear();
        return released;
    }
}
