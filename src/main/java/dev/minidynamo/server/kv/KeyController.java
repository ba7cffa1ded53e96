package dev.minidynamo.server.kv;

import dev.minidynamo.web.BufferedResponse;
import dev.minidynamo.web.KeyRoute;
import dev.minidynamo.web.RawRequest;

import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.bind.annotation.RestController;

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

    private final KeyService keyService;

    KeyController(KeyService keyService) {
        this.keyService = keyService;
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
                new BufferedResponse(200).header("Allow", KeyRoute.allowedMethods(request));
        return KeyRoute.isForManyKeys(request)
                ? keyService.describe(answer)
                : CompletableFuture.completedFuture(answer);
    }

    /** What {@code GET /kv} asks for: a page of keys, or one key. */
    sealed interface ReadRequest permits KeyRequest, ListKeysRequest {}
}
