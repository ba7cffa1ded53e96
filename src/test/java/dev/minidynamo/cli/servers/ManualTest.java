package dev.minidynamo.cli.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.minidynamo.config.CommandLineFlags;
import dev.minidynamo.config.HostPort;
import dev.minidynamo.config.NodesFile;
import dev.minidynamo.system.support.ManualCommands;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.env.MockEnvironment;

import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The program understands what the manual tells people to type and to write. */
@Tag("slow")
class ManualTest {

    private static final Pattern COMMAND =
            Pattern.compile("-jar target/mini-dynamo\\.jar( [-a-z][^`#'|>\\n]+)");
    private static final Pattern NODES_JSON = Pattern.compile("(?s)```json nodes\n(.*?)```");

    private static List<MatchResult> found(Pattern pattern, String page) throws IOException {
        return pattern.matcher(Files.readString(Path.of("docs", page))).results().toList();
    }

    /**
     * Parses a command line, and throws if it is invalid. A command that starts a server accepts
     * unknown flags at first, because they may be Spring's, so these are checked in a second step.
     */
    private static void parse(String... arguments) {
        CommandLine command =
                MainCommand.commandLine("--help")
                        .parseArgs(arguments)
                        .asCommandLineList()
                        .getLast();
        CommandLineFlags.of(command.getCommandSpec(), command.getUnmatchedArguments());
    }

    @Test
    void everyCommandExists() throws IOException {
        int commands = 0;
        for (String page :
                List.of(
                        "cli.md",
                        "operating.md",
                        "emergencies.md",
                        "benchmarks.md",
                        "troubleshooting.md",
                        "terminal.md",
                        "../README.md")) {
            for (MatchResult command : found(COMMAND, page)) {
                String[] arguments =
                        CommandLineFlags.normalise(command.group(1).strip().split("\\s+"));
                assertThatCode(() -> parse(arguments))
                        .as(command.group())
                        .doesNotThrowAnyException();
                commands++;
            }
        }
        assertThat(commands).isGreaterThan(10);
    }

    @ParameterizedTest
    @CsvSource({"mini-dynamo@, agent", "mini-dynamo-dashboard, console"})
    void aSystemdUnitRunsTheInstalledJarWithKnownFlags(String unit, String command)
            throws IOException {
        MatchResult start =
                found(
                                Pattern.compile("ExecStart=.* -jar (\\S+) (.*)"),
                                "../deploy/systemd/" + unit + ".service")
                        .getFirst();

        ParseResult parsed =
                MainCommand.commandLine("--help").parseArgs(start.group(2).split(" ")).subcommand();

        assertThat(parsed.commandSpec().name()).isEqualTo(command);
        assertThat(parsed.unmatched()).isEmpty();
        assertThat(ManualCommands.block("sh machines-install")).contains(start.group(1));
    }

    @Test
    void eachOfTheThreeMachinesHasAnAgentAndIsInTheCertificate(@TempDir Path folder)
            throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("nodes.json"), ManualCommands.block("json machines"));
        String commands = ManualCommands.block("sh machines-pack");

        assertThat(NodesFile.read(file.toString(), new MockEnvironment()).nodes())
                .hasSize(3)
                .allSatisfy(node -> {
                    String host = HostPort.parse(node.address()).host();
                    assertThat(node.agent()).startsWith(host + ":");
                    assertThat(commands).contains("ip:" + host);
                });
    }

    @Test
    void theClusterThatItShowsIsRead(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("nodes.json");
        Files.writeString(file, found(NODES_JSON, "cli.md").getFirst().group(1));
        assertThat(NodesFile.read(file.toString(), new MockEnvironment()).nodes()).hasSize(3);
    }
}
