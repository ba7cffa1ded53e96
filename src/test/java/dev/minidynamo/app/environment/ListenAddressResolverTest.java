package dev.minidynamo.app.environment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.config.HostPort;
import dev.minidynamo.config.Settings;
import dev.minidynamo.config.SettingsBinder;
import dev.minidynamo.config.TlsSettings;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.store.model.NodeId;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

import java.util.Map;
import java.util.Optional;

class ListenAddressResolverTest {

    private static final HostPort USUAL = new HostPort("127.0.0.1", 8080);

    private final MockEnvironment environment = new MockEnvironment();
    private final GenericApplicationContext application = new GenericApplicationContext();

    @BeforeEach
    void useTheEnvironment() {
        application.setEnvironment(environment);
    }

    private String chosen() {
        Settings settings = SettingsBinder.bind(environment, Settings.class);
        return ListenAddressResolver.orUsual(settings, environment, USUAL).toString();
    }

    @Test
    void springBootsPropertiesSetTheAddress() {
        assertThat(chosen()).isEqualTo("127.0.0.1:8080");
        environment.setProperty("server.port", "8090");
        assertThat(chosen()).isEqualTo("127.0.0.1:8090");
        environment.setProperty("server.address", "localhost");
        assertThat(chosen()).isEqualTo("localhost:8090");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp://10.0.0.1:80", "http", "0", "70000"})
    void aVariableThatIsNoPortIsIgnored(String value) {
        variables(Map.of("SERVER_PORT", value, "MANAGEMENT_SERVER_PORT", "tcp://10.0.0.1:81"));

        assertThat(ListenAddressResolver.ignoreForeignPorts(environment))
                .hasSize(2)
                .contains("SERVER_PORT is \"" + value + "\", which is no port; it is ignored.");
        assertThat(chosen()).isEqualTo("127.0.0.1:8080");
        assertThat(environment.getProperty("management.server.port")).isNull();
    }

    @Test
    void aVariableThatMovesANodeCausesAWarning() {
        variables(Map.of("SERVER_PORT", "8090"));
        assertThat(ListenAddressResolver.ignoreForeignPorts(environment)).isEmpty();

        assertThat(movedFrom("127.0.0.1:9001"))
                .contains(
                        "n1 listens at 127.0.0.1:8090, because server.port or SERVER_PORT is set,"
                                + " but the other nodes call it at 127.0.0.1:9001.");
        assertThat(movedFrom("localhost:8090")).isEmpty();
        environment.setProperty("dynamo.listen", "127.0.0.1:8070");
        assertThat(movedFrom("127.0.0.1:9001")).isEmpty();
    }

    private void variables(Map<String, Object> variables) {
        environment
                .getPropertySources()
                .addLast(new SystemEnvironmentPropertySource("systemEnvironment", variables));
    }

    private Optional<String> movedFrom(String address) {
        Settings settings = SettingsBinder.bind(environment, Settings.class);
        HostPort listen =
                ListenAddressResolver.orUsual(settings, environment, HostPort.parse(address));
        return ListenAddressResolver.movedWarning(
                settings, listen, new ClusterConfig.Member(new NodeId("n1"), address, "", null));
    }

    @Test
    void ourOwnFlagTakesPrecedence() {
        environment.setProperty("server.port", "8090");
        environment.setProperty("dynamo.listen", "127.0.0.1:8070");
        assertThat(chosen()).isEqualTo("127.0.0.1:8070");
    }

    /** The variable MANAGEMENT_SERVER_PORT is often meant for another program. */
    @Test
    void aPortForManagementIsOpenedOnThisMachineOnly() {
        environment.setProperty("management.server.port", "9990");
        ListenAddressResolver.set(application, USUAL, new TlsSettings(null, false, null));
        assertThat(environment.getProperty("management.server.address")).isEqualTo("127.0.0.1");
    }

    @Test
    void theUserCanOpenTheManagementPortToOtherMachines() {
        environment.setProperty("management.server.port", "9990");
        environment.setProperty("management.server.address", "0.0.0.0");
        ListenAddressResolver.set(application, USUAL, new TlsSettings(null, false, null));
        assertThat(environment.getProperty("management.server.address")).isEqualTo("0.0.0.0");
    }

    /** Spring Boot refuses an address for management that has no port of its own. */
    @Test
    void withoutAManagementPortNoManagementAddressIsSet() {
        environment.setProperty("management.server.port", "8080");
        ListenAddressResolver.set(application, USUAL, new TlsSettings(null, false, null));
        assertThat(environment.getProperty("management.server.address")).isNull();
    }
}
