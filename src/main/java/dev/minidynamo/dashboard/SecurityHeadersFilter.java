package dev.minidynamo.dashboard;

import dev.minidynamo.api.JsonMapping;
import dev.minidynamo.api.ServerHeader;
import dev.minidynamo.config.Settings;
import dev.minidynamo.dashboard.bigscreen.BigScreenController;
import dev.minidynamo.dashboard.gate.ControlAccessFilter;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.util.UrlPathHelper;

import java.io.IOException;
import java.util.Set;

/**
 * Sets the security headers: browsers load nothing from other hosts and run only the dashboard's
 * own scripts. Also sets the {@link ServerHeader}, and refuses every change if the dashboard is
 * read-only.
 *
 * <p>The referrer policy must allow forms to send their {@code Origin}, which {@code
 * ControlAccessFilter} checks.
 */
@Component
@Order(0) // runs before ControlAccessFilter, whose refusals need the headers too
public final class SecurityHeadersFilter extends OncePerRequestFilter {

    static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; font-src"
                    + " 'self'; connect-src 'self'; form-action 'self'; base-uri 'none';"
                    + " frame-ancestors 'none'; frame-src 'self'";

    /**
     * The page that runs a conflict rule which a visitor has written in JavaScript. With {@link
     * #SANDBOX_POLICY}, it is shown in a frame that has no origin and can fetch nothing.
     */
    private static final String SANDBOX = "/js/simulate/sandbox.html";

    private static final String SANDBOX_POLICY =
            "sandbox allow-scripts; default-src 'none'; script-src 'unsafe-inline' 'unsafe-eval'"
                    + " blob:; worker-src blob:; frame-ancestors 'self'";

    /** Also allows {@code data:} images, because the style sheet of Swagger UI embeds its icons. */
    private static final String SWAGGER_POLICY = POLICY.replace("img-src", "img-src data:");

    private record Problem(String title, int status, String detail) {}

    private static final Problem READ_ONLY =
            new Problem(
                    "Read-only",
                    HttpServletResponse.SC_FORBIDDEN,
                    "This dashboard was started with --read-only and cannot change anything.");

    private static final Set<String> CONSOLE_PATHS =
            Set.of("/console", "/" + BigScreenController.PAGE);

    private final boolean readOnly;

    SecurityHeadersFilter(Settings settings) {
        this.readOnly = settings.readOnly();
    }

    @Override
    protected void doFilterInternal(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        response.setHeader(ServerHeader.NAME, ServerHeader.DASHBOARD);
        response.setHeader("Content-Security-Policy", policyFor(request));
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.setHeader("X-Accel-Buffering", "no"); // or nginx would hold the event stream back
        response.setHeader("Referrer-Policy", "same-origin");
        response.setHeader("Cross-Origin-Opener-Policy", "same-origin");
        response.setHeader("Cross-Origin-Resource-Policy", "same-origin");
        if (readOnly && changesState(request)) {
            response.setStatus(HttpServletResponse.SC_FORBIDDEN);
            response.setContentType("application/problem+json");
            JsonMapping.MAPPER.writeValue(response.getOutputStream(), READ_ONLY);
            return;
        }
        chain.doFilter(request, response);
        if (response.getStatus() == HttpServletResponse.SC_NOT_MODIFIED) {
            response.flushBuffer(); // otherwise Jetty adds a wrong "Content-Length: 0"
        }
    }

    private static String policyFor(HttpServletRequest request) {
        String path = UrlPathHelper.defaultInstance.getPathWithinApplication(request);
        return switch (path) {
            case SANDBOX -> SANDBOX_POLICY;
            case "/swagger-ui.html" -> SWAGGER_POLICY;
            default -> POLICY;
        };
    }

    /**
     * Whether a request changes something. Reads from the console do not, although they are sent as
     * POST requests.
     */
    private static boolean changesState(HttpServletRequest request) {
        boolean read =
                CONSOLE_PATHS.contains(
                                UrlPathHelper.defaultInstance.getPathWithinApplication(request))
                        && "get".equals(request.getParameter("operation"));
        return !ControlAccessFilter.isSafe(request.getMethod()) && !read;
    }
}
