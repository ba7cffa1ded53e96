package dev.minidynamo;

import dev.minidynamo.cli.launch.UnpackedProgramLoader;

/**
 * The entry into the program, and the class to run in an IDE. Without arguments, it starts the
 * dashboard, and each node of the cluster as a process of its own. With {@code --id=n1}, it starts
 * one node instead.
 *
 * <p>This is the way from {@code java -jar} to a running cluster.
 *
 * <ol>
 *   <li>{@link UnpackedProgramLoader} unpacks the jar into a cache folder if the arguments ask for
 *       a server. It then loads the rest of the program from that copy.
 *   <li>{@link dev.minidynamo.cli.servers.MainCommand} parses the command line. It runs a command
 *       such as {@code get}, or else a program: {@link dev.minidynamo.app.node.NodeProgram} with
 *       {@code --id}, and {@link dev.minidynamo.app.cluster.ClusterProgram} without it.
 *   <li>Both are a {@link dev.minidynamo.app.setup.ServerProgram}, which starts Spring Boot. It
 *       reads the settings ({@link dev.minidynamo.app.environment.EnvironmentSteps}), and calls the
 *       program's {@code prepare} before Spring creates any bean.
 *   <li>{@code ClusterProgram.prepare} decides in a {@code StartPlan} which nodes run. {@link
 *       dev.minidynamo.app.setup.NodeProcessLauncher} starts a JVM for each of them, with {@code
 *       --id} and the options of {@link dev.minidynamo.process.jvm.NodeCommandLine}. Meanwhile,
 *       Spring creates the {@link dev.minidynamo.app.console.DashboardApplication}.
 *   <li>Each of these JVMs runs the unpacked copy, so it has nothing to unpack, and otherwise goes
 *       through steps 1 to 3 too. {@code NodeProgram.prepare} finds the node's cluster and locks
 *       its data folder. Spring then creates the {@link dev.minidynamo.server.NodeApplication},
 *       whose {@code StoreConfiguration} declares the parts of the store, and {@link
 *       dev.minidynamo.server.NodeLifecycle} starts them.
 *   <li>{@code ClusterProgram.started} waits until all nodes answer, and prints "Cluster is up".
 * </ol>
 */
public final class MiniDynamoApplication {

    private MiniDynamoApplication() {}

    public static void main(String[] args) throws Exception {
        UnpackedProgramLoader.main(args);
    }
}
