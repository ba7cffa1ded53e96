package dev.minidynamo.server.kv;

import dev.minidynamo.server.http.LocalNodeRingView;
import dev.minidynamo.store.model.ClusterConfig;
import dev.minidynamo.web.ApiOptions;
import dev.minidynamo.web.KeyRoute;
import dev.minidynamo.web.ProblemException;
import dev.minidynamo.web.RawRequest;

import jakarta.servlet.http.HttpServletRequest;

import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;

import java.io.IOException;

/** Creates the arguments {@link KeyRequest} and {@link RawRequest}; refuses invalid requests. */
public final class KeyArgumentResolver implements HandlerMethodArgumentResolver {

    private final LocalNodeRingView ringView;
    private final ApiOptions options;

    public KeyArgumentResolver(LocalNodeRingView ringView, ApiOptions options) {
        this.ringView = ringView;
        this.options = options;
    }

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        Class<?> type = parameter.getParameterType();
        return type == RawRequest.class || KeyController.ReadRequest.class.isAssignableFrom(type);
    }

    @Override
    public Object resolveArgument(
            MethodParameter parameter,
            @Nullable ModelAndViewContainer container,
            NativeWebRequest webRequest,
            @Nullable WebDataBinderFactory binders)
            throws IOException {
        RawRequest request = RawRequest.of((HttpServletRequest) webRequest.getNativeRequest());
        boolean raw = parameter.getParameterType() == RawRequest.class;
        if (raw && !KeyRoute.isBatch(request)) {
            return request;
        }
        String refusal = ringView.refusal();
        if (!refusal.isEmpty()) {
            ClusterConfig config = ringView.config();
            throw ProblemException.rejected(refusal, request.reads() ? config.r() : config.w());
        }
        if (raw) {
            return request;
        }
        if (parameter.getParameterType() == KeyController.ReadRequest.class
                && KeyRoute.isForManyKeys(request)) {
            return ListKeysRequest.of(request, ringView, options);
        }
        KeyRequest parsed = KeyRequest.of(request, ringView, options);
        KeyRequest.checkContext(
                parsed.options().context(),
                parsed.kind() == KeyRequest.Kind.DELETE,
                ringView.ring().keepsSiblings(parsed.key()));
        return parsed;
    }
}
