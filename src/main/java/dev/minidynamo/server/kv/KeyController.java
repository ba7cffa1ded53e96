package dev.minidynamo.server.kv;

import dev.minidynamo.server.http.BufferedResponse;
import dev.minidynamo.server.http.ProblemException;
import dev.minidynamo.server.http.RawRequest;

import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.bind.annotation.RestController;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * {@code /kv}: reads, writes, deletes and lists keys. The key is everything after {@code /kv/}, or
 * the parameter {@code key}; {@link KeyArgumentResolver} creates the arguments.
 *
 * <p>The methods run on the event loop, so they must not wait.
 */
@RestController
public class KeyController {

    public static final String ANY_KEY = "/kv/{*key}";
    private static final List<String> METHODS = List.of("GET", "HEAD", "PUT", "DELETE", "OPTIONS");

    private final KeyService keyService;

    KeyController(KeyService keyService) {
        this.keyService = keyService;
    }

    /** Whether a request is a batch: a POST to {@code /kv} that names no key. */
    public static boolean isBatch(String method, String path, @Nullable String query) {
        return method.equals("POST") && ListKeysRequest.matches(path, query);
    }

    /** Throws a {@link ProblemException} if {@code /kv} lacks a method. Its case counts. */
    public static void checkMethod(String method, String path, @Nullable String query) {
        if (!METHODS.contains(method) && !isBatch(method, path, query)) {
            String why =
                    method.equals("POST")
                            ? "POST is only for a batch, whose path is /kv, without a slash or a"
                                    + " key after it; to store one value, use PUT"
                            : "the method %s is not supported on /kv; use GET, HEAD, PUT or DELETE"
                                    .formatted(ProblemException.excerpt(method));
            throw new ProblemException(405, why).header("Allow", allowed(path, query));
        }
    }

    private static String allowed(String path, @Nullable String query) {
        return String.join(", ", METHODS) + (ListKeysRequest.matches(path, query) ? ", POST" : "");
    }

    @GetMapping(ANY_KEY)
    CompletableFuture<BufferedResponse> get(KeyRequest request) {
        return keyService.get(request);
    }

    @PutMapping(ANY_KEY)
    CompletableFuture<BufferedResponse> put(KeyRequest request) {
        return keyService.put(request);
    }

    @DeleteMapping(ANY_KEY)
    CompletableFuture<BufferedResponse> delete(KeyRequest request) {
        return keyService.delete(request);
    }

    /** Lists keys page by page, or reads the key that the query names. */
    @GetMapping("/kv")
    CompletableFuture<BufferedResponse> list(ReadRequest request) {
        return switch (request) {
            case KeyRequest key -> keyService.get(key);
            case ListKeysRequest listing -> keyService.list(listing);
        };
    }

    /** Stores, deletes and reads many keys. */
    @PostMapping("/kv")
    CompletableFuture<BufferedResponse> batch(RawRequest request) {
        return keyService.batch(request);
    }

    @RequestMapping(path = ANY_KEY, method = RequestMethod.OPTIONS)
    CompletableFuture<BufferedResponse> options(RawRequest request) {
        BufferedResponse answer =
                new BufferedResponse(200).header("Allow", allowed(request.path(), request.query()));
        return ListKeysRequest.matches(request)
                ? keyService.describe(answer)
                : CompletableFuture.completedFuture(answer);
    }

    /** What {@code GET /kv} asks for: a page of keys, or one key. */
    sealed interface ReadRequest permits KeyRequest, ListKeysRequest {}
}
