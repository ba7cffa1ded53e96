package dev.minidynamo.dashboard.proxy;

import dev.minidynamo.api.KeyLimits;
import dev.minidynamo.dashboard.gate.ControlAccessFilter;
import dev.minidynamo.process.NodeProcessView;
import dev.minidynamo.store.extensions.batches.BatchOperation;
import dev.minidynamo.web.HostAndOriginCheck;
import dev.minidynamo.web.KeyRoute;
import dev.minidynamo.web.RawRequest;
import dev.minidynamo.web.gate.KeyOriginsHandler;

import org.eclipse.jetty.client.ByteBufferRequestContent;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.NanoTime;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriUtils;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A client's request for {@code /kv} in the form in which the dashboard sends it to one node. */
final class KeyProxyAttempt extends Request.Wrapper {
    /**
     * The time that a node gets beyond the {@code timeout} of a request. It is short enough that,
     * if a node stays silent, the next node's answer still arrives less than a second after this
     * timeout.
     */
    private static final long GRACE_MILLIS = 800;

    /**
     * A node lists keys in up to this many steps, each of which may take the whole {@code timeout}.
     */
    private static final int STEPS_OF_A_LIST = 3;

    /**
     * The size of the parts in which a value is sent. Each part that has been sent counts as
     * progress, so a node behind a slow link is not mistaken for a silent one.
     */
    private static final int PART_BYTES = 64 << 10;

    /**
     * Matches the characters that Jetty's server accepts in a path or query, but its client does
     * not.
     */
    private static final Pattern NOT_IN_URI = Pattern.compile("[^\\w.~!$&'()*+,;=:@/?%-]+");

    private static final Pattern WAIT = Pattern.compile("(?<=^|&)wait=[^&]*");

    private final RawRequest original;

    /**
     * How long the node may hold a long-polling request. A later attempt gets only the time that
     * the earlier attempts have left.
     */
    private final long waitSeconds;

    private final NodeProcessView node;

    /** The addresses of this attempt and of the earlier ones. */
    private final List<String> askedAddresses;

    private final HttpFields headers;
    private volatile boolean sent;

    KeyProxyAttempt(Request request, RawRequest original, NodeProcessView node) {
        this(request, original, node, List.of());
    }

    private KeyProxyAttempt(
            Request request,
            RawRequest original,
            NodeProcessView node,
            List<String> earlierAddresses) {
        super(request);
        this.original = original;
        long waitMillis = KeyRoute.waitMillis(original);
        this.waitSeconds =
                Math.max(
                        0,
                        TimeUnit.MILLISECONDS.toSeconds(waitMillis)
                                - NanoTime.secondsSince(request.getHeadersNanoTime()));
        this.node = node;
        this.askedAddresses =
                Stream.concat(earlierAddresses.stream(), Stream.of(node.address())).toList();
        this.headers = forNode(request, original.headers());
    }

    /**
     * Removes the headers that are meant for the dashboard. This includes {@code Connection}:
     * otherwise Jetty would remove each header named in it, such as {@code Origin}, and the node
     * could not check that header.
     */
    private static HttpFields forNode(Request request, HttpFields original) {
        HttpFields.Mutable headers =
                HttpFields.build(
                        original,
                        EnumSet.of(
                                HttpHeader.HOST,
                                HttpHeader.CONNECTION,
                                HttpHeader.COOKIE,
                                HttpHeader.EXPECT));
        String origin = original.get(HttpHeader.ORIGIN);
        // Origin is removed if the dashboard has accepted it. A node would mistake the dashboard's
        // own origin for another site, and would add CORS headers a second time for an allowed
        // origin.
        if (origin != null
                && (KeyOriginsHandler.hasAllowed(request)
                        || HostAndOriginCheck.isSameOrigin(
                                origin,
                                original.get("Sec-Fetch-Site"),
                                original.get(HttpHeader.HOST)))) {
            headers.remove(HttpHeader.ORIGIN);
        }
        return headers;
    }

    @Override
    public HttpFields getHeaders() {
        return headers;
    }

    NodeProcessView node() {
        return node;
    }

    /** Returns the path and query, with the characters encoded that a URI must not contain. */
    String target() {
        String query = original.query().raw();
        if (query != null && waits()) {
            query = WAIT.matcher(query).replaceFirst("wait=" + waitSeconds);
        }
        String target = original.path() + (query == null ? "" : "?" + query);
        return NOT_IN_URI
                .matcher(target)
                .replaceAll(illegal -> UriUtils.encode(illegal.group(), StandardCharsets.UTF_8));
    }

    org.eclipse.jetty.client.Request.Content content() {
        byte[] body = original.body();
        ByteBuffer[] parts =
                IntStream.iterate(0, offset -> offset < body.length, offset -> offset + PART_BYTES)
                        .mapToObj(offset ->
                                ByteBuffer.wrap(
                                        body, offset, Math.min(PART_BYTES, body.length - offset)))
                        .toArray(ByteBuffer[]::new);
        return new ByteBufferRequestContent(headers.get(HttpHeader.CONTENT_TYPE), parts);
    }

    /** Whether the client has asked to wait for a change. */
    boolean waits() {
        return KeyRoute.waitMillis(original) > 0;
    }

    long maxSilenceMillis() {
        long timeoutMillis = KeyRoute.timeoutMillis(original);
        if (KeyRoute.isBatch(original)) {
            timeoutMillis += KeyLimits.MAX_QUEUE_MILLIS + BatchOperation.MAX_MILLIS;
        } else if (!KeyRoute.isForOneKey(original)) {
            timeoutMillis *= STEPS_OF_A_LIST;
        }
        return TimeUnit.SECONDS.toMillis(waitSeconds) + timeoutMillis + GRACE_MILLIS;
    }

    /** Records that the node may get the request. Must be called before the first byte is sent. */
    void markAsSent() {
        sent = true;
    }

    boolean mayHaveWritten() {
        return sent && !ControlAccessFilter.isSafe(original.method());
    }

    /**
     * Returns an attempt at the first candidate that has not been asked, or null if none is left.
     */
    @Nullable KeyProxyAttempt atNextOf(List<NodeProcessView> candidates) {
        return candidates.stream()
                .filter(candidate -> !askedAddresses.contains(candidate.address()))
                .findFirst()
                .map(next -> new KeyProxyAttempt(getWrapped(), original, next, askedAddresses))
                .orElse(null);
    }
}
