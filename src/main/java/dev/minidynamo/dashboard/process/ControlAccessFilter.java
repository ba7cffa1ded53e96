package dev.minidynamo.dashboard.process;

import dev.minidynamo.server.http.AuthorizationHeader;
import dev.minidynamo.server.http.HostAndOriginCheck;
import dev.minidynamo.server.http.RawRequest;
import dev.minidynamo.server.kv.UriKeyParser;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.eclipse.jetty.http.HttpHeader;
import org.jspecify.annotations.Nullable;
import org.springframework.web.filter.OncePerRequestFilter;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Set;

/**
 * The filter that protects the control of nodes from other users and web sites.
 *
 * <p>A page of another site can make a browser send requests to this server. Such a request has the
 * other site's {@code Origin}, or, after DNS rebinding, the other site's name as its {@code Host}.
 * So the filter accepts only known hosts. It accepts requests that change something only from this
 * server's own pages, or without an {@code Origin} if this is an agent. Requests with the secret as
 * their bearer token pass without these checks. With the secret as the password, any host is
 * accepted.
 *
 * <p>An open dashboard passes requests for {@code /kv} on to a node, which checks their token and
 * origin. So only their host is checked here. All other checks depend on the kind of this process,
 * not on the path. A path can be written in many ways, and a filter that interprets it differently
 * from the server would leave gaps.
 */
public final class ControlAccessFilter extends OncePerRequestFilter {

    /** The kind of process that is protected. */
    public enum Guarded {
        /** An agent. If a secret is set, all requests need it. */
        AGENT,
        /** A dashboard that only this machine can reach, or that was started with --insecure. */
        OPEN_DASHBOARD,
        /**
         * A dashboard that other machines can reach. All requests need the secret, as a password or
         * a bearer token.
         */
        LOCKED_DASHBOARD
    }

    private static final Set<String> SAFE = Set.of("GET", "HEAD", "OPTIONS");

    private static final String UNKNOWN_HOST =
            "The Host header has an unknown name. It must be localhost, an IP address, a host of"
                    + " the cluster, or a name in DYNAMO_HOSTS or --hosts.";

    private final Guarded guarded;
    private final List<String> secrets;
    private final HostAndOriginCheck hosts;

    /**
     * Creates a filter that accepts the host names {@code hosts} (without ports), localhost and all
     * IP addresses.
     *
     * @param secrets those that are accepted; without any, no secret is needed
     */
    public ControlAccessFilter(Guarded guarded, List<String> secrets, Set<String> hosts) {
        this.guarded = guarded;
        this.secrets = secrets;
        this.hosts = new HostAndOriginCheck(hosts);
    }

    @Override
    protected void doFilterInternal(
            HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        boolean agent = guarded == Guarded.AGENT;
        boolean locked = needsSecret();
        if (AuthorizationHeader.match(secrets, credentials(request, "Bearer"))) {
            chain.doFilter(request, response);
        } else if (!agent && !locked && isForKeys(request)) {
            if (hasKnownHost(request)) {
                chain.doFilter(request, response);
            } else {
                refuse(response, HttpServletResponse.SC_FORBIDDEN, UNKNOWN_HOST);
            }
        } else if (locked && !hasPassword(request)) {
            response.setHeader(
                    "WWW-Authenticate",
                    agent ? "Bearer" : "Basic realm=\"Mini Dynamo\", charset=\"UTF-8\"");
            refuse(
                    response,
                    HttpServletResponse.SC_UNAUTHORIZED,
                    agent
                            ? "Send the secret as a bearer token."
                            : "Send the secret as the password or as a bearer token.");
        } else if (!locked && !hasKnownHost(request)) {
            refuse(response, HttpServletResponse.SC_FORBIDDEN, UNKNOWN_HOST);
        } else if (!SAFE.contains(request.getMethod()) && !sameOrigin(request)) {
            refuse(
                    response,
                    HttpServletResponse.SC_FORBIDDEN,
                    "Requests that change something need an Origin header with the address of this"
                            + " server, or the secret as a bearer token.");
        } else {
            chain.doFilter(request, response);
        }
    }

    /** Whether every request needs the secret. */
    public boolean needsSecret() {
        return !secrets.isEmpty() && guarded != Guarded.OPEN_DASHBOARD;
    }

    /** Whether a request is for {@code /kv} or below, by the path that Spring MVC maps. */
    public static boolean isForKeys(HttpServletRequest request) {
        String path = request.getRequestURI();
        String root = request.getContextPath();
        return path.startsWith(root) && UriKeyParser.isKeyRoute(path.substring(root.length()));
    }

    /** Checks the header that was sent. A page of another site could set X-Forwarded-Host. */
    private boolean hasKnownHost(HttpServletRequest request) {
        return hosts.allows(
                request.getAttribute(RawRequest.ATTRIBUTE) instanceof RawRequest sent
                        ? sent.headers().get(HttpHeader.HOST)
                        : request.getServerName());
    }

    private static void refuse(HttpServletResponse to, int status, String why) throws IOException {
        to.setStatus(status);
        to.setContentType("application/problem+json");
        String json = "{\"status\":%d,\"detail\":\"%s\"}".formatted(status, why);
        to.getOutputStream().write(json.getBytes(StandardCharsets.UTF_8));
    }

    /** Whether the request has the secret as its password; the user name is ignored. */
    private boolean hasPassword(HttpServletRequest request) {
        String given = credentials(request, "Basic");
        if (given == null || guarded != Guarded.LOCKED_DASHBOARD) {
            return false;
        }
        try {
            String pair = new String(Base64.getDecoder().decode(given), StandardCharsets.UTF_8);
            return AuthorizationHeader.match(secrets, pair.substring(pair.indexOf(':') + 1));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static @Nullable String credentials(HttpServletRequest request, String scheme) {
        return AuthorizationHeader.of(request.getHeader("Authorization"), scheme);
    }

    /**
     * Whether the request comes from one of this server's own pages. For an agent, also true if
     * there is no {@code Origin}, because the dashboard that controls the agent sends none.
     */
    private boolean sameOrigin(HttpServletRequest request) {
        String origin = request.getHeader("Origin");
        return origin == null
                ? guarded == Guarded.AGENT
                : HostAndOriginCheck.isOwnPage(
                        origin, request.getHeader("Sec-Fetch-Site"), request.getHeader("Host"));
    }
}
