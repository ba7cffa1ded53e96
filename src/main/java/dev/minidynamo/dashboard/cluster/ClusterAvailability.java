package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot.Link;
import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.store.hints.HintStatus;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.PreferenceList;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Determines which requests the cluster can serve, and how many more nodes may fail.
 *
 * <p>A write needs any W nodes with space on their disks, and a read any R nodes, because fallbacks
 * stand in for a key's replicas. But only the replicas have the values that were written before a
 * failure, so a read also needs at least one replica of the key. Therefore the key with the fewest
 * available replicas determines how many more nodes may fail. A node that reports that it may not
 * answer for a key counts neither as a replica nor among the R nodes.
 *
 * <p>Strict requests and lists use no fallbacks: they need R or W available replicas of each key.
 */
public record ClusterAvailability(ClusterSnapshot snapshot) {

    /** Returns the nodes that can coordinate requests, even if only on their side of a split. */
    private Stream<NodeSnapshot> coordinators() {
        return snapshot.running()
                .filter(node -> node.reads() || node.condition() == NodeCondition.CUT_OFF);
    }

    private Stream<NodeSnapshot> readers(boolean sloppy) {
        return coordinators().filter(node -> node.report().answersReads(sloppy));
    }

    private Stream<NodeSnapshot> writers() {
        return coordinators()
                .filter(node -> node.condition() != NodeCondition.DISK_FULL)
                .filter(node -> !node.report().store().log().spaceShort());
    }

    private Stream<NodeSnapshot> writersOfNewKeys() {
        return writers().filter(node -> !node.report().store().refusesNewKeys());
    }

    /** Whether the cluster's default mode is strict, and strict requests fail for some keys. */
    public boolean refusesDefaultRequests() {
        return snapshot.mode().equals("strict") && spareForStrictRequests() < 0;
    }

    /** Whether writes of new keys fail, because the memory for keys is full. */
    public boolean refusesNewKeys() {
        return !snapshot.warnings().outOfMemory().isEmpty()
                && coordinators().allMatch(node -> spareForWrites(node, writersOfNewKeys()) < 0);
    }

    /** Returns the members that have not received all data of the partitions that they own. */
    private List<NodeSnapshot> lackingPartitions() {
        return snapshot.members().filter(node -> !node.report().pending().isEmpty()).toList();
    }

    /**
     * Returns the nodes of {@code among} that {@code node} can reach, including itself. Omits nodes
     * that are leaving the ring or are not members.
     */
    private List<NodeId> reached(NodeSnapshot node, Stream<NodeSnapshot> among) {
        return among.filter(
                        other -> snapshot.ring().members().staying().contains(other.view().id()))
                .filter(other ->
                        snapshot.links().stream()
                                .noneMatch(link -> link.cuts(node.id(), other.id())))
                .filter(other -> !node.report().considersDown(other.id()))
                .map(other -> other.view().id())
                .toList();
    }

    public boolean takesWrites() {
        return coordinators().anyMatch(node -> spareForWrites(node, writers()) >= 0);
    }

    private int spareForWrites(NodeSnapshot node, Stream<NodeSnapshot> writers) {
        return node.report().hasProblem(NodeProblem.CLOCK)
                ? -1
                : reached(node, writers).size() - snapshot.config().w();
    }

    /** Whether some writes fail only because the fallbacks have no room for more hints. */
    public boolean lacksRoomForHints() {
        return coordinators()
                .anyMatch(node ->
                        spareForWrites(node, writersOfNewKeys()) >= 0 && spareForNewKeys(node) < 0);
    }

    /** Says why fallbacks refuse hints: they are "switched off", or "at their limit". */
    public String stateOfRefusedHints() {
        return snapshot.running().anyMatch(node -> node.report().hints().off())
                ? "switched off"
                : "at their limit";
    }

    private int spareForNewKeys(NodeSnapshot node) {
        int spare = spareForWrites(node, writersOfNewKeys());
        if (snapshot.running()
                .noneMatch(keeper ->
                        keeper.report().hints().targets().stream()
                                .anyMatch(HintStatus.Target::full))) {
            return spare;
        }
        List<NodeId> reached = reached(node, writersOfNewKeys());
        return spare
                - snapshot.ring().preferenceLists().stream()
                        .mapToInt(list -> refusingFallbacks(list, reached))
                        .max()
                        .orElse(0);
    }

    /**
     * Counts the fallbacks that would refuse the hint of a write to a key with this preference
     * list. As in a real request, each fallback is asked at most once.
     */
    private int refusingFallbacks(PreferenceList list, List<NodeId> reached) {
        Deque<NodeId> missing = new ArrayDeque<>(list.owners());
        missing.removeAll(reached);
        int refusing = 0;
        for (NodeId fallback : list.fallbacks()) {
            if (reached.contains(fallback) && !missing.isEmpty()) {
                NodeId owner = missing.remove();
                if (snapshot.node(fallback.value())
                        .orElseThrow()
                        .report()
                        .hints()
                        .isFullFor(owner)) {
                    missing.add(owner);
                    refusing++;
                }
            }
        }
        return refusing;
    }

