package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.api.NodeLag;
import dev.minidynamo.process.NodeProcessEvent;
import dev.minidynamo.process.ProcessState;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Makes the events about the state of one node, by comparing each snapshot with the one before. So
 * an event appears together with the change in the node's column.
 */
final class NodeHistory {

    /**
     * If the first start of a node takes longer than this, it is treated as an outage and gets its
     * own events.
     */
    static final long MAX_START_MILLIS = 60_000;

    /**
     * The time within which peers notice that a node is back, and its counters include everything
     * that it has received while catching up.
     */
    private static final long SETTLE_MILLIS = 4_000;

    /** Adds an event of the node to the timeline, and returns a callback that replaces its text. */
    interface Output {
        Consumer<String> add(String category, String kind, String text);
    }

    private enum Phase {
        /** The node is starting together with the cluster, for which one event covers all nodes. */
        FIRST_START,
        JOINING,
        AWAY,
        CATCHING_UP,
        UP
    }

    /** An outage that has just ended, and the callback that replaces the text of its last event. */
    private record Ended(NodeOutage outage, long atMillis, Consumer<String> event) {}

    private final Output output;
    private final Set<String> unreachable = new HashSet<>();
    private Phase phase;
    private NodeCondition listed = NodeCondition.UP;
    private long processMillis;

    /** The start time of the last process for which {@link #listStart} has listed an event. */
    private long listedStartMillis;

    private @Nullable NodeProcessEvent processEnd;
    private @Nullable NodeOutage outage;
    private @Nullable Consumer<String> hintsEvent;
    private @Nullable Ended ended;

    NodeHistory(boolean joins, Output output) {
        this.phase = joins ? Phase.JOINING : Phase.FIRST_START;
        this.output = output;
    }

    /** Keeps the reason for the end of the process until a snapshot shows that end. */
    void onProcessEnd(NodeProcessEvent event) {
        processEnd = event;
    }

    /**
     * Whether an outage is in progress or has just ended. The event at its end then summarizes the
     * data that the node receives, so the timeline does not list this data separately.
     */
    boolean isRecovering() {
        return outage != null || ended != null;
    }

    void update(ClusterSnapshot before, ClusterSnapshot cluster, NodeSnapshot node) {
        if (phase == Phase.FIRST_START) {
            if (isUsualStart(cluster, node)) {
                listStart(cluster, node);
                if (node.healthy() && !cluster.isCatchingUp(node)) {
                    phase = Phase.UP;
                    processMillis = node.report().startedMillis();
                }
                return;
            }
            phase = Phase.UP;
        }
        if (outage == null
                && (phase == Phase.JOINING
                        || !node.healthy()
                        || cluster.lagOf(node).behind()
                        || hasNewEmptyDisk(node))) {
            outage = new NodeOutage(before, node, cluster.atMillis());
            hintsEvent = null;
            ended = null;
        }
        if (outage != null) {
            follow(outage, cluster, node);
        } else if (ended != null && cluster.atMillis() - ended.atMillis < SETTLE_MILLIS) {
            correctFigures(ended, cluster, node);
        } else {
            ended = null;
        }
        listStart(cluster, node); // a quick restart can lie between two snapshots
        listUnreachablePeers(cluster, node);
    }

    /**
     * Lists what a process has loaded from its disk, once for each process. Skips a process that
     * had already been running for long when the dashboard first saw it.
     */
    private void listStart(ClusterSnapshot cluster, NodeSnapshot node) {
        NodeStart start = NodeStart.of(cluster, node).orElse(null);
        if (start != null
                && node.report().startedMillis() != listedStartMillis
                && node.uptimeMillis() - start.tookMillis() < MAX_START_MILLIS) {
            listedStartMillis = node.report().startedMillis();
            output.add("storage", "loaded", start.phrase());
        }
    }

    /**
     * Updates the numbers in the events of an outage that has just ended, because the node may have
     * sent its report a moment before its last hints arrived.
     */
    private void correctFigures(Ended last, ClusterSnapshot cluster, NodeSnapshot node) {
        last.event.accept(last.outage.describeCatchUp(cluster, node, last.atMillis));
        if (hintsEvent != null) {
            last.outage.countHints(cluster, node);
            hintsEvent.accept(last.outage.describeHints());
        }
    }

