package dev.minidynamo.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.cli.servers.CommandLineFixture;
import dev.minidynamo.server.TestNode;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The commands for many keys warn once if a strict request was served sloppily, as for a cart. */
class SloppyWarningTest extends CommandLineFixture {

    private static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.withCarts();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @CsvSource({"seat/, strict, 0", "cart/, strict, 1", "cart/, sloppy, 0"})
    void eachCommandWarnsOnlyIfStrictWasNotKept(
            String prefix, String mode, int warnings, @TempDir Path files) throws IOException {
        node.replica.cells.clear();
        Path input =
                Files.writeString(
                        files.resolve("in.jsonl"),
                        "{\"key\":\"" + prefix + "a\",\"value\":\"1\"}\n");
        String[][] commands = {
            {"import", input.toString()},
            {"list", prefix},
            {"export", files.resolve("out.jsonl").toString()},
            {"delete", "--prefix=" + prefix, "--yes"}
        };

        for (String[] command : commands) {
            err.getBuffer().setLength(0);
            String[] arguments =
                    Stream.concat(
                                    Stream.of(command),
                                    Stream.of("--mode=" + mode, "--url=" + node.port()))
                            .toArray(String[]::new);
            assertThat(run(arguments)).as("%s", err).isZero();
            assertThat(err.toString().lines().filter(line -> line.contains("was sloppy")))
                    .as(command[0])
                    .hasSize(warnings);
        }
    }
}
