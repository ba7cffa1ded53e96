package dev.minidynamo.app.setup;

import dev.minidynamo.dashboard.gate.ControlAccessFilter;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.ExposableEndpoint;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoint;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.actuate.endpoint.web.WebServerNamespace;
import org.springframework.http.server.PathContainer;
import org.springframework.http.server.RequestPath;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The filter of a management port. Anyone may read the endpoints that are exposed by default,
 * because the port exists for monitoring. Every other request must pass a guard.
 *
 * <p>Paths are matched with the same patterns as in Spring MVC, so no spelling of a path can look
 * public here and reach another endpoint there.
 */
final class ManagementAccessFilter extends OncePerRequestFilter {

    static final List<String> PUBLIC_ENDPOINTS =
            List.of("health", "info", "metrics", "prometheus", "scheduledtasks");

    private final List<PathPattern> publicPaths = new ArrayList<>();

    /**
     * The paths of the endpoints that are not public. They take precedence over the public paths,
     * because a path mapping can put one endpoint below another.
     */
    private final List<PathPattern> guardedPaths = new ArrayList<>();

    private final Filter guard;

    ManagementAccessFilter(PathMappedEndpoints endpoints, Filter guard) {
        this.guard = guard;
        for (String name : PUBLIC_ENDPOINTS) {
            EndpointId id = EndpointId.of(name);
            Stream.concat(
                            Stream.ofNullable(endpoints.getPath(id)),
                            endpoints
                                    .getAdditionalPaths(WebServerNamespace.MANAGEMENT, id)
                                    .stream())
                    .forEach(path -> publicPaths.add(below(path)));
        }
        String base = endpoints.getBasePath();
        publicPaths.add(PathPatternParser.defaultInstance.parse(base.isEmpty() ? "/" : base));
        for (PathMappedEndpoint endpoint : endpoints) {
            if (!isPublic(endpoint)) {
                guardedPaths.add(below(base + "/" + endpoint.getRootPath()));
            }
        }
    }

    private static boolean isPublic(PathMappedEndpoint endpoint) {
        return endpoint instanceof ExposableEndpoint<?> exposed
                && PUBLIC_ENDPOINTS.contains(exposed.getEndpointId().toString());
    }

    /** Returns the pattern for a path and all paths below it. */
    private static PathPattern below(String path) {
        return PathPatternParser.defaultInstance.parse((path + "/**").replaceAll("/+", "/"));
    }

    @Override
    protected void doFilterInternal(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        PathContainer path =
                RequestPath.parse(request.getRequestURI(), request.getContextPath())
                        .pathWithinApplication();
        if (ControlAccessFilter.isSafe(request.getMethod())
                && publicPaths.stream().anyMatch(pattern -> pattern.matches(path))
                && guardedPaths.stream().noneMatch(pattern -> pattern.matches(path))) {
            chain.doFilter(request, response);
        } else {
            guard.doFilter(request, response, chain);
        }
    }
}
