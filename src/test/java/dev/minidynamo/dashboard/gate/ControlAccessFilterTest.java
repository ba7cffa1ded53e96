package dev.minidynamo.dashboard.gate;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.ServletException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Set;

class ControlAccessFilterTest {

    private static MockHttpServletRequest request(String method, String path, String host) {
        MockHttpServletRequest request = new MockHttpServletRequest(method, path);
        request.addHeader("Host", host);
        request.setServerName(host.replaceFirst(":\\d+$", ""));
        return request;
    }

    private static MockHttpServletResponse answer(
            ControlAccessFilter.ServerKind guarded, String secret, MockHttpServletRequest request)
            throws ServletException, IOException {
        MockHttpServletResponse response = new MockHttpServletResponse();
        List<String> secrets = secret == null ? List.of() : List.of(secret, "next");
        new ControlAccessFilter(guarded, secrets, Set.of("console"))
                .doFilter(request, response, new MockFilterChain());
        return response;
    }

    private static int status(String secret, MockHttpServletRequest request)
            throws ServletException, IOException {
        return answer(ControlAccessFilter.ServerKind.OPEN_DASHBOARD, secret, request).getStatus();
    }

    @Test
    void ourOwnPageMayChangeState() throws Exception {
        MockHttpServletRequest request =
                request("POST", "/control/nodes/n1/kill", "localhost:8080");
        request.addHeader("Origin", "http://localhost:8080");
        assertThat(status(null, request)).isEqualTo(200);
    }

    @Test
    void aPageOfAnotherSiteMayNotChangeState() throws Exception {
        MockHttpServletRequest request =
                request("POST", "/control/nodes/n1/kill", "localhost:8080");
        request.addHeader("Origin", "http://evil.example");
        assertThat(status(null, request)).isEqualTo(403);
    }

    /** A proxy may rewrite Origin or Host, as that of GitHub Codespaces does. */
    @ParameterizedTest
    @CsvSource({
        "http://localhost:8080, localhost, same-origin, 200",
        "https://localhost:8080, localhost, same-origin, 200",
        "http://localhost:8080, console, same-origin, 200",
        "https://me-8080.app.github.dev, localhost:8080, same-origin, 200",
        "http://localhost:8080, localhost:8080, same-site, 403",
        "http://localhost:8080, localhost:8080, cross-site, 403",
        "http://localhost:8080, evil.example, same-origin, 403",
    })
    void secFetchSiteDecidesWhenAProxyRewritesTheHost(
            String origin, String host, String site, int status) throws Exception {
        MockHttpServletRequest request = request("POST", "/control/heal", host);
        request.addHeader("Origin", origin);
        request.addHeader("Sec-Fetch-Site", site);
        assertThat(status(null, request)).isEqualTo(status);
    }

    @Test
    void withoutAnOriginTheBearerTokenIsNeeded() throws Exception {
        MockHttpServletRequest request =
                request("POST", "/control/nodes/n1/kill", "localhost:8080");
        assertThat(status("hush", request)).isEqualTo(403);
        request.addHeader("Authorization", "Bearer hush");
        assertThat(status("hush", request)).isEqualTo(200);
    }

    @Test
    void aReboundNameIsRefusedEvenForReading() throws Exception {
        assertThat(status(null, request("GET", "/", "evil.example"))).isEqualTo(403);
        assertThat(status(null, request("GET", "/", "1.2.3.4.example"))).isEqualTo(403);
        assertThat(status(null, request("GET", "/", "console:8080"))).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.168.1.5:8080", "[fd00::5]:8080", "LocalHost:8080", "Console"})
    void anOpenDashboardIsReachedUnderAnyAddressAndItsOwnNames(String host) throws Exception {
        MockHttpServletRequest request = request("POST", "/control/heal", host);
        request.addHeader("Origin", "http://" + host);
        assertThat(status(null, request)).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/agent/nodes/n1",
                "/%61gent/nodes/n1",
                "/x/../agent/nodes/n1",
                "//agent/nodes/n1",
                "/;x/agent/nodes/n1",
                "/actuator/metrics"
            })
    void anAgentRequiresItsSecretForEverySpellingOfAPath(String path) throws Exception {
        MockHttpServletRequest request = request("GET", path, "localhost:7001");
        MockHttpServletResponse refused =
                answer(ControlAccessFilter.ServerKind.AGENT, "hush", request);
        assertThat(refused.getStatus()).isEqualTo(401);
        assertThat(refused.getHeader("WWW-Authenticate")).isEqualTo("Bearer realm=\"Mini Dynamo\"");
        request.addHeader("Authorization", "bearer hush");
        assertThat(answer(ControlAccessFilter.ServerKind.AGENT, "hush", request).getStatus())
                .isEqualTo(200);
    }

