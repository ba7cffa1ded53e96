package dev.minidynamo.system.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes requests for a route whose path, query, headers or body are wrong. */
final class BadRequests {

    /**
     * A text that requests send after a line break. If a line of a log begins with it, a client was
     * able to forge that line.
     */
    static final String FORGED = "FORGED";

    /** A text that is so long that no error message may quote it in full. */
    static final String LONG = "z".repeat(3_000);

    record Request(String method, String target, String headers, String body) {}

    private static final List<String> NAMES =
            List.of(
                    ("a add addr after again agent b confirm context contextOf count cursor dead"
                         + " delayMillis do download drop dry-run enabled format from id key"
                         + " keyEncoded keys kind lesson limit lossPercent mode node on operation"
                         + " paused peer prefix process puzzle r record remove replay rule run"
                         + " scenario seconds seed tag target timeout to ts ttl value w wait"
                         + " writer_id zone")
                            .split(" "));

    /**
     * The values that are put into paths and queries. Some are valid, so that a request can get
     * past a route's first checks.
     */
    private static final List<String> IN_URLS =
            List.of(
                    "",
                    "n1",
                    "1",
                    "get",
                    "-1",
                    "1.5",
                    "2147483648",
                    "9223372036854775807",
                    "99999999999999999999",
                    "null",
                    ",",
                    "%00",
                    "%FF",
                    "%zz",
                    "%",
                    "%E2%82%AC",
                    "%0D%0A" + FORGED,
                    "a;b=%zz",
                    LONG);

    private static final List<String> IN_JSON =
            List.of(
                    "\"\"",
                    "\"n1\"",
                    "1",
                    "-1",
                    "1.5",
                    "1e999",
                    "2147483648",
                    "9223372036854775807",
                    "null",
                    "true",
                    "[]",
                    "[null]",
                    "[\"*\"]",
                    "{}",
                    "\"\\u0000\"",
                    "\"\\ud800\"",
                    "\"\\r\\n" + FORGED + "\"",
                    '"' + LONG + '"');

    private static final List<String> BODIES =
            List.of(
                    "",
                    "null",
                    "[]",
                    "{",
                    "7",
                    "%zz=%",
                    "a=%FF",
                    "--b\r\n" + FORGED,
                    "[".repeat(5_000));

    private static final List<String> TYPES =
            List.of(
                    "application/json",
                    "application/json;charset=none",
                    "application/json;charset=utf-16",
                    "application/x-www-form-urlencoded",
                    "application/x-www-form-urlencoded;charset=none",
                    "multipart/form-data",
                    "multipart/form-data; boundary=b",
                    "*/*",
                    "/",
                    "a/b;c=\"",
                    LONG);

    private static final List<String> HEADERS =
            List.of(
                    "Accept: text/html",
                    "Accept: image/png",
                    "Accept: /",
                    "Accept: */*;q=x",
                    "Accept: text/plain;charset=none",
                    "Accept: " + LONG,
                    "Accept-Language: ;q=",
                    "Range: bytes=9-1",
                    "Range: bytes=99999999999-",
                    "If-Modified-Since: never",
                    "If-None-Match: \"",
                    "If-Match: ,",
                    "Cookie: MINI_DYNAMO_SESSION=\"; =;",
                    "Content-Encoding: " + LONG,
                    "Dynamo-Context: _w",
                    "Last-Event-ID: x",
                    "Authorization: Basic *",
                    "Access-Control-Request-Method: " + LONG,
                    "Expect: " + LONG,
                    "Upgrade: h2c",
                    "Forwarded: for=\"");

    private static final List<String> METHODS =
            List.of(
                    "GET", "HEAD", "POST", "PUT", "DELETE", "OPTIONS", "PATCH", "TRACE", "BREW",
                    LONG);

    private final Random random;

    BadRequests(long seed) {
        this.random = new Random(seed);
    }

    /**
     * Returns a random request for a route.
     *
     * @param pattern a path as Spring MVC maps it
     * @param parameters the names that the route is known to take
     */
    Request next(String method, String pattern, List<String> parameters) {
        Supplier<String> name =
                () -> oneOf(parameters.isEmpty() || random.nextInt(4) == 0 ? NAMES : parameters);
        String path =
                pattern.replaceAll("\\{.*?}|\\*\\*", Matcher.quoteReplacement(oneOf(IN_URLS)));
        Supplier<String> pair = () -> name.get() + "=" + oneOf(IN_URLS);
        String query = random.nextBoolean() || method.equals("GET") ? "?" + some("&", pair) : "";
        List<String> headers = new ArrayList<>();
        if (random.nextInt(3) == 0) {
            headers.add(oneOf(HEADERS));
        }
        String body = "";
        if (!method.equals("GET") || random.nextInt(8) == 0) {
            int kind = random.nextInt(4);
            Supplier<String> field = () -> '"' + name.get() + "\":" + oneOf(IN_JSON);
            body =
                    kind == 0
                            ? oneOf(BODIES)
                            : kind == 1 ? some("&", pair) : "{" + some(",", field) + "}";
            String type = kind == 1 ? "application/x-www-form-urlencoded" : "application/json";
            headers.add("Content-Type: " + (kind == 0 ? oneOf(TYPES) : type));
        }
        return new Request(
                random.nextInt(10) == 0 ? oneOf(METHODS) : method,
                path + query,
                headers.stream().map(header -> header + "\r\n").collect(Collectors.joining()),
                body);
    }

    private String some(String separator, Supplier<String> part) {
        return Stream.generate(part)
                .limit(random.nextInt(4))
                .collect(Collectors.joining(separator));
    }

    private String oneOf(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
