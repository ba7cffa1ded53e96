package dev.minidynamo.cli.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.minidynamo.MiniDynamoApplication;
import dev.minidynamo.server.config.CommandLineFlags;
import dev.minidynamo.server.config.NodesFile;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.mock.env.MockEnvironment;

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
            Pattern.compile("(?m)(?:-jar target/mini-dynamo\\.jar|^mini-dynamo)( [^`#'|>\\n]+)");
    private static final Pattern NODES_JSON = Pattern.compile("(?s)```json nodes\n(.*?)```");

    private static List<MatchResult> found(Pattern pattern, String page) throws IOException {
        return pattern.matcher(Files.readString(Path.of("docs", page))).results().toList();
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
                        "../README.md")) {
            for (MatchResult command : found(COMMAND, page)) {
                String[] arguments =
                        CommandLineFlags.normalise(command.group(1).strip().split("\\s+"));
                assertThatCode(() ->
                                MainCommand.commandLine(MiniDynamoApplication.class)
                                        .parseArgs(arguments))
                        .as(command.group())
                        .doesNotThrowAnyException();
                commands++;
            }
        }
        assertThat(commands).isGreaterThan(10);
    }

    @Test
    void theClusterThatItShowsIsRead(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("nodes.json");
        Files.writeString(file, found(NODES_JSON, "cli.md").getFirst().group(1));
        assertThat(NodesFile.read(file.toString(), new MockEnvironment()).nodes()).hasSize(3);
    }
}