    /**
     * Whether every key, including new keys, can be read and written through {@code node} in the
     * cluster's default mode.
     */
    public boolean servesEveryKey(NodeSnapshot node) {
        Set<Holders> holders = holders();
        return spare(node, holders) >= 0
                && (!snapshot.mode().equals("strict")
                        || spareForStrictRequests(node, holders) >= 0);
    }

    /**
     * Returns the running nodes that refuse writes, because they reach too few other nodes. Nodes
     * that are cut off from the majority can still store the writes of their own side.
     */
    public List<String> refusingWrites() {
        return snapshot.running()
                .filter(node ->
                        spareForWrites(node, writers()) < 0
                                || (!refusesNewKeys()
                                        && spareForWrites(node, writersOfNewKeys()) < 0))
                .map(NodeSnapshot::id)
                .toList();
    }

    public List<String> takingWrites() {
        List<String> refusing = refusingWrites();
        return snapshot.running()
                .map(NodeSnapshot::id)
                .filter(id -> !refusing.contains(id))
                .toList();
    }

    /**
     * Returns the running members that {@code node} cannot reach, such as after a network split.
     */
    public List<String> unreachableFrom(String node) {
        List<NodeId> reached =
                snapshot.node(node)
                        .map(from -> reached(from, snapshot.nodes().stream()))
                        .orElse(List.of());
        return snapshot.running()
                .filter(other -> snapshot.ring().members().staying().contains(other.view().id()))
                .filter(other -> !reached.isEmpty() && !reached.contains(other.view().id()))
                .map(NodeSnapshot::id)
                .toList();
    }

    public boolean answersReads() {
        return coordinators()
                .anyMatch(node -> reached(node, readers(true)).size() >= snapshot.config().r());
    }

    /** Whether there is a node through which every stored key can be read. */
    public boolean readsEveryKey() {
        Set<Holders> holders = holders();
        return coordinators().anyMatch(node -> spareForReads(node, holders) >= 0);
    }

    /**
     * The owners of a partition, divided into those that have its data and those still waiting for
     * it.
     */
    private record Holders(List<NodeId> withData, List<NodeId> pending) {}

