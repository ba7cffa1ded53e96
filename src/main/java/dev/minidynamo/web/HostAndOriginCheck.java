package dev.minidynamo.web;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Protects servers that require no token from requests of other web sites: checks the host name of
 * a request and the origin of the page that sent it.
 *
 * <p>A web site can let its own host name point to this machine (DNS rebinding), so unknown names
 * are refused. IP addresses are allowed, because DNS rebinding needs a host name.
 */
public final class HostAndOriginCheck {

    private static final Pattern IP_ADDRESS = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|\\[.+\\]");

    private final Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    /**
     * The last {@code Host} header that was allowed. Most requests repeat it, and so skip the
     * regular expressions.
     */
    private volatile String lastAllowed = "localhost";

    public HostAndOriginCheck(Collection<String> names) {
        this.names.addAll(names);
        this.names.add("localhost");
    }

    /** Whether a request with this {@code Host} header is allowed. Browsers always send one. */
    public boolean allowsHostHeader(@Nullable String header) {
        if (header == null || header.equals(lastAllowed)) {
            return true;
        }
        boolean allowed = allowsHost(header.replaceFirst(":\\d+$", ""));
        if (allowed) {
            lastAllowed = header;
        }
        return allowed;
    }

    /**
     * Whether requests to this host are allowed. The host has no port; IPv6 addresses are in
     * brackets.
     */
    public boolean allowsHost(String host) {
        return names.contains(host) || IP_ADDRESS.matcher(host).matches();
    }

    /**
     * Returns the 403 error for a request to {@code /kv} from a web page whose origin is not
     * allowed.
     */
    public static ProblemException refusalOfKeys(String origin) {
        String advice =
                origin.equals("null")
                        ? "load the page from a web server, not from a file, and add its origin"
                        : "add " + ProblemException.excerpt(origin);
        return new ProblemException(
                403,
                "requests from web pages of other origins are not allowed; "
                        + advice
                        + " with --origins or DYNAMO_ORIGINS");
    }

    /**
     * Whether a browser's request comes from a page of the server itself.
     *
     * @param origin the origin of the page. A proxy may have changed it or {@code host}, so that
     *     they differ
     * @param site the header {@code Sec-Fetch-Site}, which takes precedence over the origin. It is
     *     null if the browser is old, or if it runs on another machine and does not use TLS
     */
    public static boolean isSameOrigin(
            String origin, @Nullable String site, @Nullable String host) {
        return site == null
                ? origin.equals("http://" + host) || origin.equals("https://" + host)
                : site.equals("same-origin");
    }
}
