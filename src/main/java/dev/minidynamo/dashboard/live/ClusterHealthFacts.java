package dev.minidynamo.dashboard.live;

import dev.minidynamo.api.NodeLag;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;

import java.util.ArrayList;
import java.util.List;

/**
 * The state of the cluster as a list of facts. The page shows it below the {@link ClusterHeadline}
 * if "All controls" is on.
 */
public record ClusterHealthFacts(ClusterSnapshot snapshot) {

    public String sentence() {
        return String.join(" · ", parts(true));
    }

    /**
     * Returns the facts as one text for screen readers, without the parts that change every second.
     */
    String announcement() {
        return String.join(", ", parts(false));
    }

    /**
     * Returns how a node's {@code nodes.json} differs from the ring, as reported by the first node
     * with such a difference; empty if there is none.
     */
    String nodesFileDifference() {
        return snapshot.running()
                .filter(node -> !node.report().nodesFileDifference().isEmpty())
                .map(node -> node.id() + " reports: " + node.report().nodesFileDifference())
                .findFirst()
                .orElse("");
    }

    /** Returns the state that the icon shows: {@code ok}, {@code degraded} or {@code lost}. */
    public String level() {
        if (snapshot.availability().spare() < 0
                || snapshot.availability().refusesDefaultRequests()
                || snapshot.availability().refusesNewKeys()) {
            return "lost";
        }
        boolean healthy =
                snapshot.up() == snapshot.nodes().size()
                        && snapshot.links().isEmpty()
                        && snapshot.hints() == 0
                        && snapshot.warnings().shortOfMemory().isEmpty()
                        && snapshot.warnings().outOfMemory().isEmpty()
                        && snapshot.warnings().reportedProblem().isEmpty()
                        && snapshot.warnings().onAnotherRing().isEmpty()
                        && snapshot.availability().spare()
                                >= snapshot.availability().spareAfterCatchUp()
                        && (snapshot.catchingUp().isEmpty() || snapshot.keys() == 0);
        return healthy ? "ok" : "degraded";
    }

    private List<String> parts(boolean withFigures) {
        List<String> parts = new ArrayList<>();
        parts.add(snapshot.up() + " of " + snapshot.nodes().size() + " nodes up");
        List<String> onAnotherRing = snapshot.warnings().onAnotherRing();
        if (!onAnotherRing.isEmpty()) {
            parts.add(String.join(", ", onAnotherRing) + " on a different ring than this page");
        }
        parts.add(writes() + " (W=" + snapshot.config().w() + ")");
        if (!snapshot.availability().answersReads()) {
            parts.add(
                    ClusterHeadline.readsAtFirstStart(snapshot)
                            .orElse("reads refused (R=" + snapshot.config().r() + ")"));
        } else if (!snapshot.availability().readsEveryKey()) {
            parts.add("some keys cannot be read");
        }
        for (NodeSnapshot node : snapshot.nodes()) {
            if (snapshot.isCatchingUp(node)) {
                parts.add(node.id() + " " + NodeLag.CATCHING_UP);
            } else if (!node.healthy()) {
                String state = node.id() + " " + snapshot.wordFor(node);
                long ageMillis = snapshot.atMillis() - node.sinceMillis();
                parts.add(withFigures ? state + " " + DisplayFormat.duration(ageMillis) : state);
            }
        }
        if (!snapshot.warnings().outOfMemory().isEmpty()) {
            parts.add(
                    DisplayFormat.list(snapshot.warnings().outOfMemory())
                            + " out of memory for keys");
        }
        List<String> shortOfMemory = snapshot.warnings().shortOfMemory();
        if (!shortOfMemory.isEmpty()) {
            parts.add(DisplayFormat.list(shortOfMemory) + " almost out of memory for keys");
        }
        for (NodeSnapshot node : snapshot.nodes()) {
            long setAside = node.report().store().setAside().values();
            if (setAside > 0) {
                String values = withFigures ? DisplayFormat.count(setAside, "value") : "values";
                parts.add(values + " set aside on " + node.id());
            }
        }
        String versions = snapshot.warnings().versionDifference();
        if (versions != null) {
            parts.add("program versions differ: " + versions);
        }
        int disturbed = snapshot.links().size();
        if (disturbed > 0) {
            parts.add(DisplayFormat.count(disturbed, "link") + " cut or slow");
        }
        String hints = withFigures ? DisplayFormat.count(snapshot.hints(), "hint") : "hints";
        parts.add((snapshot.hints() == 0 ? "no hints" : hints) + " waiting");
        if (!snapshot.availability().refusesNewKeys()) {
            parts.add(spare());
        }
        return parts;
    }

    /** Says through which nodes writes succeed, if some nodes answer but refuse writes. */
    private String writes() {
        if (!snapshot.availability().takesWrites()) {
            return "writes refused";
        }
        if (snapshot.availability().refusesNewKeys()) {
            return "new keys refused";
        }
        if (snapshot.availability().lacksRoomForHints()) {
            return "some writes fail, hints " + snapshot.availability().stateOfRefusedHints();
        }
        return snapshot.availability().refusingWrites().isEmpty()
                ? "writes OK"
                : "writes only through "
                        + DisplayFormat.list(snapshot.availability().takingWrites());
    }

    /** Returns how many nodes can fail while requests of every kind succeed. */
    private int spareForAll() {
        return Math.min(
                snapshot.availability().spareForLists(),
                snapshot.availability().spareForStrictRequests());
    }

    /** Returns the kinds of requests that fail although sloppy ones succeed for every key. */
    private List<String> refused() {
        List<String> refused = new ArrayList<>();
        if (snapshot.availability().spareForLists() < 0) {
            refused.add("lists");
        }
        if (snapshot.availability().spareForStrictRequests() < 0) {
            refused.add("some strict requests");
        }
        return refused;
    }

    /**
     * Returns a phrase such as " until n4 has caught up" if the cluster will tolerate more failures
     * once the nodes have caught up. Otherwise returns an empty text.
     */
    private String until() {
        List<String> catchingUp = snapshot.catchingUp().stream().map(NodeSnapshot::id).toList();
        boolean limits =
                snapshot.availability().spareAfterCatchUp() > snapshot.availability().spare()
                        || snapshot.availability().spareForListsAfterCatchUp()
                                > snapshot.availability().spareForLists();
        if (catchingUp.isEmpty() || !limits) {
            return "";
        }
        return " until "
                + DisplayFormat.list(catchingUp)
                + (catchingUp.size() == 1 ? " has" : " have")
                + " caught up";
    }

    private String missing() {
        int sloppy = snapshot.availability().missingNodes(1);
        int strict =
                snapshot.availability()
                        .missingNodes(Math.max(snapshot.config().r(), snapshot.config().w()));
        return "needs "
                + DisplayFormat.count(sloppy, "more node")
                + " to serve all keys"
                + (strict > sloppy ? " (" + strict + " for strict requests)" : "");
    }

    private String spare() {
        int sloppy = snapshot.availability().spare();
        if (sloppy < 0) {
            return missing();
        }
        int all = spareForAll();
        String node = snapshot.up() < snapshot.nodes().size() ? "more node" : "node";
        if (all < 0) {
            return DisplayFormat.list(refused())
                    + " refused · sloppy reads and writes can lose "
                    + DisplayFormat.count(sloppy, node)
                    + until();
        }
        return "can lose "
                + DisplayFormat.count(Math.min(all, sloppy), node)
                + (all < sloppy ? " (" + sloppy + " for sloppy reads and writes)" : "")
                + until();
    }
}
