package dev.minidynamo.server.inspect;

import dev.minidynamo.web.ApiOptions;
import dev.minidynamo.web.AuthorizationHeader;
import dev.minidynamo.web.RawRequest;

import org.springframework.http.HttpHeaders;

/** Decides whether the answer of a route for operators may contain values. */
public final class ValueAccess {

    private ValueAccess() {}

    /**
     * Whether the sender of an admitted request may read values. If the node has a secret, the
     * sender has shown it. With {@code --insecure}, a node can have an API token but no secret. Its
     * routes for operators are then open to anyone, although its keys are not.
     */
    public static boolean isGranted(ApiOptions.Access access, RawRequest request) {
        String token =
                AuthorizationHeader.of(request.headers().get(HttpHeaders.AUTHORIZATION), "Bearer");
        return !access.secrets().isEmpty()
                || access.keyTokens().isEmpty()
                || AuthorizationHeader.match(access.keyTokens(), token);
    }
}
