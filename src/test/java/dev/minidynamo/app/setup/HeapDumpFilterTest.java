package dev.minidynamo.app.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.config.Settings;
import dev.minidynamo.config.SettingsBinder;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.ExposableWebEndpoint;
import org.springframework.mock.env.MockEnvironment;

import java.lang.reflect.Proxy;

class HeapDumpFilterTest {

    @ParameterizedTest
    @CsvSource({
        "dynamo.secret, hush, false",
        "dynamo.api-token, hush, false",
        "spring.ssl.bundle.pem.node.keystore.private-key, node.key, false",
        "server.ssl.key-store, node.p12, false",
        "management.server.ssl.key-store, node.p12, false",
        "dynamo.api-token, '', true",
        "server.ssl.enabled, false, true",
        "management.server.ssl.enabled, false, true"
    })
    void aHeapDumpIsOfferedOnlyIfTheServerHoldsNothingConfidential(
            String property, String value, boolean offered) {
        MockEnvironment environment = new MockEnvironment().withProperty(property, value);
        HeapDumpFilter filter =
                new HeapDumpFilter(SettingsBinder.bind(environment, Settings.class), environment);

        assertThat(filter.match(endpoint("heapdump"))).isEqualTo(offered);
        assertThat(filter.match(endpoint("threaddump"))).isTrue();
    }

    /** Returns an endpoint that can only tell its id. */
    private static ExposableWebEndpoint endpoint(String id) {
        return (ExposableWebEndpoint)
                Proxy.newProxyInstance(
                        ExposableWebEndpoint.class.getClassLoader(),
                        new Class<?>[] {ExposableWebEndpoint.class},
                        (_, _, _) -> EndpointId.of(id));
    }
}
