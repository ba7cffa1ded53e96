package dev.minidynamo.server.kv;

import dev.minidynamo.web.KeyRoute;

import jakarta.servlet.http.HttpServletRequest;

import org.jspecify.annotations.Nullable;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

import java.util.Set;

/**
 * Finds the controller method for a key quickly. Spring looks up a path without variables in a map,
 * but compares every other path with all routes. So this class looks up the path of every key as
 * the same fixed path, {@code /kv/}.
 *
 * <p>Keys are looked up before the routes of Actuator, because searching these routes first would
 * slow down each request.
 */
public final class KeyPathHandlerMapping extends RequestMappingHandlerMapping {

    /**
     * Comes before the mappings of Actuator, which would compare each key with all their routes.
     */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    protected Set<String> getDirectPaths(RequestMappingInfo route) {
        for (String pattern : route.getPatternValues()) {
            if (pattern.startsWith(KeyRoute.PATH) && !pattern.equals(KeyController.ANY_KEY)) {
                throw new IllegalStateException(
                        pattern + " cannot be a route, because every path below /kv/ names a key.");
            }
        }
        return route.getPatternValues().contains(KeyController.ANY_KEY)
                ? Set.of(KeyRoute.PATH)
                : super.getDirectPaths(route);
    }

    @Override
    protected @Nullable HandlerMethod lookupHandlerMethod(String path, HttpServletRequest request)
            throws Exception {
        return super.lookupHandlerMethod(
                path.startsWith(KeyRoute.PATH) ? KeyRoute.PATH : path, request);
    }
}
