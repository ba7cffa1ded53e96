package dev.minidynamo.dashboard.gate;

import dev.minidynamo.web.KeyRoute;
import dev.minidynamo.web.ProblemException;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.util.StringUtils;

import java.io.IOException;

/**
 * Answers 400 if the query or form of a request cannot be parsed. Parsing happens only when a
 * filter or controller asks for a parameter, so this filter catches the resulting exception.
 * Otherwise Jetty would log the exception, including the text that the client has sent.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
public final class BadFormFilter implements Filter {

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        HttpServletResponse httpResponse = (HttpServletResponse) response;
        if (hasBrokenParts((HttpServletRequest) request)) {
            ProblemException.badForm().send(httpResponse);
            return;
        }
        try {
            chain.doFilter(request, response);
        } catch (ServletException | RuntimeException failure) {
            if (!ProblemException.isBadForm(failure)) {
                throw failure;
            }
            ProblemException.badForm().send(httpResponse);
        }
    }

    /**
     * Whether a multipart form is malformed. The form is parsed here, because a later failure to
     * parse it could not be told from a broken connection.
     */
    private static boolean hasBrokenParts(HttpServletRequest request) {
        if (!StringUtils.startsWithIgnoreCase(request.getHeader("Content-Type"), "multipart/")
                || KeyRoute.contains(request.getServletPath())) {
            return false;
        }
        try {
            // Jetty drops a header that it cannot parse, such as one whose file name ends with a
            // backslash.
            return request.getParts().stream()
                    .anyMatch(part -> part.getHeader("Content-Disposition") == null);
        } catch (IOException | ServletException | IllegalStateException broken) {
            return true;
        }
    }
}
