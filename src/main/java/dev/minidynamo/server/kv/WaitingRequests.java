package dev.minidynamo.server.kv;

import dev.minidynamo.store.coordinator.operation.DecidingCause.AtLimit;
import dev.minidynamo.store.coordinator.operation.OperationOptions;
import dev.minidynamo.store.coordinator.operation.ReadOutcome;
import dev.minidynamo.store.extensions.lists.ListOutcome;
import dev.minidynamo.store.extensions.waiting.WaitingClient;
import dev.minidynamo.store.extensions.waiting.WaitingReads;
import dev.minidynamo.store.ports.Scheduler;
import dev.minidynamo.web.BufferedResponse;
import dev.minidynamo.web.ConditionalRequests;
import dev.minidynamo.web.ProblemException;

import org.eclipse.jetty.http.HttpFields;
import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Carries out the reads and lists with {@code wait}. They have a limit of their own, and hold no
 * thread and no value while they wait. Any thread may call it.
 */
final class WaitingRequests {

    /**
     * How many answers are cached for one outcome. A few are enough, because the clients that wait
     * for the same read have sent the same ETag, and differ at most in the content types that they
     * accept.
     */
    private static final int MAX_RECENT_ANSWERS = 4;

    private final WaitingReads waiting;
    private final Scheduler loop;
    private final KeyResponses responses;
    private final Rejections rejections;
    private final RequestPermits places;

    /**
     * The answers that were built for the latest outcome, the oldest first. The key is the result
     * of {@link KeyResponses#variantOf}.
     */
    private final SequencedMap<List<List<String>>, BufferedResponse> recentAnswers =
            new LinkedHashMap<>();

    /** The outcome that {@link #recentAnswers} belong to. */
    private @Nullable Object recentOutcome;

    WaitingRequests(
            WaitingReads waiting,
            Scheduler loop,
            KeyResponses responses,
            Rejections rejections,
            int maxWaiting) {
        this.waiting = waiting;
        this.loop = loop;
        this.responses = responses;
        this.rejections = rejections;
        this.places = new RequestPermits(AtLimit.Limit.WAITING_CLIENTS, maxWaiting);
    }

    CompletableFuture<BufferedResponse> get(KeyRequest request) {
        return this.<ReadOutcome>hold(
                request.waitMillis(),
                request.headers(),
                request.options(),
                outcome -> responses.isKnownByDate(request, outcome),
                client -> waiting.awaitKey(request.key(), request.options(), client),
                outcome -> responses.read(request, outcome, /* micros= */ 0));
    }

    CompletableFuture<BufferedResponse> list(ListKeysRequest request) {
        return this.<ListOutcome>hold(
                request.waitMillis(),
                request.headers(),
                request.options(),
                /* knownByDate= */ _ -> false, // a page has no date
                client ->
                        waiting.awaitList(
                                request.page(), request.withValues(), request.options(), client),
                outcome -> responses.page(request, outcome));
    }

    /**
     * Builds an answer only once for all the clients that wait for the same read, because building
     * megabytes of JSON for each client would stall the event loop. These clients are answered one
     * after the other, in one task of the loop.
     */
    // Outcomes are compared by identity, because equal outcomes can belong to different queries.
    @SuppressWarnings("ReferenceEquality")
    private <T> BufferedResponse sharedAnswer(
            T outcome, HttpFields headers, Function<T, BufferedResponse> toResponse) {
        if (outcome != recentOutcome) {
            forgetAnswers();
            recentOutcome = outcome;
            loop.execute(this::forgetAnswers);
        }
        BufferedResponse answer =
                recentAnswers.computeIfAbsent(
                        KeyResponses.variantOf(headers), _ -> toResponse.apply(outcome));
        if (recentAnswers.size() > MAX_RECENT_ANSWERS) {
            recentAnswers.pollFirstEntry();
        }
        return answer;
    }

    private void forgetAnswers() {
        recentOutcome = null;
        recentAnswers.clear();
    }

    private <T> CompletableFuture<BufferedResponse> hold(
            long waitMillis,
            HttpFields headers,
            OperationOptions options,
            Predicate<T> knownByDate,
            Consumer<WaitingClient<T>> operation,
            Function<T, BufferedResponse> toResponse) {
        if (!places.free().tryAcquire()) {
            return CompletableFuture.completedFuture(
                    rejections
                            .rejected(places.atLimit(), /* writes= */ false, options.quorum())
                            .toResponse());
        }
        CompletableFuture<BufferedResponse> result = new CompletableFuture<>();
        var _ = result.whenComplete((_, _) -> places.free().release());
        Consumer<Runnable> attempt =
                task -> {
                    if (!loop.attempt(task)) {
                        result.complete(ProblemException.bug().toResponse());
                    }
                };
        Consumer<T> done =
                outcome ->
                        attempt.accept(
                                () -> result.complete(sharedAnswer(outcome, headers, toResponse)));
        Predicate<@Nullable String> knownByTag = ConditionalRequests.knownAnswers(headers);
        WaitingClient<T> client =
                new WaitingClient<>(
                        waitMillis,
                        (tag, outcome) -> knownByTag.test(tag) || knownByDate.test(outcome),
                        done);
        loop.execute(() -> attempt.accept(() -> operation.accept(client)));
        return result;
    }
}
