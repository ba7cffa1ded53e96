package dev.minidynamo.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.ExternalProgram;
import dev.minidynamo.system.support.RealCluster;
import dev.minidynamo.system.support.RealProcess;

import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Types the commands of {@code docs/terminal.md} in their order, and checks the output and the log
 * lines that the page shows. The lines of a block of logs must appear after the block of commands
 * before it has begun.
 */
class TerminalDemosIT {

    private static final Pattern BLOCK = Pattern.compile("(?s)```(\\w+)\n(.*?)```");
    private static final Pattern START =
            Pattern.compile("java -jar target/mini-dynamo\\.jar --id=(n\\d)( --\\S+)?");
    private static final Pattern KILL = Pattern.compile("data/(n\\d)/lock");
    private static final Pattern LOG_LINE = Pattern.compile("(n\\d) \\| (.*)");
    private static final Pattern PORT = Pattern.compile("(?:localhost|127\\.0\\.0\\.1):900(\\d)");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private RealCluster cluster;

    /** The length of each node's log when the last block of commands began. */
    private final Map<String, Integer> logLengths = new HashMap<>();

    @Test
    void thePageCanBeTypedAlong() throws IOException {
        ExternalProgram.SHELL.require();
        ExternalProgram.CURL.require();
        List<MatchResult> blocks =
                BLOCK.matcher(Files.readString(Path.of("docs/terminal.md"))).results().toList();
        assertThat(blocks).hasSizeGreaterThan(20);

        try (RealCluster started = RealCluster.of(3).start()) {
            cluster = started;
            assertThat(START.matcher(blocks.getFirst().group(2)).results().map(MatchResult::group))
                    .as("the first block starts this cluster")
                    .map(command -> command.substring(command.indexOf("--id")))
                    .containsExactly("--id=n1", "--id=n2", "--id=n3");
            for (MatchResult block : blocks.subList(1, blocks.size())) {
                switch (block.group(1)) {
                    case "console" -> type(block.group(2));
                    case "text" -> block.group(2).lines().forEach(this::awaitLogged);
                    default -> throw new AssertionError("Not checked: " + block.group());
                }
            }
        }
    }

    private void type(String block) throws IOException {
        cluster.ids().forEach(id -> logLengths.put(id, cluster.log(id).length()));
        for (String step : block.substring("$ ".length()).split("(?m)^\\$ ")) {
            String[] parts = step.split("\n", 2);
            String command = parts[0].replaceFirst(" +# .*", "");
            Matcher start = START.matcher(command);
            if (start.matches()) {
                start(start.group(1), start.group(2) == null ? "" : start.group(2).strip());
            } else if (command.startsWith("kill -9 ")) {
                kill(command);
            } else if (command.contains("/debug/")) { // changes nothing, so it can be repeated
                eventually(() -> check(command, parts[1]));
            } else {
                check(command, parts[1]);
            }
        }
    }

    private void start(String id, String flag) {
        if (flag.equals("--join=localhost:9001")) {
            cluster.join(id);
        } else {
            cluster.launch(id, flag.isEmpty() ? List.of() : List.of(flag));
            cluster.awaitReady(id);
        }
        // A reader needs longer for the next command than the nodes need to find each other.
        for (String node : running()) {
            eventually(() ->
                    assertThat(cluster.json(node, "/debug/ring").get("nodes"))
                            .filteredOn(member -> running().contains(member.get("id").asString()))
                            .allMatch(member -> member.get("liveness").asString().equals("UP")));
        }
    }

    private void kill(String command) throws IOException {
        shell(command);
        for (MatchResult killed : KILL.matcher(command).results().toList()) {
            assertThat(cluster.process(killed.group(1)).exitStatus()).isEqualTo(128 + 9);
        }
        for (String dead : cluster.ids().stream().filter(id -> !cluster.alive(id)).toList()) {
            running().forEach(observer -> cluster.awaitDown(observer, dead));
        }
    }

    private List<String> running() {
        return cluster.ids().stream().filter(cluster::alive).toList();
    }

    private void check(String command, String shown) throws IOException {
        // On a busy machine, a new node can need more than the default timeout.
        String patient =
                command.replaceFirst("(/kv/\\w+)\\?", "$1?timeout=30000&")
                        .replaceFirst("(/kv/\\w+)(?= |$)", "$1?timeout=30000");
        String output = shell(withPorts(patient).replace("curl ", "curl -sS --noproxy '*' "));
        assertThat(output.replace("\r", "").strip())
                .as(command)
                .matches(pattern(shown.strip(), "(?s:.*?)"));
    }

    private String shell(String command) throws IOException {
        return RealProcess.run(
                new ProcessBuilder("/bin/sh", "-ec", command).directory(cluster.folder().toFile()),
                TIMEOUT);
    }

    private void awaitLogged(String shown) {
        Matcher line = LOG_LINE.matcher(shown);
        assertThat(line.matches()).as(shown).isTrue();
        String id = line.group(1);
        // Durations differ from run to run.
        String text = line.group(2).replaceAll("\\d+ m?s\\b", "…");
        eventually(() ->
                assertThat(cluster.log(id).substring(logLengths.getOrDefault(id, 0)))
                        .as("the log of %s", id)
                        .containsPattern("(?m)(INFO|WARN) +" + pattern(text, ".*?") + "$"));
    }

    /** Returns a regular expression for a text of the page, in which "…" stands for any text. */
    private String pattern(String shown, String anyText) {
        return Stream.of(withPorts(shown).split("\\s*…\\s*", -1))
                .map(Pattern::quote)
                .collect(Collectors.joining(anyText));
    }

    private String withPorts(String text) {
        return PORT.matcher(text).replaceAll(at -> "127.0.0.1:" + cluster.port("n" + at.group(1)));
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(TIMEOUT).pollDelay(Duration.ZERO).untilAsserted(assertion);
    }
}
