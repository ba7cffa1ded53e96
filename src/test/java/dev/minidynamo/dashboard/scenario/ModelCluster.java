package dev.minidynamo.dashboard.scenario;

import dev.minidynamo.api.ExplainResponse;
import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.KeyReplicasReport;
import dev.minidynamo.api.NodeReport;
import dev.minidynamo.api.RequestOutcome;
import dev.minidynamo.client.ConditionHeader;
import dev.minidynamo.client.QuorumChoice;
import dev.minidynamo.dashboard.cluster.NodeStart;
import dev.minidynamo.dashboard.cluster.SampleReports;
import dev.minidynamo.dashboard.console.ExplainedRequest;
import dev.minidynamo.process.NodeProcessControl;
import dev.minidynamo.process.NodeProcessControl.Action;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Key;
import dev.minidynamo.store.model.NodeId;
import dev.minidynamo.store.ring.PreferenceList;
import dev.minidynamo.store.ring.Ring;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A model of a cluster, in which every operation except a write takes no time. */
final class ModelCluster implements ScenarioCluster {

    /** What a store may do wrong; each must make one scenario fail. */
    enum Bug {
        NONE,
        HINTS_IN_MEMORY,
        RESURRECTS,
        NO_ANTI_ENTROPY,
        NO_READ_REPAIR,
        LOSES_ACKNOWLEDGED,
        WRITES_WITHOUT_QUORUM,
        NEVER_SUSPECTS,
        WAITS_FOR_PAUSED,
        FORGETS_WHO_JOINS,
        KEEPS_ONE,
        IGNORES_CONDITIONS,
        REFUSES_CONDITIONS,
        IGNORES_SNAPSHOT,
        NO_FALLBACKS,
        STRICT_USES_FALLBACKS,
        LOSES_HINTS_ON_DELIVERY,
        STRICT_READS_OWN_COPY
    }

    private record Cell(String value, long version, boolean deleted) {}

    private record Hint(String keeper, Cell cell) {}

    /**
     * The duration of a write. Without it, threads that write in a loop would keep all other
     * threads from getting the lock.
     */
    private static final long WRITE_NANOS = 200_000;

    private final Ring ring;
    private final Bug bug;
    private final Map<String, Map<String, Cell>> stores = new TreeMap<>();
    private final Map<String, Map<String, Hint>> hintsFor = new TreeMap<>();
    private final Set<String> dead = new HashSet<>();
    private final Set<String> cut = new HashSet<>();
    private final Set<String> paused = new HashSet<>();
    private boolean antiEntropy = true;
    private boolean delivery = true;
    private long version;
    private long rounds;

    /** The number of keys in the snapshot of each node that has one. */
    private final Map<String, Integer> snapshots = new TreeMap<>();

    private int healed;

    /** Whether the dashboard runs the nodes itself. */
    boolean startsNodes = true;

    /** The number of keys that each node says it has fetched by anti-entropy. */
    int pulled;

    /** After its restart, this node stays down until the settings are sent to the other nodes. */
    String slowStarter = "";

    /** For this many reports, the nodes notice only the first of several deaths. */
    int reportsBeforeAllDeathsAreNoticed;

    /** Whether a client has written while a death was still unnoticed. */
    boolean hasWrittenTooEarly;

    private final Set<String> starting = new HashSet<>();

    /** Healing blocks until this latch is released. */
    CountDownLatch mayHeal = new CountDownLatch(0);

    ModelCluster(Bug bug, ClusterConfig config) {
        this.bug = bug;
        this.ring = new Ring(config);
        nodes().forEach(node -> stores.put(node, new TreeMap<>()));
        nodes().forEach(node -> hintsFor.put(node, new TreeMap<>()));
    }

    /** The nodes are n1, n2 and so on. They have no zones, unless each of them is given one. */
    static ClusterConfig config(int nodes, int n, int w, String... zones) {
        List<ClusterConfig.Member> members =
                IntStream.range(0, nodes)
                        .mapToObj(i -> member("n" + (i + 1), zones.length == 0 ? "" : zones[i]))
                        .toList();
        return new ClusterConfig("model", members, 64, n, Math.min(2, n), w, List.of("cart/"));
    }

    private static ClusterConfig.Member member(String id, String zone) {
        return new ClusterConfig.Member(new NodeId(id), id + ":1", zone, null);
    }

    @Override
    public Ring ring() {
        return ring;
    }

    int healed() {
        return healed;
    }

    synchronized boolean whole() {
        return dead.isEmpty() && paused.isEmpty() && antiEntropy && delivery;
    }

    @Override
    public void begin(Consumer<String> evidence) {}

    @Override
    public Duration timeout() {
        return Duration.ofMillis(1_500);
    }

    @Override
    public Optional<String> nextNode() {
        return startsNodes ? Optional.of("n" + (nodes().size() + 1)) : Optional.empty();
    }

