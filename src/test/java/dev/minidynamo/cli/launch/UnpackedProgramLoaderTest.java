package dev.minidynamo.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.MiniDynamoApplication;
import dev.minidynamo.cli.servers.AbstractServerCommand;
import dev.minidynamo.cli.servers.MainCommand;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnpackedProgramLoaderTest {

    @Test
    void exactlyTheCommandsThatStartServersRunFromACopy() {
        MainCommand.commandLine(MiniDynamoApplication.class)
                .getSubcommands()
                .forEach((name, command) ->
                        assertThat(UnpackedProgramLoader.startsServer(name, "--json"))
                                .as(name)
                                .isEqualTo(command.getCommand() instanceof AbstractServerCommand));
    }

    @Test
    void aClusterOrANodeRunsFromACopy() {
        assertThat(UnpackedProgramLoader.startsServer()).isTrue();
        assertThat(UnpackedProgramLoader.startsServer("--id=n1")).isTrue();
        assertThat(UnpackedProgramLoader.startsServer("-id", "n1")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"-h", "--help", "-V", "--version"})
    void helpAndVersionNeedNoCopy(String flag) {
        assertThat(UnpackedProgramLoader.startsServer(flag)).isFalse();
        assertThat(UnpackedProgramLoader.startsServer("agent", flag)).isFalse();
    }
}
