package dev.minidynamo.server.kv;

import dev.minidynamo.server.http.BufferedResponse;
import dev.minidynamo.server.http.ProblemException;
import dev.minidynamo.store.coordinator.QuorumCoordinator;
import dev.minidynamo.store.coordinator.bulk.ListOutcome;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.coordinator.waiting.WaitingClient;
import dev.minidynamo.store.ports.Scheduler;

import org.eclipse.jetty.http.HttpFields;

import java.util.IdentityHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Carries out the reads and lists with {@code wait}. They have a limit of their own, and hold no
 * thread and no value while they wait. Any thread may call it.
 */
final class WaitingRequests {

    private final QuorumCoordinator coordinator;
    private final Scheduler loop;
    private final KeyResponses responses;
    private final int maxWaiting;
    private final Semaphore places;

    /**
     * The answers for the outcomes of the current task, so that many clients share one page of
     * JSON.
     */
    private final IdentityHashMap<ListOutcome, BufferedResponse> pages = new IdentityHashMap<>();

    WaitingRequests(
            QuorumCoordinator coordinator, Scheduler loop, KeyResponses responses, int maxWaiting) {
        this.coordinator = coordinator;
        this.loop = loop;
        this.responses = responses;
        this.maxWaiting = maxWaiting;
        this.places = new Semaphore(maxWaiting);
    }

    CompletableFuture<BufferedResponse> get(KeyRequest request) {
        return this.<ReadOutcome>hold(
                request.waitMillis(),
                request.headers(),
                request.options(),
                client -> coordinator.awaitKey(request.key(), request.options(), client),
                outcome -> responses.read(request, outcome, /* micros= */ 0));
    }

    CompletableFuture<BufferedResponse> list(ListKeysRequest request) {
        return this.<ListOutcome>hold(
                request.waitMillis(),
                request.headers(),
                request.options(),
                client ->
                        coordinator.awaitList(
                                request.page(), request.withValues(), request.options(), client),
                outcome -> sharedPage(request, outcome));
    }

    /** Only a 200 is the same for all clients. */
    private BufferedResponse sharedPage(ListKeysRequest request, ListOutcome outcome) {
        BufferedResponse shared = pages.get(outcome);
        if (shared != null
                && !ConditionalRequests.isNotModified(request.headers(), shared.header("ETag"))) {
            return shared;
        }
        BufferedResponse answer = responses.page(request, outcome);
        if (answer.status() == 200) {
            pages.put(outcome, answer);
            loop.execute(pages::clear);
        }
        return answer;
    }

    private <T> CompletableFuture<BufferedResponse> hold(
            long waitMillis,
            HttpFields headers,
            OperationOptions options,
            Consumer<WaitingClient<T>> operation,
            Function<T, BufferedResponse> toResponse) {
        if (!places.tryAcquire()) {
            String why =
                    "%d clients wait at this node already; ask another node, or leave out wait"
                            .formatted(maxWaiting);
            return CompletableFuture.completedFuture(
                    ProblemException.rejected(why, options.quorum()).toResponse());
        }
        CompletableFuture<BufferedResponse> result = new CompletableFuture<>();
        var _ = result.whenComplete((_, _) -> places.release());
        Consumer<Runnable> attempt =
                task -> {
                    if (!loop.attempt(task)) {
                        result.complete(ProblemException.bug().toResponse());
                    }
                };
        Consumer<T> done =
                outcome -> attempt.accept(() -> result.complete(toResponse.apply(outcome)));
        WaitingClient<T> client =
                new WaitingClient<>(waitMillis, ConditionalRequests.knownAnswers(headers), done);
        loop.execute(() -> attempt.accept(() -> operation.accept(client)));
        return result;
    }
}
