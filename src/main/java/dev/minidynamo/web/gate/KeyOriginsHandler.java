package dev.minidynamo.web.gate;

import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.PreEncodedHttpField;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpStream;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.handler.CrossOriginHandler;
import org.eclipse.jetty.util.Callback;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Lets web pages of the origins in the setting {@code origins} use {@code /kv} (CORS). It stands
 * before the gate, because a browser sends its preflight request without the token. All other
 * requests reach the gate unchanged.
 */
public final class KeyOriginsHandler extends CrossOriginHandler {

    private static final String ALLOWED_ATTRIBUTE = KeyOriginsHandler.class.getName();
    private static final String REFERRED_ATTRIBUTE = ALLOWED_ATTRIBUTE + ".referred";
    private static final String FRAMING_ATTRIBUTE = ALLOWED_ATTRIBUTE + ".framing";

    private static final String RESOURCE_POLICY = "Cross-Origin-Resource-Policy";

    /** Applies to images, scripts, styles and media. */
    private static final HttpField NO_EMBEDDING =
            new PreEncodedHttpField(RESOURCE_POLICY, "same-origin");

    private static final HttpField NO_FRAMING = framingBy(List.of());

    /**
     * How long a browser may cache the answer to a preflight request, which saves most such
     * requests. The origin of each later request is still checked.
     */
    private static final Duration PREFLIGHT_MAX_AGE = Duration.ofMinutes(10);

    private final List<String> origins;
    private final Predicate<String> isKeyPath;
    private final HttpField framing;

    private KeyOriginsHandler(List<String> origins, Predicate<String> isKeyPath) {
        this.origins = origins;
        this.isKeyPath = isKeyPath;
        this.framing = framingBy(origins);
        setAllowedOriginPatterns(origins.stream().map(Pattern::quote).collect(Collectors.toSet()));
        setAllowedMethods(Set.of("GET", "HEAD", "PUT", "DELETE", "POST", "OPTIONS"));
        setAllowedHeaders(Set.of("*", "Authorization")); // the wildcard excludes Authorization
        setExposedHeaders(Set.of("*"));
        // A page must not use the password that the browser has saved for the dashboard.
        setAllowCredentials(false);
        setPreflightMaxAge(PREFLIGHT_MAX_AGE);
    }

    /**
     * Returns the header for frames and for the elements {@code <object>} and {@code <embed>}. It
     * is the same for every request, because a browser may apply a cached header to another page.
     */
    private static HttpField framingBy(List<String> origins) {
        String policy = "frame-ancestors 'self' " + String.join(" ", origins);
        return new PreEncodedHttpField("Content-Security-Policy", policy.strip());
    }

    /**
     * Adds this handler in front of all other handlers of a server. Does nothing if {@code origins}
     * is empty.
     */
    public static void install(Server server, List<String> origins, Predicate<String> isKeyPath) {
        if (!origins.isEmpty()) {
            server.insertHandler(new HeaderKeeper());
            server.insertHandler(new KeyOriginsHandler(origins, isKeyPath));
        }
    }

    /** Whether a request is for keys, and comes from a page of an allowed origin. */
    public static boolean hasAllowed(Request request) {
        return request.getAttribute(ALLOWED_ATTRIBUTE) != null;
    }

    /**
     * Adds the headers that decide whether a page may embed the response to a request for keys.
     * Only the server's own pages and those of the allowed origins may. The {@code Referer} names
     * the page, because browsers send no {@code Origin} for an element such as {@code <img>}.
     */
    public static void limitEmbedding(Request request, HttpFields.Mutable headers) {
        headers.add(
                request.getAttribute(FRAMING_ATTRIBUTE) instanceof HttpField listed
                        ? listed
                        : NO_FRAMING);
        if (request.getAttribute(REFERRED_ATTRIBUTE) == null) {
            headers.add(NO_EMBEDDING);
        } else {
            headers.add(RESOURCE_POLICY, "cross-origin").add(HttpHeader.VARY, "Referer");
        }
    }

    /** Adds the headers with which a browser keeps a response from the pages of other origins. */
    public static void forbidEmbedding(HttpFields.Mutable headers) {
        headers.add(NO_EMBEDDING).add(NO_FRAMING);
    }

    /** Whether a header is one that {@link #forbidEmbedding} adds. */
    public static boolean isAboutEmbedding(HttpField field) {
        return field.isSameName(NO_EMBEDDING) || field.isSameName(NO_FRAMING);
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        request.setAttribute(FRAMING_ATTRIBUTE, framing);
        String referrer = request.getHeaders().get(HttpHeader.REFERER);
        if (referrer != null
                && origins.stream().anyMatch(allowed -> referrer.startsWith(allowed + "/"))) {
            request.setAttribute(REFERRED_ATTRIBUTE, true);
        }
        String origin = request.getHeaders().get(HttpHeader.ORIGIN);
        if (origin == null
                || !origins.contains(origin)
                || !isKeyPath.test(request.getHttpURI().getPath())) {
            return getHandler().handle(request, response, callback);
        }
        request.setAttribute(ALLOWED_ATTRIBUTE, true);
        return super.handle(request, response, callback);
    }

    /**
     * Restores the CORS headers of a response that is reset, as after a failure. Without them, the
     * browser would hide the answer from the page.
     */
    private static final class HeaderKeeper extends Handler.Wrapper {

        @Override
        public boolean handle(Request request, Response response, Callback callback)
                throws Exception {
            if (hasAllowed(request)) {
                List<HttpField> kept =
                        response.getHeaders().stream().filter(HeaderKeeper::isForCors).toList();
                request.addHttpStreamWrapper(stream ->
                        new HttpStream.Wrapper(stream) {
                            @Override
                            public void prepareResponse(HttpFields.Mutable headers) {
                                kept.forEach(headers::ensureField);
                                super.prepareResponse(headers);
                            }
                        });
            }
            return super.handle(request, response, callback);
        }

        private static boolean isForCors(HttpField field) {
            return field.getHeader() == HttpHeader.VARY
                    || field.getLowerCaseName().startsWith("access-control-");
        }
    }
}
