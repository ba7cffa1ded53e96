package dev.minidynamo.dashboard.live;

import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.dashboard.cluster.CatchUpProgress;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot.Link;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.cluster.NetworkSplit;
import dev.minidynamo.dashboard.cluster.NodeCondition;
import dev.minidynamo.dashboard.cluster.NodeRoom;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.copies.LatestNodeCopiesReport;
import dev.minidynamo.dashboard.process.ProcessState;
import dev.minidynamo.store.antientropy.AntiEntropyStatus;
import dev.minidynamo.store.hints.HintStatus;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.StoreStatus;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All changing texts of the page, by name.
 *
 * <p>The page is rendered from this map, and the event stream sends the changed entries, so an
 * updated page and a reloaded one look the same. Some entries are the values of HTML attributes; an
 * empty text means that the attribute is absent.
 *
 * <p>The bars of the page Keys need a count, which takes too long for each snapshot. So this page
 * gets the texts that end with {@code -beside-bars}, which have no second figure for the bars.
 */
public final class LivePageTexts {

    private final Map<String, String> values = new TreeMap<>();
    private final ClusterSnapshot snapshot;

    private LivePageTexts(ClusterSnapshot snapshot) {
        this.snapshot = snapshot;
    }

    /**
     * Returns the texts and states that the page shows for a snapshot, by names such as "n2.keys".
     *
     * @param actionsInProgress the actions in progress by node, such as "killing…"
     */
    public static Map<String, String> of(
            ClusterSnapshot snapshot, Map<String, String> actionsInProgress) {
        LivePageTexts live = new LivePageTexts(snapshot);
        long page =
                snapshot.ring().fingerprint()
                        + snapshot.shown().hashCode()
                        + snapshot.mode().hashCode();
        live.values.put("page", Long.toHexString(page));
        live.values.put("mode", snapshot.mode());
        live.health();
        snapshot.nodes()
                .forEach(node -> live.node(node, actionsInProgress.getOrDefault(node.id(), "")));
        live.links();
        live.sides();
        return live.values;
    }

    private static String flag(boolean set) {
        return set ? "true" : "";
    }

    private void health() {
        ClusterHealthFacts health = new ClusterHealthFacts(snapshot);
        ClusterHeadline headline = new ClusterHeadline(snapshot);
        values.put("health.headline", headline.text());
        values.put("health.headline-beside-bars", headline.textBesideBars());
        values.put("health.sentence", health.sentence());
        values.put("health.announcement", health.announcement());
        values.put("health.level", health.level());
        values.put("health.nodesFile", health.nodesFileDifference());
        long faults = snapshot.faults();
        values.put("faults", faults == 0 ? "" : String.valueOf(faults));
    }

    private void node(NodeSnapshot node, String action) {
        String id = node.id() + ".";
        NodeCondition condition = node.condition();
        values.put(id + "condition", condition.key());
        boolean catchingUp = snapshot.catchUpOf(node).isPresent();
        values.put(id + "catching-up", flag(catchingUp));
        values.put(id + "icon", catchingUp ? "#icon-catching-up" : "#icon-" + condition.key());
        String word = catchingUp ? CatchUpProgress.WORD : condition.word();
        values.put(id + "word", action.isEmpty() ? word : action);
        values.put(id + "detail", detail(node, remark(node)));
        values.put(id + "detail-beside-bars", detail(node, remarkBesideBars(node)));
        values.put(id + "state", state(node));
        values.put(id + "asof", asOf(node));
        values.put(id + "stale", flag(!node.answering()));
        values.put(id + "confirm", flag(snapshot.availability().losesWritesWithout(node.id())));

        ProcessState state = node.view().state();
        boolean controllable = action.isEmpty() && node.view().controllable();
        values.put(id + "no-kill", flag(!controllable || !state.running()));
        boolean pausable = controllable && node.view().pausable();
        values.put(id + "no-pause", flag(!pausable || state != ProcessState.UP));
        values.put(id + "no-resume", flag(!controllable || state != ProcessState.PAUSED));
        values.put(id + "no-restart", flag(!controllable || state == ProcessState.STARTING));
        boolean stays = snapshot.ring().members().staying().contains(node.view().id());
        values.put(id + "no-remove", flag(!stays || !action.isEmpty()));
        values.put(id + "awaited", RingGeometry.awaited(snapshot.ring(), node));

        NodeReport report = node.report();
        long reportedAt = node.answering() ? snapshot.atMillis() : node.lastReport().atMillis();
        Map<String, String> figures = figures(report, reportedAt);
        figures.put("divergence", snapshot.lagOf(node).text());
        if (report.store().snapshot().atMillis() == 0 && hasLoadedSnapshot(node)) {
            figures.put("snapshot", "before its start");
        }
        figures.forEach(
                (name, text) -> values.put(id + name, reportedAt > 0 ? text : DisplayFormat.NONE));
        long hints = report.hints().count();
        values.put(id + "hint-count", hints == 0 ? "" : DisplayFormat.number(hints));
    }

