package dev.minidynamo.app.environment;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

import java.util.Map;

class HomePathPropertiesTest {

    private static final String HOME = System.getProperty("user.home");

    private final MockEnvironment environment = new MockEnvironment();

    @ParameterizedTest
    @CsvSource({
        "logging.file.name, ~/a.log, HOME/a.log",
        "spring.config.import, optional:file:~/a.yaml, optional:file:HOME/a.yaml",
        "spring.ssl.bundle.jks.a.keystore.location, file:~/a.p12, file:HOME/a.p12",
        "spring.ssl.bundle.jks.a.keystore.password, ~/hush, ~/hush",
        "dynamo.secret, ~/hush, ~/hush",
        "logging.file.name, ~ann/a.log, ~ann/a.log"
    })
    void onlyPathsGetTheHomeFolder(String name, String given, String used) {
        environment.setProperty(name, given);

        new EnvironmentSteps.BeforeFiles().postProcessEnvironment(environment, null);

        assertThat(environment.getProperty(name)).isEqualTo(used.replace("HOME", HOME));
    }

    @Test
    void aVariableCountsUnlessAFlagOverridesIt() {
        Map<String, Object> variables =
                Map.of("LOGGING_FILE_NAME", "~/a", "LOGGING_FILE_PATH", "~/b");
        environment
                .getPropertySources()
                .addLast(new SystemEnvironmentPropertySource("systemEnvironment", variables));
        environment
                .getPropertySources()
                .addFirst(new MapPropertySource("flags", Map.of("logging.file.path", "c")));

        new EnvironmentSteps.BeforeFiles().postProcessEnvironment(environment, null);

        assertThat(environment.getProperty("logging.file.name")).isEqualTo(HOME + "/a");
        assertThat(environment.getProperty("logging.file.path")).isEqualTo("c");
    }
}
