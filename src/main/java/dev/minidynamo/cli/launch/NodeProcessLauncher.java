package dev.minidynamo.cli.launch;

import dev.minidynamo.client.NodeClient;
import dev.minidynamo.dashboard.process.NewNodePlanner;
import dev.minidynamo.dashboard.process.NodeLaunchSpec;
import dev.minidynamo.dashboard.process.NodeProcessEvent;
import dev.minidynamo.dashboard.process.NodeProcessView;
import dev.minidynamo.dashboard.process.ProcessState;
import dev.minidynamo.dashboard.process.ProcessSupervisor;
import dev.minidynamo.server.config.CommandException;
import dev.minidynamo.server.config.CommandLineFlags;
import dev.minidynamo.server.config.HostPort;
import dev.minidynamo.server.config.Settings;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts nodes as child processes, and prints their output and state changes. */
final class NodeProcessLauncher {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String AGENT = "agent";

    /**
     * The flags of this process that its child processes do not inherit. Each child gets its own
     * value, or has no use for the flag.
     */
    private static final String NOT_PASSED_ON =
            "id node config cluster-size join listen data-dir heap fault-injection read-only";

    private final CommandLineFlags flags;
    private final Settings settings;
    private final ClusterConfig cluster;
    private final int width;
    private final List<NodeLaunchSpec> plans = new ArrayList<>();
    private @Nullable ProcessSupervisor supervisor;

    /**
     * The reports of nodes that were up before the dashboard or agent accepted connections. They
     * are printed afterwards, because scripts wait for these reports and then use the dashboard.
     */
    private final List<NodeProcessEvent> early = new ArrayList<>();

    private boolean listens;

    NodeProcessLauncher(CommandLineFlags flags, Settings settings, ClusterConfig cluster) {
        this.flags = flags;
        this.settings = settings;
        this.cluster = cluster;
        this.width =
                Stream.concat(Stream.of(AGENT), cluster.ids().stream().map(NodeId::value))
                        .mapToInt(String::length)
                        .max()
                        .orElseThrow();
        if (!cluster.quorumsOverlap()) {
            tell("Warning: " + overlapWarning(cluster));
        }
    }

    /** Returns the warning for quorums that do not overlap. */
    static String overlapWarning(ClusterConfig cluster) {
        return "R=%d and W=%d do not overlap with N=%d, so a read may miss the latest write."
                .formatted(cluster.r(), cluster.w(), cluster.n());
    }

    /** Adds a node, which {@link #start} will start as a child process. */
    void add(NodeLaunchSpec plan) {
        plans.add(plan);
    }

    /**
     * Returns the plan for a child process. {@code cluster} is the flag by which the node finds its
     * cluster.
     */
    NodeLaunchSpec plan(
            ClusterConfig.Member node,
            HostPort listen,
            Path data,
            String cluster,
            boolean faultInjection) {
        settings.requireFree(listen, "node " + node.id());
        List<String> arguments = new ArrayList<>();
        arguments.add("--id=" + node.id());
        arguments.add(cluster);
        arguments.add("--listen=" + listen);
        arguments.add("--data-dir=" + data);
        arguments.add("--fault-injection=" + faultInjection);
        arguments.add("--supervised");
        arguments.addAll(flags.without(Set.of(NOT_PASSED_ON.split(" "))));
        return new NodeLaunchSpec(
                node.id(),
                node.address(),
                () -> NodeCommandLine.ofThisProgram(settings.heap(), arguments),
                settings.drain());
    }

    /** Starts all planned nodes. Without a planner, no nodes can be added later. */
    ProcessSupervisor start(NodeClient http, @Nullable NewNodePlanner planner) {
        ProcessSupervisor started =
                ProcessSupervisor.ofProcesses(
                        cluster, plans, http, (node, line) -> tellOf(node.value(), line), planner);
        supervisor = started;
        started.onEvent(this::tell);
        Runtime.getRuntime().addShutdownHook(new Thread(started::close, "fleet-stop"));
        started.start();
        return started;
    }

    private synchronized void tell(NodeProcessEvent event) {
        if (event.state() == ProcessState.UP && !listens) {
            early.add(event);
        } else {
            tellNow(event);
        }
    }

    private synchronized void tellEarly() {
        listens = true;
        early.forEach(this::tellNow);
    }

    /**
     * Waits until all nodes are up, and then prepares faster starts. Every half minute, prints the
     * states of all nodes. Fails if the start of a node was refused.
     */
    void awaitUp() {
        ProcessSupervisor started = Objects.requireNonNull(supervisor);
        tellEarly();
        long toldNanos = System.nanoTime();
        while (!started.awaitUp(TIMEOUT)) {
            started.views().forEach(NodeProcessLauncher::requireNotRefused);
            if (System.nanoTime() - toldNanos >= TIMEOUT.toNanos()) {
                tell("Still waiting: " + states(started.views()));
                toldNanos = System.nanoTime();
            }
        }
        Path jar = UnpackedProgramCache.unpackedJar(UnpackedProgramLoader.originalClassPath());
        if (jar != null) {
            new JvmClassCache(jar).createLater();
        }
    }

    /** Fails if the node ended with an exit status that means that its start was refused. */
    private static void requireNotRefused(NodeProcessView node) {
        Integer status = node.exitStatus();
        if (status != null
                && (status == CommandException.USAGE || status == CommandException.UNAVAILABLE)
                && !node.state().running()) {
            throw new CommandException(
                    status, "node " + node.id() + " could not be started; see its messages above.");
        }
    }

    private static String states(List<NodeProcessView> nodes) {
        return nodes.stream()
                .map(node -> node.id() + " is " + node.state().word())
                .collect(Collectors.joining(", "));
    }

    private void tellNow(NodeProcessEvent event) {
        tellOf(AGENT, event.node() + " " + event.text());
    }

    /** Prints a line, preceded by the name of the node or agent from which it comes. */
    void tellOf(String name, String line) {
        tell(name + " ".repeat(Math.max(0, width - name.length())) + " | " + line);
    }

    void tell(String... lines) {
        System.out.println(String.join(System.lineSeparator(), lines));
    }
}