    private boolean hasLoadedSnapshot(NodeSnapshot node) {
        LocalCopiesReport copies = snapshot.copies().of(node.view().id()).report();
        return copies != null && copies.start().snapshotKeys() != null;
    }

    /** Returns the figures of a node, from its last report. */
    private Map<String, String> figures(NodeReport node, long now) {
        StoreStatus store = node.store();
        String segments = DisplayFormat.count(store.log().segments(), "segment");
        Map<String, String> figures = new TreeMap<>();
        figures.put("keys", DisplayFormat.number(store.liveKeys()));
        figures.put("tombstones", DisplayFormat.number(store.tombstones()));
        figures.put("expired", DisplayFormat.number(store.expired()));
        figures.put("memory", NodeRoom.memory(node));
        figures.put("free-disk", NodeRoom.freeDisk(node));
        figures.put("hints", hints(node.hints()));
        figures.put("log", DisplayFormat.bytes(store.log().bytes()) + " in " + segments);
        figures.put("sync", DisplayFormat.micros(store.log().syncP99Nanos() / 1000));
        figures.put("snapshot", DisplayFormat.ago(store.snapshot().atMillis(), now));
        figures.put("ae", antiEntropy(node.antiEntropy(), now));
        figures.put("clock", DisplayFormat.signedMillis(node.clock().offsetMillis()));
        figures.put("uptime", DisplayFormat.duration(now - node.startedMillis()));
        figures.put("version", version(node));
        return figures;
    }

    /** Returns the short line below a node's name: its progress, or else the age of its fault. */
    private String detail(NodeSnapshot node, String remark) {
        if (node.healthy() && snapshot.warnings().versionDifference() != null) {
            return joined("runs " + version(node.report()), remark);
        }
        return node.healthy() || (!remark.isEmpty() && remark.equals(transferProgress(node)))
                ? remark
                : joined(ageOfCondition(node), remark);
    }

    /** Returns the state of a node with all that is known about it. */
    private String state(NodeSnapshot node) {
        return joined(
                node.condition().word() + " " + ageOfCondition(node), remark(node), received(node));
    }

