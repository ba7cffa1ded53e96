package dev.minidynamo.app.environment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.config.Settings;
import dev.minidynamo.config.SettingsBinder;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

import java.util.List;
import java.util.Map;

class IgnoredPropertiesTest {

    @ParameterizedTest
    @CsvSource({
        "id, SERVER_JETTY_THREADS_MAX, true",
        "id, server.jetty.maxConnections, true",
        "id, spring.threads.virtual.enabled, true",
        "id, management.server.port, true",
        "id, SERVER_HTTP2_ENABLED, true",
        "id, server.jetty.accesslog.enabled, false",
        "tls, server.ssl.client-auth, true",
        "tls, server.ssl.enabled, false",
        "tls, server.ssl.enabled-protocols, true",
        "zone, server.ssl.client-auth, false",
        "zone, server.jetty.threads.max, false",
        "zone, spring.main.lazy-initialization, true",
        "zone, spring.jackson.default-property-inclusion, true",
        "zone, spring.jackson.serialization.indent-output, false"
    })
    void aPropertyIsNamedIfThisServerCannotObeyIt(String setting, String property, boolean named) {
        MockEnvironment environment = new MockEnvironment().withProperty("dynamo." + setting, "a");
        environment
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource("given", Map.of(property, "true")));

        List<String> warnings =
                IgnoredProperties.remove(
                        SettingsBinder.bind(environment, Settings.class), environment);

        assertThat(warnings)
                .hasSize(named ? 1 : 0)
                .allMatch(warning -> warning.startsWith(property + " is ignored, because "));
    }
}
