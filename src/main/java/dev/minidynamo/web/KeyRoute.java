package dev.minidynamo.web;

import dev.minidynamo.store.model.Key;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/**
 * Defines the paths, methods and parameters of {@code /kv}. Nodes and the dashboard's proxy both
 * use these definitions.
 */
public final class KeyRoute {

    public static final String PATH = "/kv/";
    private static final String PARAMETER_PATH = "/kv";
    private static final List<String> METHODS = List.of("GET", "HEAD", "PUT", "DELETE", "OPTIONS");

    public static final List<String> PUT_PARAMETERS =
            List.of("key", "r", "w", "mode", "timeout", "explain", "ttl", "expires");
    public static final List<String> GET_PARAMETERS =
            List.of("key", "r", "w", "mode", "timeout", "explain", "repair", "wait");
    public static final List<String> DELETE_PARAMETERS =
            List.of("key", "r", "w", "mode", "timeout", "explain");
    public static final List<String> BATCH_PARAMETERS =
            List.of("r", "w", "mode", "timeout", "complete");
    public static final List<String> LIST_PARAMETERS =
            List.of(
                    "prefix",
                    "start",
                    "end",
                    "reverse",
                    "limit",
                    "cursor",
                    "values",
                    "r",
                    "mode",
                    "timeout",
                    "repair",
                    "complete",
                    "wait");

    /**
     * All query parameters of {@code /kv}. Deletes and batches have no parameters beyond those of
     * puts, gets and lists.
     */
    private static final List<String> ALL_PARAMETERS =
            Stream.of(PUT_PARAMETERS, GET_PARAMETERS, LIST_PARAMETERS)
                    .flatMap(List::stream)
                    .toList();

    private KeyRoute() {}

    /** Whether a raw path is {@code /kv} or lies below it. */
    public static boolean contains(String path) {
        return path.startsWith(PATH) || path.equals(PARAMETER_PATH);
    }

    /** Whether a request is for {@code /kv} and names no key, as a list or a batch does. */
    public static boolean isForManyKeys(RawRequest request) {
        return request.path().equals(PARAMETER_PATH) && !request.query().namesKey();
    }

    public static boolean isForOneKey(RawRequest request) {
        return contains(request.path()) && !isForManyKeys(request);
    }

    public static boolean isBatch(RawRequest request) {
        return request.method().equals("POST") && isForManyKeys(request);
    }

    /**
     * Throws a {@link ProblemException} if {@code /kv} does not support the method of a request.
     * Methods are case-sensitive.
     */
    public static void checkMethod(RawRequest request) {
        String method = request.method();
        if (!METHODS.contains(method) && !isBatch(request)) {
            String why =
                    method.equals("POST")
                            ? "POST is only for a batch, whose path is /kv, without a slash or a"
                                    + " key after it; to store one value, use PUT"
                            : "the method %s is not supported on /kv; use GET, HEAD, PUT or DELETE"
                                    .formatted(ProblemException.excerpt(method));
            throw new ProblemException(405, why).header("Allow", allowedMethods(request));
        }
    }

    public static String allowedMethods(RawRequest request) {
        return String.join(", ", METHODS) + (isForManyKeys(request) ? ", POST" : "");
    }

    public static Key key(String path, QueryParameters query) {
        byte[] key = query.bytes("key");
        if (!path.equals(PARAMETER_PATH)) {
            if (key != null) {
                throw ProblemException.badRequest(
                        "the key is given twice: in the path and as a parameter; leave out one of"
                                + " them");
            }
            return UriKeyParser.fromPath(path, PATH);
        }
        if (key == null) {
            throw ProblemException.badRequest(
                    "the key is missing; use /kv/{key} or /kv?key={key}, or GET /kv?prefix= to list"
                            + " keys");
        }
        return UriKeyParser.of(key);
    }

    /** Returns the key of a valid write with a condition, and null for any other request. */
    public static @Nullable Key keyOfConditionalWrite(RawRequest request) {
        try {
            boolean writes = request.method().equals("PUT") || request.method().equals("DELETE");
            return writes && ConditionalRequests.conditionOfWrite(request.headers()) != null
                    ? key(request.path(), request.query().accept(PUT_PARAMETERS))
                    : null;
        } catch (ProblemException invalid) {
            return null;
        }
    }

    /**
     * Returns the time that a node may take for a request. Returns the default if the query is
     * invalid, because the node then refuses the request at once.
     */
    public static long timeoutMillis(RawRequest request) {
        try {
            return request.query()
                    .accept(ALL_PARAMETERS)
                    .timeoutMillis(ApiOptions.Timeouts.DEFAULT);
        } catch (ProblemException invalid) {
            return ApiOptions.Timeouts.DEFAULT.operationMillis();
        }
    }

    /** Returns how long a node may hold a request; 0 if it does not wait, or is not valid. */
    public static long waitMillis(RawRequest request) {
        String raw = request.query().raw();
        try {
            return request.reads() && raw != null && raw.contains("wait=")
                    ? request.query().accept(ALL_PARAMETERS).waitMillis()
                    : 0;
        } catch (ProblemException invalid) {
            return 0;
        }
    }
}