    private boolean isUsualStart(ClusterSnapshot cluster, NodeSnapshot node) {
        boolean onlyThisIsEmpty =
                node.startedEmpty()
                        && node.uptimeMillis() < MAX_START_MILLIS
                        && cluster.running()
                                .anyMatch(other ->
                                        !other.startedEmpty()
                                                && other.report().store().liveKeys() > 0);
        boolean fault =
                switch (node.condition()) {
                    case DOWN -> node.view().state() != ProcessState.STOPPED;
                    case PAUSED, CUT_OFF, DISK_FULL -> true;
                    case UP, STARTING, SUSPECT, UNKNOWN -> false;
                };
        return !fault
                && !onlyThisIsEmpty
                && processEnd == null
                && cluster.lagOf(node).accuracy() != NodeLag.Accuracy.ESTIMATE
                && cluster.atMillis() - node.sinceMillis() < MAX_START_MILLIS;
    }

    private boolean hasNewEmptyDisk(NodeSnapshot node) {
        return node.answering()
                && node.report().startedMillis() != processMillis
                && node.startedEmpty()
                && node.uptimeMillis() < MAX_START_MILLIS;
    }

    private void follow(NodeOutage current, ClusterSnapshot cluster, NodeSnapshot node) {
        current.observe(cluster, node);
        if (!node.healthy()) {
            listAbsence(node);
        }
        listStart(cluster, node);
        if (hasNewEmptyDisk(node)) {
            processMillis = node.report().startedMillis();
            current.markEmpty();
            if (phase != Phase.JOINING) {
                output.add("storage", "blank", "started with an empty disk");
            }
        }
        if (hintsEvent != null) {
            hintsEvent.accept(current.describeHints());
        } else if (current.hasHints()) {
            hintsEvent = output.add("hints", "hint stored", current.describeHints());
        }
        if (node.healthy()) {
            listRecovery(current, cluster, node);
        }
    }

    private void listAbsence(NodeSnapshot node) {
        NodeCondition condition = node.condition();
        if (processEnd != null && condition.stopped()) {
            if (listed != NodeCondition.DOWN) {
                ProcessState state = processEnd.state();
                output.add(
                        "process",
                        state.word(),
                        state == ProcessState.KILLED ? "was killed" : processEnd.text());
                listed = NodeCondition.DOWN;
            }
            processEnd = null;
        }
        if (condition != listed) {
            output.add("process", condition.word(), "is " + condition.phrase());
            listed = condition;
        }
        phase = phase == Phase.JOINING ? phase : Phase.AWAY;
    }

    private void listRecovery(NodeOutage current, ClusterSnapshot cluster, NodeSnapshot node) {
        long now = cluster.atMillis();
        boolean catchingUp = cluster.isCatchingUp(node);
        boolean wasCatchingUp = phase == Phase.CATCHING_UP;
        String andThen = catchingUp ? ", and is " + NodeLag.CATCHING_UP : "";
        if (phase == Phase.JOINING) {
            output.add("membership", "joined", "joined the ring" + andThen);
        } else if (phase == Phase.AWAY) {
            output.add("process", "up", current.describeReturn(now) + andThen);
        } else if (catchingUp && !wasCatchingUp) {
            output.add("process", NodeLag.CATCHING_UP, "is " + NodeLag.CATCHING_UP);
        }
        phase = catchingUp ? Phase.CATCHING_UP : Phase.UP;
        listed = NodeCondition.UP;
        if (cluster.lagOf(node).behind() || cluster.hintsFor(node.id()) > 0) {
            if (wasCatchingUp && !catchingUp) {
                output.add("hints", "up", "is up, but hints still wait for it");
            }
            return;
        }
        if (cluster.copies().rowsLackedBy(node.view().id()) > 0) {
            // The node still has old copies and no hints wait for it, so only a repair can end the
            // outage.
            current.markOldCopies();
            return;
        }
        if (wasCatchingUp || current.hasLackedData()) {
            String text = current.describeCatchUp(cluster, node, now);
            ended = new Ended(current, now, output.add("repair", "synchronised", text));
        }
        outage = null;
    }

    /** Lists the broken links that neither a node's condition nor an injected fault explains. */
    private void listUnreachablePeers(ClusterSnapshot cluster, NodeSnapshot node) {
        for (NodeSnapshot peer : cluster.nodes()) {
            long lastFault =
                    Math.max(
                            cluster.linkFaultMillis(),
                            Math.max(node.sinceMillis(), peer.sinceMillis()));
            if (!node.healthy()
                    || !peer.healthy()
                    || cluster.atMillis() - lastFault < SETTLE_MILLIS) {
                continue;
            }
            boolean down = node.report().considersDown(peer.id());
            if (down && unreachable.add(peer.id())) {
                output.add("links", "peer lost", "cannot reach " + peer.id());
            } else if (!down && unreachable.remove(peer.id())) {
                output.add("links", "peer up", "reaches " + peer.id() + " again");
            }
        }
    }
}
