package dev.minidynamo.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.cli.servers.AbstractServerCommand;
import dev.minidynamo.cli.servers.MainCommand;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessKindTest {

    @Test
    void exactlyTheCommandsThatStartServersRunFromACopy() {
        MainCommand.commandLine("--help")
                .getSubcommands()
                .forEach((name, command) ->
                        assertThat(ProcessKind.of(name, "--json").isServer())
                                .as(name)
                                .isEqualTo(command.getCommand() instanceof AbstractServerCommand));
    }

    @ParameterizedTest
    @CsvSource({
        "'', SUPERVISOR",
        "--nodes=5, SUPERVISOR",
        "--data-dir simulate, SUPERVISOR",
        "agent --node=n1, SUPERVISOR",
        "console, SUPERVISOR",
        "--id=n1, NODE",
        "--config=x -id n1, NODE",
        "--dynamo.id=n1, NODE",
        "simulate, LESSONS",
        "import keys.jsonl, COMMAND",
        "export --data-dir=backup, COMMAND",
        "get simulate, COMMAND",
        "-h, COMMAND",
        "--version, COMMAND",
        "agent --help, COMMAND",
        "--id=n1 -V, COMMAND"
    })
    void theArgumentsTellTheKind(String line, ProcessKind kind) {
        assertThat(ProcessKind.of(line.isEmpty() ? new String[0] : line.split(" ")))
                .isEqualTo(kind);
    }
}
