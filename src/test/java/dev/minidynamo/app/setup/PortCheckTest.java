package dev.minidynamo.app.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.minidynamo.config.HostPort;
import dev.minidynamo.config.Settings;
import dev.minidynamo.config.SettingsBinder;
import dev.minidynamo.dashboard.gate.ControlAccessFilter;
import dev.minidynamo.dashboard.gate.ControlAccessFilter.ServerKind;
import dev.minidynamo.dashboard.gate.DashboardRequestGate;

import jakarta.servlet.Filter;

import org.eclipse.jetty.ee11.servlet.ServletContextHandler;
import org.eclipse.jetty.server.Server;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

import java.util.List;
import java.util.Set;

/**
 * Tests the requirements on a port without opening one. {@code BootPropertiesIT} starts real
 * servers.
 */
class PortCheckTest {

    @ParameterizedTest
    @CsvSource({"true, false", "false, true"})
    void aServerWithoutItsGateOrItsFilterDoesNotStart(boolean gate, boolean filter) {
        ServletContextHandler servlets = new ServletContextHandler();
        Server server = new Server(8080);
        server.setHandler(servlets);
        if (gate) {
            new DashboardRequestGate(servlets, null, List.of()).install(server);
        }
        if (filter) {
            servlets.addFilter(
                    new ControlAccessFilter(ServerKind.AGENT, List.of(), Set.of()), "/*", null);
        }
        PortCheck check = new PortCheck(new PortRequirements(false, false, false));
        check.record(server);

        assertThatThrownBy(check::afterSingletonsInstantiated)
                .hasMessageStartingWith("port 8080 would accept requests without checking");
    }

    @Test
    void aPortAsksForCertificatesExactlyIfTheSettingsSaySo() {
        assertThatThrownBy(() ->
                        new PortRequirements(true, true, true).check(port("127.0.0.1", "tls")))
                .hasMessageContaining("would accept clients without a certificate");
        assertThatThrownBy(() ->
                        new PortRequirements(true, false, true).check(port("127.0.0.1", "mutual")))
                .hasMessageContaining("would reject clients without a certificate");
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    127.0.0.1, plain,  plain,  hush, false,     , 200
                    0.0.0.0,   plain,  plain,  hush, false,     , 401
                    0.0.0.0,   plain,  plain,  hush, false, hush, 200
                    0.0.0.0,   plain,  plain,  '',   false,     , 403
                    0.0.0.0,   plain,  plain,  '',   true,      , 200
                    127.0.0.1, plain,  tls,    hush, false, hush, 403
                    127.0.0.1, tls,    mutual, hush, false, hush, 403
                    127.0.0.1, mutual, mutual, hush, false, hush, 200
                    127.0.0.1, tls,    plain,  hush, false, hush, 200
                    """)
    void aManagementPortIsNoWayAroundTheMainPortOfALocalDashboard(
            String host,
            String own,
            String main,
            String secret,
            String insecure,
            String sent,
            int status)
            throws Exception {
        Settings settings =
                SettingsBinder.bind(
                        new MockEnvironment()
                                .withProperty("dynamo.secret", secret)
                                .withProperty("dynamo.insecure", insecure),
                        Settings.class);
        Filter guard =
                ManagementPortConfiguration.guard(
                        port(host, own),
                        port("127.0.0.1", main),
                        settings,
                        new ControlAccessFilter(
                                ServerKind.OPEN_DASHBOARD, settings.secrets(), Set.of()));
        MockHttpServletRequest request = new MockHttpServletRequest("GET", "/actuator/env");
        if (sent != null) {
            request.addHeader("Authorization", "Bearer " + sent);
        }
        MockHttpServletResponse response = new MockHttpServletResponse();

        guard.doFilter(request, response, new MockFilterChain());

        assertThat(response.getStatus()).isEqualTo(status);
    }

    private static OpenPort port(String host, String protection) {
        return new OpenPort(
                new HostPort(host, 8080), !protection.equals("plain"), protection.equals("mutual"));
    }
}
