package dev.minidynamo.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Properties;

class UnpackedProgramLoaderTest {

    @ParameterizedTest
    @CsvSource({"Linux,,FORK", "Linux,POSIX_SPAWN,POSIX_SPAWN", "Mac OS X,,", "Windows 11,,"})
    void processesAreForkedOnlyOnLinuxAndUnlessTheUserHasChosen(
            String system, String given, String chosen) {
        Properties properties = new Properties();
        properties.setProperty("os.name", system);
        if (given != null) {
            properties.setProperty("jdk.lang.Process.launchMechanism", given);
        }

        UnpackedProgramLoader.chooseLaunchMechanism(properties);

        assertThat(properties.getProperty("jdk.lang.Process.launchMechanism")).isEqualTo(chosen);
    }
}
