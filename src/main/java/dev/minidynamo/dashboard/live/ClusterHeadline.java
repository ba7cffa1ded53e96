package dev.minidynamo.dashboard.live;

import dev.minidynamo.api.LocalCopiesReport;
import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.api.NodeLag;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.DisplayFormat;
import dev.minidynamo.dashboard.cluster.NetworkSplit;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.cluster.NodeStart;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The headline of the page: what is wrong, whether writes go on, and who keeps hints. It is about
 * requests with the cluster's default R, W and mode.
 *
 * @param namesDefault whether it says so, because the traffic has another setting
 */
public record ClusterHeadline(ClusterSnapshot snapshot, boolean namesDefault) {

    public ClusterHeadline(ClusterSnapshot snapshot) {
        this(snapshot, false);
    }

    String text() {
        return text(hints(DisplayFormat.count(snapshot.hints(), "hint")) + contentOfHints());
    }

    /**
     * Returns the number of keys, such as " (5 keys)", if there are more hints than keys. This
     * happens if several nodes keep a hint of the same key.
     */
    private String contentOfHints() {
        long hints = snapshot.hints();
        long keys = snapshot.copies().keysOfHints(hints, _ -> true);
        return keys < hints ? " (" + DisplayFormat.count(keys, "key") + ")" : "";
    }

    /**
     * Returns the headline without the number of hints. It is for the page Keys, whose bars already
     * show the missed writes.
     */
    String textBesideBars() {
        return text(hints("hints"));
    }

    private String text(String hints) {
        return describeState(hints)
                + snapshot.warnings().reportedProblem().map(problem -> " " + problem).orElse("");
    }

    private String describeState(String hints) {
        List<String> faults = faults(ClusterHeadline::describeWithSides);
        if (faults.isEmpty() && hints.isEmpty()) {
            return describeRestart()
                            .orElseGet(() ->
                                    allUp()
                                            + ", and "
                                            + describeFailingRequests(
                                                    "reads"
                                                            + withDefaultR()
                                                            + " and "
                                                            + writes()
                                                            + " succeed"))
                    + ".";
        }
        String state =
                faults.isEmpty()
                        ? allUp()
                        : DisplayFormat.list(faults)
                                + (isServing() ? ", but " : ", so ")
                                + describeFailingRequests(writesGoOn());
        return sentence(state + (hints.isEmpty() ? "" : "; " + hints));
    }

    /** Says only what is wrong and which requests fail, for a page that shows the rest. */
    public String brief() {
        List<String> faults = faults(ClusterHeadline::describe);
        String state = faults.isEmpty() ? allUp() : DisplayFormat.list(faults);
        String failing = describeFailingRequests("");
        return sentence(
                failing.isEmpty()
                        ? state
                        : state + (faults.isEmpty() ? ", but " : ", so ") + failing);
    }

    private static String sentence(String clauses) {
        String sentence = clauses + ".";
        return sentence.startsWith("the ") ? "T" + sentence.substring(1) : sentence;
    }

    private String writesGoOn() {
        boolean allRun = snapshot.running().count() == snapshot.nodes().size();
        if (allRun && NetworkSplit.of(snapshot).isPresent()) {
            return "each side takes sloppy " + writes();
        }
        return snapshot.availability().spareForStrictRequests() < 0
                ? "sloppy " + writes() + " go on"
                : writes() + " go on";
    }

    private String allUp() {
        int nodes = snapshot.nodes().size();
        return nodes == 1 ? "The only node is up" : "All " + nodes + " nodes are up";
    }

