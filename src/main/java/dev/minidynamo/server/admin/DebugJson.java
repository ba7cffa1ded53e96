package dev.minidynamo.server.admin;

import dev.minidynamo.server.http.ResponseJson;
import dev.minidynamo.web.ProblemException;
import dev.minidynamo.web.RawRequest;

import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** Checks the parameters of a route below {@code /debug}, and writes its answer. */
public final class DebugJson {

    static final String PRETTY = "pretty";

    private DebugJson() {}

    /** Answers a route whose only parameter is {@code pretty}. */
    public static ResponseEntity<byte[]> json(RawRequest request, Supplier<Object> answer) {
        return json(request, List.of(PRETTY), answer);
    }

    /**
     * Returns an answer as JSON, even if the client does not accept JSON. Refuses a request with
     * other parameters before any work is done.
     */
    static ResponseEntity<byte[]> json(
            RawRequest request, List<String> parameters, Supplier<Object> supplier) {
        request.query().accept(parameters);
        boolean indented = isForPerson(request);
        Object answer = supplier.get();
        return ResponseEntity.ok()
                .contentType(MediaType.APPLICATION_JSON)
                .varyBy(HttpHeaders.ACCEPT)
                .body(
                        indented
                                ? ResponseJson.indented(answer).getBytes(StandardCharsets.UTF_8)
                                : ResponseJson.MAPPER.writeValueAsBytes(answer));
    }

    /**
     * Whether the JSON should be indented. The parameter {@code pretty} decides this; if it is
     * missing, only a browser gets indented JSON.
     */
    private static boolean isForPerson(RawRequest request) {
        String pretty = request.query().text(PRETTY);
        String accept = request.headers().get(HttpHeaders.ACCEPT);
        if (pretty == null) {
            return accept != null && isOfBrowser(accept);
        }
        return switch (pretty.toLowerCase(Locale.ROOT)) {
            case "", "true", "1" -> true;
            case "false", "0" -> false;
            default ->
                    throw ProblemException.badRequest(
                            "pretty is \"%s\"; it must be true or false"
                                    .formatted(ProblemException.excerpt(pretty)));
        };
    }

    /**
     * Whether an {@code Accept} header comes from a browser, which asks for HTML. The {@code
     * HttpURLConnection} of Java 17 also asks for HTML, but can be recognised because it asks for
     * GIF images too.
     */
    private static boolean isOfBrowser(String accept) {
        return accept.contains(MediaType.TEXT_HTML_VALUE)
                && !accept.contains(MediaType.IMAGE_GIF_VALUE);
    }
}
