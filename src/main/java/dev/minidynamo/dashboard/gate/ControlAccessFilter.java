package dev.minidynamo.dashboard.gate;

import dev.minidynamo.api.Credential;
import dev.minidynamo.web.AuthorizationHeader;
import dev.minidynamo.web.HostAndOriginCheck;
import dev.minidynamo.web.ProblemException;
import dev.minidynamo.web.RawRequest;
import dev.minidynamo.web.gate.ActuatorPaths;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.web.filter.OncePerRequestFilter;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * The filter that protects the control of nodes from other users and web sites.
 *
 * <p>A page of another site can make a browser send requests to this server. Such a request has the
 * other site's {@code Origin}, or, after DNS rebinding, the other site's name as its {@code Host}.
 * So a request that changes something must have this server's own {@code Origin}; an agent also
 * accepts it without one. A server that needs no secret accepts only known hosts. A server that
 * needs the secret accepts any host, and a dashboard also takes the secret as a password. A request
 * with the secret as its bearer token skips all these checks.
 *
 * <p>The checks depend on the kind of this process, not on the path. A path can be written in many
 * ways, and a filter that interprets it differently from the server would leave gaps. The only
 * exception are the probes, which need no secret if their path is written exactly. Requests for
 * {@code /kv} do not reach the servlets; the proxy calls {@link #checkRequestForKeys} for them.
 */
@Order(Ordered.LOWEST_PRECEDENCE - 1) // runs before filters that have no order
public final class ControlAccessFilter extends OncePerRequestFilter {

    /** The kind of process that is protected. */
    public enum ServerKind {
        /** An agent. If a secret is set, all requests need it. */
        AGENT,
        /**
         * A dashboard that was started with --insecure, or the lessons on the loopback interface.
         */
        OPEN_DASHBOARD,
        /**
         * Any other server for browsers. If a secret is set, all requests need it, as a password or
         * a bearer token.
         */
        LOCKED_DASHBOARD
    }

    private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS");

    private static final String UNKNOWN_HOST =
            "The Host header has an unknown name. It must be localhost, an IP address, a host of"
                    + " the cluster, or a name in DYNAMO_HOSTS or --hosts.";

    private final ServerKind kind;
    private final List<String> secrets;
    private final HostAndOriginCheck hosts;
    private Set<String> probePaths = Set.of();

    /**
     * Creates a filter that accepts the host names {@code hosts} (without ports), localhost and all
     * IP addresses.
     *
     * @param secrets the accepted secrets; if the list is empty, no secret is needed
     */
    public ControlAccessFilter(ServerKind kind, List<String> secrets, Set<String> hosts) {
        this.kind = kind;
        this.secrets = secrets;
        this.hosts = new HostAndOriginCheck(hosts);
    }

    @Override
    protected void initFilterBean() {
        probePaths = ActuatorPaths.of(getEnvironment()).probes();
    }

    @Override
    protected void doFilterInternal(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        try {
            if (!(needsSecret() && isProbe(request))) {
                check(
                        request.getMethod(),
                        request::getHeader,
                        sentHost(request),
                        Credential.SECRET);
            }
        } catch (ProblemException refusal) {
            refusal.send(response);
            return;
        }
        chain.doFilter(request, response);
    }

    /**
     * Throws a {@link ProblemException} if a request must not be passed on to a node. An open
     * dashboard checks only the host, because the node checks the token and the origin. A dashboard
     * that needs the secret also accepts the API token for keys, as a node does.
     */
    public void checkRequestForKeys(RawRequest request, @Nullable String apiToken) {
        HttpFields headers = request.headers();
        String authorization = headers.get(HttpHeader.AUTHORIZATION);
        if (needsSecret()) {
            String origin = headers.get(HttpHeader.ORIGIN);
            // Preflight requests from allowed origins are answered before they reach the gate. So a
            // preflight request that arrives here comes from an origin that is not allowed.
            if (origin != null && headers.contains(HttpHeader.ACCESS_CONTROL_REQUEST_METHOD)) {
                throw HostAndOriginCheck.refusalOfKeys(origin);
            }
            if (!AuthorizationHeader.match(
                    apiToken, AuthorizationHeader.of(authorization, "Bearer"))) {
                check(
                        request.method(),
                        headers::get,
                        headers.get(HttpHeader.HOST),
                        apiToken == null ? Credential.SECRET : Credential.API_TOKEN);
            }
        } else if (!hasBearerSecret(authorization)) {
            checkHost(headers.get(HttpHeader.HOST));
        }
    }

    /**
     * @param advised the bearer token that a refusal asks for
     */
    private void check(
            String method,
            Function<String, @Nullable String> header,
            @Nullable String sentHost,
            Credential advised) {
        String authorization = header.apply("Authorization");
        if (hasBearerSecret(authorization)) {
            return;
        }
        if (!needsSecret()) {
            checkHost(sentHost);
        } else if (kind == ServerKind.AGENT) {
            throw ProblemException.unauthorized(advised, authorization);
        } else if (!hasPassword(authorization)) {
            boolean browser = RawRequest.isFromBrowser(header.apply("Accept"));
            throw ProblemException.notLoggedIn(advised, authorization, browser);
        }
        if (!isSafe(method) && !isSameOrigin(header)) {
            throw new ProblemException(
                    403,
                    "Requests that change something need an Origin header with the address of this"
                            + " server, or the secret as a bearer token.");
        }
    }

    private boolean isProbe(HttpServletRequest request) {
        return isSafe(request.getMethod())
                && probePaths.stream()
                        .anyMatch(path ->
                                request.getRequestURI().equals(request.getContextPath() + path));
    }

    /** Whether requests with this method change nothing. */
    public static boolean isSafe(String method) {
        return SAFE_METHODS.contains(method);
    }

    /** Whether every request needs the secret. */
    public boolean needsSecret() {
        return !secrets.isEmpty() && kind != ServerKind.OPEN_DASHBOARD;
    }

    /**
     * Returns the {@code Host} header as the client sent it. {@code X-Forwarded-Host} is ignored,
     * because a page of another site could set it.
     */
    private static @Nullable String sentHost(HttpServletRequest request) {
        return request.getAttribute(RawRequest.ATTRIBUTE) instanceof RawRequest sent
                ? sent.headers().get(HttpHeader.HOST)
                : request.getServerName();
    }

    private void checkHost(@Nullable String host) {
        if (!hosts.allowsHostHeader(host)) {
            throw new ProblemException(403, UNKNOWN_HOST);
        }
    }

    private boolean hasBearerSecret(@Nullable String authorization) {
        return AuthorizationHeader.match(secrets, AuthorizationHeader.of(authorization, "Bearer"));
    }

    /** Whether the password is the secret; the user name is ignored. */
    private boolean hasPassword(@Nullable String authorization) {
        String credentials = AuthorizationHeader.of(authorization, "Basic");
        if (credentials == null) {
            return false;
        }
        try {
            String pair =
                    new String(Base64.getDecoder().decode(credentials), StandardCharsets.UTF_8);
            return AuthorizationHeader.match(secrets, pair.substring(pair.indexOf(':') + 1));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Whether the request comes from one of this server's own pages. For an agent, also true if
     * there is no {@code Origin}, because the dashboard that controls the agent sends none.
     */
    private boolean isSameOrigin(Function<String, @Nullable String> header) {
        String origin = header.apply("Origin");
        return origin == null
                ? kind == ServerKind.AGENT
                : HostAndOriginCheck.isSameOrigin(
                        origin, header.apply("Sec-Fetch-Site"), header.apply("Host"));
    }
}