    private List<String> faults(Function<NetworkSplit, String> splitText) {
        List<String> faults = new ArrayList<>();
        Optional<NetworkSplit> split = NetworkSplit.of(snapshot);
        split.map(splitText).ifPresent(faults::add);
        for (NodeCondition condition : NodeCondition.values()) {
            if (condition != NodeCondition.UP
                    && (condition != NodeCondition.CUT_OFF || split.isEmpty())) {
                List<String> nodes =
                        ids(
                                snapshot.nodes().stream()
                                        .filter(n -> n.condition() == condition)
                                        .filter(n -> !snapshot.isOutsideRing(n) && !n.isForeign())
                                        .toList());
                addClause(faults, nodes, condition.phrase());
            }
        }
        addClause(
                faults,
                ids(snapshot.nodes().stream().filter(snapshot::isOutsideRing).toList()),
                "not in the ring");
        addClause(
                faults,
                ids(snapshot.nodes().stream().filter(NodeSnapshot::isForeign).toList()),
                "in the folder of another cluster");
        if (split.isEmpty()) {
            links(faults, true);
        }
        links(faults, false);
        addClause(
                faults, snapshot.warnings().onAnotherRing(), "on a different ring than this page");
        addClause(faults, snapshot.warnings().outOfMemory(), "out of memory for keys");
        addClause(faults, snapshot.warnings().shortOfMemory(), "almost out of memory for keys");
        List<NodeSnapshot> catchingUp = new ArrayList<>(snapshot.catchingUp());
        List<NodeSnapshot> waiting = snapshot.atFirstStart();
        if (catchingUp.removeAll(waiting)) {
            List<String> awaited =
                    waiting.stream().flatMap(node -> node.awaited().stream()).distinct().toList();
            faults.add(
                    DisplayFormat.list(ids(waiting))
                            + (waiting.size() == 1 ? " waits for " : " wait for ")
                            + (awaited.isEmpty() ? "every member" : DisplayFormat.list(awaited)));
        }
        addClause(
                faults,
                ids(catchingUp.stream().filter(node -> node.awaited().isEmpty()).toList()),
                NodeLag.CATCHING_UP);
        for (NodeSnapshot node : catchingUp) {
            if (!node.awaited().isEmpty()) {
                faults.add(
                        node.id()
                                + " needs "
                                + DisplayFormat.list(node.awaited())
                                + " to catch up");
            }
        }
        return faults;
    }

    private static void addClause(List<String> faults, List<String> nodes, String phrase) {
        if (!nodes.isEmpty()) {
            faults.add(DisplayFormat.list(nodes) + (nodes.size() == 1 ? " is " : " are ") + phrase);
        }
    }

    private void links(List<String> faults, boolean cut) {
        List<ClusterSnapshot.Link> links =
                snapshot.links().stream().filter(link -> link.fault().drop() == cut).toList();
        String word = cut ? "cut" : "slow";
        if (links.size() == 1) {
            ClusterSnapshot.Link link = links.getFirst();
            faults.add("the link between " + link.a() + " and " + link.b() + " is " + word);
        } else if (!links.isEmpty()) {
            faults.add(links.size() + " links are " + word);
        }
    }

    private static String describe(NetworkSplit split) {
        return split.cut() ? "the network is split" : "the nodes see a split";
    }

    private static String describeWithSides(NetworkSplit split) {
        return describe(split)
                + split.sides().stream()
                        .map(side -> String.join(", ", side))
                        .collect(Collectors.joining(" | ", " (", ")"));
    }

    private static List<String> ids(List<NodeSnapshot> nodes) {
        return nodes.stream().map(NodeSnapshot::id).toList();
    }

    private boolean isServing() {
        return snapshot.availability().takesWrites()
                && snapshot.availability().refusingWrites().isEmpty()
                && !snapshot.availability().refusesNewKeys()
                && !snapshot.availability().lacksRoomForHints()
                && snapshot.availability().readsEveryKey()
                && !snapshot.availability().refusesDefaultRequests();
    }

    private String writes() {
        return namesDefault ? "writes with the default W=" + snapshot.config().w() : "writes";
    }

    private String withDefaultR() {
        return namesDefault ? " with the default R=" + snapshot.config().r() : "";
    }

