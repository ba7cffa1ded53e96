package dev.minidynamo.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.minidynamo.ExternalProgram;
import dev.minidynamo.system.support.ManualCommands;
import dev.minidynamo.system.support.ManualCommands.Step;
import dev.minidynamo.system.support.ManualShell;
import dev.minidynamo.system.support.RealCluster;

import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Types the commands of {@code docs/terminal.md} in their order, and checks the output and the log
 * lines that the page shows. The lines of a block of logs must appear after the block of commands
 * before it has begun.
 */
class TerminalDemosIT {

    private static final Pattern BLOCK = Pattern.compile("(?s)```(\\w+)\n(.*?)```");
    private static final Pattern POWERSHELL_FORM =
            Pattern.compile("(?m)^\\| `(.+)` \\| `(.+)` \\|$");
    private static final Pattern START =
            Pattern.compile("java -jar target/mini-dynamo\\.jar --id=(n\\d)( --[\\w=:]+)?");

    /** Matches the commands that change nothing, so that they can be repeated. */
    private static final Pattern LOOKS = Pattern.compile("/debug/|\\.jar (explain|verify|log)");

    private static final Pattern KILL = Pattern.compile("data/(n\\d)/lock");
    private static final Pattern LOG_LINE = Pattern.compile("(n\\d) \\| (.*)");
    private static final Pattern PORT = Pattern.compile("127\\.0\\.0\\.1:900(\\d)");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private RealCluster cluster;

    /** The length of each node's log when the last block of commands began. */
    private final Map<String, Integer> logLengths = new HashMap<>();

    @Test
    void thePageCanBeTypedAlong() throws IOException {
        ExternalProgram.SHELL.require();
        ExternalProgram.CURL.require();
        List<MatchResult> blocks = found(BLOCK);
        assertThat(blocks).hasSizeGreaterThan(20);

        try (RealCluster started = RealCluster.of(3).start()) {
            cluster = started;
            assertThat(blocks.getFirst().group(2).lines())
                    .as("the first block starts this cluster")
                    .allMatch(START.asMatchPredicate())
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

    /** Runs one command of the page for each row of its table for PowerShell. */
    @Test
    void theFormsForPowerShellWork() throws IOException {
        ExternalProgram.SHELL.require();
        ExternalProgram.POWERSHELL.require();
        try (RealCluster started = RealCluster.of(3).flags("--ae=false").start()) {
            cluster = started;
            for (String part : List.of("-d apple", "9002/kv/fruit", "/admin/ae")) {
                Step step = firstStepWith(part);
                ManualCommands.assertPrinted(
                        step, shellFor(step).pasteIntoPowerShell(forPowerShell(step)));
            }
            killInPowerShell(firstStepWith("data/n1/lock"));
            killInPowerShell(firstStepWith("data/n2/lock data/n3/lock"));
            assertThat(running()).isEmpty();
        }
    }

    private void killInPowerShell(Step step) throws IOException {
        assertThat(shellFor(step).pasteIntoPowerShell(forPowerShell(step))).isEmpty();
        awaitKilledBy(step.command());
    }

    /**
     * Translates a command to PowerShell by the longest matching row of the page's table. The
     * table's examples use the folder of n2, which is replaced if the step uses that of n1.
     */
    private static String forPowerShell(Step step) throws IOException {
        String node = step.command().contains("data/n1") ? "data/n1" : "data/n2";
        MatchResult row =
                found(POWERSHELL_FORM).stream()
                        .filter(form ->
                                step.command().startsWith(form.group(1).replace("data/n2", node)))
                        .max(Comparator.comparing(form -> form.group(1).length()))
                        .orElseThrow();
        return row.group(2).replace("data/n2", node).replace("\\|", "|")
                + step.command().substring(row.group(1).length());
    }

    private static Step firstStepWith(String part) throws IOException {
        return found(BLOCK).stream()
                .filter(block -> block.group(1).equals("console"))
                .flatMap(block -> ManualCommands.steps(block.group(2)).stream())
                .filter(step -> step.command().contains(part))
                .findFirst()
                .orElseThrow();
    }

    private static List<MatchResult> found(Pattern pattern) throws IOException {
        return pattern.matcher(Files.readString(Path.of("docs/terminal.md"))).results().toList();
    }

    private void type(String block) throws IOException {
        cluster.ids().forEach(id -> logLengths.put(id, cluster.log(id).length()));
        for (Step step : ManualCommands.steps(block)) {
            // A line that is nothing but these plain words means the same in every shell.
            Matcher start = START.matcher(step.command());
            if (start.matches()) {
                start(start.group(1), start.group(2) == null ? "" : start.group(2).strip());
            } else if (step.command().startsWith("kill -9 ")) {
                check(step);
                awaitKilledBy(step.command());
            } else if (LOOKS.matcher(step.command()).find()) {
                eventually(() -> check(step));
            } else {
                check(step);
            }
        }
    }

    private void start(String id, String flag) {
        if (flag.equals("--join=localhost:9001")) {
            cluster.join(id);
        } else {
            cluster.launch(id, flag.isEmpty() ? List.of() : List.of(flag));
            cluster.awaitAnswers(id);
        }
        // A human reader is slow enough not to need this wait. One node alone cannot settle.
        if (running().size() > 1) {
            cluster.awaitSettled();
        }
    }

    private void awaitKilledBy(String command) {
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

    private void check(Step step) throws IOException {
        // verify ends with 1 if it names a key that differs.
        String command =
                step.command() + (step.output().contains("key differs.") ? " || [ $? -eq 1 ]" : "");
        // Java reports the options that the tests give it, which a reader of the page has not set.
        String printed =
                shellFor(step)
                        .paste(command)
                        .replaceAll("(?m)^Picked up JAVA_TOOL_OPTIONS.*\\R", "");
        ManualCommands.assertPrinted(step, printed);
    }

    private ManualShell shellFor(Step step) throws IOException {
        ManualShell shell = ManualShell.of(cluster).withJar();
        // On a busy machine, a new node can need more than the default timeout.
        return step.command().contains("/kv/")
                ? shell.curlOption("url-query = timeout=30000")
                : shell;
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
                        .containsPattern(
                                "(?m)(INFO|WARN) +"
                                        + ManualCommands.pattern(withPorts(text), ".*?")
                                        + "$"));
    }

    private String withPorts(String text) {
        return PORT.matcher(text).replaceAll(at -> "127.0.0.1:" + cluster.port("n" + at.group(1)));
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(TIMEOUT).pollDelay(Duration.ZERO).untilAsserted(assertion);
    }
}