    @Override
    public synchronized boolean needsHealing() {
        return !dead.isEmpty() || !paused.isEmpty() || !cut.isEmpty();
    }

    @Override
    public synchronized void endSettings() {
        antiEntropy = true;
        delivery = true;
    }

    synchronized boolean hasUsualSettings() {
        return antiEntropy && delivery;
    }

    private static ExplainedRequest response(
            String node, int status, long micros, Map<String, ?> fields) {
        return new ExplainedRequest(
                node,
                status,
                JsonMapping.MAPPER.convertValue(fields, ExplainResponse.class),
                micros);
    }

    private static ExplainedRequest rejected(String node, String why) {
        return response(node, 503, 1000, Map.of("outcome", "rejected", "why", why));
    }

    private static ExplainedRequest found(
            String node, Collection<String> values, String context, String version) {
        List<?> siblings =
                values.stream().map(value -> Map.of("value", value, "version", version)).toList();
        return response(
                node,
                values.isEmpty() ? 404 : 200,
                1000,
                Map.of(
                        "outcome",
                        values.isEmpty() ? RequestOutcome.NOT_FOUND : RequestOutcome.FOUND,
                        "siblings",
                        siblings,
                        "context",
                        context,
                        "version",
                        version));
    }

    private synchronized ExplainedRequest writeStrictly(
            String through, String key, String value, int w, @Nullable ConditionHeader condition) {
        if (condition != null && bug == Bug.REFUSES_CONDITIONS) {
            return rejected(through, "n3 is too old");
        }
        Cell held = stores.get(through).get(key);
        String expected = held == null ? "*" : "\"v" + held.version() + "\"";
        return condition == null
                        || condition.value().equals(expected)
                        || bug == Bug.IGNORES_CONDITIONS
                ? store(through, key, value, w, bug == Bug.STRICT_USES_FALLBACKS)
                : response(through, 412, 1000, Map.of("outcome", RequestOutcome.CONDITION_FAILED));
    }

    @Override
    public void heal(Consumer<String> evidence) throws InterruptedException {
        mayHeal.await();
        endFaults();
    }

    private synchronized void endFaults() {
        healed++;
        cut.clear();
        dead.clear();
        paused.clear();
        antiEntropy = true;
        delivery = true;
        settle();
    }

    private boolean reachable(String node) {
        return !dead.contains(node) && !paused.contains(node);
    }

    private List<String> reachable(List<NodeId> nodes) {
        return nodes.stream().map(NodeId::value).filter(this::reachable).toList();
    }

    /** Delivers hints and runs anti-entropy for all reachable nodes, as far as each is enabled. */
    private void settle() {
        for (String node : nodes()) {
            if (!reachable(node)) {
                continue;
            }
            if (delivery) {
                if (bug != Bug.LOSES_HINTS_ON_DELIVERY) {
                    hintsFor.get(node).forEach((key, hint) -> merge(node, key, hint.cell()));
                }
                hintsFor.get(node).clear();
            }
            if (antiEntropy && bug != Bug.NO_ANTI_ENTROPY) {
                for (String peer : nodes()) {
                    if (reachable(peer)) {
                        Map.copyOf(stores.get(peer)).forEach((key, cell) -> merge(node, key, cell));
                    }
                }
                rounds++;
            }
        }
    }

    private void merge(String node, String key, Cell cell) {
        if (!owns(node, key)) {
            return;
        }
        Cell held = stores.get(node).get(key);
        boolean wrong = bug == Bug.RESURRECTS && held != null && held.deleted();
        boolean newer = held == null || cell.version() > held.version();
        if (newer && !(bug == Bug.RESURRECTS && cell.deleted() && held != null) || wrong) {
            stores.get(node).put(key, cell);
        }
    }

    @Override
    public void act(String id, Action action) {
        node(id).act(action);
    }

    @Override
    public NodeProcessControl node(String id) {
        return new NodeProcessControl() {
            @Override
            public NodeId id() {
                return new NodeId(id);
            }

            @Override
            public NodeProcessView view() {
                synchronized (ModelCluster.this) {
                    ProcessState alive =
                            paused.contains(id) ? ProcessState.PAUSED : ProcessState.UP;
                    ProcessState state = dead.contains(id) ? ProcessState.KILLED : alive;
                    return new NodeProcessView(id(), id, state, null, 0, null, 0, "", true);
                }
            }

            @Override
            public NodeProcessView act(Action action) {
                synchronized (ModelCluster.this) {
                    switch (action) {
                        case KILL -> dead.add(id);
                        case RESTART -> restart(id);
                        case PAUSE -> paused.add(id);
                        case RESUME -> paused.remove(id);
                    }
                    settle();
                }
                return view();
            }

            @Override
            public void tick() {}
        };
    }

