package dev.minidynamo.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.MiniDynamoApplication;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServerLoaderTest {

    @Test
    void exactlyTheCommandsThatStartServersRunFromACopy() {
        MainCommand.commandLine(MiniDynamoApplication.class)
                .getSubcommands()
                .forEach((name, command) ->
                        assertThat(ServerLoader.startsServer(name, "--json"))
                                .as(name)
                                .isEqualTo(command.getCommand() instanceof ServerCommand));
    }

    @Test
    void soDoesAClusterOrANode() {
        assertThat(ServerLoader.startsServer()).isTrue();
        assertThat(ServerLoader.startsServer("--id=n1")).isTrue();
        assertThat(ServerLoader.startsServer("-id", "n1")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"-h", "--help", "-V", "--version"})
    void anAnswerNeedsNoCopy(String flag) {
        assertThat(ServerLoader.startsServer(flag)).isFalse();
        assertThat(ServerLoader.startsServer("agent", flag)).isFalse();
    }
}