    private static String joined(String... parts) {
        return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(" · "));
    }

    private String ageOfCondition(NodeSnapshot node) {
        return "for " + DisplayFormat.duration(snapshot.atMillis() - node.sinceMillis());
    }

    private String remark(NodeSnapshot node) {
        if (!node.view().note().isEmpty()) {
            return node.view().note();
        }
        if (node.condition() == NodeCondition.DOWN) {
            return node.view().state().word();
        }
        if (node.condition() == NodeCondition.DISK_FULL) {
            return "reads only";
        }
        String progress = transferProgress(node);
        if (!progress.isEmpty()) {
            return progress;
        }
        if (node.view().controllable() && !node.view().pausable()) {
            return "cannot be paused, because its system has no SIGSTOP";
        }
        return "";
    }

    /** Leaves out the estimated percentage, for a page whose bars show a counted one. */
    private String remarkBesideBars(NodeSnapshot node) {
        String remark = remark(node);
        return remark.equals(percentCaughtUp(node)) ? "" : remark;
    }

    private static String version(NodeReport node) {
        return Objects.toString(node.build(), "unknown");
    }

    /** Returns how many hints a node has received since it started, if any. */
    private String received(NodeSnapshot node) {
        LatestNodeCopiesReport copies = snapshot.copies().of(node.view().id());
        LocalCopiesReport report = copies.report();
        return report == null || !copies.isCurrent() || report.hintsReceived() == 0
                ? ""
                : "got " + DisplayFormat.count(report.hintsReceived(), "hint");
    }

    /**
     * Returns the progress of a node that receives or hands over data, or an empty text if all its
     * data has moved.
     */
    private String transferProgress(NodeSnapshot node) {
        Ring ring = snapshot.ring();
        NodeId id = node.view().id();
        if (id.equals(ring.members().leaving())) {
            long left = node.report().antiEntropy().strays();
            return "leaving, " + DisplayFormat.count(left, "key") + " left to hand over";
        }
        if (!node.awaited().isEmpty()) {
            return "waits for " + DisplayFormat.list(node.awaited());
        }
        return percentCaughtUp(node);
    }

    private String percentCaughtUp(NodeSnapshot node) {
        return snapshot.catchUpOf(node).map(CatchUpProgress::text).orElse("");
    }

    private String asOf(NodeSnapshot node) {
        if (node.answering()) {
            return "";
        }
        return node.lastReport().atMillis() == 0
                ? "has not answered yet"
                : "as of " + DisplayFormat.ago(node.lastReport().atMillis(), snapshot.atMillis());
    }

    private static String hints(HintStatus hints) {
        String waiting =
                hints.targets().stream()
                        .filter(target -> target.count() > 0)
                        .map(target ->
                                target.target() + ": " + DisplayFormat.number(target.count()))
                        .collect(Collectors.joining(", "));
        return (waiting.isEmpty() ? "none" : waiting) + (hints.paused() ? "; delivery paused" : "");
    }

    private static String antiEntropy(AntiEntropyStatus status, long now) {
        if (!status.enabled()) {
            return "paused";
        }
        if (status.lastRunMillis() <= 0) {
            return "not yet";
        }
        return DisplayFormat.ago(status.lastRunMillis(), now)
                + (status.lastPeer() == null ? "" : " with " + status.lastPeer())
                + ", "
                + DisplayFormat.number(status.totalPulled())
                + " pulled";
    }

    /** Names the side of each node in a split, and marks the columns at which a side begins. */
    private void sides() {
        Optional<NetworkSplit> split = NetworkSplit.of(snapshot);
        int previousSide = 0;
        for (NodeSnapshot node : snapshot.nodes()) {
            int side = split.map(sides -> sides.sideOf(node.id())).orElse(0);
            values.put(node.id() + ".side", side == 0 ? "" : "side " + side);
            values.put(
                    node.id() + ".divided",
                    flag(side != 0 && previousSide != 0 && side != previousSide));
            previousSide = side == 0 ? previousSide : side;
        }
    }

    private void links() {
        values.put(
                "split.confirm", flag(snapshot.availability().losesWritesWith(snapshot.split())));
        List<String> ids = snapshot.nodes().stream().map(NodeSnapshot::id).toList();
        for (int i = 0; i < ids.size(); i++) {
            for (int j = i + 1; j < ids.size(); j++) {
                link(ids.get(i), ids.get(j));
            }
        }
    }

    private void link(String a, String b) {
        String name = "link." + a + "." + b;
        String confirm = flag(snapshot.availability().losesWritesWith(List.of(Link.cut(a, b))));
        values.put(name + ".confirm", confirm);
        values.put("link." + b + "." + a + ".confirm", confirm);
        values.put(name, "ok");
        values.put(name + ".text", "");
        for (ClusterSnapshot.Link link : snapshot.links()) {
            if (link.joins(a, b)) {
                NodeReport.Link fault = link.fault();
                String slow =
                        "slow: +" + fault.delayMillis() + " ms, " + fault.lossPercent() + " % lost";
                String what = fault.drop() ? "cut" : slow;
                long left = link.untilMillis() - snapshot.atMillis();
                values.put(name, fault.drop() ? "cut" : "slow");
                values.put(name + ".text", what + ", ends in " + DisplayFormat.duration(left));
            }
        }
    }
}
