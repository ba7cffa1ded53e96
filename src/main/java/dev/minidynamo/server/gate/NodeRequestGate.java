package dev.minidynamo.server.gate;

import dev.minidynamo.api.KeyLimits;
import dev.minidynamo.api.ServerHeader;
import dev.minidynamo.server.http.LocalNodeRingView;
import dev.minidynamo.server.kv.KeyService;
import dev.minidynamo.server.kv.Rejections;
import dev.minidynamo.server.loop.BufferingServletResponse;
import dev.minidynamo.server.loop.ConnectionLimiter;
import dev.minidynamo.server.loop.EventLoopConnector;
import dev.minidynamo.store.coordinator.operation.DecidingCause;
import dev.minidynamo.store.coordinator.operation.DecidingCause.AtLimit;
import dev.minidynamo.web.ApiOptions;
import dev.minidynamo.web.HttpBodyMemoryBudget;
import dev.minidynamo.web.KeyRoute;
import dev.minidynamo.web.ProblemException;
import dev.minidynamo.web.RawRequest;
import dev.minidynamo.web.gate.ActuatorPaths;
import dev.minidynamo.web.gate.BufferedRequest;
import dev.minidynamo.web.gate.KeyOriginsHandler;
import dev.minidynamo.web.gate.RequestBodyReader;
import dev.minidynamo.web.gate.RequestGate;

import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.PreEncodedHttpField;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.Invocable.InvocationType;

import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The gate of a node. It runs on the event loop, and takes each request through four steps:
 *
 * <ol>
 *   <li>It finds the {@link NodeRoute}, and refuses the request unless {@link NodeAccessCheck}
 *       allows it.
 *   <li>It reads the whole body into reserved memory.
 *   <li>It calls the servlets, on the thread that the route names.
 *   <li>It sends the response that the servlets have written.
 * </ol>
 *
 * <p>So the servlets never wait for a client, and no step blocks.
 *
 * <p>The gate is a Jetty handler in front of Spring, so it sees a request as it was sent, before a
 * filter or a forwarded header can change it. The cost of step 2 is that every body must fit into
 * memory.
 */
public final class NodeRequestGate extends RequestGate {

    /** Caches must revalidate a response before each use, by its ETag. */
    private static final HttpField NO_CACHE =
            new PreEncodedHttpField(HttpHeader.CACHE_CONTROL, "no-cache");

    private static final HttpField NO_SNIFF =
            new PreEncodedHttpField("X-Content-Type-Options", "nosniff");

    /**
     * Forbids caching the response to a read with {@code wait}. If a browser stored such a
     * response, it would add the ETag to its next request, and that request would wait for a
     * change.
     */
    private static final HttpField NO_STORE =
            new PreEncodedHttpField(HttpHeader.CACHE_CONTROL, "no-store");

    /**
     * The header that sandboxes a value in the browser. A client can store an HTML page as a value,
     * and such a page must not run scripts or act with this node's origin.
     */
    private static final HttpField SANDBOX =
            new PreEncodedHttpField("Content-Security-Policy", "sandbox");

    private static final HttpField SERVER_KIND =
            new PreEncodedHttpField(ServerHeader.NAME, ServerHeader.NODE);

    private final NodeAccessCheck accessCheck;
    private final List<String> origins;
    private final KeyService keyService;
    private final Rejections rejections;
    private final ActuatorPaths actuatorPaths;
    private final Map<NodeRoute, RouteLimits> limits = new EnumMap<>(NodeRoute.class);
    private final RouteLimits uploadLimits;
    private final RouteLimits keyBatchLimits;

    /**
     * @param maxUploadBytes the maximum size of a multipart body for a route that a developer has
     *     added; negative for no limit
     */
    public NodeRequestGate(
            ApiOptions options,
            LocalNodeRingView ringView,
            KeyService keyService,
            Rejections rejections,
            ActuatorPaths actuatorPaths,
            long maxUploadBytes) {
        this.accessCheck = new NodeAccessCheck(options.access(), ringView);
        this.origins = options.access().origins();
        this.keyService = keyService;
        this.rejections = rejections;
        this.actuatorPaths = actuatorPaths;
        for (NodeRoute route : NodeRoute.values()) {
            limits.put(route, RouteLimits.of(route, options));
        }
        this.uploadLimits =
                Objects.requireNonNull(limits.get(NodeRoute.OTHER)).forUploads(maxUploadBytes);
        this.keyBatchLimits = Objects.requireNonNull(limits.get(NodeRoute.KEYS)).forKeyBatches();
    }

    @Override
    public void install(Server server) {
        super.install(server);
        KeyOriginsHandler.install(server, origins, path -> NodeRoute.of(path) == NodeRoute.KEYS);
    }

    @Override
    public InvocationType getInvocationType() {
        return InvocationType.NON_BLOCKING;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        if (request.getHeaders().contains(HttpHeader.EXPECT)) {
            ConnectionLimiter.expectInterimResponse(request);
        }
        new Exchange(request, response, callback).admit();
        return true;
    }

    /** One request on its way through the gate. */
    private final class Exchange {

        private final Request request;
        private final Response response;
        private final Callback callback;
        private final RawRequest head;
        private final NodeRoute route;
        private final boolean keyBatch;
        private final boolean waits;
        private final RouteLimits routeLimits;

