package dev.minidynamo.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.mock.env.MockEnvironment;

import java.util.List;

class SettingWarningsTest {

    private final MockEnvironment environment = new MockEnvironment();

    @ParameterizedTest
    @ValueSource(strings = {"--dynamo.secret", "--dynamo.other-secret", "--dynamo.apiToken"})
    void aSecretAsAFlagIsNamedWithoutItsValue(String flag) {
        environment
                .getPropertySources()
                .addFirst(new SimpleCommandLinePropertySource(flag + "=hush"));

        assertThat(SettingWarnings.of(environment, List.of(flag + "=hush")))
                .singleElement()
                .asString()
                .startsWith(flag + " is on the command line, where other users")
                .doesNotContain("hush");
    }

    @Test
    void aSecretAmongTheOptionsOfJavaIsNamedToo() {
        assertThat(SettingWarnings.of(environment, List.of("-Ddynamo.api-token=hush", "-jar")))
                .singleElement()
                .asString()
                .startsWith("-Ddynamo.api-token is on the command line");
    }

    @Test
    void aSecretInAFileCausesNoWarning() {
        environment.setProperty("dynamo.secret", "hush");
        assertThat(SettingWarnings.of(environment, List.of())).isEmpty();
    }
}
