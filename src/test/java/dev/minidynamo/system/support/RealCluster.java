package dev.minidynamo.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.api.NodeLag;
import dev.minidynamo.api.SettledCheck;
import dev.minidynamo.store.model.NodeId;

import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.condition.OS;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A cluster of the program under test, on free ports and in a folder of its own, both gone after
 * {@link #close}. Its servers run in the JVM of the test ({@link #hosted}), or as processes ({@link
 * #of}).
 *
 * <p>The nodes are started either by the test ({@link ClusterPlan#start}), or by a dashboard
 * ({@link ClusterPlan#startWithDashboard}), where they are steered by HTTP as a user does it.
 *
 * <pre>{@code
 * try (RealCluster cluster = RealCluster.hosted(3).flags("--ae=false").start()) {
 *     cluster.put("n1", "cat", "miaow");
 *     cluster.kill("n2");
 *     assertThat(cluster.get("n3", "cat")).isEqualTo("miaow");
 * }
 * }</pre>
 */
public final class RealCluster implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long MIN_PAUSE_MILLIS = 50;

    /**
     * The longest pause between two checks of a condition. The pause grows during a long wait,
     * because each check takes processor time from the nodes.
     */
    private static final long MAX_PAUSE_MILLIS = 250;

    private final ClusterPlan plan;
    private final RealFolder folder;
    private final Map<String, Integer> ports = new ConcurrentSkipListMap<>();
    private final Map<String, RunningProgram> processes = new ConcurrentSkipListMap<>();
    private final Set<String> paused = new ConcurrentSkipListSet<>();
    private final ClusterLauncher launcher;
    private final TestRequests requests;
    private final ClusterHttp http;
    private final int dashboardPort;
    private @Nullable RunningProgram agent;

    private RealCluster(ClusterPlan plan) {
        this.plan = plan;
        this.requests = new TestRequests(plan.environment.get("DYNAMO_SECRET"));
        this.http = new ClusterHttp(requests);
        this.folder = RealFolder.create();
        this.launcher = new ClusterLauncher(plan, folder.path());
        List<Integer> free = plan.ports();
        for (int i = 1; i <= plan.nodes; i++) {
            ports.put("n" + i, free.get(i));
        }
        this.dashboardPort = free.getFirst();
        folder.write("nodes.json", plan.nodesJson(ports));
    }

    /**
     * A cluster of this many processes, n1, n2 and so on. It is for tests of durability, signals,
     * heaps, clocks, the start and upgrades.
     */
    public static ClusterPlan of(int nodes) {
        return new ClusterPlan(nodes);
    }

    /** A cluster whose servers are {@link HostedProgram}s, for all other tests. */
    public static ClusterPlan hosted(int nodes) {
        ClusterPlan plan = new ClusterPlan(nodes);
        plan.hosted = true;
        return plan;
    }

    /** Starts each node by itself, and waits until the cluster is settled. */
    static RealCluster started(ClusterPlan plan) {
        RealCluster cluster = new RealCluster(plan);
        cluster.closeIfFailing(() -> {
            cluster.ids().forEach(id -> plan.data.accept(id, cluster.launcher.data(id)));
            cluster.startAll();
        });
        return cluster;
    }

    /** Starts the whole cluster by one command, as a user does, with the dashboard. */
    static RealCluster startedWithDashboard(ClusterPlan plan) {
        RealCluster cluster = new RealCluster(plan);
        cluster.closeIfFailing(cluster::launchAgent);
        return cluster;
    }

    /** The ids of the nodes, in order. */
    public List<String> ids() {
        return List.copyOf(ports.keySet());
    }

    /** Where a node serves, without a slash at the end. */
    public String url(String id) {
        return "http://127.0.0.1:" + port(id);
    }

    /** The port of a node on 127.0.0.1. */
    public int port(String id) {
        return Objects.requireNonNull(ports.get(id), id);
    }

    /** Where the dashboard serves, without a slash at the end. */
    public String dashboardUrl() {
        return "http://127.0.0.1:" + dashboardPort;
    }

    /**
     * The folder with nodes.json, the logs of the processes, and the data of each node in data/ID.
     */
    public Path folder() {
        return folder.path();
    }

    /** What a node, or "agent", has printed. */
    public String log(String id) {
        return folder.read((agent == null ? id : "agent") + ".log");
    }

    /** Ends a node by SIGKILL. */
    public void kill(String id) {
        if (agent == null) {
            process(id).kill();
        } else {
            http.steer(dashboardUrl(), id, "kill");
        }
    }

    /** Stops a node by SIGSTOP. */
    public void pause(String id) {
        paused.add(id);
        if (agent == null) {
            setPaused(id, true);
        } else {
            http.steer(dashboardUrl(), id, "pause");
        }
    }

    /** Lets a paused node run on. */
    public void resume(String id) {
        paused.remove(id);
        if (agent == null) {
            setPaused(id, false);
        } else {
            http.steer(dashboardUrl(), id, "resume");
        }
    }

    private void setPaused(String id, boolean stop) {
        try {
            process(id).setPaused(stop);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends all faults through the dashboard, and waits until the cluster is settled. */
    public void heal() {
        send("POST", dashboardUrl() + "/control/heal", "", "Origin", dashboardUrl());
        paused.clear();
        ids().forEach(this::awaitAnswers);
        awaitSettled();
    }

    /** Starts a node afresh, whether or not it runs, and waits until the cluster is settled. */
    public void restart(String id) {
        beginRestart(id);
        awaitSettled();
    }

    /**
     * Starts a node afresh, and waits only until it listens. This is for tests of the time before
     * the cluster is settled, and for clusters that cannot settle yet.
     */
    public void beginRestart(String id) {
        paused.remove(id);
        if (agent == null) {
            process(id).terminate();
            launch(id);
        } else {
            http.steer(dashboardUrl(), id, "restart");
        }
        awaitAnswers(id);
    }

    /** Starts all nodes at once, after all have ended, and waits until the cluster is settled. */
    public void startAll() {
        ids().forEach(this::launch);
        ids().forEach(this::awaitAnswers);
        awaitSettled();
    }

    /**
     * Stops a cluster that was started with its dashboard, gives the nodes of nodes.json other
     * ports, and starts it again.
     */
    public void restartAtOtherPorts() {
        Objects.requireNonNull(agent).terminate();
        Iterator<Integer> free = RealFolder.freePorts(ports.size()).iterator();
        ports.replaceAll((_, _) -> free.next());
        folder.write("nodes.json", plan.nodesJson(ports));
        launchAgent();
    }

    /** Has each node run today's version from its next start on. */
    public void upgradeAtNextStart() {
        ids().forEach(launcher::upgrade);
    }

    /** Starts a node afresh from the jar under test instead of {@link ClusterPlan#jar}. */
    public void upgrade(String id) {
        launcher.upgrade(id);
        restart(id);
    }

    /**
     * Whether a node is running or paused. This checks the process itself, not what the dashboard
     * shows.
     */
    public boolean alive(String id) {
        return agent == null
                ? processes.containsKey(id) && process(id).isAlive()
                : agent.hasNode(id);
    }

    /** The process of a node that is not hosted, if there is one, as the operating system says. */
    public Optional<ProcessHandle> processOf(String id) {
        if (agent == null) {
            return Optional.ofNullable(processes.get(id))
                    .map(node -> asProcess(node).handle())
                    .filter(ProcessHandle::isAlive);
        }
        return asProcess(agent).node(id);
    }

    private static RealProcess asProcess(RunningProgram program) {
        if (program instanceof RealProcess process) {
            return process;
        }
        throw new IllegalStateException("This test needs processes; use RealCluster.of.");
    }

    /** Waits until a node listens. It need not be ready. */
    public void awaitAnswers(String id) {
        await(id + " answers", () -> answers(id, "/health"));
    }

    /** Waits until a node passes its readiness probe. Most tests need {@link #awaitSettled}. */
    public void awaitReady(String id) {
        await(id + " is ready", () -> answers(id, "/actuator/health/readiness"));
    }

    /**
     * Waits until the cluster is settled, as {@code status --wait} does, but without the nodes that
     * have ended or that the test has paused. If all nodes run, also waits until the dashboard
     * shows that.
     */
    public void awaitSettled() {
        SettledCheck check = new SettledCheck();
        AtomicReference<List<String>> missing = new AtomicReference<>();
        BooleanSupplier settled =
                () -> {
                    List<String> members = running();
                    missing.set(
                            check.missing(
                                    members.stream().map(NodeId::new).toList(),
                                    members.stream()
                                            .flatMap(id -> http.report(url(id)).stream())
                                            .toList()));
                    return missing.get().isEmpty();
                };
        if (!happens(TIMEOUT, settled)) {
            throw new AssertionError("The cluster is not settled: " + missing);
        }
        if (agent != null && running().equals(ids())) {
            Awaitility.await("the dashboard shows the settled cluster")
                    .atMost(TIMEOUT)
                    .pollDelay(Duration.ZERO)
                    .untilAsserted(() ->
                            assertThat(http.facts(dashboardUrl()))
                                    .containsPattern("^(\\d+) of \\1 nodes up")
                                    .doesNotContain(NodeLag.CATCHING_UP));
        }
    }

    private List<String> running() {
        return ids().stream().filter(id -> alive(id) && !paused.contains(id)).toList();
    }

    /** Gives a node that is down another port in nodes.json. */
    public void moveToAnotherPort(String id) {
        ports.put(id, RealFolder.freePorts(1).getFirst());
        folder.write("nodes.json", plan.nodesJson(ports));
    }

    /**
     * Makes a node that has joined use nodes.json instead of {@code --join}, from its next start
     * on.
     */
    public void startFromNodesFile(String id) {
        launcher.forgetJoin(id);
    }

    /** Waits until one node knows that another is down. */
    public void awaitDown(String observer, String dead) {
        await(
                observer + " knows that " + dead + " is down",
                () -> "DOWN".equals(http.liveness(url(observer)).get(dead)));
    }

    private boolean answers(String id, String path) {
        RunningProgram own = agent == null ? processes.get(id) : agent;
        if (own != null && !own.isAlive()) {
            throw new IllegalStateException(
                    "The process of " + id + " ended. It printed:\n" + log(id));
        }
        return http.answers(url(id) + path);
    }

    /** Waits for a condition, at most a minute. */
    public void await(String what, BooleanSupplier condition) {
        await(what, TIMEOUT, condition);
    }

    public void await(String what, Duration timeout, BooleanSupplier condition) {
        if (!happens(timeout, condition)) {
            throw new AssertionError("Not within " + timeout.toSeconds() + " s: " + what);
        }
    }

    private static boolean happens(Duration timeout, BooleanSupplier condition) {
        long deadline = System.nanoTime() + timeout.toNanos();
        for (long pause = MIN_PAUSE_MILLIS;
                !condition.getAsBoolean();
                pause = Math.min(pause + pause / 10, MAX_PAUSE_MILLIS)) {
            if (System.nanoTime() > deadline) {
                return false;
            }
            LockSupport.parkNanos(pause * 1_000_000);
        }
        return true;
    }

    /** Checks a node's Actuator health, which is based on a sample that can be a second old. */
    public void assertHealth(String id, Consumer<HttpResponse<String>> assertions) {
        Awaitility.await()
                .untilAsserted(
                        () -> assertions.accept(send("GET", url(id) + "/actuator/health", null)));
    }

    /** Puts a value through a node and returns the status. */
    public int put(String id, String key, String value) {
        return send("PUT", url(id) + "/kv/" + key, value).statusCode();
    }

    /** The value that a node answers, or null for a 404; any other status fails. */
    public @Nullable String get(String id, String key) {
        return http.get(url(id), key);
    }

    /** The value that a node itself stores, or null. Unlike a read, this repairs nothing. */
    public @Nullable String ownCopy(String id, String key) {
        return http.ownCopy(url(id), key);
    }

    /** The answer of a node to a GET of this path. */
    public JsonNode json(String id, String path) {
        return JsonMapper.shared().readTree(send("GET", url(id) + path, null).body());
    }

    /**
     * Sends a request, with further headers as name and value in turn.
     *
     * @throws UncheckedIOException if there is no answer
     */
    public HttpResponse<String> send(
            String method, String url, @Nullable String body, String... headers) {
        return requests.send(method, url, body, headers);
    }

    /** The sum of a metric over all its labels and all nodes that answer. */
    public double metric(String name) {
        return metric(name, ids().stream().filter(this::alive).toList());
    }

    /** The sum of a metric over all its labels and the given nodes. */
    public double metric(String name, List<String> nodes) {
        return http.metric(name, nodes.stream().map(this::url).toList());
    }

    /**
     * Returns the process of a node that the test has started itself, rather than through a
     * dashboard.
     */
    public RunningProgram process(String id) {
        RunningProgram process = processes.get(id);
        if (process == null) {
            throw new IllegalArgumentException(id + " is no process of this test");
        }
        return process;
    }

    /** Starts one more node, which is in no nodes.json, and waits until the cluster is settled. */
    public void join(String id) {
        beginToJoin(id);
        awaitReady(id);
        awaitSettled();
    }

    /** Starts one more node, which waits until the others let it in. */
    public void beginToJoin(String id) {
        launcher.join(id, port("n1"));
        ports.put(id, RealFolder.freePorts(1).getFirst());
        launch(id);
    }

    /**
     * Asks the node {@code via} to make a member leave the ring. The member hands over its data and
     * ends.
     */
    public void leave(String id, String via) {
        String url = url(via) + "/admin/ring/nodes/" + id;
        await(id + " may leave", () -> send("DELETE", url, null).statusCode() == 200);
    }

    /** Waits until a node that has left the ring has ended, and removes it from this cluster. */
    public void awaitGone(String id) {
        process(id).exitStatus();
        ports.remove(id);
    }

    private void launch(String id) {
        launch(id, List.of());
    }

    /** Starts a node that has ended, with further flags for this start only. Does not wait. */
    public void launch(String id, List<String> flags) {
        processes.put(id, launcher.startNode(id, port(id), flags));
    }

    /** Starts the cluster by one command, and waits until it is settled. */
    private void launchAgent() {
        agent = launcher.startAgent(dashboardPort);
        ids().forEach(this::awaitAnswers);
        await("the dashboard answers", () -> http.answers(dashboardUrl() + "/"));
        awaitSettled();
    }

    private void closeIfFailing(Runnable start) {
        boolean started = false;
        try {
            start.run();
            started = true;
        } finally {
            if (!started) {
                close();
            }
        }
    }

    /** Ends every process, an agent's nodes included, and removes the folder. */
    @Override
    public void close() {
        requests.close();
        if (agent != null) {
            // On Windows the agent ends before its nodes, whose open files cannot be deleted.
            List<ProcessHandle> nodes =
                    OS.WINDOWS.isCurrentOs()
                            ? asProcess(agent).handle().children().toList()
                            : List.of();
            agent.terminate();
            nodes.forEach(ProcessHandle::destroyForcibly);
            nodes.forEach(node -> node.onExit().join());
        }
        processes.values().forEach(ClusterLauncher::end);
        try {
            folder.remove();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
