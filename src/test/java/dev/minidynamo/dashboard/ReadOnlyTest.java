package dev.minidynamo.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.config.Settings;
import dev.minidynamo.config.SettingsBinder;

import jakarta.servlet.FilterChain;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

class ReadOnlyTest {

    private static SecurityHeadersFilter filter(boolean readOnly) {
        MockEnvironment environment =
                new MockEnvironment().withProperty("dynamo.read-only", "" + readOnly);
        return new SecurityHeadersFilter(SettingsBinder.bind(environment, Settings.class));
    }

    @ParameterizedTest
    @CsvSource({
        "/console, get, 200",
        "/console, put, 403",
        "/console, delete, 403",
        "/console, '', 403",
        "/big-screen, get, 200",
        "/big-screen, put, 403"
    })
    void aReadOnlyConsoleReadsAndDoesNotWrite(String path, String operation, int status)
            throws Exception {
        MockHttpServletRequest request = new MockHttpServletRequest("POST", path);
        request.setParameter("operation", operation);
        MockHttpServletResponse response = new MockHttpServletResponse();

        filter(true).doFilter(request, response, new MockFilterChain());

        assertThat(response.getStatus()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"GET, true, 200", "POST, true, 403", "DELETE, true, 403", "POST, false, 200"})
    void aReadOnlyDashboardChangesNothing(String method, boolean readOnly, int status)
            throws Exception {
        MockHttpServletResponse response = new MockHttpServletResponse();
        FilterChain chain = new MockFilterChain();

        filter(readOnly)
                .doFilter(new MockHttpServletRequest(method, "/control/heal"), response, chain);

        assertThat(response.getStatus()).isEqualTo(status);
        assertThat(response.getHeader("Content-Security-Policy")).contains("default-src 'none'");
    }
}
