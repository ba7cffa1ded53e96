package dev.minidynamo.web.gate;

import dev.minidynamo.web.KeyRoute;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

import org.eclipse.jetty.server.RequestLog;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.handler.ContextHandler;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.jetty.servlet.JettyServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/**
 * The metric {@code dynamo.http.errors}. It counts in Jetty's request log, which sees every
 * response: those of the servlets, of a gate, and of Jetty itself.
 */
public final class HttpErrorCounter
        implements WebServerFactoryCustomizer<JettyServletWebServerFactory>, MeterBinder {
    private static final String KEYS = "keys";
    private static final String OTHER = "other";

    /**
     * The statuses that have a counter. All counters exist from the start, because Prometheus does
     * not see the first increase of a counter that has only just appeared.
     */
    private static final List<String> STATUSES =
            List.of(
                    "400", "401", "403", "405", "408", "409", "412", "413", "414", "431", "500",
                    "502", "503", "507", OTHER);

    private record Labels(String route, String status) {}

    private final Map<Labels, LongAdder> counts = new LinkedHashMap<>();

    HttpErrorCounter() {
        for (String route : List.of(KEYS, OTHER)) {
            STATUSES.forEach(status -> counts.put(new Labels(route, status), new LongAdder()));
        }
    }

    @Override
    public void customize(JettyServletWebServerFactory factory) {
        factory.addServerCustomizers(this::install);
    }

    private void install(Server server) {
        ContextHandler servlets = server.getDescendant(ContextHandler.class);
        RequestLog counter =
                (request, response) -> {
                    int status = response.getStatus();
                    if (status >= 400 && status != 404) { // a key without a value is no error
                        count(
                                servlets.getContext()
                                        .getPathInContext(
                                                Objects.requireNonNullElse(
                                                        request.getHttpURI().getPath(), "")),
                                Integer.toString(status));
                    }
                };
        RequestLog accessLog = server.getRequestLog();
        if (accessLog == null) {
            server.setRequestLog(counter);
        } else {
            server.setRequestLog(new RequestLog.Collection(accessLog, counter));
            // RequestLog.Collection does not start the access log, so the server has to start it.
            server.addBean(accessLog);
        }
    }

    private void count(@Nullable String path, String status) {
        String route = path != null && KeyRoute.contains(path) ? KEYS : OTHER;
        Labels labels = new Labels(route, STATUSES.contains(status) ? status : OTHER);
        Objects.requireNonNull(counts.get(labels)).increment();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        counts.forEach((labels, count) ->
                FunctionCounter.builder("dynamo.http.errors", count, LongAdder::sum)
                        .tags("route", labels.route(), "status", labels.status())
                        .description("Responses with a status of 400 or above, except 404")
                        .register(registry));
    }
}
