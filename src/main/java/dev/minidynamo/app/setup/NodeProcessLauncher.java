package dev.minidynamo.app.setup;

import dev.minidynamo.cli.launch.ClassCacheRecorder;
import dev.minidynamo.cli.launch.NodeCommandLine;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.CommandLineFlags;
import dev.minidynamo.config.HostPort;
import dev.minidynamo.config.Settings;
import dev.minidynamo.process.ChildProcessStarter;
import dev.minidynamo.process.NewNodePlanner;
import dev.minidynamo.process.NodeLaunchSpec;
import dev.minidynamo.process.NodeProcessEvent;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.NodeStarter;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.server.runtime.ServerProcess;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts nodes as child processes, and prints their output and state changes. */
public final class NodeProcessLauncher {

    /** Longer than a usual start, which should print no reminder. */
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(30);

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
    private final int nameWidth;
    private final List<NodeLaunchSpec> launchSpecs = new ArrayList<>();
    private @Nullable ProcessSupervisor supervisor;

    /**
     * The reports of nodes that were up before the dashboard or agent accepted connections. They
     * are printed afterwards, because scripts wait for these reports and then use the dashboard.
     */
    private final List<NodeProcessEvent> deferredEvents = new ArrayList<>();

    private boolean listening;

    public NodeProcessLauncher(CommandLineFlags flags, Settings settings, ClusterConfig cluster) {
        this.flags = flags;
        this.settings = settings;
        this.cluster = cluster;
        this.nameWidth =
                Stream.concat(Stream.of(AGENT), cluster.ids().stream().map(NodeId::value))
                        .mapToInt(String::length)
                        .max()
                        .orElseThrow();
        if (!cluster.quorumsOverlap()) {
            print("Warning: " + overlapWarning(cluster));
        }
    }

    /** Returns the warning for quorums that do not overlap. */
    public static String overlapWarning(ClusterConfig cluster) {
        return "R=%d and W=%d do not overlap with N=%d, so a read may miss the latest write."
                .formatted(cluster.r(), cluster.w(), cluster.n());
    }

    /** Adds a node, which {@link #start} will start as a child process. */
    public void add(NodeLaunchSpec launchSpec) {
        launchSpecs.add(launchSpec);
    }

    /**
     * Returns the plan for a child process. {@code cluster} has the flags that the node needs
     * besides {@code --config} to find its cluster.
     */
    public NodeLaunchSpec plan(
            ClusterConfig.Member node,
            HostPort listen,
            Path data,
            List<String> cluster,
            boolean faultInjection) {
        settings.requireFree(listen, "node " + node.id());
        List<String> arguments = new ArrayList<>();
        arguments.add("--id=" + node.id());
        arguments.add("--config=" + settings.config());
        arguments.addAll(cluster);
        arguments.add("--listen=" + listen);
        arguments.add("--data-dir=" + data);
        arguments.add("--fault-injection=" + faultInjection);
        arguments.add("--supervised");
        if (settings.insecure() && !flags.has("insecure")) { // it may be a default of the image
            arguments.add("--insecure=true");
        }
        arguments.addAll(flags.without(Set.of(NOT_PASSED_ON.split(" "))));
        return new NodeLaunchSpec(node.id(), node.address(), arguments, settings.drain());
    }

    /**
     * Starts all planned nodes: as child processes, unless there is a {@link NodeStarter} among the
     * beans. Without a planner, no nodes can be added later.
     */
    public ProcessSupervisor start(
            NodeClient http, @Nullable NewNodePlanner planner, BeanFactory beans) {
        ProcessSupervisor started =
                ProcessSupervisor.ofProcesses(
                        cluster,
                        launchSpecs,
                        beans.getBeanProvider(NodeStarter.class)
                                .getIfAvailable(this::childProcessStarter),
                        http,
                        (node, line) -> printFrom(node.value(), line),
                        planner);
        supervisor = started;
        started.onEvent(this::print);
        beans.getBean(ServerProcess.class).atExit(started::close);
        started.start();
        return started;
    }

    private NodeStarter childProcessStarter() {
        return new ChildProcessStarter(
                arguments -> NodeCommandLine.ofThisProgram(settings.heap(), arguments));
    }

    private synchronized void print(NodeProcessEvent event) {
        if (event.state() == ProcessState.UP && !listening) {
            deferredEvents.add(event);
        } else {
            printEvent(event);
        }
    }

    private synchronized void printDeferredEvents() {
        listening = true;
        deferredEvents.forEach(this::printEvent);
    }

    /**
     * Waits until all nodes are up, and then prepares faster starts. Every half minute, prints the
     * states of all nodes. Fails if the start of a node was refused.
     */
    public void awaitUp() {
        ProcessSupervisor started = Objects.requireNonNull(supervisor);
        printDeferredEvents();
        long printedNanos = System.nanoTime();
        while (!started.awaitUp(PROGRESS_INTERVAL)) {
            started.views().forEach(NodeProcessLauncher::requireNotRefused);
            if (System.nanoTime() - printedNanos >= PROGRESS_INTERVAL.toNanos()) {
                print("Still waiting: " + states(started.views()));
                printedNanos = System.nanoTime();
            }
        }
        if (settings.startCache()) {
            ClassCacheRecorder.recordClassesLater();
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

    private void printEvent(NodeProcessEvent event) {
        printFrom(AGENT, event.node() + " " + event.text());
    }

    /** Prints a line, preceded by the name of the node or agent from which it comes. */
    void printFrom(String name, String line) {
        print(name + " ".repeat(Math.max(0, nameWidth - name.length())) + " | " + line);
    }

    public void print(String... lines) {
        System.out.println(String.join(System.lineSeparator(), lines));
    }
}