    private void restart(String node) {
        if (node.equals(slowStarter)) {
            starting.add(node);
        } else {
            restarted(node);
        }
    }

    private void restarted(String node) {
        dead.remove(node);
        if (bug == Bug.HINTS_IN_MEMORY) {
            hintsFor.values().forEach(Map::clear);
        }
        if (bug == Bug.LOSES_ACKNOWLEDGED) {
            stores.get(node).keySet().removeIf(key -> key.endsWith("7"));
        }
    }

    @Override
    public synchronized void setAntiEntropyEnabled(boolean on) {
        antiEntropy = on;
        settle();
    }

    @Override
    public synchronized void setHintDeliveryEnabled(boolean on) {
        delivery = on;
        settle();
    }

    @Override
    public void updatePages() {}

    @Override
    public synchronized void takeSnapshot(String node) {
        if (bug != Bug.IGNORES_SNAPSHOT) {
            snapshots.put(node, stores.get(node).size());
        }
    }

    @Override
    public synchronized Map<String, NodeStart> starts() {
        Map<String, NodeStart> starts = new TreeMap<>();
        stores.forEach((node, held) ->
                starts.put(
                        node,
                        new NodeStart(
                                snapshots.containsKey(node),
                                held.size() - snapshots.getOrDefault(node, 0),
                                1)));
        return starts;
    }

    @Override
    public synchronized void resendSettings() {
        starting.forEach(this::restarted);
        starting.clear();
    }

    @Override
    public void renewFaults() {}

    private boolean owns(String node, String key) {
        return ring.preferenceList(Key.utf8(key)).isOwner(new NodeId(node));
    }

    @Override
    public synchronized String join() {
        String added = nextNode().orElseThrow();
        stores.put(added, new TreeMap<>());
        hintsFor.put(added, new TreeMap<>());
        ring.replaceWith(new Ring(ring.members().with(member(added, ""))));
        if (bug != Bug.FORGETS_WHO_JOINS) {
            settle();
        }
        stores.forEach((node, held) -> held.keySet().removeIf(key -> !owns(node, key)));
        return added;
    }

    @Override
    public synchronized boolean leave(String node) {
        ring.replaceWith(new Ring(ring.members().without(new NodeId(node))));
        stores.remove(node).forEach((key, cell) -> nodes().forEach(o -> merge(o, key, cell)));
        return true;
    }

    @Override
    public synchronized void dropHints(String target) {
        hintsFor.get(target).clear();
    }

    /** What is in the carts; all nodes know it at once. */
    private final Map<String, Set<String>> carts = new TreeMap<>();

    @Override
    public synchronized void cutOff(String node) {
        cut.add(node);
    }

    @Override
    public void slowDown(String node, int delayMillis) {}

    /** The model's nodes notice a fault at once. */
    @Override
    public void awaitKillNoticed(String node) {}

    @Override
    public void awaitCutOffNoticed(String node) {}

    @Override
    public synchronized void clearLinkFaults() {
        cut.clear();
        settle();
    }

    @Override
    public synchronized ExplainedRequest tryRead(String through, String key, QuorumChoice quorum) {
        if (carts.containsKey(key)) {
            return found(through, carts.get(key), "seen", "");
        }
        if (quorum.r() != null) {
            return readWithQuorum(through, key, quorum);
        }
        List<String> values = Stream.ofNullable(newest(key)).toList();
        Cell held = stores.get(through).get(key);
        return found(through, values, "", held == null ? "" : "v" + held.version());
    }

    @Override
    public ExplainedRequest write(
            String through,
            String key,
            @Nullable String value,
            String context,
            QuorumChoice quorum,
            @Nullable ConditionHeader condition) {
        int w = Objects.requireNonNullElse(quorum.w(), config().w());
        if ("strict".equals(quorum.mode())) {
            return writeStrictly(through, key, value, w, condition);
        }
        LockSupport.parkNanos(WRITE_NANOS);
        if (key.startsWith("cart/") && value != null) {
            synchronized (this) {
                Set<String> cart = carts.computeIfAbsent(key, _ -> new TreeSet<>());
                if (!context.isEmpty() || bug == Bug.KEEPS_ONE) {
                    cart.clear();
                }
                cart.add(value);
            }
        }
        return store(through, key, value, w, bug != Bug.NO_FALLBACKS);
    }

