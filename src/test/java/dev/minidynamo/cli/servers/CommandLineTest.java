package dev.minidynamo.cli.servers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.config.MavenAdvice;
import dev.minidynamo.config.OperatingSystem;
import dev.minidynamo.server.runtime.FileDisk;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** The program as it is called: arguments in, exit status and words out. */
@Tag("slow")
class CommandLineTest extends CommandLineFixture {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "agent",
                "console",
                "init",
                "put",
                "get",
                "delete",
                "explain",
                "status",
                "verify",
                "log",
                "nodes",
                "nodes add",
                "nodes remove",
                "scenario",
                "simulate",
                "bench",
                "generate-completion"
            })
    void everyCommandHasHelp(String command) {
        List<String> arguments =
                new ArrayList<>(command.isEmpty() ? List.of() : List.of(command.split(" ")));
        arguments.add("--help");
        assertThat(run(arguments.toArray(String[]::new))).isZero();
        assertThat(out.toString()).contains("Usage: mini-dynamo").contains("--help");
        assertThat(err.toString()).isEmpty();
    }

    @Test
    void theVersionNamesTheProgramAndItsJava() {
        assertThat(run("--version")).isZero();
        assertThat(out.toString())
                .containsPattern(
                        "^Mini Dynamo \\d+\\.\\d+\\.\\d+\\S*(, commit [0-9a-f]{8})?, Java 2");
    }

    @Test
    void anUnknownFlagIsReportedWithTheMostSimilarOne() {
        assertThat(run("--prot=9000")).isEqualTo(2);
        assertOneSentence("unknown flag --prot; did you mean --port?");
        err.getBuffer().setLength(0);
        assertThat(run("console", "--readonly")).isEqualTo(2);
        assertOneSentence("unknown flag --readonly; did you mean --read-only?");
        err.getBuffer().setLength(0);
        assertThat(run("--xyz")).isEqualTo(2);
        assertOneSentence("unknown flag --xyz; see mini-dynamo --help.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "frob|unknown command \"frob\"; the commands are agent, console, init, put, get,"
                    + " delete, explain, list, export, import, status, verify, log, nodes, fault,"
                    + " scenario, simulate, bench, start-cache, generate-completion, help.",
                "set k v|unknown command \"set\"; did you mean put?",
                "del get|unknown command \"del\"; did you mean delete?",
                "rm k|unknown command \"rm\"; did you mean delete?",
                "ls|unknown command \"ls\"; did you mean list?",
                "keys *|unknown command \"keys\"; did you mean list?",
                "watch k|unknown command \"watch\"; did you mean get KEY --watch?",
                "version|unknown command \"version\"; did you mean --version?",
                "member list|unknown command \"member\"; did you mean nodes?",
                "hints|unknown command \"hints\"; did you mean status, which counts the hints, or"
                        + " explain KEY, which shows those of a key?",
                "ring|unknown command \"ring\"; did you mean nodes, which lists the members, or a"
                        + " node's route /debug/ring?",
                "stauts|unknown command \"stauts\"; did you mean status?",
                "list a --prefix=b|the prefix is given twice; leave out PREFIX or --prefix.",
                "put k v --ttl=soon|ttl is \"soon\"; it must be a number of seconds, or a duration"
                        + " such as 1500ms, 1m30s or PT1M30S.",
                "fault kill|fault kill needs a node, as in: fault kill n2.",
                "fault heal n3|fault heal applies to the whole cluster; leave out \"n3\".",
                "fault kill n1 n2|fault kill needs exactly one node, as in: fault kill n2.",
                "fault cut n1|fault cut needs two nodes, as in: fault cut n1 n2.",
                "fault slow n3|fault slow needs one or two nodes and a delay, as in: fault slow n3"
                        + " 300ms.",
                "fault slow n3 300|the delay is \"300\"; it must be a duration from 1ms to 60s,"
                        + " such as 300ms.",
                "fault slow n3 2m|the delay is \"2m\"; it must be a duration from 1ms to 60s, such"
                        + " as 300ms.",
                "fault pause n3 --seconds=5|--seconds applies only to fault slow, cut and split.",
                "fault crash n1|the action is \"crash\"; it must be one of kill, restart, pause,"
                        + " resume, slow, cut, split, heal.",
                "simulate --port=70000|port is \"70000\"; it must be a whole number from 1 to"
                        + " 65535.",
                "bench --r=0|r is \"0\"; it must be a whole number from 1, or one, quorum or all.",
                "get|Missing required parameter: 'KEY'; see mini-dynamo get --help.",
                "agent|Missing required option: '--node=ID'; see mini-dynamo agent --help.",
                "--kvwal --id=n1|Expected parameter for option '--kvwal' but found '--id=n1'; see"
                        + " mini-dynamo --help.",
                "put k v w|unexpected argument \"w\"; see mini-dynamo put --help.",
                "get k --url ftp://x|url is \"ftp://x\"; it must be an address such as"
                        + " http://localhost:9001.",
                "get k --timeout=5|timeout is \"5\"; it must be a duration such as 1500ms, 1m30s"
                        + " or PT1M30S.",
                "bench --url=https://localhost:9001|url is \"https://localhost:9001\"; bench speaks"
                        + " HTTP in the clear only, so that it measures the nodes and not its own"
                        + " encryption.",
                "bench --mode=strong|mode is \"strong\"; it must be strict or sloppy.",
                "bench --connections=0|connections is \"0\"; it must be a whole number from 1.",
                "bench --timeout=0|timeout is \"0\"; it must be a duration such as 1500ms, 1m30s or"
                        + " PT1M30S.",
            })
    void aMistakeIsOneSentenceWithExitStatusTwo(String arguments, String sentence) {
        assertThat(run(arguments.split(" "))).isEqualTo(2);
        assertOneSentence(sentence);
    }

    @Test
    void aWrongValueEndsTheStartOfANodeBeforeAnythingIsTouched() throws IOException {
        assertThat(run("-id", "n1", cluster("127.0.0.1:9001"), "-ae_interval", "5x")).isEqualTo(2);
        assertOneSentence(
                "ae-interval is \"5x\"; it must be a duration such as 1500ms, 1m30s or PT1M30S.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--data-dir=|data-dir is \"\"; it must be a value; without one, omit the flag.",
                "--ae=|ae is \"\"; it must be a value; without one, omit the flag.",
                "--heap=abc|heap is \"abc\"; it must be a size such as 256m or 1g.",
                "--read-only=maybe|read-only is \"maybe\"; it must be true or false.",
            })
    void aFlagOfANodeIsCheckedEvenWhereItIsNotUsed(String flag, String sentence)
            throws IOException {
        assertThat(run("--id=n1", cluster("127.0.0.1:9001"), flag)).isEqualTo(2);
        assertOneSentence(sentence);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--nodes=5|--nodes=5 conflicts with FILE, where the number of nodes is 1; edit that"
                        + " file, or start in a folder without one.",
                "--port=7000|--port conflicts with FILE, which sets the ports of the nodes; edit"
                        + " that file, and set the port of the dashboard with --listen.",
            })
    void aFileSaysHowManyNodesThereAreAndWhere(String flag, String sentence) throws IOException {
        assertThat(run(cluster("127.0.0.1:9001"), flag)).isEqualTo(2);
        assertOneSentence(sentence.replace("FILE", folder.resolve("nodes.json").toString()));
    }

    @Test
    void theNodeOfAnAgentIsNamedByItsFlag() throws IOException {
        String config = cluster("127.0.0.1:9001", "127.0.0.1:9009");
        assertThat(run("agent", "--node=n9", config)).isEqualTo(2);
        assertOneSentence("node is \"n9\"; it must be one of the nodes in nodes.json, [n1].");
    }

    @Test
    void readOnlyAcceptsOnlyTrueOrFalse() throws IOException {
        assertThat(run("console", cluster("127.0.0.1:9001"), "--read-only=maybe")).isEqualTo(2);
        assertOneSentence("read-only is \"maybe\"; it must be true or false.");
    }

    @Test
    void nothingListensToTheNetworkWithoutASecret() throws IOException {
        String open = "192.0.2.1:9009"; // an address that the documentation of networks uses
        String sentence =
                "listen is \""
                        + open
                        + "\", which other machines can reach; set DYNAMO_SECRET, listen on"
                        + " 127.0.0.1, or use --insecure.";
        String config = cluster("127.0.0.1:9001", open);
        for (String[] start :
                new String[][] {
                    {config, "--listen=" + open},
                    {"--id=n1", config, "--listen=" + open},
                    {"console", config, "--listen=" + open},
                    {"agent", "--node=n1", config}
                }) {
            err.getBuffer().setLength(0);
            assertThat(run(start)).as(String.join(" ", start)).isEqualTo(2);
            assertOneSentence(sentence);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--tls=none|tls is \"none\"; it must be a bundle in spring.ssl.bundle.pem or .jks,"
                        + " which contain [].",
                "--tls-client-auth=want|tls-client-auth is \"want\"; it must be none or need.",
                "--tls-client-auth=need|tls-client-auth is \"need\", but tls is not set.",
            })
    void invalidTlsSettingsEndTheStart(String flag, String sentence) throws IOException {
        assertThat(run("--id=n1", cluster("127.0.0.1:9001"), flag)).isEqualTo(2);
        assertOneSentence(sentence);
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void quorumsThatDoNotOverlapAreWarnedAboutInEachWayToStart(CapturedOutput output)
            throws IOException {
        try (ServerSocket taken = new ServerSocket(0)) {
            String address = "127.0.0.1:" + taken.getLocalPort();
            String config = cluster(address, "127.0.0.1:9009").replace("nodes", "loose");
            Files.writeString(
                    folder.resolve("loose.json"),
                    Files.readString(folder.resolve("nodes.json"))
                            .replace(
                                    "\"nodes\":[",
                                    "\"nodes\":[{\"id\":\"n2\",\"addr\":\"127.0.0.1:9002\"},")
                            .replace("\"n\":1", "\"n\":2"));
            for (String[] start :
                    new String[][] {
                        {"--id=n1", config}, {config}, {"agent", "--node=n1", config}
                    }) {
                int before = output.getOut().length();
                assertThat(run(start)).as(String.join(" ", start)).isEqualTo(1);
                assertThat(output.getOut().substring(before))
                        .contains("R=1 and W=1 do not overlap with N=2");
            }
        }
    }

    @Test
    void aCommandStartsWithoutTheOptionsOfTheOthers() {
        assertThat(MainCommand.commandLine("get", "put").getSubcommands())
                .containsKey("get")
                .doesNotContainKeys("put", "agent");
        assertThat(MainCommand.commandLine("--id=n1").getSubcommands()).isEmpty();
    }

    @Test
    void helpShowsTheHelpOfACommand() {
        assertThat(run("help", "put")).isZero();
        assertThat(out.toString()).startsWith("Usage: mini-dynamo put").contains("--ttl");
    }

    @Test
    void theHelpListsTheCommandsAfterOtherFlagsToo() {
        assertThat(run("--nodes=5", "--help")).isZero();
        assertThat(out.toString()).contains("generate-completion");
    }

    @Test
    void theCompletionScriptKnowsEveryCommand() {
        assertThat(run("generate-completion")).isZero();
        assertThat(out.toString())
                .contains("complete -F", "mini-dynamo")
                .contains("put", "get", "delete", "explain", "status", "scenario", "bench")
                .contains("\"handoff\"");
    }

    @Test
    void springBootsPropertiesWorkAsFlags() throws IOException {
        String config = cluster("127.0.0.1:9001");
        for (String[] start :
                new String[][] {{config}, {"console", config}, {"--id=n1", config}, {"simulate"}}) {
            List<String> arguments = new ArrayList<>(List.of(start));
            arguments.add("--server.address=192.0.2.1");
            arguments.add("--server.port=9009");
            err.getBuffer().setLength(0);
            assertThat(run(arguments.toArray(String[]::new))).isEqualTo(2);
            assertOneSentence(
                    "server.address is \"192.0.2.1\", which other machines can reach; set"
                            + " DYNAMO_SECRET, use 127.0.0.1, or use --insecure.");
        }
        err.getBuffer().setLength(0);
        assertThat(run("--server.port=x", config)).isEqualTo(2);
        assertOneSentence("server.port is \"x\"; it must be a port from 1 to 65535.");
    }

    @Test
    void aSecondStartSaysWhatRunsAndHowToStopIt() throws IOException {
        Path data = folder.resolve("data");
        try (FileDisk _ = FileDisk.open(data.resolve("n1"))) {
            assertThat(run("--data-dir=" + data)).isEqualTo(1);
            assertThat(err.toString())
                    .startsWith(
                            "mini-dynamo: Mini Dynamo is already running with the data in %s: a node (process %d). To stop it, press Ctrl+C"
                                    .formatted(data, ProcessHandle.current().pid()));
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aNameInAFlagIsSaidToBePlainText(CapturedOutput output) {
        assertThat(run("--id=n9", "--data-dir=${HOME}/data")).isEqualTo(2);
        assertThat(output.getOut()).containsOnlyOnce("--data-dir contains ${...}, which is plain");
    }

    @Test
    void adviceShowsHowToPassAFlagThroughMaven() {
        System.setProperty(MavenAdvice.RUN_BY_MAVEN, "true");
        try {
            assertThat(run("--nods=5")).isEqualTo(2);
        } finally {
            System.clearProperty(MavenAdvice.RUN_BY_MAVEN);
        }
        assertOneSentence(
                "unknown flag --nods; did you mean --nodes? With Maven: "
                        + OperatingSystem.CURRENT.mavenWrapper()
                        + " spring-boot:run \"-Dspring-boot.run.arguments=--nodes\"");
    }

    @ParameterizedTest
    @CsvSource({"LINUX, true", "MACOS, false", "WINDOWS, false"})
    void onlyLinuxBlamesTheLocaleForAPath(OperatingSystem system, boolean blamed) {
        String sentence =
                CommandErrorPrinter.invalidPath(new InvalidPathException("a?", "illegal"), system);
        assertThat(sentence).startsWith("the path \"a?\" is not valid (illegal)");
        assertThat(sentence.contains("LC_ALL")).isEqualTo(blamed);
    }

    @Test
    void aTakenPortIsOneLineForANodeAndForACluster() throws IOException {
        try (ServerSocket taken = new ServerSocket(0)) {
            String address = "127.0.0.1:" + taken.getLocalPort();
            String line =
                    " cannot listen on "
                            + address
                            + ": the port is in use by a program .* Otherwise end that program, or"
                            + " %s.*\\s+";
            assertThat(run("--id=n1", cluster(address))).isEqualTo(1);
            assertThat(err.toString()).matches("mini-dynamo: node n1" + line.formatted("write"));
            err.getBuffer().setLength(0);
            assertThat(run(cluster("127.0.0.1:9001"), "--listen=" + address)).isEqualTo(1);
            assertThat(err.toString())
                    .matches("mini-dynamo: the dashboard" + line.formatted("use --listen="));
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void anUnusableDataDirectoryIsReportedInOneSentence(CapturedOutput output) throws IOException {
        String config = cluster(freeAddress());
        Path file = Files.createFile(folder.resolve("file"));
        assertThat(run("--id=n1", config, "--data-dir=" + file)).isEqualTo(2);
        assertOneSentence(
                "data-dir is \"" + file + "\", which cannot be used: it is a file, not a folder.");

        err.getBuffer().setLength(0);
        Path used = folder.resolve("used");
        try (FileDisk _ = FileDisk.open(used)) {
            assertThat(run("--id=n1", config, "--data-dir=" + used)).isEqualTo(2);
            assertOneSentence(
                    "the data directory %s is in use by another node (process %d); give this node its own --data-dir."
                            .formatted(used, ProcessHandle.current().pid()));
        }

        err.getBuffer().setLength(0);
        Path foreign = Files.createDirectories(folder.resolve("foreign"));
        String hex = Files.readString(Path.of("src/test/resources/golden/store/v1-node.json.hex"));
        byte[] node = HexFormat.of().parseHex(hex.replaceAll("\\s", ""));
        Files.write(foreign.resolve("node.json"), node);
        Files.createFile(Files.createDirectory(foreign.resolve("kv")).resolve("manifest"));
        String other = config.replace("nodes", "other");
        Files.writeString(
                folder.resolve("other.json"),
                Files.readString(folder.resolve("nodes.json")).replace("\"n1\"", "\"n7\""));
        assertThat(run("--id=n7", other, "--data-dir=" + foreign)).isEqualTo(2);
        assertOneSentence(
                "the data directory belongs to node \"n1\" of cluster \"test\", not to node \"n7\""
                        + " of cluster \"default\"; give this node its own --data-dir.");
        assertThat(output.getAll()).doesNotContain("Exception", "\tat ");
    }

    private static String freeAddress() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return "127.0.0.1:" + socket.getLocalPort();
        }
    }

    @ParameterizedTest
    @ExtendWith(OutputCaptureExtension.class)
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "`a: b\n"
                        + " c: : d\n"
                        + "`|application.yaml is not valid YAML at line 2, column 3; check the"
                        + " indentation, give each name once, and put the value in single quotes.",
                "# für n1|application.yaml is not UTF-8.",
                "dynamo.data-dir: ${DATA_ROOT}/n1|application.yaml uses DATA_ROOT, which is not"
                        + " set.",
                "dynamo.ae-intervall: 7s|unknown setting dynamo.ae-intervall; did you mean"
                        + " ae-interval?",
            })
    void anApplicationYamlThatCannotBeUsedIsOneSentence(
            String text, String sentence, CapturedOutput output) throws IOException {
        Path file = folder.resolve("application.yaml");
        Files.write(file, text.getBytes(StandardCharsets.ISO_8859_1));
        System.setProperty("spring.config.additional-location", file.toUri().toString());
        try {
            assertThat(run("--id=n1", cluster("127.0.0.1:9001"))).isEqualTo(2);
        } finally {
            System.clearProperty("spring.config.additional-location");
        }
        assertOneSentence(sentence);
        assertThat(output.getAll()).doesNotContain("Exception", "\tat ");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    get a --url=http://me:hush@127.0.0.1:1   | url must be
                    get a --url=http://me:hush,a@127.0.0.1:1 | url must be
                    get a --url=http://127.0.0.1:1?key=hush  | url must be
                    get a --url --token=hush                 | --token=***
                    get a --token=hushé                      | --token contains a character
                    status http://me:hush@127.0.0.1:1        | http://***@127.0.0.1:1
                    DYNAMO_SECRET=hush                       | DYNAMO_SECRET=***
                    --dynamo.secret hush                     | as --dynamo.secret=VALUE
                    --dynamo.secret=hush --dynamo.secret=a   | give --dynamo.secret once
                    """)
    void anErrorDoesNotShowACredential(String arguments, String part) {
        assertThat(run(arguments.split(" "))).isEqualTo(2);
        assertThat(err.toString()).contains(part).doesNotContain("hush");
    }

    @Test
    void anErrorDoesNotShowACredentialThatIsInOneArgumentWithItsFlag() {
        assertThat(run("--dynamo.secret hush")).isEqualTo(2);
        assertThat(run("get", "a", "--token hush==")).isEqualTo(2);
        assertThat(err.toString()).contains("--token ***").doesNotContain("hush");
    }

    @Test
    void anUnknownHostIsReported() throws IOException {
        assertThat(run("--id=n1", cluster("no-such-host.invalid:9001"))).isEqualTo(2);
        assertOneSentence("node n1 cannot listen on no-such-host.invalid:9001: unknown host.");
    }

    @Test
    void anAgentNeedsAnAddressInTheFile() throws IOException {
        assertThat(run("agent", "--node=n1", cluster("127.0.0.1:9001"))).isEqualTo(2);
        assertOneSentence(
                "nodes.json has no agent for n1; it must be the address at which the agent listens,"
                        + " such as 127.0.0.1:7001.");
    }
}
