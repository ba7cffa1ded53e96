package dev.minidynamo.server.loop;

import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.web.BufferedResponse;
import dev.minidynamo.web.ProblemException;
import dev.minidynamo.web.RawRequest;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.eclipse.jetty.ee11.servlet.ServletContextRequest;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.AsyncHandlerMethodReturnValueHandler;
import org.springframework.web.method.support.ModelAndViewContainer;

import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * Sends the result of a controller method that returns {@code CompletableFuture<BufferedResponse>},
 * on the thread that completes it. Spring's own handler, which takes all other futures, dispatches
 * the request a second time on another thread.
 *
 * <p>Because such a controller returns before its response is ready, a servlet filter needs an
 * asynchronous listener to learn the status.
 */
public final class AsyncResponseHandler implements AsyncHandlerMethodReturnValueHandler {

    private final Scheduler loop;

    public AsyncResponseHandler(Scheduler loop) {
        this.loop = loop;
    }

    @Override
    public boolean supportsReturnType(MethodParameter type) {
        return type.getGenericParameterType() instanceof ParameterizedType future
                && future.getRawType() == CompletableFuture.class
                && future.getActualTypeArguments()[0] == BufferedResponse.class;
    }

    @Override
    public boolean isAsyncReturnValue(@Nullable Object value, MethodParameter type) {
        return supportsReturnType(type);
    }

    @Override
    @SuppressWarnings("unchecked")
    public void handleReturnValue(
            @Nullable Object value,
            MethodParameter type,
            ModelAndViewContainer container,
            NativeWebRequest webRequest)
            throws IOException {
        container.setRequestHandled(true);
        var future = (CompletableFuture<BufferedResponse>) Objects.requireNonNull(value);
        HttpServletRequest request = (HttpServletRequest) webRequest.getNativeRequest();
        if (request.getAttribute(RawRequest.ATTRIBUTE) == null) { // no server, as with MockMvc
            future.join()
                    .send(
                            (HttpServletResponse)
                                    Objects.requireNonNull(webRequest.getNativeResponse()));
        } else {
            sendLater(future, request);
        }
    }

    private void sendLater(CompletableFuture<BufferedResponse> future, HttpServletRequest request) {
        AsyncContext asyncContext = request.startAsync();
        asyncContext.setTimeout(0);
        // Writes to Jetty's underlying response, because the servlet response would change the
        // content type that a client has stored with the value.
        Response response =
                ServletContextRequest.getServletContextRequest(request)
                        .getServletContextResponse()
                        .getWrapped();
        Callback sent = Callback.from(Callback.InvocationType.NON_BLOCKING, asyncContext::complete);
        var _ =
                future.whenComplete((_, _) -> {
                    if (!loop.attempt(() -> future.join().send(response, sent))) {
                        loop.attempt(
                                () -> ProblemException.bug().toResponse().send(response, sent));
                    }
                });
    }
}
