package dev.minidynamo.system.support;

import org.jspecify.annotations.Nullable;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Starts the servers of a {@link RealCluster}; each has its log in the cluster's folder. */
final class ClusterLauncher {

    /** The Java option that starts JaCoCo, in the profile {@code coverage}. */
    private static final String COVERAGE_AGENT =
            ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                    .filter(option -> option.startsWith("-javaagent:") && option.contains("jacoco"))
                    .map(option -> '"' + option + '"')
                    .findFirst()
                    .orElse("");

    private final ClusterPlan plan;
    private final Path folder;
    private final Map<String, String> joined = new TreeMap<>();
    private final Set<String> upgraded = new TreeSet<>();

    ClusterLauncher(ClusterPlan plan, Path folder) {
        this.plan = plan;
        this.folder = folder;
    }

    Path data(String id) {
        return folder.resolve("data").resolve(id);
    }

    /** Has a node join through the member at this port, instead of starting from nodes.json. */
    void join(String id, int port) {
        joined.put(id, "--join=127.0.0.1:" + port);
    }

    void forgetJoin(String id) {
        joined.remove(id);
    }

    /** Has a node run the jar under test from its next start on. */
    void upgrade(String id) {
        upgraded.add(id);
    }

    RunningProgram startNode(String id, int port, List<String> flags) {
        List<String> arguments = new ArrayList<>();
        arguments.add("--id=" + id);
        arguments.add(joined.getOrDefault(id, "--config=" + folder.resolve("nodes.json")));
        arguments.add("--listen=127.0.0.1:" + port);
        arguments.add("--data-dir=" + data(id));
        arguments.add("--fault-injection=true");
        arguments.addAll(plan.flags);
        arguments.addAll(flags);
        return start(id, upgraded.contains(id) ? null : plan.jar, arguments);
    }

    /** Starts an agent, which starts all nodes and serves the dashboard at this port. */
    RunningProgram startAgent(int port) {
        List<String> arguments = new ArrayList<>();
        arguments.add("--config=" + folder.resolve("nodes.json"));
        arguments.add("--data-dir=" + folder.resolve("data"));
        arguments.add("--listen=127.0.0.1:" + port);
        arguments.addAll(plan.flags);
        return start("agent", plan.jar, arguments);
    }

    /**
     * Starts a server. It runs inside this JVM if the plan says so, unless it needs its own jar,
     * Java options or clock. Otherwise it runs as a process.
     */
    private RunningProgram start(String name, @Nullable Path jar, List<String> arguments) {
        boolean needsProcess =
                jar != null
                        || !plan.jvmFlags.equals(ClusterPlan.JVM_FLAGS)
                        || plan.ownEnvironment.containsKey(name);
        if (plan.hosted && HostedProgram.ENABLED && !needsProcess) {
            return HostedProgram.start(arguments, plan.environment, log(name));
        }
        return RealProcess.start(
                plan.jvmFlags, program(jar), arguments, environment(name), log(name));
    }

    /** Ends a node at the end of a test. JaCoCo saves its data only in an orderly shutdown. */
    static void end(RunningProgram node) {
        if (COVERAGE_AGENT.isEmpty()) {
            node.kill();
        } else {
            node.terminate();
        }
    }

    /**
     * Returns the Java arguments that run {@code jar}, or the program under test if that is null.
     */
    private static List<String> program(@Nullable Path jar) {
        return jar == null ? RealProcess.unpacked() : List.of("-jar", jar.toString());
    }

    private Map<String, String> environment(String process) {
        Map<String, String> environment = new TreeMap<>(plan.environment);
        environment.putAll(plan.ownEnvironment.getOrDefault(process, Map.of()));
        if (!COVERAGE_AGENT.isEmpty()) { // a dashboard passes this variable on to its nodes
            environment.merge(
                    "JAVA_TOOL_OPTIONS", COVERAGE_AGENT, (own, agent) -> own + " " + agent);
        }
        return environment;
    }

    private Path log(String process) {
        return folder.resolve(process + ".log");
    }
}