    @Test
    void trailingBlanksOfTheSecretAreIgnored() throws Exception {
        MockHttpServletRequest request = request("GET", "/agent/nodes/n1", "localhost:7001");
        request.addHeader("Authorization", "Bearer hush");
        assertThat(answer(ControlAccessFilter.ServerKind.AGENT, "hush ", request).getStatus())
                .isEqualTo(200);
    }

    @Test
    void anAgentTakesNoPassword() throws Exception {
        MockHttpServletRequest request = request("GET", "/agent/nodes/n1", "localhost:7001");
        request.addHeader("Authorization", password("hush"));
        assertThat(answer(ControlAccessFilter.ServerKind.AGENT, "hush", request).getStatus())
                .isEqualTo(401);
    }

    @ParameterizedTest
    @CsvSource({
        "'',             false, the bearer token is missing",
        "Bearer guess,   false, the bearer token is wrong",
        "Basic Omd1ZXNz, false, the password is wrong",
        "'',             true,  <h1>The password is missing",
        "Basic Omd1ZXNz, true,  <h1>The password is wrong"
    })
    void aDashboardSaysWhetherACredentialIsMissingOrWrong(
            String authorization, boolean browser, String text) throws Exception {
        MockHttpServletRequest request = request("GET", "/", "localhost:8080");
        request.addHeader("Authorization", authorization);
        request.addHeader("Accept", browser ? "text/html,application/xhtml+xml,*/*" : "*/*");

        MockHttpServletResponse refused =
                answer(ControlAccessFilter.ServerKind.LOCKED_DASHBOARD, "hush", request);

        assertThat(refused.getContentAsString()).contains(text);
        assertThat(refused.getHeaders("WWW-Authenticate"))
                .map(challenge -> challenge.split("=")[0])
                .containsExactly("Basic realm", "Bearer realm");
    }

    @Test
    void aDashboardOnTheNetworkNeedsTheSecretAsAPassword() throws Exception {
        ControlAccessFilter.ServerKind locked = ControlAccessFilter.ServerKind.LOCKED_DASHBOARD;
        MockHttpServletRequest page = request("GET", "/", "localhost:8080");
        MockHttpServletResponse refused = answer(locked, "hush", page);
        assertThat(refused.getStatus()).isEqualTo(401);
        assertThat(refused.getHeader("WWW-Authenticate")).startsWith("Basic realm=");
        page.addHeader("Authorization", password("hush"));
        assertThat(answer(locked, "hush", page).getStatus()).isEqualTo(200);

        MockHttpServletRequest wrong = request("POST", "/control/heal", "dashboard.example");
        wrong.addHeader("Origin", "http://dashboard.example");
        wrong.addHeader("Authorization", password("guess"));
        assertThat(answer(locked, "hush", wrong).getStatus()).isEqualTo(401);
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /lab/manage/health/liveness, 200",
        "HEAD, /lab/manage/health/readiness, 200",
        "GET, /lab/livez, 200",
        "GET, /lab/readyz, 200",
        "POST, /lab/livez, 401",
        "GET, /lab/livez/../keys, 401",
        "GET, /lab/manage/health, 401",
        "GET, /lab/manage/prometheus, 401"
    })
    void onlyTheProbesOfADashboardOnTheNetworkArePublic(String method, String path, int status)
            throws Exception {
        ControlAccessFilter filter =
                new ControlAccessFilter(
                        ControlAccessFilter.ServerKind.LOCKED_DASHBOARD, List.of("hush"), Set.of());
        filter.setEnvironment(
                new MockEnvironment()
                        .withProperty("management.endpoints.web.base-path", "/manage")
                        .withProperty(
                                "management.endpoint.health.probes.add-additional-paths", "true"));
        filter.afterPropertiesSet();
        MockHttpServletRequest request = request(method, path, "dashboard.example");
        request.setContextPath("/lab");
        MockHttpServletResponse response = new MockHttpServletResponse();

        filter.doFilter(request, response, new MockFilterChain());

        assertThat(response.getStatus()).isEqualTo(status);
    }

    @Test
    void aCrossSiteRequestIsRefusedEvenWithThePassword() throws Exception {
        MockHttpServletRequest request = request("POST", "/control/heal", "dashboard.example");
        request.addHeader("Authorization", password("hush"));
        request.addHeader("Origin", "http://evil.example");
        ControlAccessFilter.ServerKind locked = ControlAccessFilter.ServerKind.LOCKED_DASHBOARD;
        assertThat(answer(locked, "hush", request).getStatus()).isEqualTo(403);
        request.removeHeader("Origin");
        request.addHeader("Origin", "http://dashboard.example");
        assertThat(answer(locked, "hush", request).getStatus()).isEqualTo(200);
    }

    private static String password(String secret) {
        byte[] pair = ("anybody:" + secret).getBytes(StandardCharsets.UTF_8);
        return "Basic " + Base64.getEncoder().encodeToString(pair);
    }
}