        Exchange(Request request, Response response, Callback callback) {
            this.request = request;
            this.response = response;
            this.callback = callback;
            this.head = RawRequest.headOf(request);
            this.route = NodeRoute.of(head.path(), actuatorPaths);
            boolean upload =
                    route == NodeRoute.OTHER && BufferedRequest.isMultipart(request.getHeaders());
            this.keyBatch = KeyRoute.isBatch(head);
            this.waits = route == NodeRoute.KEYS && KeyRoute.waitMillis(head) > 0;
            RouteLimits usual = upload ? uploadLimits : Objects.requireNonNull(limits.get(route));
            this.routeLimits = keyBatch ? keyBatchLimits : usual;
        }

        void admit() {
            addHeaders();
            try {
                // Checks the original request, because Jetty can be configured to replace the Host
                // header with a forwarded one.
                accessCheck.check(route, Request.unWrap(request), head);
                checkHeaders(request);
            } catch (ProblemException problem) {
                RequestGate.refuse(problem, request, response, callback);
                return;
            }
            AtLimit reached = route == NodeRoute.KEYS ? keyService.reachedLimit() : null;
            if (reached != null) {
                RequestGate.refuse(overloaded(reached), request, response, callback);
            } else {
                new RequestBodyReader(
                                request, head, routeLimits.body(), this::dispatch, this::refuseBody)
                        .run();
            }
        }

        private void addHeaders() {
            response.getHeaders().add(waits ? NO_STORE : NO_CACHE).add(NO_SNIFF);
            if (route == NodeRoute.KEYS) {
                response.getHeaders().add(SANDBOX);
                KeyOriginsHandler.limitEmbedding(request, response.getHeaders());
            } else if (route != NodeRoute.BATCHES) {
                response.getHeaders().add(SERVER_KIND);
                KeyOriginsHandler.forbidEmbedding(response.getHeaders());
            }
        }

        private void dispatch(BufferedRequest buffered) {
            if (isAbandonedWrite()) {
                buffered.release();
                RequestGate.refuse(
                        rejections.rejected(DecidingCause.Plain.CLIENT_GONE, head),
                        request,
                        response,
                        callback);
                return;
            }
            if (waits) {
                ConnectionLimiter.expectSilence(request);
            }
            if (route.threads == NodeRoute.Threads.EVENT_LOOP) {
                buffered.hideFailures();
                callServlets(buffered);
            } else {
                request.getContext().execute(() -> callServlets(buffered));
            }
        }

        /**
         * Whether a write has waited at a paused node until its client gave up. It would get its
         * version only now, and so win over the writes that the client has sent since.
         */
        private boolean isAbandonedWrite() {
            return route == NodeRoute.KEYS
                    && !HttpMethod.GET.is(request.getMethod())
                    && !HttpMethod.HEAD.is(request.getMethod())
                    && EventLoopConnector.isAbandoned(request);
        }

        private void callServlets(BufferedRequest buffered) {
            boolean mayWait = route.threads == NodeRoute.Threads.WEB_SERVER;
            BufferingServletResponse collected =
                    new BufferingServletResponse(buffered, response, mayWait);
            Callback served =
                    Callback.from(
                            InvocationType.NON_BLOCKING,
                            () -> {
                                buffered.release();
                                send(collected.takeBody());
                            },
                            failure -> {
                                buffered.release();
                                callback.failed(failure);
                            });
            serve(getHandler(), buffered, collected, served);
        }

        /**
         * Sends the response. Sends 503 instead if the memory for responses is used up by other
         * responses that clients are still reading.
         */
        private void send(ByteBuffer body) {
            HttpBodyMemoryBudget.Reservation reservation =
                    routeLimits.responseBudget().newReservation();
            if (reservation.growTo(body.capacity())) {
                // Jetty adds a Content-Length if the first write is marked as the last. A 304 must
                // not have this header: a length of 0 would claim that the value is empty, and with
                // any other length, the client library OkHttp would wait for a body.
                boolean last = response.getStatus() != HttpStatus.NOT_MODIFIED_304;
                response.write(last, body, Callback.from(reservation::release, callback));
            } else {
                response.reset();
                addHeaders();
                responseLost().toResponse().send(response, callback);
            }
        }

        private ProblemException responseLost() {
            AtLimit full =
                    new AtLimit(
                            AtLimit.Limit.RESPONSE_BYTES, routeLimits.responseBudget().maxBytes());
            return route == NodeRoute.KEYS && !head.reads()
                    ? rejections.interrupted(full, /* writes= */ true)
                    : overloaded(full);
        }

        private void refuseBody(ProblemException problem) {
            ProblemException refusal = problem;
            if (problem.status() == 503) {
                refusal =
                        overloaded(
                                new AtLimit(
                                        AtLimit.Limit.BODY_BYTES,
                                        routeLimits.body().budget().maxBytes()));
            } else if (keyBatch && problem.status() == 413) {
                refusal =
                        new ProblemException(
                                413,
                                "a batch has at most %d bytes; split it, or use the command import; nothing was stored"
                                        .formatted(KeyLimits.MAX_BATCH_BYTES));
            } else if (route == NodeRoute.KEYS && problem.status() == 413) {
                refusal = ProblemException.valueTooLarge(routeLimits.body().maxBytes());
            }
            RequestGate.refuse(refusal, request, response, callback);
        }

        private ProblemException overloaded(AtLimit cause) {
            return route == NodeRoute.KEYS
                    ? rejections.rejected(cause, head)
                    : ProblemException.retryLater(
                            "the bodies of other requests or responses use all memory");
        }
    }
}
