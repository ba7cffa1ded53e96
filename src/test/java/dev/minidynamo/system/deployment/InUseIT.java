package dev.minidynamo.system.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minidynamo.ExternalProgram;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.HostedProgram;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RealProcess;
import dev.minidynamo.system.support.RunningProgram;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Starts a server whose port or folder is in use, and does what its message advises. */
class InUseIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String NO_CACHE = "--start-cache=false";

    private final RealFolder folder = RealFolder.create();
    private final List<Integer> ports = RealFolder.freePorts(4);
    private final List<RunningProgram> programs = new ArrayList<>();
    private final String config = "--config=" + folder.path().resolve("nodes.json");
    private final String allData = "--data-dir=" + folder.path().resolve("data");

    @AfterEach
    void endAll() throws IOException {
        programs.forEach(RunningProgram::terminate);
        folder.remove();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aNodeThatRunsAlreadyIsNamedAndTheCommandStopsItCleanly() throws IOException {
        writeFile(address(0), address(1));
        RealProcess first = startProcess(node("n1"));
        long pid = first.handle().pid();

        assertThat(refusal(2, "--id=n2", config, data("n1")))
                .endsWith("by n1 (process " + pid + "); give this node its own --data-dir.");
        assertThat(refusal(2, node("n1", "--listen=" + address(2)))).contains("already running");
        assertThat(refusal(1, "--id=n1", config, data("elsewhere")))
                .contains("in use by a node of Mini Dynamo", "stop it where you started it")
                .doesNotContain("nodes.json", "run: ");
        String twice = refusal(1, node("n1"));
        assertThat(twice).contains("n1 is already running (process " + pid + ")");
        assertThat(refusal(1, "export", data("n1"), "--partial")).endsWith(commandIn(twice));

        runCommandIn(twice);

        assertThat(first.exitStatus()).isEqualTo(143);
        assertThat(folder.read("0.log")).contains("n1 has stopped cleanly. Its data is on disk.");
        start(node("n1"));
        start(node("n2"));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theCommandStopsASuspendedClusterWithItsNodes() throws IOException {
        String[] cluster = {"--port=" + ports.get(0), "--nodes=1", allData, NO_CACHE};
        RealProcess first = startProcess(cluster);
        assertThat(refusal(1, "simulate", "--listen=" + address(0))).contains("a dashboard of");
        first.setPaused(true);

        String message = refusal(1, cluster);
        assertThat(message).contains("It is suspended", "type fg");
        assertThat(refusal(1, "--id=n1", cluster[0], data("n1"))).endsWith(commandIn(message));
        runCommandIn(message);

        assertThat(first.exitStatus()).isEqualTo(143);
        start(cluster);
    }

    /**
     * A command that is run with another data folder cannot find the processes of the running
     * cluster. So its advice names no command that would stop them.
     */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aClusterInAnotherFolderIsStoppedWhereItWasStarted() throws IOException {
        String port = "--port=" + ports.get(0);
        String[] elsewhere = {"--id=n1", port, "--nodes=1", data("elsewhere")};
        RealProcess cluster = startProcess(port, "--nodes=1", allData, NO_CACHE);
        assertThat(refusal(1, elsewhere)).endsWith("its terminal (after Ctrl+Z, type fg first).");
        cluster.setPaused(true);
        assertThat(refusal(1, port, "--nodes=1", data("elsewhere")))
                .containsSubsequence("If that is Mini Dynamo", "type fg first", "Otherwise");

        cluster.setPaused(false);
        cluster.terminate();

        start(elsewhere);
    }

    @Test
    void aMemberWhosePortIsTakenMovesToAnAddressAtWhichItsPeerFindsIt() throws IOException {
        String next = "127.0.0.1:" + (ports.get(0) + 1);
        writeFile(address(0), next);
        try (ServerSocket _ = take(0)) {
            String message = refusal(1, node("n1"));
            assertThat(message).contains("end that program", "restart every node with that file");
            String free = find("write (\\S+) into \\S*nodes.json as the address of n1", message);
            assertThat(refusal(1, config, allData, "--listen=" + address(1))).contains(free);

            writeFile(free, next);
            start(node("n1"));
            start(node("n2"));

            awaitWrite(next);
        }
    }

    @Test
    void aNewNodeAndADashboardAloneListenElsewhere() throws IOException {
        writeFile(address(0), address(1));
        start(node("n1"));
        try (ServerSocket _ = take(2)) {
            String join = "--join=" + address(0);
            String taken = "--listen=" + address(2);
            String flag = "use (--listen=\\S+)\\. ";

            start(node("n3", join, find(flag, refusal(1, node("n3", join, taken)))));
            start("console", config, find(flag, refusal(1, "console", config, taken)));
        }
    }

    @Test
    void aDefaultClusterMovesAsAWhole() throws IOException {
        try (ServerSocket _ = take(0)) {
            String message = refusal(1, "--port=" + ports.get(0), "--nodes=1", allData);

            start(find("the cluster with (--port=\\d+)", message), "--nodes=1", allData, NO_CACHE);
        }
    }

    @Test
    void theSingleNodesOfADefaultClusterMoveTogether() throws IOException {
        try (ServerSocket _ = take(0)) {
            String message = refusal(1, "--id=n1", "--port=" + (ports.get(0) - 1), data("n1"));
            int first = Integer.parseInt(find("start every node with --port=(\\d+)", message));

            start("--id=n1", "--port=" + first, data("n1"));
            start("--id=n2", "--port=" + first, data("n2"));

            awaitWrite("127.0.0.1:" + (first + 1));
        }
    }

    @Test
    void theAgentOfANewNodeListensElsewhere() throws IOException {
        writeFile(address(0), address(1));
        start(node("n1"));
        try (ServerSocket _ = take(2)) {
            String join = "--join=" + address(0);
            String listen = "--listen=" + address(3);
            Function<String, String[]> agent =
                    flag ->
                            new String[] {
                                "agent", "--node=n3", join, listen, flag, data("n3"), NO_CACHE
                            };
            String message = refusal(1, agent.apply("--agent=" + address(2)));

            start(agent.apply(find("use (--agent=\\S+)\\. ", message)));
        }
    }

    @Test
    void aNodeOutsideTheRingIsAddedWithTheCommandInItsResponse() {
        writeFile(address(0), address(1));
        start(node("n1"));
        start(node("n2"));
        awaitWrite(address(0));
        String n3 = ", {\"id\": \"n3\", \"addr\": \"%s\"}]".formatted(address(2));
        folder.write("nodes.json", folder.read("nodes.json").replace("]", n3));
        start(node("n3"));
        String response =
                await().atMost(TIMEOUT)
                        .until(() -> write(address(2)).text(), text -> text.contains("nodes add"));

        String command =
                find("mini-dynamo (nodes add [^\\\\]+)", response)
                        .replace("THIS_NODE", address(2))
                        .replace("A_MEMBER", address(0));
        RunningProgram add = HostedProgram.start(List.of(command.split(" ")), nextLog());
        programs.add(add);

        assertThat(add.exitStatus()).as("%s", folder.logs()).isZero();
        awaitWrite(address(2));
    }

    @Test
    void anAgentMovesInTheFile() throws IOException {
        String file =
                """
                {"nodes": [{"id": "n1", "addr": "%s", "agent": "%s"}],
                 "vnodes": 1, "n": 1, "r": 1, "w": 1}
                """;
        folder.write("nodes.json", file.formatted(address(0), address(1)));
        String[] agent = {"agent", "--node=n1", config, data("n1"), NO_CACHE};
        try (ServerSocket _ = take(1)) {
            String free = find("write (\\S+) into \\S+ as the agent of n1", refusal(1, agent));

            folder.write("nodes.json", file.formatted(address(0), free));
            start(agent);

            assertThat(refusal(1, agent)).contains("n1 is already running");
            // No node runs in this other data folder, so the command cannot tell that the port is
            // used by the agent.
            assertThat(refusal(1, "agent", "--node=n1", config, data("elsewhere")))
                    .containsSubsequence("If that is Mini Dynamo, stop it", "Otherwise", "write");
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theCommandShowsTheProcessThatHasThePort() throws IOException {
        assumeTrue(Stream.of("/usr/bin/ss", "/bin/ss").map(Path::of).anyMatch(Files::exists));
        writeFile(address(0), address(1));
        try (ServerSocket _ = take(0)) {
            assertThat(runCommandIn(refusal(1, node("n1"))))
                    .contains("pid=" + ProcessHandle.current().pid() + ",");
        }
    }

    private static NodeClient.Response write(String node) throws IOException {
        NodeClient.Body value = NodeClient.Body.of("text/plain", "v");
        return NodeClient.ofCommand(null, TIMEOUT)
                .send("PUT", node, "/kv/k?w=2", value, Map.of(), TIMEOUT);
    }

    private static void awaitWrite(String node) {
        await().atMost(TIMEOUT).until(() -> write(node).ok());
    }

    private String address(int index) {
        return "127.0.0.1:" + ports.get(index);
    }

    private ServerSocket take(int index) throws IOException {
        return new ServerSocket(ports.get(index), 50, InetAddress.getByName("127.0.0.1"));
    }

    private void writeFile(String ofN1, String ofN2) {
        folder.write(
                "nodes.json",
                """
                {"nodes": [{"id": "n1", "addr": "%s"}, {"id": "n2", "addr": "%s"}],
                 "vnodes": 1, "n": 2, "r": 1, "w": 2}
                """
                        .formatted(ofN1, ofN2));
    }

    private String data(String node) {
        return "--data-dir=" + folder.path().resolve("data").resolve(node);
    }

    private String[] node(String id, String... flags) {
        return Stream.concat(Stream.of("--id=" + id, config, data(id)), Stream.of(flags))
                .toArray(String[]::new);
    }

    private Path nextLog() {
        return folder.path().resolve(programs.size() + ".log");
    }

    private RealProcess startProcess(String... arguments) {
        Path log = nextLog();
        RealProcess process =
                RealProcess.startFast(ClusterPlan.JVM_FLAGS, List.of(arguments), Map.of(), log);
        awaitUp(process, log);
        return process;
    }

    private void start(String... arguments) {
        Path log = nextLog();
        awaitUp(HostedProgram.start(List.of(arguments), log), log);
    }

    private void awaitUp(RunningProgram program, Path log) {
        programs.add(program);
        Pattern up = Pattern.compile("is up|Dashboard: ");
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> !program.isAlive() || up.matcher(Files.readString(log)).find());
        assertThat(program.isAlive()).as("%s", folder.logs()).isTrue();
    }

    /** Returns the message of a command that ends with this exit status. */
    private String refusal(int status, String... arguments) {
        Path log = nextLog();
        RunningProgram program = HostedProgram.start(List.of(arguments), log);
        programs.add(program);
        assertThat(program.exitStatus()).as("%s", folder.logs()).isEqualTo(status);
        return find("mini-dynamo: (.*)", folder.read(log.getFileName().toString()));
    }

    private static String find(String group, String text) {
        Matcher matcher = Pattern.compile(group).matcher(text);
        assertThat(matcher.find()).as("%s in %s", group, text).isTrue();
        return matcher.group(1);
    }

    private static String commandIn(String message) {
        return find("run: (.*)", message);
    }

    private static String runCommandIn(String message) throws IOException {
        String shell = ExternalProgram.SHELL.require().toString();
        return RealProcess.run(new ProcessBuilder(shell, "-c", commandIn(message)), TIMEOUT);
    }
}