    /**
     * Returns every set of nodes that the ring assigns to some key, each set once. Includes new
     * owners that have not received their data yet.
     */
    private Set<Holders> owners() {
        return snapshot.ring().preferenceLists().stream()
                .map(list -> new Holders(list.owners(), List.of()))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /**
     * Returns {@link #owners} and, for each partition whose data is still moving, the set of those
     * owners that already have the data. A partition whose data no owner has yet is left out,
     * because a read makes its owners fetch the data at once.
     */
    private Set<Holders> holders() {
        Map<NodeId, BitSet> pending = new HashMap<>();
        BitSet any = new BitSet();
        BitSet none = new BitSet();
        for (NodeSnapshot node : lackingPartitions()) {
            pending.put(node.view().id(), node.report().pending());
            any.or(node.report().pending());
        }
        Set<Holders> holders = owners();
        any.stream()
                .forEach(partition -> {
                    List<NodeId> withData = new ArrayList<>(snapshot.ring().owners(partition));
                    List<NodeId> without =
                            withData.stream()
                                    .filter(node -> pending.getOrDefault(node, none).get(partition))
                                    .toList();
                    withData.removeAll(without);
                    if (!withData.isEmpty()) {
                        holders.add(new Holders(withData, without));
                    }
                });
        return holders;
    }

    /**
     * Returns how many of the nodes that {@code node} reaches can fail, whichever they are, while
     * every key can still be read through {@code node}. The result is negative if some key cannot
     * be read now.
     */
    private int spareForReads(NodeSnapshot node, Set<Holders> holders) {
        List<NodeId> reached = reached(node, readers(true));
        int refusing =
                holders.stream()
                        .mapToInt(
                                key -> (int) reached.stream().filter(key.pending::contains).count())
                        .max()
                        .orElse(0);
        return Math.min(
                reached.size() - refusing - snapshot.config().r(),
                replicasOfWorstKey(reached, holders) - 1);
    }

    private static int replicasOfWorstKey(List<NodeId> available, Set<Holders> holders) {
        return holders.stream()
                .mapToInt(key -> (int) available.stream().filter(key.withData::contains).count())
                .min()
                .orElse(0);
    }

    private int spare(NodeSnapshot node, Set<Holders> holders) {
        return Math.min(spareForNewKeys(node), spareForReads(node, holders));
    }

    /**
     * Returns how many more nodes can fail, whichever they are, while every key can still be read
     * and written by sloppy requests. The result is negative if some key cannot be read or written
     * now.
     */
    public int spare() {
        return spare(holders());
    }

    /**
     * Returns the value that {@link #spare()} will have once all owners have received their data.
     */
    public int spareAfterCatchUp() {
        return spare(owners());
    }

    /** Like {@link #spare()}, for strict requests. */
    public int spareForStrictRequests() {
        Set<Holders> holders = holders();
        return spareThroughAnyNode(node -> spareForStrictRequests(node, holders));
    }

    /**
     * Returns how many nodes can fail while strict requests through {@code node} succeed. A strict
     * write first reads the key, so it counts only replicas that also answer reads (promise P5).
     */
    private int spareForStrictRequests(NodeSnapshot node, Set<Holders> holders) {
        Stream<NodeSnapshot> writers =
                writersOfNewKeys().filter(other -> other.report().answersReads(false));
        return Math.min(
                replicasOfWorstKey(reached(node, readers(false)), holders) - snapshot.config().r(),
                replicasOfWorstKey(reached(node, writers), holders) - snapshot.config().w());
    }

    /**
     * Like {@link #spare()}, for requests that list keys. For each key, a list needs R owners that
     * have all their data; otherwise it needs all members (promise P15).
     */
    public int spareForLists() {
        return spareForLists(
                node -> node.report().answersReads(true) && node.report().pending().isEmpty());
    }

    public int spareForListsAfterCatchUp() {
        return spareForLists(_ -> true);
    }

    private int spareForLists(Predicate<NodeSnapshot> hasAllData) {
        Set<Holders> owners = owners();
        return spareThroughAnyNode(node -> {
            Stream<NodeSnapshot> complete = coordinators().filter(hasAllData);
            int spare = replicasOfWorstKey(reached(node, complete), owners) - snapshot.config().r();
            boolean reachesAll =
                    snapshot.members()
                                    .allMatch(other ->
                                            other.reads() && other.report().answersReads(true))
                            && unreachableFrom(node.id()).isEmpty();
            return reachesAll ? Math.max(0, spare) : spare;
        });
    }

    /** Like {@link #spare()}, assuming that the keys are stored on the given sets of nodes. */
    private int spare(Set<Holders> holders) {
        return spareThroughAnyNode(node -> spare(node, holders));
    }

    /**
     * Returns how many nodes can fail, whichever they are, while some node still serves all keys.
     * For one coordinator, the function {@code spare} returns how many of the nodes it reaches can
     * fail while it still serves all keys.
     *
     * <p>If any k nodes fail, at least one of the k + 1 nodes with the highest {@code spare(node)}
     * is left. This node has lost at most k of the nodes that it reached, so it still serves all
     * keys if its {@code spare(node)} is at least k.
     */
    private int spareThroughAnyNode(ToIntFunction<NodeSnapshot> spare) {
        List<Integer> spares =
                coordinators().map(spare::applyAsInt).sorted(Comparator.reverseOrder()).toList();
        int failed = 0;
        while (failed < spares.size() && spares.get(failed) >= failed) {
            failed++;
        }
        return failed == 0 && !spares.isEmpty() ? spares.getFirst() : failed - 1;
    }

    /**
     * Returns how many more nodes must come up before every key can be read and written, no matter
     * which nodes these are. The result is at least 1.
     *
     * @param replicas the number of a key's replicas that a request needs
     */
    public int missingNodes(int replicas) {
        int ownersThatMeetEachKey =
                snapshot.ring().members().staying().size() - snapshot.config().n() + replicas;
        int needed =
                Math.max(
                        ownersThatMeetEachKey,
                        Math.max(snapshot.config().r(), snapshot.config().w()));
        int maxReached =
                coordinators().mapToInt(node -> reached(node, writers()).size()).max().orElse(0);
        return Math.max(1, needed - maxReached);
    }

    /** Whether writes are served now, but would not be without this node. */
    public boolean losesWritesWithout(String node) {
        List<NodeSnapshot> others =
                snapshot.nodes().stream().filter(other -> !other.id().equals(node)).toList();
        return takesWrites()
                && !new ClusterSnapshot(
                                snapshot.atMillis(), snapshot.ring(), others, snapshot.links())
                        .availability()
                        .takesWrites();
    }

    /** Whether writes are served now, but would not be with these links cut. */
    public boolean losesWritesWith(List<Link> cuts) {
        List<Link> all = Stream.concat(snapshot.links().stream(), cuts.stream()).toList();
        return takesWrites()
                && !new ClusterSnapshot(snapshot.atMillis(), snapshot.ring(), snapshot.nodes(), all)
                        .availability()
                        .takesWrites();
    }
}
