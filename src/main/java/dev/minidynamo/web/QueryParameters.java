package dev.minidynamo.web;

import dev.minidynamo.api.KeyLimits;
import dev.minidynamo.store.coordinator.CoordinatorOptions;
import dev.minidynamo.store.coordinator.operation.QuorumMode;
import dev.minidynamo.store.model.ClusterConfig;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * The parameters of a raw query string, as bytes. A {@code +} is a space, as in an HTML form. The
 * servlet API is not used, because it also looks for parameters in the body of a form. That body is
 * the value to store. Each query is parsed only once, and {@link RawRequest} holds the result.
 */
public final class QueryParameters {

    /**
     * The longest timeout that a client may choose. There is a maximum, because an operation holds
     * one of the node's limited permits until it ends.
     */
    private static final int MAX_TIMEOUT_MILLIS = CoordinatorOptions.MAX_TIMEOUT_MILLIS;

    /**
     * The parameters with which Consul, etcd, CouchDB and Redis express a condition, and other
     * names that a user may guess. The error for such a parameter explains the headers for
     * conditions.
     */
    private static final Pattern CONDITION =
            Pattern.compile("(?i)cas|prev(Value|Index|Exist)|rev|nx|xx|etag|version|if.*");

    private static final String USE_HEADER =
            "; a condition is a header: send the ETag of the value in If-Match, or If-None-Match: *"
                    + " to write only if the key has no value";

    private final @Nullable String raw;
    private final String[] sent;
    private final List<String> names = new ArrayList<>();
    private final Map<String, byte[]> parameters = new TreeMap<>();
    private @Nullable ProblemException malformed;

    /**
     * Parses a query string as it was sent. An invalid query is not refused here, but later by
     * {@link #accept}.
     */
    public QueryParameters(@Nullable String raw) {
        this.raw = raw;
        this.sent = (raw == null ? "" : raw).split("&", -1);
        try {
            for (String parameter : sent) {
                if (!parameter.isEmpty()) {
                    add(parameter);
                }
            }
        } catch (ProblemException problem) {
            malformed = problem;
        }
    }

    private void add(String parameter) {
        String[] parts = parameter.replace('+', ' ').split("=", 2);
        String name = new String(UriKeyParser.decode(parts[0]), StandardCharsets.UTF_8);
        names.add(name);
        if (parameters.put(name, UriKeyParser.decode(parts.length == 1 ? "" : parts[1])) != null) {
            throw ProblemException.badRequest(
                    "the query parameter \"" + name + "\" is given twice; give it only once");
        }
    }

    /**
     * Returns this query. Throws a {@link ProblemException} if the query is malformed, or has a
     * parameter that is not among {@code accepted}.
     */
    public QueryParameters accept(List<String> accepted) {
        for (String name : names) {
            if (!accepted.contains(name)) {
                throw ProblemException.badRequest(
                        "the query parameter \"%s\" is unknown here; the parameters are %s%s"
                                .formatted(
                                        ProblemException.excerpt(name),
                                        accepted,
                                        CONDITION.matcher(name).matches() ? USE_HEADER : ""));
            }
        }
        if (malformed != null) {
            throw malformed;
        }
        return this;
    }

    public @Nullable String raw() {
        return raw;
    }

    /**
     * Whether the query has a parameter whose name, as it was sent, is exactly {@code key}. This
     * also works for an invalid query.
     */
    boolean namesKey() {
        for (String parameter : sent) {
            if (parameter.startsWith("key=")) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the parameter {@code r} or {@code w} without validating the query. It is used in a
     * refusal that is sent before the query is validated.
     */
    public int uncheckedQuorum(String name, int defaultValue, ClusterConfig config) {
        for (String parameter : sent) {
            if (parameter.startsWith(name + "=")) {
                try {
                    return new QueryParameters(parameter).quorum(name, defaultValue, config);
                } catch (ProblemException invalid) {
                    return defaultValue;
                }
            }
        }
        return defaultValue;
    }

    public byte @Nullable [] bytes(String name) {
        return parameters.get(name);
    }

    public @Nullable String text(String name) {
        byte[] value = parameters.get(name);
        return value == null ? null : new String(value, StandardCharsets.UTF_8);
    }

    /**
     * Returns a whole number within {@code min..max}, or {@code defaultValue} if it is missing.
     *
     * @param unit what the number counts, for the error message
     */
    public long number(String name, String unit, long min, long max, long defaultValue) {
        String text = text(name);
        return text == null
                ? defaultValue
                : parse(
                        name,
                        text,
                        min,
                        max,
                        "a whole number of " + unit + ", from " + min + " to " + max);
    }

    private static long parse(String name, String text, long min, long max, String accepted) {
        try {
            long value = Long.parseLong(text);
            if (value >= min && value <= max) {
                return value;
            }
        } catch (NumberFormatException e) {
            // refused below
        }
        throw invalid(name, text, accepted);
    }

    public long timeoutMillis(ApiOptions.Timeouts defaults) {
        return number("timeout", "milliseconds", 1, MAX_TIMEOUT_MILLIS, defaults.operationMillis());
    }

    public long waitMillis() {
        return TimeUnit.SECONDS.toMillis(
                number("wait", "seconds", 0, KeyLimits.MAX_WAIT_SECONDS, 0));
    }

    public boolean flag(String name, boolean defaultValue) {
        return switch (text(name)) {
            case null -> defaultValue;
            case "false" -> false;
            case "true", "" -> true;
            case String other -> throw invalid(name, other, "true or false");
        };
    }

    public int r(ClusterConfig config) {
        return quorum("r", config.r(), config);
    }

    public int w(ClusterConfig config) {
        return quorum("w", config.w(), config);
    }

    /** Returns a number of replicas, which can also have a name, as in Riak and Cassandra. */
    private int quorum(String name, int defaultValue, ClusterConfig config) {
        String text = text(name);
        if (text == null) {
            return defaultValue;
        }
        int n = config.n();
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "one" -> 1;
            case "quorum" -> n / 2 + 1;
            case "all" -> n;
            default ->
                    (int)
                            parse(
                                    name,
                                    text,
                                    1,
                                    n,
                                    "a whole number of replicas, from 1 to "
                                            + n
                                            + ", or one, quorum or all");
        };
    }

    /** Returns the mode of the request. With {@code repair=false}, it can only be sloppy. */
    public QuorumMode mode(QuorumMode defaultValue) {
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
