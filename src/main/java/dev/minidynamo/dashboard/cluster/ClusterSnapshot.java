package dev.minidynamo.dashboard.cluster;

import dev.minidynamo.api.BuildVersion;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.dashboard.copies.ClusterCopies;
import dev.minidynamo.store.NodeProblem;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.ClusterConfig.Member;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.Ring;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of the cluster at one moment, as the dashboard sees it. Determines which requests the
 * cluster can serve.
 *
 * <p>A write needs any W nodes with space on their disks, and a read any R nodes, because fallbacks
 * stand in for a key's replicas. But only the replicas have the values that were written before a
 * failure, so a read also needs at least one replica of the key. Therefore the key with the fewest
 * available replicas determines how many more nodes may fail. A node that reports that it may not
 * answer for a key counts neither as a replica nor among the R nodes.
 *
 * <p>Strict requests and lists use no fallbacks: they need R or W available replicas of each key.
 *
 * @param nodes the members in the order in which they joined, then the nodes that have not joined
 *     yet
 * @param linkFaultMillis the last time at which a link had a fault; 0 if none has had one
 */
public record ClusterSnapshot(
        long atMillis,
        Ring ring,
        List<NodeSnapshot> nodes,
        List<Link> links,
        ClusterCopies copies,
        long linkFaultMillis) {

    private static final Set<String> UNSEEN_PROBLEMS =
            Set.of(
                    NodeProblem.FOLDER,
                    NodeProblem.NODES_FILE,
                    NodeProblem.RING_CHANGE,
                    NodeProblem.MEMORY,
                    NodeProblem.CLOCK,
                    NodeProblem.DISK_SPACE,
                    NodeProblem.DISK_HANGS);

    /** Creates a snapshot that knows nothing about copies and earlier faults. */
    public ClusterSnapshot(long atMillis, Ring ring, List<NodeSnapshot> nodes, List<Link> links) {
        this(atMillis, ring, nodes, links, ClusterCopies.NONE, 0);
    }

    /**
     * A fault on the link between two nodes, as one of them reports it. The fault ends by itself at
     * {@code untilMillis}.
     */
    public record Link(String a, String b, NodeReport.Link fault, long untilMillis) {

        public static Link cut(String a, String b) {
            return new Link(a, b, NodeReport.Link.CUT, 0);
        }

        public boolean joins(String x, String y) {
            return (a.equals(x) && b.equals(y)) || (a.equals(y) && b.equals(x));
        }

        public boolean cuts(String x, String y) {
            return fault.drop() && joins(x, y);
        }
    }

    /** Returns which of the answering nodes run which version, or null if all run the same. */
    public @Nullable String versionDifference() {
        Map<String, BuildVersion> versions = new LinkedHashMap<>();
        for (NodeSnapshot node : nodes) {
            BuildVersion build = node.report().build();
            if (node.answering() && build != null) {
                versions.put(node.id(), build);
            }
        }
        return BuildVersion.difference(versions);
    }

    public ClusterConfig config() {
        return ring.members().config();
    }

    /**
     * Returns the configuration of the cluster with all nodes that the page shows: the members, and
     * the nodes that have not joined yet.
     */
    public ClusterConfig shown() {
        List<Member> all = new ArrayList<>(config().nodes());
        nodes.stream()
                .map(NodeSnapshot::view)
                .filter(node -> !ring.members().contains(node.id()))
                .forEach(node -> all.add(new Member(node.id(), node.address(), "", null)));
        return config().withNodes(all);
    }

    private Stream<NodeSnapshot> members() {
        return nodes.stream().filter(node -> ring.members().contains(node.view().id()));
    }

    private Stream<NodeSnapshot> healthy() {
        return nodes.stream().filter(NodeSnapshot::healthy);
    }

    /** Returns the nodes that can coordinate requests, even if only on their side of a split. */
    private Stream<NodeSnapshot> coordinators() {
        return running().filter(node -> node.reads() || node.condition() == NodeCondition.CUT_OFF);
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

    /** Returns the mode of requests that name none: strict if any node has reported it. */
    public String mode() {
        boolean strict = nodes.stream().anyMatch(node -> "strict".equals(node.report().mode()));
        return strict ? "strict" : "sloppy";
    }

    /** Whether requests that name no mode are strict, and fail for some keys. */
    public boolean refusesDefaultRequests() {
        return mode().equals("strict") && spareForStrictRequests() < 0;
    }

    public long up() {
        return healthy().count();
    }

    public long hintsFor(String node) {
        return nodes.stream().mapToLong(keeper -> keeper.report().hintsFor(node)).sum();
    }

    /** Returns the nodes that keep hints for {@code node}. */
    public List<String> keepersFor(String node) {
        return nodes.stream()
                .filter(keeper -> keeper.report().hintsFor(node) > 0)
                .map(NodeSnapshot::id)
                .toList();
    }

    /**
     * Returns the first problem that a running node reports and whose cause the page cannot see by
     * itself, as sentences that name the node.
     */
    public Optional<String> reportedProblem() {
        return running()
                .flatMap(node ->
                        node.report().problems().stream()
                                .filter(problem -> UNSEEN_PROBLEMS.contains(problem.subject()))
                                .map(problem -> node.id() + " reports: " + problem.text()))
                .findFirst();
    }

    /** Returns the running nodes whose memory for keys is full. */
    public List<String> outOfMemory() {
        return running()
                .filter(node -> node.report().store().refusesNewKeys())
                .map(NodeSnapshot::id)
                .toList();
    }

    /** Whether writes of new keys fail, because the memory for keys is full. */
    public boolean refusesNewKeys() {
        return !outOfMemory().isEmpty()
                && coordinators().allMatch(node -> spareForWrites(node, writersOfNewKeys()) < 0);
    }

    /** Returns the running nodes whose memory for keys is nearly full, but not full. */
    public List<String> shortOfMemory() {
        return running()
                .filter(node -> !node.report().store().refusesNewKeys())
                .filter(node -> node.report().store().isMemoryShort())
                .map(NodeSnapshot::id)
                .toList();
    }

    /**
     * Whether the last comparisons of anti-entropy say how many keys differ. They do not while
     * nodes may miss writes, or have not compared their copies.
     */
    public boolean isDivergenceKnown() {
        return up() == nodes.size()
                && links.isEmpty()
                && hints() == 0
                && copies.differing() == 0
                && catchingUp().isEmpty()
                && (nodes.size() == 1 || nodes.stream().allMatch(NodeSnapshot::hasRunAntiEntropy));
    }

    /** Returns the number of keys on the node that has most of them. */
    public long keys() {
        return nodes.stream().mapToLong(node -> node.report().store().liveKeys()).max().orElse(0);
    }

    public long hints() {
        return nodes.stream().mapToLong(node -> hintsFor(node.id())).sum();
    }

    /**
     * Returns the number that the button <i>Heal all</i> shows: members that are starting, paused,
     * down or unknown, and links that are cut or slow. The cuts of a split count as one fault.
     */
    public long faults() {
        long stopped = members().filter(node -> node.condition().stopped()).count();
        NetworkSplit split = NetworkSplit.of(this).filter(NetworkSplit::cut).orElse(null);
        return split == null
                ? stopped + links.size()
                : stopped
                        + 1
                        + links.stream().filter(link -> !split.separates(link.a, link.b)).count();
    }

    /**
     * Returns the members that disagree with this dashboard about the ring: their ring has the same
     * epoch, but other contents. Members with an older ring are not included, because they will
     * adopt the newer one.
     */
    public List<String> onAnotherRing() {
        String fingerprint = Long.toHexString(ring.fingerprint());
        return members()
                .filter(node ->
                        node.answering() && !fingerprint.equals(node.report().ringFingerprint()))
                .filter(node -> node.report().ringEpoch() == ring.members().changes())
                .map(NodeSnapshot::id)
                .toList();
    }

    /** Returns the members that have not received all data of the partitions that they own. */
    private List<NodeSnapshot> lackingPartitions() {
        return members().filter(node -> !node.report().pending().isEmpty()).toList();
    }

    public List<NodeSnapshot> catchingUp() {
        return members().filter(node -> catchUpOf(node).isPresent()).toList();
    }

    /** Returns the progress of a node that is up, and lacks data. */
    public Optional<CatchUpProgress> catchUpOf(NodeSnapshot node) {
        Map<NodeId, NodeReport> reports =
                running()
                        .collect(
                                Collectors.toMap(other -> other.view().id(), NodeSnapshot::report));
        return node.healthy()
                ? CatchUpProgress.of(node.view().id(), reports, ring::ownership)
                : Optional.empty();
    }

    /** Whether a node is known to lack writes, even if it cannot get them now. */
    public boolean isBehind(NodeSnapshot node) {
        return catchUpOf(node).isPresent()
                || running()
                        .anyMatch(keeper ->
                                CatchUpProgress.missedWrites(keeper.report(), node.view().id())
                                        > 0);
    }

    /**
     * Returns the time of the oldest write that a running node still has to get as a hint; {@link
     * Long#MAX_VALUE} without one.
     */
    public long oldestHintMillis() {
        return running()
                .map(NodeSnapshot::report)
                .flatMapToLong(keeper ->
                        keeper.hints().targets().stream()
                                .filter(hints -> hints.count() > 0 && runs(hints.target().value()))
                                .mapToLong(hints ->
                                        keeper.clock().wallMillis() - hints.oldestAgeMillis()))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /**
     * Returns the nodes of {@code among} that {@code node} can reach, including itself. Omits nodes
     * that are leaving the ring or are not members.
     */
    private List<NodeId> reached(NodeSnapshot node, Stream<NodeSnapshot> among) {
        return among.filter(other -> ring.members().staying().contains(other.view().id()))
                .filter(other -> links.stream().noneMatch(link -> link.cuts(node.id(), other.id())))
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
                : reached(node, writers).size() - config().w();
    }

    /**
     * Whether every key, also a new one, can be read and written through a node by requests that
     * name no mode.
     */
    public boolean servesEveryKey(NodeSnapshot node) {
        Set<Holders> holders = holders();
        return spare(node, holders) >= 0
                && (!mode().equals("strict") || spareForStrictRequests(node, holders) >= 0);
    }

    /** Returns the nodes that answer the dashboard, even if other nodes cannot reach them. */
    public Stream<NodeSnapshot> running() {
        return nodes.stream().filter(node -> node.answering() && !node.condition().stopped());
    }

    /**
     * Returns the running nodes that refuse writes, because they reach too few other nodes. Nodes
     * that are cut off from the majority can still store the writes of their own side.
     */
    public List<String> refusingWrites() {
        return running()
                .filter(node ->
                        spareForWrites(node, writers()) < 0
                                || (!refusesNewKeys()
                                        && spareForWrites(node, writersOfNewKeys()) < 0))
                .map(NodeSnapshot::id)
                .toList();
    }

    public List<String> takingWrites() {
        List<String> refusing = refusingWrites();
        return running().map(NodeSnapshot::id).filter(id -> !refusing.contains(id)).toList();
    }

    /**
     * Returns the running members that {@code node} cannot reach, such as after a network split.
     */
    public List<String> unreachableFrom(String node) {
        List<NodeId> reached =
                node(node).map(from -> reached(from, nodes.stream())).orElse(List.of());
        return running()
                .filter(other -> ring.members().staying().contains(other.view().id()))
                .filter(other -> !reached.isEmpty() && !reached.contains(other.view().id()))
                .map(NodeSnapshot::id)
                .toList();
    }

    public boolean answersReads() {
        return coordinators().anyMatch(node -> reached(node, readers(true)).size() >= config().r());
    }

    /** Whether there is a node through which every stored key can be read. */
    public boolean readsEveryKey() {
        Set<Holders> holders = holders();
        return coordinators().anyMatch(node -> spareForReads(node, holders) >= 0);
    }

    /** The owners of some keys that have their data, and those that lack it. */
    private record Holders(List<NodeId> withData, List<NodeId> pending) {}

    /**
     * Returns every set of nodes that the ring assigns to some key, each set once. Includes new
     * owners that have not received their data yet.
     */
    private Set<Holders> owners() {
        return ring.preferenceLists().stream()
                .map(list -> new Holders(list.owners(), List.of()))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /**
     * Returns {@link #owners} and, for each partition whose data is still moving, the set of those
     * owners that already have the data. If no owner has it, a read makes them copy it at once.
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
                    List<NodeId> withData = new ArrayList<>(ring.owners(partition));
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
                reached.size() - refusing - config().r(), replicasOfWorstKey(reached, holders) - 1);
    }

    private static int replicasOfWorstKey(List<NodeId> available, Set<Holders> holders) {
        return holders.stream()
                .mapToInt(key -> (int) available.stream().filter(key.withData::contains).count())
                .min()
                .orElse(0);
    }

    private int spare(NodeSnapshot node, Set<Holders> holders) {
        return Math.min(spareForWrites(node, writersOfNewKeys()), spareForReads(node, holders));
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

    /** A strict write counts only replicas that can also say what they held before (P5). */
    private int spareForStrictRequests(NodeSnapshot node, Set<Holders> holders) {
        Stream<NodeSnapshot> writers =
                writersOfNewKeys().filter(other -> other.report().answersReads(false));
        return Math.min(
                replicasOfWorstKey(reached(node, readers(false)), holders) - config().r(),
                replicasOfWorstKey(reached(node, writers), holders) - config().w());
    }

    /**
     * Like {@link #spare()}, for lists. They need R owners of each key that have all their data, or
     * else all members (P15).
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
            int spare = replicasOfWorstKey(reached(node, complete), owners) - config().r();
            boolean reachesAll =
                    members().allMatch(other -> other.reads() && other.report().answersReads(true))
                            && unreachableFrom(node.id()).isEmpty();
            return reachesAll ? Math.max(0, spare) : spare;
        });
    }

    /** {@code holders} has the sets of nodes that store the keys. */
    private int spare(Set<Holders> holders) {
        return spareThroughAnyNode(node -> spare(node, holders));
    }

    /**
     * Returns how many nodes can fail, whichever they are, while some node still serves all keys.
     * {@code spare} says how many of the nodes that a node reaches can fail while it does so.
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
     * Returns how many more nodes must be up, whichever they are, until every key can be read and
     * written by requests that need this number of its replicas.
     */
    public int missingNodes(int replicas) {
        int ownersThatMeetEachKey = ring.members().staying().size() - config().n() + replicas;
        int needed = Math.max(ownersThatMeetEachKey, Math.max(config().r(), config().w()));
        int maxReached =
                coordinators().mapToInt(node -> reached(node, writers()).size()).max().orElse(0);
        return Math.max(1, needed - maxReached);
    }

    /** Whether writes are served now, but would not be without this node. */
    public boolean losesWritesWithout(String node) {
        List<NodeSnapshot> others =
                nodes.stream().filter(other -> !other.id().equals(node)).toList();
        return takesWrites() && !new ClusterSnapshot(atMillis, ring, others, links).takesWrites();
    }

    /** Whether writes are served now, but would not be with these links cut. */
    public boolean losesWritesWith(List<Link> cuts) {
        List<Link> all = Stream.concat(links.stream(), cuts.stream()).toList();
        return takesWrites() && !new ClusterSnapshot(atMillis, ring, nodes, all).takesWrites();
    }

    /** Returns the cuts that separate the first half of the members from the others. */
    public List<Link> split() {
        List<String> ids = members().map(NodeSnapshot::id).toList();
        List<String> others = ids.subList(ids.size() / 2, ids.size());
        return ids.stream()
                .limit(ids.size() / 2)
                .flatMap(a -> others.stream().map(b -> Link.cut(a, b)))
                .toList();
    }

    /**
     * Returns the nodes that can answer requests about the whole cluster, such as for a list of all
     * keys. These are the healthy nodes, because a node that is cut off knows only its own data. If
     * no node is healthy, returns all nodes that answer.
     */
    public List<NodeSnapshot> nodesToAsk() {
        List<NodeSnapshot> answering = nodes.stream().filter(NodeSnapshot::answering).toList();
        List<NodeSnapshot> healthy = answering.stream().filter(NodeSnapshot::healthy).toList();
        return healthy.isEmpty() ? answering : healthy;
    }

    public Optional<NodeSnapshot> node(String id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst();
    }

    /** Whether this node answers the dashboard, even if other nodes cannot reach it. */
    public boolean runs(String id) {
        return node(id).filter(NodeSnapshot::answering).isPresent();
    }
}
