package dev.minidynamo.dashboard;

import static dev.minidynamo.simulation.story.StoryTerms.N1;
import static dev.minidynamo.simulation.story.StoryTerms.N3;
import static dev.minidynamo.simulation.story.StoryTerms.key;
import static dev.minidynamo.simulation.story.StoryTerms.millis;
import static dev.minidynamo.simulation.story.StoryTerms.r;
import static dev.minidynamo.simulation.story.StoryTerms.w;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.NodeCondition;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.dashboard.cluster.SampleReports;
import dev.minidynamo.dashboard.cluster.SampleSnapshots;
import dev.minidynamo.dashboard.live.ClusterHeadline;
import dev.minidynamo.dashboard.live.ClusterHealthFacts;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.simulation.story.Story;
import dev.minidynamo.store.NodeAssembly;
import dev.minidynamo.store.NodeOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.operation.WriteOutcome;
import dev.minidynamo.store.model.Cell;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.model.Version;
import dev.minidynamo.store.ports.NodeEnvironment;
import dev.minidynamo.store.protocol.Reply;
import dev.minidynamo.store.protocol.Request;
import dev.minidynamo.store.protocol.Transport;
import dev.minidynamo.store.ring.Ring;
import dev.minidynamo.store.storage.StoreOptions;
import dev.minidynamo.teaching.simulator.SimCluster;
import dev.minidynamo.teaching.simulator.SimClusterSpec;
import dev.minidynamo.teaching.simulator.SimNode;
import dev.minidynamo.teaching.simulator.SimNodeFactory;
import dev.minidynamo.teaching.simulator.SimRandom;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.health.contributor.Status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Injects random faults into simulated nodes, and checks that the dashboard's claims about them
 * match the results of real requests. {@code -Dclaims.seeds=N} runs more seeds.
 */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class DashboardClaimsTest {

    private static final long NOTICED_MILLIS = 12_000;
    private static final long FOR_GOOD_MILLIS = 3_600_000;

    private enum Fault {
        DEAD,
        CUT_OFF,
        LINK_CUT,
        EMPTY,
        MEMORY_FULL,
        DISK_FULL,
        JOINING
    }

    private final Set<NodeId> outOfMemory = new HashSet<>();
    private final List<String> injected = new ArrayList<>();
    private Story story;
    private List<Key> stored;
    private QuorumMode mode;
    private int nextKey;

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("claims.seeds", 40));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void healthAndHeadlineSayWhatRequestsGet(int seed) {
        SimRandom random = new SimRandom(seed);
        int members = 3 + random.nextInt(3);
        start(members, random.nextInt(4) == 0 ? QuorumMode.STRICT : QuorumMode.SLOPPY);
        int first = random.nextInt(members);
        for (int i = 0, faults = 1 + random.nextInt(members - 1); i < faults; i++) {
            // JOINING can only be the first fault, because a node can join only a
            // healthy cluster.
            int kinds = Fault.values().length - (i == 0 ? 0 : 1);
            inject(Fault.values()[random.nextInt(kinds)], (first + i) % members, members);
        }

        checkClaimsAndKill(random.nextInt(members), members);
    }

    /** Uses three nodes, as in the README, so that every node owns every key. */
    @ParameterizedTest
    @EnumSource
    void oneOfThreeNodesHasAFaultAndAnotherDies(Fault fault) {
        start(3, QuorumMode.SLOPPY);
        inject(fault, N1, 3);
        checkClaimsAndKill(N3, 3);
        checkClaims();
    }

    private void start(int members, QuorumMode defaultMode) {
        mode = defaultMode;
        story = Story.ofNodes(members).spares(1).builtBy(this::assembly).start();
        stored =
                new ArrayList<>(
                        newKeys(SimCluster.ring(story.cluster().spec.config((2L << members) - 1))));
        stored.addAll(newKeys(story.node(N1).ring()));
        stored.forEach(key -> story.put(N1, key, w(3, QuorumMode.SLOPPY)));
    }

    private void checkClaimsAndKill(int victim, int members) {
        ClusterSnapshot before = checkClaims();
        inject(Fault.DEAD, victim, members);
        if (before.availability().spare() > 0) {
            assertThat(running())
                    .as(describe(before))
                    .anyMatch(node ->
                            reads(node, QuorumMode.SLOPPY) && writes(node, QuorumMode.SLOPPY));
            if (before.availability().spareForStrictRequests() > 0) {
                assertThat(running())
                        .as(describe(before))
                        .anyMatch(node ->
                                reads(node, QuorumMode.STRICT) && writes(node, QuorumMode.STRICT));
            }
        }
    }

    private ClusterSnapshot checkClaims() {
        ClusterSnapshot snapshot = snapshot();
        String state = describe(snapshot);
        List<SimNode> reading =
                running().stream().filter(node -> reads(node, QuorumMode.SLOPPY)).toList();
        List<String> writing =
                running().stream()
                        .filter(node -> writes(node, QuorumMode.SLOPPY))
                        .map(node -> node.id.value())
                        .toList();
        assertThat(snapshot.availability().readsEveryKey()).as(state).isEqualTo(!reading.isEmpty());
        assertThat(
                        snapshot.availability().refusesNewKeys()
                                ? List.of()
                                : snapshot.availability().takingWrites())
                .as(state)
                .isEqualTo(writing);

        String headline = new ClusterHeadline(snapshot).brief();
        assertThat(headline.matches(".*(writes|new keys) are refused.*"))
                .as(state)
                .isEqualTo(writing.isEmpty());
        assertThat(headline.matches(".*(reads (and writes )?are refused|cannot be read).*"))
                .as(state)
                .isEqualTo(reading.isEmpty());

        SimNode asked =
                story.machine(SimClusterSpec.index(snapshot.nodesToAsk().getFirst().view().id()));
        assertThat(DashboardHealthIndicators.cluster(snapshot).getStatus())
                .as(state)
                .isEqualTo(reads(asked, mode) && writes(asked, mode) ? Status.UP : Status.DOWN);
        return snapshot;
    }

    private String describe(ClusterSnapshot snapshot) {
        return mode + " " + injected + ": " + new ClusterHealthFacts(snapshot).sentence();
    }

    // ---- the states

    /**
     * Builds a node whose anti-entropy requests are refused after the first fault, so that a node
     * which lacks data cannot catch up.
     */
    private NodeAssembly assembly(NodeOptions given, NodeEnvironment ports) {
        StoreOptions store =
                outOfMemory.contains(given.self())
                        ? given.store().withIndexBytes(1)
                        : given.store();
        Transport stalled =
                (to, request, priority, timeout, onReply) -> {
                    boolean stalls =
                            !injected.isEmpty()
                                    && (request instanceof Request.LeafList
                                            || request instanceof Request.TreeHashes);
                    Reply busy = new Reply.Refused(Reply.Reason.OVERLOADED, "");
                    ports.remote()
                            .send(
                                    to,
                                    request,
                                    priority,
                                    timeout,
                                    reply ->
                                            onReply.accept(
                                                    stalls && !(reply instanceof Reply.Failed)
                                                            ? busy
                                                            : reply));
                };
        return new SimNodeFactory.Production(
                new NodeOptions(
                        given.self(),
                        given.cluster(),
                        store,
                        given.hints(),
                        given.antiEntropy(),
                        given.coordinator(),
                        given.membership()),
                ports.withRemote(stalled));
    }

    private void inject(Fault fault, int index, int members) {
        SimNode node = story.machine(index);
        injected.add(node.id + " " + fault);
        switch (fault) {
            case DEAD -> story.killFor(index, FOR_GOOD_MILLIS);
            case CUT_OFF ->
                    IntStream.rangeClosed(0, members).forEach(other -> story.cut(index, other));
            case LINK_CUT -> story.cut(index, (index + 1) % members);
            case EMPTY -> {
                story.killFor(index, millis(100));
                story.loseDisk(index);
            }
            case MEMORY_FULL -> {
                outOfMemory.add(node.id);
                story.killFor(index, millis(100));
            }
            case DISK_FULL -> {
                node.disk().setCapacityBytes(1);
                Cell large =
                        new Cell.Live(
                                new Version(1, node.id, 0), new byte[4_000], "a/b", Cell.NEVER);
                story.runAt(
                        index, _ -> node.node().store().apply(Key.utf8("large"), large, _ -> {}));
            }
            case JOINING -> story.moveToMembers(IntStream.rangeClosed(0, members).toArray());
        }
        story.waitFor(NOTICED_MILLIS);
    }

    // ---- the requests

    private List<SimNode> running() {
        return story.cluster().nodes.stream().filter(node -> node.node() != null).toList();
    }

    /** Returns an unused key for each set of owners. */
    private Collection<Key> newKeys(Ring ring) {
        long sets =
                ring.preferenceLists().stream()
                        .map(list -> Set.copyOf(list.owners()))
                        .distinct()
                        .count();
        Map<Set<NodeId>, Key> keys = new LinkedHashMap<>();
        while (keys.size() < sets) {
            Key key = key(nextKey++);
            keys.putIfAbsent(Set.copyOf(ring.owners(key)), key);
        }
        return keys.values();
    }

    private boolean reads(SimNode node, QuorumMode how) {
        return stored.stream()
                .allMatch(
                        key -> story.get(node.index, key, r(2, how)) instanceof ReadOutcome.Value);
    }

    private boolean writes(SimNode node, QuorumMode how) {
        return newKeys(node.node().ring()).stream()
                .allMatch(key ->
                        story.tryPut(node.index, key, w(2, how)) instanceof WriteOutcome.Written);
    }

    // ---- the reports

    private ClusterSnapshot snapshot() {
        Ring ring = running().getFirst().node().ring();
        Map<NodeId, NodeReport> reports = new TreeMap<>();
        running().forEach(node -> reports.put(node.id, SampleReports.of(node.node(), mode)));
        List<NodeSnapshot> nodes = new ArrayList<>();
        for (NodeId id : ring.nodes()) {
            Map<NodeId, NodeReport> others = new TreeMap<>(reports);
            NodeReport report = others.remove(id);
            nodes.add(
                    report == null
                            ? new NodeSnapshot(
                                    SampleSnapshots.view(id.value(), ProcessState.KILLED, ""),
                                    NodeCondition.DOWN,
                                    0,
                                    NodeSnapshot.LastReport.NOTHING)
                            : new NodeSnapshot(
                                    SampleSnapshots.view(id.value(), ProcessState.UP, ""),
                                    NodeCondition.of(id.value(), report, others.values()),
                                    0,
                                    new NodeSnapshot.LastReport(report, 1, true)));
        }
        return new ClusterSnapshot(1, ring, nodes, List.of());
    }
}
