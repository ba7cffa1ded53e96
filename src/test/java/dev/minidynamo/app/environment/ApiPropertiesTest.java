package dev.minidynamo.app.environment;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

import java.util.Map;

class ApiPropertiesTest {

    @Test
    void eachSourceLosesTheIgnoredPropertiesAndKeepsTheOthers() {
        MockEnvironment environment =
                new MockEnvironment()
                        .withProperty("spring.web.resources.addMappings", "true")
                        .withProperty("spring.mvc.publish-request-handled-events", "true");
        Map<String, Object> variables = Map.of("MANAGEMENT_SERVER_PORT", "81", "SERVER_PORT", "82");
        environment
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource("variables", variables));
        environment
                .getPropertySources()
                .addFirst(
                        new SimpleCommandLinePropertySource(
                                "--spring.mvc.servlet.path=/a",
                                "--spring.mvc.async.request-timeout=1s"));

        ApiProperties.applyTo(environment);

        assertThat(environment.getProperty("management.server.port")).isNull();
        assertThat(environment.getProperty("spring.mvc.servlet.path")).isNull();
        assertThat(environment.getProperty("spring.web.resources.addMappings")).isNull();
        assertThat(environment.getProperty("server.port")).isEqualTo("82");
        assertThat(environment.getProperty("spring.mvc.async.request-timeout")).isEqualTo("1s");
        assertThat(environment.getProperty("spring.mvc.publish-request-handled-events"))
                .isEqualTo("true");
    }
}
