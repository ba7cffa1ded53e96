package dev.minidynamo.app.setup;

import dev.minidynamo.api.ThreadLimit;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.NodesFileWarnings;
import dev.minidynamo.config.Settings;
import dev.minidynamo.process.ChildProcessStarter;
import dev.minidynamo.process.NodeLaunchSpec;
import dev.minidynamo.process.NodePlanner;
import dev.minidynamo.process.NodeProcessEvent;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.process.NodeStarter;
import dev.minidynamo.process.ProcessState;
import dev.minidynamo.process.ProcessSupervisor;
import dev.minidynamo.process.jvm.ClassCacheBuilder;
import dev.minidynamo.process.jvm.NodeCommandLine;
import dev.minidynamo.server.runtime.ServerProcess;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.Membership;
import dev.minidynamo.store.model.NodeId;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts nodes as child processes, and prints their output and state changes. */
public final class NodeProcessLauncher {

    /** The time between reports on a slow start. A usual start is shorter, and prints no report. */
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(30);

    private static final String AGENT = "agent";

    private final Settings settings;
    private final int nameWidth;
    private @Nullable ProcessSupervisor supervisor;

    /**
     * The reports of nodes that were up before the dashboard or agent accepted connections. They
     * are printed afterwards, because scripts wait for these reports and then use the dashboard.
     */
    private final List<NodeProcessEvent> deferredEvents = new ArrayList<>();

    private boolean listening;

    /** Whether each node has been started once. */
    private volatile boolean launched;

    public NodeProcessLauncher(Settings settings, ClusterConfig cluster) {
        this.settings = settings;
        this.nameWidth =
                Stream.concat(Stream.of(AGENT), cluster.ids().stream().map(NodeId::value))
                        .mapToInt(String::length)
                        .max()
                        .orElseThrow();
        NodesFileWarnings.ofQuorums(cluster).forEach(warning -> print("Warning: " + warning));
    }

    /**
     * Starts nodes: as child processes, unless there is a {@link NodeStarter} among the beans.
     *
     * @param ring the ring with which the nodes start
     * @param planner null if no nodes can be added later, and each node always gets the same flags
     */
    public ProcessSupervisor start(
            List<NodeLaunchSpec> launchSpecs,
            Membership ring,
            NodeClient http,
            @Nullable NodePlanner planner,
            BeanFactory beans) {
        ProcessSupervisor started =
                ProcessSupervisor.ofProcesses(
                        ring,
                        launchSpecs,
                        beans.getBeanProvider(NodeStarter.class)
                                .getIfAvailable(this::childProcessStarter),
                        http,
                        this::printOutput,
                        planner);
        supervisor = started;
        started.onEvent(this::print);
        beans.getBean(ServerProcess.class).atExit(started::close);
        started.start();
        launched = true;
        return started;
    }

    private void printOutput(NodeId node, String line) {
        printFrom(node.value(), line);
        ThreadLimit.noticeInOutput(line);
    }

    /** The first nodes share one command, because building it checks the large class cache. */
    private NodeStarter childProcessStarter() {
        String heap = settings.heap();
        List<String> first = NodeCommandLine.ofRunningVersion(heap);
        return new ChildProcessStarter(arguments ->
                NodeCommandLine.withArguments(
                        launched ? NodeCommandLine.ofInstalledVersion(heap) : first, arguments));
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
     * Waits until all nodes are up, and then prepares the class cache for later starts. Every half
     * minute, prints the states of all nodes. Fails if the start of a node was refused.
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
            ClassCacheBuilder.recordClassesLater();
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
