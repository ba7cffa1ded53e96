package dev.minidynamo.server.kv;

import dev.minidynamo.api.KeyLimits;
import dev.minidynamo.server.http.ApiOptions;
import dev.minidynamo.server.http.ProblemException;
import dev.minidynamo.store.coordinator.CoordinatorOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.model.ClusterConfig;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The parameters of a raw query string, as bytes. A {@code +} is a space, as in an HTML form. The
 * servlet API is not used, because it also looks for parameters in the body of a form. That body is
 * the value to store.
 */
public final class QueryParameters {

    /** An operation holds one of the node's limited permits until it ends. */
    private static final int MAX_TIMEOUT_MILLIS = CoordinatorOptions.MAX_TIMEOUT_MILLIS;

    /** The parameters of all requests for {@code /kv}. */
    private static final List<String> ALL =
            Stream.of(
                            KeyRequest.GET_PARAMETERS,
                            KeyRequest.PUT_PARAMETERS,
                            ListKeysRequest.PARAMETERS)
                    .flatMap(List::stream)
                    .toList();

    /** Names for a condition in Consul, etcd, CouchDB and Redis, and other likely guesses. */
    private static final Pattern CONDITION =
            Pattern.compile("(?i)cas|prev(Value|Index|Exist)|rev|nx|xx|etag|version|if.*");

    private static final String USE_HEADER =
            "; a condition is a header: send the ETag of the value in If-Match, or If-None-Match: *"
                    + " to write only if the key has no value";

    private final Map<String, byte[]> parameters = new TreeMap<>();

    /**
     * Parses a query string as it was sent; refuses parameters that are not in {@code accepted}.
     */
    public QueryParameters(@Nullable String raw, List<String> accepted) {
        for (String parameter : (raw == null ? "" : raw).split("&", -1)) {
            if (!parameter.isEmpty()) {
                add(parameter, accepted);
            }
        }
    }

    private void add(String parameter, List<String> accepted) {
        String[] parts = parameter.replace('+', ' ').split("=", 2);
        String name = new String(UriKeyParser.decode(parts[0]), StandardCharsets.UTF_8);
        if (!accepted.contains(name)) {
            throw ProblemException.badRequest(
                    "the query parameter \"%s\" is unknown here; the parameters are %s%s"
                            .formatted(
                                    ProblemException.excerpt(name),
                                    accepted,
                                    CONDITION.matcher(name).matches() ? USE_HEADER : ""));
        }

        if (parameters.put(name, UriKeyParser.decode(parts.length == 1 ? "" : parts[1])) != null) {
            throw ProblemException.badRequest(
                    "the query parameter \"" + name + "\" is given twice; give it only once");
        }
    }

    public byte @Nullable [] bytes(String name) {
        return parameters.get(name);
    }

    @Nullable String text(String name) {
        byte[] value = parameters.get(name);
        return value == null ? null : new String(value, StandardCharsets.UTF_8);
    }

    /**
     * Returns a whole number within {@code min..max}, or {@code defaultValue} if it is missing.
     *
     * @param unit what the number counts, for the error message
     */
    long number(String name, String unit, long min, long max, long defaultValue) {
        String text = text(name);
        if (text == null) {
            return defaultValue;
        }
        try {
            long value = Long.parseLong(text);
            if (value >= min && value <= max) {
                return value;
            }
        } catch (NumberFormatException e) {
            // refused below
        }
        throw invalid(name, text, "a whole number of " + unit + ", from " + min + " to " + max);
    }

    long timeoutMillis(ApiOptions options) {
        return number(
                "timeout",
                "milliseconds",
                1,
                MAX_TIMEOUT_MILLIS,
                options.timeouts().operationMillis());
    }

    /**
     * Returns the time that a node may take for a request with this query. If the query is not
     * valid, a node refuses it at once, and the result is the default.
     */
    public static long timeoutMillisOf(@Nullable String raw) {
        int defaultMillis = ApiOptions.Timeouts.DEFAULT.operationMillis();
        try {
            return new QueryParameters(raw, ALL)
                    .number("timeout", "milliseconds", 1, MAX_TIMEOUT_MILLIS, defaultMillis);
        } catch (ProblemException invalid) {
            return defaultMillis;
        }
    }

    long waitMillis() {
        return TimeUnit.SECONDS.toMillis(
                number("wait", "seconds", 0, KeyLimits.MAX_WAIT_SECONDS, 0));
    }

    /** Returns how long a node may hold a request; 0 if it does not wait, or is not valid. */
    public static long waitMillisOf(String method, @Nullable String raw) {
        if (raw == null
                || !raw.contains("wait=")
                || !(method.equals("GET") || method.equals("HEAD"))) {
            return 0;
        }
        try {
            return new QueryParameters(raw, ALL).waitMillis();
        } catch (ProblemException invalid) {
            return 0;
        }
    }

    boolean flag(String name, boolean defaultValue) {
        return switch (text(name)) {
            case null -> defaultValue;
            case "false" -> false;
            case "true", "" -> true;
            case String other -> throw invalid(name, other, "true or false");
        };
    }

    int r(ClusterConfig config) {
        return (int) number("r", "replicas", 1, config.n(), config.r());
    }

    int w(ClusterConfig config) {
        return (int) number("w", "replicas", 1, config.n(), config.w());
    }

    /** Returns the mode of the request. With {@code repair=false}, it can only be sloppy. */
    QuorumMode mode(QuorumMode defaultValue) {
        boolean repairs = flag("repair", true);
        return switch (text("mode")) {
            case null -> repairs ? defaultValue : QuorumMode.SLOPPY;
            case "strict" -> {
                if (!repairs) {
                    throw ProblemException.badRequest(
                            "a strict read must repair; leave out mode=strict or repair=false");
                }
                yield QuorumMode.STRICT;
            }
            case "sloppy" -> QuorumMode.SLOPPY;
            case String other -> throw invalid("mode", other, "strict or sloppy");
        };
    }

    private static ProblemException invalid(String name, String text, String accepted) {
        return ProblemException.badRequest(
                name + " is \"" + ProblemException.excerpt(text) + "\"; it must be " + accepted);
    }
}