    private synchronized ExplainedRequest store(
            String through, String key, @Nullable String value, int w, boolean usesFallbacks) {
        hasWrittenTooEarly |= dead.size() > 1 && reportsBeforeAllDeathsAreNoticed > 0;
        PreferenceList list = ring.preferenceList(Key.utf8(key));
        List<String> fallbacks =
                new ArrayList<>(onSideOf(through, usesFallbacks ? list.fallbacks() : List.of()));
        int up = onSideOf(through, list.owners()).size() + fallbacks.size();
        if (!reachable(through)) {
            return new ExplainedRequest(through, 0, null, 0);
        }
        if (up < w && bug != Bug.WRITES_WITHOUT_QUORUM) {
            return rejected(through, "too few nodes");
        }
        Cell cell = new Cell(value == null ? "" : value, ++version, value == null);
        for (NodeId owner : list.owners()) {
            String node = owner.value();
            if (reachable(node) && cut.contains(node) == cut.contains(through)) {
                stores.get(node).put(key, cell);
            } else {
                String keeper = fallbacks.isEmpty() ? through : fallbacks.removeFirst();
                hintsFor.get(node).put(key, new Hint(keeper, cell));
            }
        }
        long micros = bug == Bug.WAITS_FOR_PAUSED && !paused.isEmpty() ? 500_000 : 1000;
        return response(
                through,
                200,
                micros,
                Map.of(
                        "outcome",
                        "written",
                        "version",
                        "v" + version,
                        "writtenAtMillis",
                        version,
                        "latencyMicros",
                        micros));
    }

    /** Returns the newest value of the owners on the coordinator's side, if they are enough. */
    private ExplainedRequest readWithQuorum(String through, String key, QuorumChoice quorum) {
        boolean ownCopy = bug == Bug.STRICT_READS_OWN_COPY && "strict".equals(quorum.mode());
        List<String> owners =
                ownCopy
                        ? List.of(through)
                        : onSideOf(through, ring.preferenceList(Key.utf8(key)).owners());
        if (owners.size() < quorum.r() && !ownCopy) {
            return response(through, 503, 1000, Map.of("outcome", "unavailable"));
        }
        Optional<Cell> newest =
                owners.stream()
                        .map(node -> stores.get(node).get(key))
                        .filter(Objects::nonNull)
                        .max(Comparator.comparingLong(Cell::version));
        return found(through, newest.map(Cell::value).stream().toList(), "", "");
    }

    private List<String> onSideOf(String node, List<NodeId> nodes) {
        return reachable(nodes).stream()
                .filter(other -> cut.contains(other) == cut.contains(node))
                .toList();
    }

    private @Nullable String newest(String key) {
        Cell newest = null;
        for (String node : nodes()) {
            Cell held = stores.get(node).get(key);
            boolean newer = held != null && (newest == null || held.version() > newest.version());
            newest = reachable(node) && newer ? held : newest;
        }
        for (String node : nodes()) {
            if (newest != null && reachable(node) && bug != Bug.NO_READ_REPAIR) {
                merge(node, key, newest);
            }
        }
        return newest == null || newest.deleted() ? null : newest.value();
    }

    @Override
    public synchronized List<KeyReplicasReport.Replica> inspect(String through, String key) {
        List<KeyReplicasReport.Replica> held = new ArrayList<>();
        for (String node : nodes()) {
            Cell cell = reachable(node) ? stores.get(node).get(key) : null;
            String version = cell == null ? null : "v" + cell.version();
            boolean deleted = cell != null && cell.deleted();
            held.add(
                    new KeyReplicasReport.Replica(
                            node, "", version, "", 0L, 0, deleted, null, List.of(), null, null));
        }
        return held;
    }

    private List<Map<String, Object>> hintsOn(String keeper) {
        List<Map<String, Object>> targets = new ArrayList<>();
        hintsFor.forEach((node, hints) -> {
            long count = hints.values().stream().filter(hint -> hint.keeper.equals(keeper)).count();
            targets.add(Map.of("target", node, "count", count));
        });
        return targets;
    }

    @Override
    public synchronized Map<String, NodeReport> reports() {
        settle();
        List<Map<String, Object>> peers = new ArrayList<>();
        boolean late = dead.size() > 1 && reportsBeforeAllDeathsAreNoticed-- > 0;
        for (String node : nodes()) {
            boolean unnoticed = late && !node.equals(Collections.min(dead));
            boolean seen =
                    bug != Bug.NEVER_SUSPECTS && (!reachable(node) || !cut.isEmpty()) && !unnoticed;
            peers.add(
                    Map.of(
                            "id",
                            node,
                            "liveness",
                            seen ? (dead.contains(node) ? "DOWN" : "SUSPECT") : "UP"));
        }
        Map<String, NodeReport> reports = new LinkedHashMap<>();
        for (String node : nodes()) {
            reports.put(
                    node,
                    SampleReports.with(
                            Map.of(
                                    "hints",
                                    Map.of("targets", hintsOn(node)),
                                    "antiEntropy",
                                    Map.of(
                                            "totalPulled",
                                            pulled,
                                            "peers",
                                            List.of(Map.of("rounds", rounds, "differing", 0))),
                                    "peers",
                                    Map.of("peers", peers))));
        }
        return reports;
    }

    @Override
    public void awaitSettled() {}
}