    /** Says which requests fail; returns {@code otherwise} if none do. */
    private String describeFailingRequests(String otherwise) {
        if (!snapshot.availability().takesWrites() && !snapshot.availability().answersReads()) {
            return "reads and writes are refused (%sR=%d, W=%d)"
                    .formatted(
                            namesDefault ? "default " : "",
                            snapshot.config().r(),
                            snapshot.config().w());
        }
        List<String> failing = new ArrayList<>();
        if (!snapshot.availability().takesWrites()) {
            failing.add(writes() + " are refused");
        } else if (snapshot.availability().refusesNewKeys()) {
            failing.add("new keys are refused");
        } else if (snapshot.availability().lacksRoomForHints()) {
            failing.add(
                    "writes of some keys fail, because the hints are "
                            + snapshot.availability().stateOfRefusedHints());
        } else if (!snapshot.availability().refusingWrites().isEmpty()) {
            failing.add(
                    (namesDefault ? writes() : "writes with W=" + snapshot.config().w())
                            + " succeed only through "
                            + DisplayFormat.list(snapshot.availability().takingWrites()));
        }
        if (!snapshot.availability().answersReads()) {
            failing.add(
                    readsAtFirstStart(snapshot).orElse("reads" + withDefaultR() + " are refused"));
        } else if (!snapshot.availability().readsEveryKey()) {
            failing.add("some keys cannot be read" + withDefaultR());
        }
        if (!failing.isEmpty()) {
            return String.join(", and ", failing);
        }
        return snapshot.availability().refusesDefaultRequests()
                ? "strict requests fail for some keys"
                : otherwise;
    }

    /** Nodes that wait at their first start answer reads of the keys that they hold. */
    static Optional<String> readsAtFirstStart(ClusterSnapshot snapshot) {
        List<String> waiting = ids(snapshot.atFirstStart());
        return waiting.size() < snapshot.config().r()
                ? Optional.empty()
                : Optional.of("only keys on " + DisplayFormat.list(waiting) + " can be read");
    }

    private String hints(String count) {
        List<String> targets =
                snapshot.nodes().stream()
                        .map(NodeSnapshot::id)
                        .filter(id -> snapshot.hintsFor(id) > 0)
                        .toList();
        List<String> keepers =
                targets.stream()
                        .flatMap(id -> snapshot.keepersFor(id).stream())
                        .distinct()
                        .toList();
        if (targets.isEmpty()) {
            return "";
        }
        if (targets.size() > 1) {
            return count + " wait";
        }
        String keep = keepers.size() == 1 ? " keeps " : " keep ";
        return DisplayFormat.list(keepers) + keep + count + " for " + targets.getFirst();
    }

    /**
     * Describes the restart of a node, if that is the latest thing that has happened in the
     * cluster. Nodes that came back while this node was starting are named together with it.
     */
    private Optional<String> describeRestart() {
        List<NodeSnapshot> returned = snapshot.nodes().stream().filter(this::hasReturned).toList();
        return returned.stream()
                .filter(this::isLastNews)
                .findFirst()
                .map(last ->
                        describeReturn(
                                returned.stream()
                                        .filter(node ->
                                                node.equals(last)
                                                        || node.sinceMillis()
                                                                >= startMillisOf(last))
                                        .toList()));
    }

    private String describeReturn(List<NodeSnapshot> nodes) {
        List<NodeStart> starts =
                nodes.stream().flatMap(node -> NodeStart.of(snapshot, node).stream()).toList();
        String loaded =
                nodes.size() == 1
                        ? " is back: it " + starts.getFirst().phrase()
                        : " are back: they replayed "
                                + DisplayFormat.count(
                                        starts.stream().mapToLong(NodeStart::records).sum(),
                                        "record")
                                + " of their logs";
        long hints = nodes.stream().mapToLong(this::hintsReceivedBy).sum();
        return DisplayFormat.list(ids(nodes))
                + loaded
                + (hints == 0 ? "" : ", then received " + DisplayFormat.count(hints, "hint"));
    }

    private long hintsReceivedBy(NodeSnapshot node) {
        LocalCopiesReport report = snapshot.copies().of(node.view().id()).report();
        return report == null ? 0 : report.hintsReceived();
    }

    /** Whether a node has just returned with its data to a cluster that was running. */
    private boolean hasReturned(NodeSnapshot started) {
        return started.hasJustRecovered()
                && NodeStart.of(snapshot, started).isPresent()
                && snapshot.nodes().stream()
                        .anyMatch(node -> node.sinceMillis() < startMillisOf(started));
    }

    /** Whether no link has had a fault since a node's start, and no node has come back later. */
    private boolean isLastNews(NodeSnapshot started) {
        return snapshot.linkFaultMillis() < startMillisOf(started)
                && snapshot.nodes().stream()
                        .allMatch(node -> node.sinceMillis() <= started.sinceMillis());
    }

    private static long startMillisOf(NodeSnapshot node) {
        return node.lastReport().atMillis() - node.uptimeMillis();
    }
}
