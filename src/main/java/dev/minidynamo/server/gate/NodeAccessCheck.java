package dev.minidynamo.server.gate;

import dev.minidynamo.api.Credential;
import dev.minidynamo.server.http.LocalNodeRingView;
import dev.minidynamo.web.ApiOptions;
import dev.minidynamo.web.AuthorizationHeader;
import dev.minidynamo.web.HostAndOriginCheck;
import dev.minidynamo.web.KeyRoute;
import dev.minidynamo.web.ProblemException;
import dev.minidynamo.web.RawRequest;
import dev.minidynamo.web.UriKeyParser;
import dev.minidynamo.web.gate.KeyOriginsHandler;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.Request;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Decides whether a request may enter a node. Refuses ambiguous paths, clients without the token,
 * web pages of other origins, and methods that a route does not have.
 *
 * <p>Paths contain keys only under {@code /kv} and {@code /debug/explain}. All other paths must
 * have the same route before and after they are decoded, so that the route checked here is the one
 * served later. Spring Security is not used because it refuses valid keys.
 */
final class NodeAccessCheck {
    private static final String EXPLAIN_PATH = "/debug/explain/";

    /**
     * Matches forms whose only use is to disguise a path: a percent-encoded letter, or parameters
     * in the first segment.
     */
    private static final Pattern NEEDLESS_ENCODING =
            Pattern.compile("(?i)%([46][1-9a-f]|[57][0-9a])|^/[^/]*;");

    private final List<String> secrets;
    private final List<String> keyTokens;
    private final HostAndOriginCheck hostCheck;

    NodeAccessCheck(ApiOptions.Access access, LocalNodeRingView ringView) {
        Set<String> names = new TreeSet<>(access.hosts());
        ringView.config().nodes().forEach(member -> names.add(member.host()));
        this.secrets = access.secrets();
        this.keyTokens = access.keyTokens();
        this.hostCheck = new HostAndOriginCheck(names);
    }

    /** Throws a {@link ProblemException} if a request, as it was sent, is not allowed. */
    void check(NodeRoute route, Request request, RawRequest head) {
        checkPath(route, request.getHttpURI());
        checkClient(route, request);
        checkMethod(route, head);
    }

    private static void checkPath(NodeRoute route, HttpURI uri) {
        String path = uri.getPath();
        if (route == NodeRoute.KEYS || path.startsWith(EXPLAIN_PATH)) {
            UriKeyParser.check(path, uri.getQuery());
        } else if (path.contains("//") || UriKeyParser.hasDotSegment(path)) {
            throw ProblemException.badRequest(
                    "the path contains an empty segment, or a segment \".\" or \"..\"");
        } else if (path.contains("%") || path.contains(";")) {
            UriKeyParser.checkEncoding(path);
            if (route != NodeRoute.OTHER || isAmbiguous(uri)) {
                throw ProblemException.badRequest(
                        "the path is ambiguous because of its percent-encoding or ';'");
            }
        }
    }

    /**
     * Whether the servlets could mistake this path, which {@link NodeRoute} does not list, for a
     * different path.
     */
    private static boolean isAmbiguous(HttpURI uri) {
        for (UriCompliance.Violation violation : uri.getViolations()) {
            // Spring decodes a path only once, so an encoded percent sign is unambiguous.
            if (violation != UriCompliance.Violation.AMBIGUOUS_PATH_ENCODING
                    && !UriCompliance.DEFAULT.allows(violation)) {
                return true;
            }
        }
        String decoded = uri.getDecodedPath();
        return NEEDLESS_ENCODING.matcher(uri.getPath()).find()
                || NodeRoute.of(decoded) != NodeRoute.OTHER
                || decoded.startsWith(EXPLAIN_PATH);
    }

    private void checkClient(NodeRoute route, Request request) {
        HttpFields headers = request.getHeaders();
        List<String> tokens =
                switch (route.access) {
                    case ANYONE -> List.of();
                    case KEY_TOKEN -> keyTokens;
                    case SECRET -> secrets;
                };
        if (tokens.isEmpty()) {
            // If the node has a secret, its public routes accept any host name, because clients
            // such as load balancers may reach the node under any name.
            if (route.access != NodeRoute.Access.ANYONE || secrets.isEmpty()) {
                checkHost(headers);
            }
            checkOrigin(route, request);
        } else if (!AuthorizationHeader.match(
                tokens, AuthorizationHeader.of(headers.get(HttpHeader.AUTHORIZATION), "Bearer"))) {
            if (route == NodeRoute.KEYS
                    && headers.contains(HttpHeader.ACCESS_CONTROL_REQUEST_METHOD)) {
                // A browser's CORS preflight request never has the token. If its origin is not
                // allowed, that is the error to report.
                checkOrigin(route, request);
            }
            throw ProblemException.unauthorized(
                    tokens.equals(secrets) ? Credential.SECRET : Credential.API_TOKEN,
                    headers.get(HttpHeader.AUTHORIZATION));
        }
    }

    /**
     * Refuses a request with an unknown host name. Otherwise, a web site could reach this node by
     * letting its own host name point to this machine (DNS rebinding).
     */
    private void checkHost(HttpFields headers) {
        String host = headers.get(HttpHeader.HOST);
        if (!hostCheck.allowsHostHeader(host)) {
            throw new ProblemException(
                    403,
                    ("the host name %s in the Host header is not allowed; use localhost, an IP"
                         + " address or a host in nodes.json, or add the name with --hosts or"
                         + " DYNAMO_HOSTS; if the node requires a token, every name is allowed")
                            .formatted(ProblemException.excerpt(host)));
        }
    }

    private static void checkOrigin(NodeRoute route, Request request) {
        HttpFields headers = request.getHeaders();
        String origin = headers.get(HttpHeader.ORIGIN);
        if (origin != null
                && !KeyOriginsHandler.hasAllowed(request)
                && !HostAndOriginCheck.isSameOrigin(
                        origin, headers.get("Sec-Fetch-Site"), headers.get(HttpHeader.HOST))) {
            throw route == NodeRoute.KEYS
                    ? HostAndOriginCheck.refusalOfKeys(origin)
                    : new ProblemException(
                            403,
                            "requests from web pages of other origins are not allowed; the setting"
                                    + " origins opens only /kv");
        }
    }

    private static void checkMethod(NodeRoute route, RawRequest request) {
        if (route == NodeRoute.KEYS) {
            KeyRoute.checkMethod(request);
        }
        if (route == NodeRoute.BATCHES && !request.method().equals("POST")) {
            throw new ProblemException(405, "batches must be sent with POST")
                    .header("Allow", "POST");
        }
    }
}
